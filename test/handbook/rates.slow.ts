/** Runs the experiments of the handbook, and compares the results with those that the page shows. */

import { describe, expect, it } from 'vitest';
import { isCellName } from '../../src/api/experiments/cells.ts';
import { listExperiments, reproduceTheorem } from '../../src/api/experiments/reproduceTheorem.ts';
import { selectRows, surveyRows } from '../../src/api/survey/rows.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { isMovedToData, storedRates } from '../../src/web/data/storedRates.ts';
import { cellRates } from '../../src/web/data/survey.ts';
import { library } from '../support/library.ts';
import { expectStored } from '../support/storedRates.ts';
import { byTier, SEED } from '../support/tiers.ts';

const experiments = selectRows([])
  .flatMap((row) => surveyRows[row].sweeps ?? [])
  .map(({ theorem, sweep }) => ({ id: theorem, experiment: Object.keys(sweep)[0] }));
/** The central results that take at most a few seconds. The robustness suite has the experiments of all theorems. */
const CENTRAL = [
  'composite/subgradient-fixed-step',
  'decentralized/gossip-linear-consensus',
  'generalization/vc-uniform-deviation',
  'momentum/nesterov-strongly-convex',
  'operators/halpern',
  'sgd/pl-constant-step',
  'sharpness/sam-pl-linear',
  'stability/sgd-convex-uniform',
];
const stored = storedRates.filter((rate) => !isMovedToData(rate, library));
const selected = byTier({ gate: stored.filter(({ id }) => CENTRAL.includes(id)), robustness: stored });
const freshSeeds = byTier({ gate: [], robustness: [SEED + 1] });

it('stores a figure for each further sweep of a row, and for each central result', () => {
  const figures = [...stored, ...cellRates(CENTRAL, undefined, 1)];
  expect(figures.map(({ id }) => id)).toEqual(expect.arrayContaining(CENTRAL));
  const names = (all: readonly { id: string; experiment?: string }[]): string[] =>
    all.map(({ id, experiment }) => `${id} ${experiment}`).sort();
  expect(names(stored), 'Run npm run update -- ID.').toEqual(expect.arrayContaining(names(experiments)));
});

it('leaves the rates of the cells to the results of the survey', () => {
  expect(stored.filter(({ experiment }) => isCellName(experiment)).map(({ id }) => id)).toEqual([]);
});

// These runs take minutes, so only the robustness suite repeats one. The page prints its name in a command.
it.each(storedRates.filter((rate) => isMovedToData(rate, library)))(
  'stores a current experiment of $id for the model $data.model',
  ({ id, experiment, claimIndex }) => {
    const theorem = library.theorems[id];
    const [{ name, read }] = listExperiments(theorem);
    const { claim } = read!(theoremUnderTest(id, theorem, library));
    const current = { experiment: name, claimIndex: theorem.claims.indexOf(claim) };
    expect({ experiment, claimIndex }, 'Run npm run update -- fashion-mnist.').toEqual(current);
  },
);

describe.each(selected)('experiment $experiment of $id', { timeout: 600_000 }, ({ id, experiment }) => {
  it('reproduces its rate and its stored figure', () => {
    const result = reproduceTheorem(id, { experiment });
    expect(result.reason).toBeUndefined();
    expectStored(result);
  });

  for (const seed of freshSeeds)
    it(`reproduces its rate with the seed ${seed}`, () => {
      expect(reproduceTheorem(id, { experiment, seed }).reason).toBeUndefined();
    });
});
