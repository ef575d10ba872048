/** Tests that long coupled runs refute false stability bounds, which come without a counterexample. */
import { expect, it } from 'vitest';
import { hypothesesAndClaims } from '../../../../src/api/theoremAt.ts';
import { check, theorem } from '../../../../src/index.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { specOf } from '../../../../src/model/reader/theorem.ts';
import { theorems } from '../../../../theorems/index.ts';

const SEEDS = [1, 2, 3];
const localSgd = theorems['stability/local-sgd-convex'];
const sgd = theorem({
  assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  method: 'x+ = x - eta*∇f_i(x)',
  where: ['0 < eta <= 2/L'],
  claims: { gap: { claim: 'E[genGap] <= 2*G^2*eta*k/n' } },
});
const smoothOut = theorems['stability/smoothout-convex'];

interface Change {
  readonly method?: TheoremSpec<Rules>['method'];
  readonly bound?: string;
}

/** Keeps one claim of a theorem, without its examples and mutants. */
function changeClaim(original: Theorem, name: string, { method, bound }: Change): Theorem {
  const spec = specOf(original)!;
  const { claims, ...setting } = hypothesesAndClaims(spec);
  const { claim } = claims![name] as { claim: string };
  return theorem({
    ...setting,
    method: method ?? spec.method,
    claim: bound ? claim.replace(/<= .*/, `<= ${bound}`) : claim,
  });
}

const withMomentum = ['u ~ uniform^d', 'x+ = x - eta*g(x + a*(2*u - 1)) + 0.9*(x - x-)'];
const addingServer = ['y_i = x_i - eta*∇f_i(x_i; ξ_i)', 'x_i+ = sum_j y_j if mod(k + 1, H) = 0 else y_i'];

it.each<[string, string, Theorem, Change]>([
  ['distance', 'SmoothOut with momentum', smoothOut, { method: withMomentum }],
  ['distance', 'a server that adds the models', localSgd, { method: addingServer }],
  ['gap', 'a bound that ignores late iterations', sgd, { bound: '2*G^2*eta*min(k, 20)/n' }],
  ['distance', 'a bound that ignores late iterations', localSgd, { bound: '2*G*eta*min(k, 20)/(n*m)' }],
  ['gap', 'a bound of order 1/n^2', sgd, { bound: '2*G^2*eta*k*min(1/n, 4/n^2)' }],
  ['distance', 'a bound of order 1/n^2', smoothOut, { bound: '2*G*eta*k*min(1/n, 4/n^2)' }],
])('refutes the claim on the %s for %s, on most seeds', { tags: 'release' }, (name, _, original, change) => {
  const changed = changeClaim(original, name, change);
  const verdicts = SEEDS.map((seed) => check(changed, { seed, quick: true }).verdict);
  expect(verdicts.filter((verdict) => verdict === 'violated').length).toBeGreaterThan(SEEDS.length / 2);
});

it('is inconclusive about a false bound on the gap of a method with continuous noise', () => {
  expect(check(changeClaim(smoothOut, 'gap', { method: withMomentum }), { quick: true }).verdict).toBe('inconclusive');
});

it.each(['stability/sgd-convex-uniform', 'stability/local-sgd-convex'])(
  'tests %s with hundreds of iterations and dozens of examples',
  { tags: 'release' },
  (id) => {
    const { verdict, search } = check(id);
    expect(verdict).toBe('holds');
    expect(search?.maxIterations).toBeGreaterThan(200);
    expect(search?.maxIntegers?.n).toBeGreaterThan(24);
  },
);
