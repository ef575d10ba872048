import { describe, expect, it } from 'vitest';
import { rememberedQuadratics, tiltedQuadratics } from '../../../../scenarios/finite-sum/tilted-quadratics.ts';
import { relativeError } from '../../../../scenarios/noise/gradient-error.ts';
import { linearOnBox } from '../../../../scenarios/online/linear-on-box.ts';
import { reddiLosses } from '../../../../scenarios/online/reddi-losses.ts';
import { coordinateQuadratic } from '../../../../scenarios/strongly-convex/coordinate-quadratic.ts';
import { dominatedQuadratic } from '../../../../scenarios/strongly-convex/dominated-quadratic.ts';
import { quadratic } from '../../../../scenarios/strongly-convex/quadratic.ts';
import { onlineAdam } from '../../../../src/model/library/methods/adaptive.ts';
import {
  polyakGradientDescent,
  randomCoordinateDescent,
  sharpnessAwareMinimization,
} from '../../../../src/model/library/methods/gradientSteps.ts';
import { inexactGradientDescent, inexactSteepestDescent } from '../../../../src/model/library/methods/inexact.ts';
import { onlineGradientDescent } from '../../../../src/model/library/methods/online.ts';
import { saga, sagaFromMemory } from '../../../../src/model/library/methods/varianceReduction.ts';
import { expectClose } from '../../../support/expectClose.ts';
import { number, run } from './run.ts';

describe('saga', () => {
  it('starts with a gradient step, its table being exact, and converges where components disagree', () => {
    const problem = tiltedQuadratics.build({
      curvatures: [[1], [2]],
      linearTerms: [[3], [-1]],
      minimizer: [0.5],
      start: [2],
    });
    const iterates = run(problem, saga, { eta: number(1 / 6) }, 400);
    expectClose(iterates[1][0], 2 - (1.5 / 6) * 1.5, { scale: 2 });
    expectClose(iterates[400][0], 0.5, { scale: 2 });
  });
});

describe('sagaFromMemory', () => {
  it('starts from the gradients at the stored points', () => {
    const problem = rememberedQuadratics.build({
      curvatures: [[1], [1]],
      linearTerms: [[0], [0]],
      minimizer: [0],
      start: [2],
      stored: [[5], [5]],
    });
    // Both entries are 5: the step is that of gradient descent. Then one is 2, the other 5, whichever was drawn.
    const [, first, second] = run(problem, sagaFromMemory, { eta: number(0.5) }, 2);
    expect(first).toEqual([1]);
    expect([1 - 0.5 * (1 - 2 + 3.5), 1 - 0.5 * (1 - 5 + 3.5)]).toContain(second[0]);
  });
});

describe('inexact gradients', () => {
  const bowl = quadratic.build({ spectrum: [1, 4], start: [1, 1] });
  const shortened = relativeError.build({ eps: 0.5, kind: 'short' }, bowl);

  it('are the gradients without an error', () => {
    expect(run(bowl, inexactGradientDescent, { eta: () => number(0.25) }, 1)[1]).toEqual([0.75, 0]);
  });

  it('scale the step by their error', () => {
    const [, [x, y]] = run(bowl, inexactGradientDescent, { eta: () => number(0.25) }, 1, shortened);
    expectClose(x, 0.875, { scale: 1 });
    expectClose(y, 0.5, { scale: 1 });
  });

  it('do not matter to an exact line search if they are only too short', () => {
    const exact = run(bowl, inexactSteepestDescent, {}, 3)[3];
    const short = run(bowl, inexactSteepestDescent, {}, 3, shortened)[3];
    short.forEach((xi, i) => expectClose(xi, exact[i], { scale: 1 }));
  });
});

describe('polyakGradientDescent', () => {
  it('arrives in one step with the factor 2 on an isotropic quadratic, and stays there', () => {
    const problem = quadratic.build({ spectrum: [3, 3], start: [1, -2] });
    const iterates = run(problem, polyakGradientDescent, { c: number(2) }, 3);
    for (const x of iterates.slice(1)) for (const xi of x) expectClose(xi, 0, { scale: 2 });
  });
});

describe('randomCoordinateDescent', () => {
  it('moves one coordinate at a time, by its partial derivative', () => {
    const problem = coordinateQuadratic.build({ spectrum: [1, 3, 2], normal: [1, 0, 0], start: [1, 1, 1] });
    const iterates = run(problem, randomCoordinateDescent, { eta: number(0.25) }, 20);
    iterates.slice(1).forEach((x, k) => {
      const moved = x.flatMap((xi, i) => (xi === iterates[k][i] ? [] : [i]));
      expect(moved.length).toBe(1);
      const before = iterates[k][moved[0]];
      expectClose(x[moved[0]], before - 0.25 * [1, 3, 2][moved[0]] * before, { scale: 1 });
    });
  });
});

describe('onlineGradientDescent', () => {
  it('follows the loss of each round, back onto the set', () => {
    const problem = linearOnBox.build({ radius: 1, slopes: [[1], [-3]], start: [0.5] });
    const iterates = run(problem, onlineGradientDescent, { eta: () => number(0.5) }, 3);
    expect(iterates.flat()).toEqual([0.5, 0, 1, 0.5]);
  });
});

describe('onlineAdam', () => {
  it('is the recursion of its paper on one coordinate, bias corrections included', () => {
    const C = 4;
    const problem = reddiLosses.build({ C, slope: 1, radius: 1 });
    const alpha = 0.1;
    const beta1 = 0.9;
    const beta2 = 0.99;
    const eps = 1e-3;
    const parameters = {
      alpha: number(alpha),
      beta1: number(beta1),
      beta2: number(beta2),
      eps: number(eps),
      c1: (k: number) => number(1 - beta1 ** (k + 1)),
      c2: (k: number) => number(1 - beta2 ** (k + 1)),
    };
    const iterates = run(problem, onlineAdam, parameters, 9);
    let x = 1;
    let m = 0;
    let v = 0;
    for (let k = 0; k < 9; k++) {
      const g = k % 3 === 0 ? C : -1;
      m = beta1 * m + (1 - beta1) * g;
      v = beta2 * v + (1 - beta2) * g * g;
      x -= (alpha * (m / (1 - beta1 ** (k + 1)))) / (Math.sqrt(v / (1 - beta2 ** (k + 1))) + eps);
      x = Math.min(1, Math.max(-1, x));
      expectClose(iterates[k + 1][0], x, { scale: 1 });
    }
  });
});

describe('sharpnessAwareMinimization', () => {
  it('stays at a stationary point, and elsewhere steps with the gradient of the steepest neighbour', () => {
    const problem = dominatedQuadratic.build({ h: 2, topError: 3, eigenvalueRatios: [], otherErrors: [] });
    const parameters = { eta: number(0.1), rho: number(0.5) };
    expectClose(run(problem, sharpnessAwareMinimization, parameters, 1)[1][0], 3 - 0.1 * 2 * 3.5, { scale: 3 });
    expect(run({ ...problem, start: [0] }, sharpnessAwareMinimization, parameters, 3)[3]).toEqual([0]);
  });
});
