/** Tests solvers that draw random numbers, and ask for the gradients of components. */
import { describe, expect, it } from 'vitest';
import { check, type Solver, theorem } from '../../../src/index.ts';

const SUM = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each'] as const;

const sgd: Solver = function* (_, start, steps, { n, eta, random, componentGradient }) {
  let x = start;
  for (let k = 0; k < steps; k++) yield (x = componentGradient(random.index(n), x).map((g, j) => x[j] - eta * g));
};

const workers: Solver = function* (_, start, steps, { n, eta, componentSample }) {
  let x = start;
  for (let k = 0; k < steps; k++) {
    const samples = Array.from({ length: n }, (__, i) => componentSample(i, x));
    yield (x = x.map((entry, j) => samples.reduce((moved, g) => moved - (eta * g[j]) / n, entry)));
  }
};

const verdictOf = (assumes: readonly string[], method: Solver, claim: string) =>
  check(theorem({ assumes: assumes as never[], method, where: ['0 < eta <= 1/L'], claim }), { quick: true }).verdict;

describe.each([
  ['a random component', [...SUM, 'interpolation'], sgd, '(1 - eta*mu)^k*D^2', '(1 - eta*L)^k*D^2'],
  [
    'workers with noise',
    [...SUM, 'unbiased', 'bounded-variance(s)'],
    workers,
    '(1 - eta*mu)^k*D^2 + eta*s/(mu*n)',
    '(1 - eta*mu)^k*D^2 + eta*s/(mu*n^2)',
  ],
])('%s', (_, assumes, solver, bound, tooSmall) => {
  it('meets its bound', () => expect(verdictOf(assumes, solver, `E[distSquared] <= ${bound}`)).toBe('holds'));
  it('exceeds a smaller one', () =>
    expect(verdictOf(assumes, solver, `E[distSquared] <= ${tooSmall}`)).toBe('violated'));
});

it('repeats the random numbers in the shorter runs of a solver that returns its last iterate', () => {
  // Each step has the length 1, which iterates from different runs would not have.
  const walk: Solver = (_, start, steps, { random }) => {
    let first = start[0];
    for (let k = 0; k < steps; k++) first += random.sign();
    return start.with(0, first);
  };
  const stated = theorem({ assumes: ['convex'], method: walk, claim: '|x+ - x| <= 1.5', testRanges: { T: '1..6' } });
  expect(check(stated, { quick: true }).verdict).not.toBe('violated');
});

it.each<[string, Solver, string]>([
  ['Math.random', (_, x) => x.map(() => Math.random()), 'draw random numbers from `random`'],
  [
    'components that are counted from 1',
    (_, x, __, { n, componentGradient }) => componentGradient(n, x),
    'from 0 to n - 1',
  ],
])('refuses %s', (_, solver, message) => {
  expect(() => verdictOf(SUM, solver, 'E[distSquared] <= D^2')).toThrow(message);
});
