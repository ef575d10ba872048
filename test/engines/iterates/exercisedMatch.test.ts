/** `toMatchIterates` passes only what it has exercised, and says what it has not. */
import { describe, expect, it } from 'vitest';
import { compareIterates } from '../../../src/api/solvers/compareIterates.ts';
import { isMatch } from '../../../src/engines/iterates/compare.ts';
import { method, type Solver, theorem } from '../../../src/index.ts';
import { explainMatch, matchCaveats } from '../../../src/output/format/iterate.ts';
import { beforeStep, descent, FORMS, lastOnly, minus, nesterov, stopping } from '../../support/solvers.ts';

const DECAYING = 'x+ = x - eta*0.1^floor(k/P)*g(x)';

/** SGD whose step size 0.1 falls tenfold after each period. */
const decaying = (period: number): Solver =>
  function* (gradient, x, steps) {
    for (let k = 0; k < steps; k++) yield (x = minus(x, gradient(x), 0.1 * 0.1 ** Math.floor(k / period)));
  };

describe('a number that has no effect in the first 30 steps', () => {
  it.each<[string, string, Record<string, number | string>]>([
    ['a parameter', DECAYING, { eta: 0.1, P: 100 }],
    ['a number in the update rule', 'x+ = x - 0.1*0.1^floor(k/100)*g(x)', {}],
    ['a number in a formula', 'stochasticGradientDescent', { eta: '0.1*0.1^floor(k/100)' }],
  ])('lengthens the run if it is %s', (_, reference, set) => {
    expect(compareIterates(decaying(Infinity), reference, { set }).difference?.k).toBe(101);
    const match = compareIterates(decaying(100), reference, { set });
    expect(match.difference).toBeUndefined();
    expect(matchCaveats(match)).toEqual([]);
  });

  it('also lengthens the run of a solver that returns only its last iterate', () => {
    const set = { eta: 0.1, P: 100 };
    expect(compareIterates(lastOnly(decaying(Infinity)), DECAYING, { set }).difference).toBeDefined();
    expect(compareIterates(lastOnly(decaying(100)), DECAYING, { set }).difference).toBeUndefined();
  });

  it('fails the match if the longest run does not reach it, with advice that works', () => {
    const set = { eta: 0.1, P: 2000 };
    const match = compareIterates(decaying(Infinity), DECAYING, { set });
    expect(isMatch(match)).toBe(false);
    expect(explainMatch(match)).toMatch(/^INCONCLUSIVE.*P: twice or half .* 1,920 iterates.*raise the option steps/s);
    expect(compareIterates(decaying(Infinity), DECAYING, { set, steps: 2010 }).difference?.k).toBe(2001);
  });

  const LATE = 'x+ = x - 0.1*0.5^floor(k/100)*g(x)';
  it.each([
    ['lines', [LATE]],
    ['a method', method({ title: 'Step decay', steps: LATE })],
    [
      'a theorem',
      theorem({ assumes: ['smooth(L)', 'unbiased', 'bounded-variance(s)'], method: LATE, claim: 'E[gap] >= 0' }),
    ],
  ])('fails the match with %s, and does not lengthen a given number of steps', (_, reference) => {
    const match = compareIterates(decaying(Infinity), reference, { steps: 20 });
    expect(match.steps).toBe(20);
    expect(match.untested!.required.map(({ name }) => name)).toContain('the number 100 in the update rule');
  });
});

describe('a parameter of a built-in method without an effect', () => {
  it('fails the match if it is a weight decay', () => {
    const options = { set: { eta: 0.1, lambda: 1e-18, beta: 0 }, steps: 30 };
    expect(explainMatch(compareIterates(decaying(Infinity), 'sgdWithWeightDecay', options))).toMatch(
      /lambda.*larger weight decay/s,
    );
  });

  it('is only named otherwise', () => {
    const match = compareIterates(decaying(Infinity), 'stochasticHeavyBall', {
      set: { eta: 0.1, beta: 1e-18 },
      steps: 30,
    });
    expect(isMatch(match)).toBe(true);
    expect(matchCaveats(match)).toEqual([expect.stringMatching(/^beta is not tested/)]);
  });
});

describe('a solver in float64', () => {
  /** SGD with the decay 0.01. If that also multiplies the step, the step changes by 0.01*eta of its length. */
  const withDecay = (eta: number, ofStep: number, round = (entry: number): number => entry): Solver =>
    function* (gradient, x, steps) {
      const decay = eta * 0.01;
      for (let k = 0; k < steps; k++)
        yield (x = gradient(x).map((g, j) => (1 - decay) * x[j] - (1 - ofStep * decay) * eta * round(g)));
    };
  const compare = (solver: Solver, eta: number, tolerance?: number) =>
    compareIterates(solver, 'x+ = (1 - eta*0.01)*x - eta*g(x)', { set: { eta }, steps: 30, tolerance });

  it('differs if it applies the decay after the step', () => {
    expect(compare(withDecay(1e-3, 1), 1e-3).difference?.k).toBe(1);
  });

  it('passes with its largest deviation, and without a warning, if only rounding differs', () => {
    const match = compare(withDecay(1e-8, 0), 1e-8);
    expect(explainMatch(match)).toMatch(/^SAME ITERATES.*largest deviation \d/);
    expect(matchCaveats(match)).toEqual([]);
  });

  it('gets a warning for a deviation below the limit', () => {
    const match = compare(withDecay(5e-5, 1), 5e-5);
    expect(isMatch(match)).toBe(true);
    expect(matchCaveats(match)).toEqual([expect.stringMatching(/^the largest deviation is [45][.\d]*e-7/)]);
  });

  it('may have gradients in float32, and a tolerance ends the warning', () => {
    const mixed = withDecay(1e-3, 0, Math.fround);
    expect(isMatch(compare(mixed, 1e-3))).toBe(true);
    expect(matchCaveats(compare(mixed, 1e-3, 1e-6))).toEqual([]);
  });
});

describe('the problems', () => {
  it('have an odd dimension, on which a loop that is unrolled by two fails', () => {
    const unrolled: Solver = function* (gradient, x, steps) {
      const paired = x.length - (x.length % 2);
      for (let k = 0; k < steps; k++) yield (x = gradient(x).map((g, j) => x[j] - (j < paired ? 0.1 * g : 0)));
    };
    expect(compareIterates(unrolled, 'gradientDescent', { set: { eta: 0.1 } }).difference).toBeDefined();
  });

  const logging = (solver: Solver): Solver =>
    function* (gradient, start, ...others) {
      for (const x of solver(gradient, start, ...others) as Iterable<number[]>) {
        yield x;
        for (const point of [x, start, x.map((entry) => 2 * entry)]) gradient(point);
      }
    };
  const options = { set: { L: 2, mu: 0.02 } };
  const id = 'momentum/nesterov-strongly-convex';

  it.each(Object.entries(FORMS))('keep their noise if a solver logs other gradients and %s', (_, wrap) => {
    expect(compareIterates(wrap(logging(nesterov())), id, options).difference).toBeUndefined();
  });

  it('still tell the gradient at x from that at the extrapolated point', () => {
    expect(compareIterates(logging(nesterov('the gradient at x')), id, options).difference?.k).toBe(2);
  });
});

describe('a solver that records x before its step', () => {
  it('is refused if its points are those of its gradients', () => {
    const compare = () => compareIterates(beforeStep(descent()), 'gradientDescent', { set: { eta: 0.1 } });
    expect(compare).toThrow('may record x before its step');
  });

  it('gets a hint otherwise', () => {
    const match = compareIterates(beforeStep(nesterov()), 'momentum/nesterov-strongly-convex', {
      set: { L: 2, mu: 0.02 },
    });
    expect(explainMatch(match)).toMatch(/may record x before its\s+step/);
  });
});

it('says that a solver has stopped while the method went on', () => {
  const solver = Object.assign(stopping(0.5), { stopsAt: 0.5 });
  const match = compareIterates(solver, 'gradientDescent', { set: { eta: 0.5 } });
  expect(match.difference).toBeUndefined();
  expect(matchCaveats(match)).toContainEqual(expect.stringContaining('the solver has stopped'));
});

describe('the options and the report of a comparison', () => {
  const sgd = decaying(Infinity);
  const GUARDED = 'x+ = x - 0.1*min(1, 1000000/|g(x)|)*g(x)';

  it('accepts a safeguard without an effect only if it is named', () => {
    expect(isMatch(compareIterates(sgd, GUARDED, { steps: 10 }))).toBe(false);
    expect(isMatch(compareIterates(sgd, GUARDED, { steps: 10, safeguards: [1e6] }))).toBe(true);
    expect(() => compareIterates(sgd, GUARDED, { safeguards: ['tau'] })).toThrow('It tests: 0.1, 1, 1000000.');
  });

  it('compares on the given shapes', () => {
    const seen = new Set<string>();
    const noting: Solver = (gradient, x, steps, problem) => {
      seen.add(String(problem.shapes));
      return sgd(gradient, x, steps, problem);
    };
    expect(isMatch(compareIterates(noting, 'x+ = x - 0.1*g(x)', { shapes: [[9, 6]] }))).toBe(true);
    expect([...seen]).toEqual(['9,6']);
    expect(() => compareIterates(sgd, GUARDED, { shapes: [[0, 2]] })).toThrow('shapes');
  });

  it('tells a later bug from the convention that differs first', () => {
    const deviations = (solver: Solver) => compareIterates(solver, 'x+ = x - 0.101*g(x)').difference!.deviations;
    const convention = deviations(sgd);
    const withBug = deviations(decaying(10));
    expect(withBug.first).toEqual(convention.first);
    expect(convention.largest.size).toBeLessThan(0.02);
    expect(withBug.largest.size).toBeGreaterThan(0.1);
  });
});
