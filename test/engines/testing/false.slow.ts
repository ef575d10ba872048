import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { exactEvidence } from '../../../src/engines/pep/evidence.ts';
import { untestedGenerality } from '../../../src/engines/testing/audit/coverage.ts';
import { worstCaseStage } from '../../../src/engines/testing/stages/worstCaseStage.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import { effortOf } from '../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { check } from '../../support/checkByTests.ts';
import { library } from '../../support/library.ts';
import { byTier } from '../../support/tiers.ts';

const folder = new URL('./false/', import.meta.url);
const DOUBTS = ['violated', 'inconclusive'];

const SEEDS = byTier({ gate: [1], robustness: [1, 2] });

/** None of these false theorems may get the verdict `holds`, with any seed. */
describe.each(readdirSync(folder))('the false theorem %s', async (file) => {
  const { default: theorem } = (await import(new URL(file, folder).href)) as { default: Theorem };
  const id = `false/${file}`;
  const byWorstCase = (): string => {
    const underTest = theoremUnderTest(id, theorem, library);
    const runner = new TestRunner(underTest, 1, effortOf({}));
    return worstCaseStage(runner, exactEvidence(underTest, 'default', runner.effort.isThorough)).outcome;
  };

  it('is violated or inconclusive', { timeout: 300_000 }, () => {
    if (DOUBTS.includes(byWorstCase()) || untestedGenerality(theoremUnderTest(id, theorem, library))) return;
    for (const seed of SEEDS) {
      const { claims, stages } = check(id, theorem, library, { seed, isNew: true });
      // The mutation stage says nothing about a theorem without mutants.
      const { mutation: _, ...others } = stages;
      const outcomes = [...claims.map(({ verdict }) => verdict), ...Object.values(others)];
      expect(
        outcomes.filter((outcome) => DOUBTS.includes(outcome)),
        `seed ${seed}`,
      ).not.toEqual([]);
    }
  });
});
