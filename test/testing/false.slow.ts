import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Theorem } from '../../src/definitions/theorem.js';
import { exactEvidence } from '../../src/pep/evidence.js';
import { effortOf } from '../../src/simulation/effort.js';
import { theoremUnderTest } from '../../src/simulation/experiment.js';
import { TestRunner } from '../../src/simulation/testRunner.js';
import { check } from '../../src/testing/check.js';
import { untestedGenerality } from '../../src/testing/coverage.js';
import { worstCaseStage } from '../../src/testing/worstCaseStage.js';
import { library } from '../support/library.js';
import { byRun } from '../support/nightly.js';

const folder = new URL('./false/', import.meta.url);
const DOUBTS = ['violated', 'inconclusive'];

const SEEDS = byRun({ regular: [1], nightly: [1, 2] });

/** None of these false theorems may get the verdict `holds`, with any seed. */
describe.each(readdirSync(folder))('the false theorem %s', async (file) => {
  const { default: theorem } = (await import(new URL(file, folder).href)) as { default: Theorem };
  const id = `false/${file}`;
  const byWorstCase = (): string =>
    worstCaseStage(new TestRunner(theoremUnderTest(id, theorem, library), 1, effortOf({})), 'default', exactEvidence)
      .outcome;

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
