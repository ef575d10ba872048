/** Tests that long coupled runs refute false stability bounds, which come without a counterexample. */
import { expect, it } from 'vitest';
import { hypothesesAndClaims } from '../../src/api/theoremAt.js';
import type { Theorem } from '../../src/definitions/theorem.js';
import { check, method, theorem } from '../../src/index.js';
import { neighbouringDatasetRuns } from '../../src/math.js';
import { specOf } from '../../src/reader/theorem.js';
import type { Rules, TheoremSpec } from '../../src/reader/theoremSpec.js';
import { theorems } from '../../theorems/index.generated.js';
import { nodes } from '../../theorems/stability/nodes.js';

const SEEDS = [1, 2, 3];
const localSgd = theorems['stability/local-sgd-convex'];
const smoothOut = theorems['stability/smoothout-convex'];

interface Change {
  readonly experiment?: TheoremSpec<Rules>['experiment'];
  readonly bound?: string;
}

/** Keeps one claim of a theorem, without its examples and mutants. */
function changeClaim(original: Theorem, name: string, { experiment, bound }: Change): Theorem {
  const spec = specOf(original)!;
  const { claims, ...setting } = hypothesesAndClaims(spec);
  const { claim, samplingBound } = claims![name] as { claim: string; samplingBound: string };
  return theorem({
    ...setting,
    experiment: experiment ?? spec.experiment,
    claim: bound ? claim.replace(/<= .*/, `<= ${bound}`) : claim,
    samplingBound,
  });
}

const runsOf = (update: string) =>
  neighbouringDatasetRuns(method({ title: 'SmoothOut', steps: ['u ~ uniform', update] })({ eta: 'eta', a: 'a' }));
const withMomentum = runsOf('x+ = x - eta*g(x + a*(2*u - 1)) + 0.9*(x - x-)');
const addingServer = nodes((to, from, { t, number }) => Number((t + 1) % number('H') === 0 || to === from));

it.each<[string, string, Theorem, Change]>([
  ['gap', 'SmoothOut with momentum', smoothOut, { experiment: withMomentum }],
  ['distance', 'a server that adds the models', localSgd, { experiment: addingServer }],
  ['gap', 'a bound that ignores late iterations', smoothOut, { bound: '2*G^2*eta*min(T, 20)/n' }],
  ['distance', 'a bound that ignores late iterations', localSgd, { bound: '2*G*eta*min(T, 20)/(M*n)' }],
  ['gap', 'a bound of order 1/n^2', smoothOut, { bound: '2*G^2*eta*T*min(1/n, 4/n^2)' }],
  ['distance', 'a bound of order 1/n^2', smoothOut, { bound: '2*G*eta*T*min(1/n, 4/n^2)' }],
])('refutes the claim on the %s for %s, on most seeds', (name, _, original, change) => {
  const changed = changeClaim(original, name, change);
  const verdicts = SEEDS.map((seed) => check(changed, { seed, quick: true }).verdict);
  expect(verdicts.filter((verdict) => verdict === 'violated').length).toBeGreaterThan(SEEDS.length / 2);
});

it('is inconclusive if a broken method leaves the sampling bound of the gap', () => {
  const experiment = runsOf('x+ = x - eta*g(x + a*u)*(1 if k < 40 else 300*(-1)^k + 100)');
  expect(check(changeClaim(smoothOut, 'gap', { experiment }), { quick: true }).verdict).toBe('inconclusive');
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
