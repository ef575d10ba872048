/** Solvers and bound functions as programmers write them. */
import { describe, expect, it } from 'vitest';
import { check, explainVerdict, loadTheorem, Problem, run, type Solver, theorem } from '../../../src/index.ts';
import '../../../src/vitest.ts';
import { beforeStep, descent, minus, nesterov, stopping } from '../../support/solvers.ts';
import {
  constants,
  gradientOf,
  lossOf,
  NOISE,
  onGap,
  onWell,
  quadratic,
  quick,
  type Symbols,
  tight,
} from './solverVerdictsFixtures.ts';

describe('a stop', () => {
  it('ends the curve of a run, with a note', () => {
    const { rows, curves } = run(stopping(1e-6), { on: quadratic, steps: 100_000 });
    expect(rows.at(-1)!.iterations).toBeLessThan(2000);
    expect(curves[0].note).toContain('the solver stops');
  });

  it('is not assumed of a solver that converges to a local minimum', () => {
    expect(onWell(descent()).verdict).toBe('violated');
  });
});

describe('the numbering of the iterates', () => {
  const average: Solver = function* (gradient, x, steps, { L }) {
    const start = x;
    for (let k = 0; k < steps; k++) yield (x = minus(x, gradient(x), 1 / L));
    return x.map((entry, j) => (entry + start[j]) / 2);
  };
  const oneMore: Solver = (gradient, x, steps, problem) => [
    ...(descent()(gradient, x, steps + 1, problem) as Iterable<number[]>),
  ];
  const random: Solver = (gradient, x, steps, problem) =>
    [x, ...(descent()(gradient, x, steps, problem) as Iterable<number[]>)][Math.floor(Math.random() * (steps + 1))];

  it.each<[string, Solver, string]>([
    ['x_0, ..., x_{T-1}', beforeStep(descent()), 'may record x before its step'],
    ['one step too many', oneMore, 'the first is not x_0'],
    ['a point that it has not yielded', average, 'it has not yielded'],
    ['an iterate that Math.random chooses', random, 'different iterates for the same gradients'],
  ])('is not guessed for a solver that returns %s', (_, solver, message) => {
    expect(() => check(onGap(solver, tight), quick)).toThrow(message);
  });

  it('is the hint of any other failure with x_1 = x_0', () => {
    const late = onGap(beforeStep(nesterov()), ({ L, D, k }) => (L * D ** 2) / (4 * k));
    expect(explainVerdict(check(late, quick))).toMatch(/may record x before its\s+step/);
  });
});

describe('the constants of the problem', () => {
  it.each<[string, Solver]>([
    ['a branch on mu', nesterov()],
    ['a default for L', (gradient, x, steps, { L = 1 }) => descent()(gradient, x, steps, { L } as never)],
  ])('reach a solver with %s in a run', (_, solver) => {
    const byHand = [...(solver(gradientOf, [1, 1, 1], 20, constants as never) as Iterable<number[]>)];
    const { rows } = run(solver, { on: quadratic, steps: 20 });
    expect(rows.at(-1)!.value! / lossOf(byHand.at(-1)!)).toBeCloseTo(1, 6);
  });

  it("include Delta for Polyak's step size, although the bound does not", () => {
    const polyak: Solver = function* (gradient, x, steps, { value, Delta }) {
      for (let k = 0, least = value(x) - Delta; k < steps; k++) {
        const g = gradient(x);
        if (Math.hypot(...g) < 1e-12) return;
        yield (x = minus(x, g, (value(x) - least) / Math.hypot(...g) ** 2));
      }
    };
    const subject = theorem({
      assumes: ['convex', 'lipschitz(G)', 'minimizer'],
      method: polyak,
      measure: 'bestGap',
      bound: ({ G, D, k }) => (G * D) / Math.sqrt(k),
    });
    expect(check(subject, quick).verdict).toBe('holds');
  });

  it('may make the tuned step size of SGD 0/0 at the minimizer', () => {
    const tuned: Solver = (gradient, x, steps, { L, Delta, sigma2 }) => {
      const eta = Math.min(1 / L, Math.sqrt((2 * Delta) / (L * sigma2 * steps)));
      return descent()(gradient, x, steps, { eta } as never);
    };
    const subject = theorem({
      assumes: ['smooth(L)', 'bounded-below', ...NOISE],
      method: tuned,
      measure: 'E[meanGradSquared]',
      bound: ({ L, Delta, sigma2, T }) => (2 * L * Delta) / T + 2 * Math.sqrt((2 * Delta * L * sigma2) / T),
    });
    expect(check(subject, quick).verdict).toBe('holds');
  });
});

describe('the search', () => {
  it('does not pass a ratio that still rises, and reports its largest horizon and dimension', () => {
    const verdict = check(onGap(descent(), ({ L, D, k }) => (2 * L * D ** 2) / (k + 1) ** 1.1));
    expect(verdict.claims[0].growth?.exponent).toBeCloseTo(0.1, 2);
    expect(explainVerdict(verdict)).toMatch(
      /^INCONCLUSIVE.*k\^0\.1.*fails near k = 1e9.*up to 16,384 iterations, dimension \d/s,
    );
    expect(verdict.search!.maxDimension).toBeLessThanOrEqual(300);
  });
});

it("passes a correct Armijo solver by Armijo's theorem", () => {
  const armijo: Solver = function* (gradient, x, steps, { s, b, c, value }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      let t = s;
      for (let i = 0; i < 2000 && value(minus(x, g, t)) > value(x) - c * t * Math.hypot(...g) ** 2; i++) t *= b;
      yield (x = minus(x, g, t));
    }
  };
  expect(armijo).toMeetBound('gd/armijo-backtracking', quick);
});

it('confirms an excess that is clear only some iterations after its first crossing', () => {
  function* tooMuchMomentum(gradient: (x: number[]) => number[], x: number[], steps: number, { L }: Symbols) {
    for (let k = 0, y = x; k < steps; k++) {
      const next = gradient(y).map((g, j) => y[j] - g / L);
      y = next.map((entry, j) => entry + 0.99 * (entry - x[j]));
      x = next;
      yield x;
    }
  }
  const on = Problem.fromScenario('large/spectral-quadratic', { spread: 100 });
  const changed = loadTheorem('momentum/nesterov-strongly-convex').withMethod(tooMuchMomentum);
  expect(run(changed, { on, steps: 200 }).curves[0].status).toBe('bound exceeded');
});
