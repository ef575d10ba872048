import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { coveringQuadratics } from '../../../../scenarios/finite-sum/interpolating-quadratics.ts';
import { tiltedQuadratics } from '../../../../scenarios/finite-sum/tilted-quadratics.ts';
import { gaussian } from '../../../../scenarios/noise/gaussian.ts';
import { quadratic } from '../../../../scenarios/strongly-convex/quadratic.ts';
import type { Method } from '../../../../src/model/definitions/method.ts';
import { adaGradNorm } from '../../../../src/model/library/methods/adaptive.ts';
import { signSgd } from '../../../../src/model/library/methods/directions.ts';
import {
  clippedSgd,
  gradientDescent,
  implicitSgd,
  stochasticGradientDescent,
  stochasticLineSearch,
  stochasticPolyak,
} from '../../../../src/model/library/methods/gradientSteps.ts';
import {
  heavyBall,
  lookahead,
  nesterovWithMomentum,
  scheduleFree,
  stochasticHeavyBall,
  stochasticNesterov,
  stochasticScheduleFree,
} from '../../../../src/model/library/methods/momentum.ts';
import { randomReshuffling } from '../../../../src/model/library/methods/randomReshuffling.ts';
import {
  looplessSvrg,
  nonAdaptiveStorm,
  page,
  sag,
  saga,
  spider,
} from '../../../../src/model/library/methods/varianceReduction.ts';
import { expectClose } from '../../../support/expectClose.ts';
import { number, run } from './run.ts';

const always = (x: number) => () => number(x);
const bowl = quadratic.build({ spectrum: [1, 0.25], start: [3, -2] });
const parabolas = (curvatures: number[], start = 1) =>
  coveringQuadratics.build({ curvatures: curvatures.map((c) => [c]), minimizer: [0], start: [start] });

function expectSame(actual: readonly number[][], expected: readonly number[][]): void {
  expect(actual.length).toBe(expected.length);
  actual.forEach((x, k) => x.forEach((xi, i) => expectClose(xi, expected[k][i], { scale: 4 })));
}

describe('a finite sum of one component', () => {
  const alone = quadratic.build({ spectrum: [1, 0.25], start: [3, -2] });
  const problem = { ...alone, components: [alone.objective!] };
  const plain = run(problem, gradientDescent, { eta: always(0.5) }, 12);

  it.each<[string, Method, Record<string, unknown>]>([
    ['SAG', sag, {}],
    ['SAGA', saga, {}],
    ['loopless SVRG', looplessSvrg, { m: 3 }],
    ['PAGE', page, { m: 3, b: 2 }],
    ['SPIDER', spider, { m: 3, b: 2 }],
    ['STORM', nonAdaptiveStorm, { a: number(0.3), b: 2 }],
    ['random reshuffling', randomReshuffling, { eta: always(0.5) }],
  ])('reduces %s to gradient descent', (_, method, parameters) => {
    expectSame(run(problem, method, { eta: number(0.5), ...parameters }, 12), plain);
  });
});

describe('stochastic methods', () => {
  const stepSize = always(0.5);
  const momentum = always(0.6);

  it.each<[string, Method, Method, Record<string, unknown>]>([
    ['momentum', stochasticHeavyBall, heavyBall, { eta: stepSize, beta: momentum }],
    ['Nesterov momentum', stochasticNesterov, nesterovWithMomentum, { eta: stepSize, beta: momentum }],
    ['schedule-free steps', stochasticScheduleFree, scheduleFree, { eta: stepSize, beta: number(0.9), c: always(0.3) }],
  ])('equal their deterministic versions without noise: %s', (_, sampled, exact, parameters) => {
    expectSame(run(bowl, sampled, parameters, 12), run(bowl, exact, parameters, 12));
  });

  it('give SGD for Lookahead with a full outer step', () => {
    const noise = gaussian.build({ sigma2: 1 }, bowl);
    const rounds = run(bowl, lookahead, { eta: number(0.5), m: 3, w: number(1) }, 4, noise);
    const steps = run(bowl, stochasticGradientDescent, { eta: stepSize }, 12, noise);
    expectSame(
      rounds,
      steps.filter((_x, k) => k % 3 === 0),
    );
  });

  it('visit each component once per epoch under reshuffling', () => {
    const [, [end]] = run(parabolas([1, 0.5, 0]), randomReshuffling, { eta: always(0.5) }, 1);
    expectClose(end, 0.5 * 0.75, { scale: 1 });
  });

  it('satisfy the fixed-point equation of an implicit step', () => {
    const iterates = run(bowl, implicitSgd, { eta: always(10) }, 1);
    expectClose(iterates[1][0], 3 / 11, { scale: 3 });
    expectClose(iterates[1][1], -2 / 3.5, { scale: 3 });
  });
});

describe('lengths of steps', () => {
  const lengths = (iterates: readonly number[][]): number[] =>
    iterates.slice(1).map((x, k) => Math.hypot(...x.map((xi, i) => xi - iterates[k][i])));

  it('are at most eta with AdaGrad-Norm', () => {
    for (const step of lengths(run(bowl, adaGradNorm, { eta: number(0.3), b0: number(0) }, 20)))
      expect(step).toBeLessThanOrEqual(0.3 * (1 + 1e-12));
  });

  it('are eta in every coordinate with signs', () => {
    const noise = gaussian.build({ sigma2: 1 }, bowl);
    const steps = lengths(run(bowl, signSgd, { eta: always(0.1), b: 2 }, 20, noise));
    for (const step of steps) expectClose(step, 0.1 * Math.SQRT2, { scale: 10 });
  });

  it('are at most eta times the threshold with clipping', () => {
    const whole = {
      ...bowl,
      proximal: {
        value: () => number(0),
        prox: (_A: unknown, x: never[], _s: unknown, out: never[]) => x.forEach((xi, i) => (out[i] = xi)),
      },
    };
    const noise = gaussian.build({ sigma2: 100 }, bowl);
    const steps = lengths(run(whole as never, clippedSgd, { eta: always(0.1), tau: number(2) }, 20, noise));
    for (const step of steps) expect(step).toBeLessThanOrEqual(0.2 * (1 + 1e-12));
  });

  it('are the longest trial steps with sufficient decrease in a line search', async () => {
    await fc.assert(
      fc.property(
        fc.double({ min: 0.2, max: 4, noNaN: true }),
        fc.double({ min: 0.5, max: 0.9, noNaN: true }),
        (a, c) => {
          const search = { c: number(c), cap: number(100), b: number(0.5), m: 20 };
          const [[x0], [x1]] = run(parabolas([a]), stochasticLineSearch, search, 1);
          const eta = (x0 - x1) / (a * x0);
          // On a parabola it falls enough up to this step.
          const longest = (2 * (1 - c)) / a;
          expect(eta).toBeLessThanOrEqual(longest * (1 + 1e-12));
          expect(eta).toBeGreaterThanOrEqual((longest / 2) * (1 - 1e-12));
        },
      ),
      { seed: 1 },
    );
  });

  it('lead to the minimizer of a parabola with the Polyak step', () => {
    const apart = tiltedQuadratics.build({
      curvatures: [[1], [1]],
      linearTerms: [[1], [0]],
      minimizer: [0],
      start: [5],
    });
    const iterates = run(apart, stochasticPolyak, { c: number(0.5), cap: number(10) }, 8);
    for (const [x] of iterates.slice(1)) expectClose(Math.abs(x), 1, { scale: 5 });
  });
});
