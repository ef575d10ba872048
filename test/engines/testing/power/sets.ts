/** The sets of false theorems, each with the check that is to refute it, and the set of true theorems. */

import { testClaims } from '../../../../src/api/survey/theorems.ts';
import type { ClaimVerdict } from '../../../../src/engines/testing/verdict/verdict.ts';
import { check, theorem } from '../../../../src/index.ts';
import { BLIND_SET } from './blind.ts';
import { DEVELOPMENT_SET } from './development.ts';
import { ESCAPED_SET } from './escaped.ts';
import { buildFalseTheorem, type FalseTheorem } from './falseTheorem.ts';
import { HELD_OUT_SET } from './heldOut.ts';
import { TRUE_SET } from './trueTheorems.ts';

export interface PowerCase {
  readonly id: string;
  verdictAt(seed: number): Pick<ClaimVerdict, 'verdict' | 'refutedBy'>;
}

/** The theorems that a quick check must refute. */
const QUICK = ['easgd-without-coupling', 'conditional-batch-variance'];

const asInSurvey = (entry: FalseTheorem): PowerCase => ({
  id: `${entry.id}: ${entry.change}`,
  verdictAt: (seed) => testClaims(entry.id, buildFalseTheorem(entry), seed).claims[0],
});

const asOwnTheorems = (set: typeof ESCAPED_SET, quickIds = QUICK): PowerCase[] =>
  Object.entries(set).map(([id, spec]) => ({
    id,
    verdictAt(seed) {
      const { verdict, claims } = check(theorem({ ...spec, title: id }), { seed, quick: quickIds.includes(id) });
      return { verdict, refutedBy: claims[0].refutedBy };
    },
  }));

export const SETS = {
  development: DEVELOPMENT_SET.map(asInSurvey),
  'held-out': HELD_OUT_SET.map(asInSurvey),
  escaped: asOwnTheorems(ESCAPED_SET),
  blind: asOwnTheorems(BLIND_SET),
  // A quick check has the smallest samples, and so the most undecided comparisons.
  true: asOwnTheorems(TRUE_SET, Object.keys(TRUE_SET)),
};
