/** A theorem that is displayed with "From any x_0" must hold, with all its assumptions, from other initial points. */

import { expect, it } from 'vitest';
import { WORK_PER_SECOND, withBudget } from '../../../src/common/work.ts';
import { testDraw } from '../../../src/engines/check/testDraw.ts';
import { restrictsStart } from '../../../src/model/problems/assumption.ts';
import { withMovedStarts } from '../../../src/model/simulation/cases/movedStarts.ts';
import { drawPool } from '../../../src/model/simulation/cases/testCasePool.ts';
import { describeFailedAudit } from '../../../src/model/simulation/cases/validateScenario.ts';
import { effortOf } from '../../../src/model/simulation/effort.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { PHRASES } from '../../../src/output/statement/assumptionPhrases.ts';
import { textOf } from '../../../src/output/statement/pieces.ts';
import { typesetTheorem } from '../../../src/output/statement/typesetTheorem.ts';
import { library } from '../../support/library.ts';
import { oneIn, SEED } from '../../support/tiers.ts';

/** The scenarios of these theorems have a particular start, which their claims need. */
const WITH_PARTICULAR_START = [
  'adam/reddi-online-counterexample',
  'adam/regret-as-printed',
  'lower-bounds/nonsmooth-convex',
  'lower-bounds/smooth-convex',
  'lower-bounds/smooth-strongly-convex',
  'momentum/heavy-ball-counterexample',
  'online/exponentiated-gradient',
];

it.each([...new Set([...WITH_PARTICULAR_START, ...oneIn(20, Object.keys(library.theorems))])])('%s', (id) => {
  const theorem = library.theorems[id];
  const openings = theorem.claims.map((claim) => textOf(typesetTheorem({ theorem, library }, claim).opening));
  if (!openings.some((opening) => opening.includes('From any'))) return;
  const underTest = theoremUnderTest(id, theorem, library);
  const effort = effortOf({ isFirstLook: true });
  const pool = drawPool(underTest, SEED, effort).filter(({ testCase }) => !testCase.instance.initialPoint);
  for (const entry of withMovedStarts(underTest, pool, SEED, { ...effort, isOfUser: true })) {
    expect(describeFailedAudit(underTest, entry.testCase)).toBeUndefined();
    const results = withBudget(0.02 * WORK_PER_SECOND, () => testDraw(underTest, SEED, entry)).value;
    expect(results.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim)).toEqual([]);
  }
});

it('names the start in the statement of each assumption in code that is about it', () => {
  const silent = Object.entries(library.assumptions).filter(
    ([name, assumption]) =>
      assumption.audit && restrictsStart(assumption) && !(assumption.statement ?? PHRASES[name][2]).includes('x_0'),
  );
  expect(silent.map(([name]) => name)).toEqual([]);
});
