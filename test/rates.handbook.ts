/** Runs the demonstrations of the handbook, and compares the results with those that the page shows. */
import { describe, expect, it } from 'vitest';
import { countDemos, reproduce } from '../src/api/reproduce.js';
import { storedRates } from '../src/web/data/storedRates.js';
import { library } from './support/library.js';
import { byRun } from './support/nightly.js';
import { expectStored } from './support/storedRates.js';

const demos = Object.keys(library.theorems).flatMap((id) =>
  Array.from({ length: countDemos(library.theorems[id]) }, (_, demoIndex) => ({ id, demoIndex })),
);
/** The central results that take at most a few seconds. The nightly run has the demonstrations of all theorems. */
const CENTRAL = [
  'composite/subgradient-fixed-step',
  'decentralized/gossip-linear-consensus',
  'gd/convex-last-iterate-exact',
  'gd/nonconvex-min-gradient',
  'gd/pl-linear',
  'gd/strongly-convex-distance',
  'generalization/finite-class-hoeffding',
  'momentum/nesterov-convex',
  'momentum/nesterov-strongly-convex',
  'second-order/newton-local-quadratic',
  'sgd/pl-constant-step',
  'stability/sgd-convex-uniform',
];
const selected = byRun({ regular: demos.filter(({ id }) => CENTRAL.includes(id)), nightly: demos });
const stored = storedRates.filter(({ data }) => !data);
const freshSeeds = byRun({ regular: [], nightly: [Number(process.env.SEED ?? 2)] });

it('has demonstrations for at least 45 theorems, and a stored figure for each', () => {
  expect(new Set(demos.map(({ id }) => id)).size).toBeGreaterThanOrEqual(45);
  const names = (all: typeof demos): string[] => all.map(({ id, demoIndex }) => `${id} ${demoIndex}`).sort();
  expect(names(stored), 'Run npm run rates.').toEqual(names(demos));
});

describe.each(selected)('demonstration $demoIndex of $id', ({ id, demoIndex }) => {
  it('reproduces its rate and its stored figure', () => {
    const result = reproduce(id, { demoIndex });
    expect(result).toMatchObject({ status: 'reproduced', failures: [] });
    expectStored(result);
  });

  for (const seed of freshSeeds)
    it(`reproduces its rate with the seed ${seed}`, () => {
      expect(reproduce(id, { demoIndex, seed }).failures).toEqual([]);
    });
});
