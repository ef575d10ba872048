/** The costly cases of stabilityLongRuns.slow.ts. */
import { expect, it } from 'vitest';
import { check, theorem } from '../../../../src/index.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { theorems } from '../../../../theorems/index.ts';
import { type Change, changeClaim, smoothOut, withMomentum } from './stabilityLongRunsFixtures.ts';

const SEEDS = [1, 2, 3];
const localSgd = theorems['stability/local-sgd-convex'];
const sgd = theorem({
  assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  method: 'x+ = x - eta*∇f_i(x)',
  where: ['0 < eta <= 2/L'],
  claims: { gap: { claim: 'E[genGap] <= 2*G^2*eta*k/n' } },
});
const addingServer = ['y_i = x_i - eta*∇f_i(x_i; ξ_i)', 'x_i+ = sum_j y_j if mod(k + 1, H) = 0 else y_i'];

it.each<[string, string, Theorem, Change]>([
  ['distance', 'SmoothOut with momentum', smoothOut, { method: withMomentum }],
  ['distance', 'a server that adds the models', localSgd, { method: addingServer }],
  ['gap', 'a bound that ignores late iterations', sgd, { bound: '2*G^2*eta*min(k, 20)/n' }],
  ['distance', 'a bound that ignores late iterations', localSgd, { bound: '2*G*eta*min(k, 20)/(n*m)' }],
  ['gap', 'a bound of order 1/n^2', sgd, { bound: '2*G^2*eta*k*min(1/n, 4/n^2)' }],
  ['distance', 'a bound of order 1/n^2', smoothOut, { bound: '2*G*eta*k*min(1/n, 4/n^2)' }],
])('refutes the claim on the %s for %s, on most seeds', (name, _, original, change) => {
  const changed = changeClaim(original, name, change);
  const verdicts = SEEDS.map((seed) => check(changed, { seed, quick: true }).verdict);
  expect(verdicts.filter((verdict) => verdict === 'violated').length).toBeGreaterThan(SEEDS.length / 2);
});

it.each(['stability/sgd-convex-uniform', 'stability/local-sgd-convex'])(
  'tests %s with hundreds of iterations and dozens of examples',
  (id) => {
    const { verdict, search } = check(id);
    expect(verdict).toBe('holds');
    expect(search?.maxIterations).toBeGreaterThan(200);
    expect(search?.maxIntegers?.n).toBeGreaterThan(24);
  },
);
