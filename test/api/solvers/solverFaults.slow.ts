/** A fault of a solver or of its statement is named, and is neither guessed at nor waited for. */

import { describe, expect, it } from 'vitest';
import { checkSolver } from '../../../src/api/solvers/checkSolver.ts';
import { compareIterates } from '../../../src/api/solvers/compareIterates.ts';
import { property } from '../../../src/fast-check.ts';
import { check, loadTheorem, type Solver, theorem } from '../../../src/index.ts';
import { explainSolver } from '../../../src/output/format/iterate.ts';
import { runDetails } from '../../support/runDetails.ts';
import { CONVEX, descent, minus, stopping } from '../../support/solvers.ts';

const onMeasure = (method: Solver, measure = 'gap') =>
  theorem({ assumes: CONVEX, method, measure, bound: ({ L, D, k }) => (L * D ** 2) / (2 * k) });
const quickly = (method: Solver) => check(onMeasure(method), { quick: true });

describe('a function in a measure', () => {
  it.each(['gap(x)', 'error(x)', 'loss(x)', 'R(x)', 'E[error(x)]'])('is not taken for f in %s', (measure) => {
    expect(() => onMeasure(descent(), measure)).toThrow();
  });

  it('is the objective if its minimum is subtracted', () => {
    expect(check(onMeasure(descent(), 'F(x) - F*'), { quick: true }).verdict).toBe('holds');
  });
});

describe('a solver that skips iterates', () => {
  const recording =
    (isKept: (k: number, steps: number) => boolean): Solver =>
    (...args) =>
      [args[1], ...(descent()(...args) as Iterable<number[]>)].filter((_, k) => isKept(k, args[2]));
  const lazily = (solver: Solver): Solver =>
    function* (...args) {
      yield* solver(...args) as number[][];
    };

  it.each<[string, Solver]>([
    ['every second one', recording((k) => k % 2 === 1)],
    ['x_0 and every hundredth', recording((k) => k % 100 === 0)],
    ['x_1 and every tenth after it', recording((k) => k % 10 === 1)],
    ['the first and the last', recording((k, steps) => k === 0 || k === steps)],
    ['every second one, from a generator', lazily(recording((k) => k > 0 && k % 2 === 0))],
    ['the last one, from a generator', lazily(recording((k, steps) => k === steps))],
  ])('is refused if it reports %s', (_, solver) => {
    expect(() => quickly(solver)).toThrow('Record every iterate');
    expect(() => compareIterates(solver, 'gradientDescent', { set: { eta: 0.1 } })).toThrow('Record every iterate');
  });

  it('is not suspected of a solver that stops early after many gradients', () => {
    const wasteful: Solver = (gradient, ...others) => [
      ...(stopping(100)((x) => [0, 1, 2, 3, 4].map(() => gradient(x))[0], ...others) as Iterable<number[]>),
    ];
    const solver = Object.assign(wasteful, { stopsAt: 100 });
    expect(compareIterates(solver, 'gradientDescent', { set: { eta: 0.1 } }).difference).toBeUndefined();
  });
});

describe('a solver that never returns', () => {
  it('is stopped in a line search at a minimizer, with its test case', () => {
    const endless: Solver = function* (gradient, x, steps, { value, L }) {
      for (let k = 0; k < steps; k++) {
        const g = gradient(x);
        let t = 1 / L;
        while (value(minus(x, g, t)) >= value(x)) t /= 2;
        yield (x = minus(x, g, t));
      }
    };
    expect(() => quickly(endless)).toThrow(/200,000 times without an iterate, on a problem with .*L = .*x_0 = \[/);
  });

  it('is stopped in its first trial', () => {
    const endless: Solver = (gradient, x) => {
      for (;;) gradient(x);
    };
    expect(() => quickly(endless)).toThrow('times without an iterate');
    expect(() => compareIterates(endless, 'gradientDescent', { set: { eta: 0.1 } })).toThrow(
      'times without an iterate',
    );
  });
});

describe('a failure on an example of a theorem', () => {
  const id = 'momentum/nesterov-convex';
  const stalling: Solver = function* (gradient, x, steps, { L }) {
    for (let k = 0; k < steps; k++)
      yield (x = k < 2 ? minus(x, gradient(x), 1 / L) : x.map((entry) => 1.5 * entry + 1));
  };

  it.each([
    ['toMeetBound', () => explainSolver(checkSolver(stalling, id))],
    [
      'property',
      async () => String((await runDetails(property(loadTheorem(id).withMethod(stalling)), { seed: 1 })).errorInstance),
    ],
  ])('names the first iteration and coordinate that differ in %s', async (_, report) => {
    const text = await report();
    expect(text).toMatch(
      /First difference from the method at k = [23]\n +your solver +x_[23]\[\d+\] = .*\n +the method/,
    );
    expect(text).not.toMatch(/x_[1-9]\d* = \(vector of length/);
  });
});

it('lists only the parameters that the solver or the bound has read', () => {
  const subject = theorem({
    assumes: CONVEX,
    method: 'x+ = x - eta*∇f(x) + beta*(x - x-)',
    parameters: { eta: '[1/(2*L), 1/L]', beta: '[0, 0.1]' },
    claim: 'gap <= L*D^2',
  });
  expect(explainSolver(checkSolver(descent(10), subject, { quick: true }))).toMatch(/parameters +eta = [\d.e-]+\n/);
});
