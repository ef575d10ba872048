/** Tests the page's figure for the ablations of the handbook. The tests of the report cover the opening figures. */
import { expect, it } from 'vitest';
import { library } from '../../../src/api/handbook.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import type { LiveAnswer } from '../../../src/web/session/protocol.ts';
import { groupOf } from '../../../src/web/session/testCaseGroup.ts';
import { TestCaseChoices } from '../../../src/web/session/testCases.ts';
import { oneIn } from '../../support/tiers.ts';
import { answer } from './opened.ts';

/** Whether a failure may be so rare that it takes many runs to see one. */
const rare = (id: string): boolean => library.theorems[id].claims.some(({ quantifier }) => 'delta' in quantifier);

/** A brief answer omits the test cases that violate an assumption, which take one run each to find. */
const BRIEF = { isBrief: true };

const withSome = Object.keys(library.theorems).filter((id) => library.theorems[id].ablations.length > 0);
it.each(oneIn(9, withSome))('names what each counterexample of %s drops, and shows its bound broken', (id) => {
  const testCases = new TestCaseChoices(theoremUnderTest(id, library.theorems[id], library)).list(true);
  for (const { key, description } of testCases.filter((testCase) => groupOf(testCase) === 'drops')) {
    // A few runs suffice for most counterexamples. The page uses a hundred.
    const at = (runs: number): LiveAnswer => answer(id, { ...BRIEF, testCase: key, runs });
    const few = at(20);
    const { dropped, reading } = few.reading.violated === undefined ? at(rare(id) ? 500 : 100) : few;
    expect(dropped.length, description).toBeGreaterThan(0);
    expect(reading.violated, description).toBeDefined();
  }
});
