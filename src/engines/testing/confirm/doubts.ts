/** The list of the reasons to doubt a violation. `confirm.ts` applies them, and knows none by name. */

import type { ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';
import { cancellation } from './cancellation.ts';
import { barelyTrueCondition } from './conditions.ts';
import type { Comparing, Doubt, Evidence, Objection } from './doubt.ts';
import { brokenHypothesis } from './hypothesisGate.ts';
import { inexactConstants, inexactMeasures } from './inexactData.ts';
import { amplifiedRounding } from './jitter.ts';
import { solverRounding } from './solverRounding.ts';

/** Among the doubts about the same evidence, the cheaper ones come first. */
const DOUBTS: readonly Doubt[] = [
  barelyTrueCondition,
  cancellation,
  inexactMeasures,
  amplifiedRounding,
  solverRounding,
  inexactConstants,
  brokenHypothesis,
];

/** Returns the comparisons of one run that survive all doubts about some evidence, and the objections to the others. */
export function applyDoubts(
  evidence: Evidence,
  comparing: Comparing,
  records: readonly ComparisonRecord[],
): { survivors: readonly ComparisonRecord[]; objections: readonly Objection[] } {
  let survivors = records;
  let objections: readonly Objection[] = [];
  for (const doubt of DOUBTS) {
    if (doubt.about !== evidence || survivors.length === 0) continue;
    const answers = survivors.map(doubt.examine(comparing, survivors));
    survivors = survivors.filter((_, i) => answers[i] === undefined);
    objections = [...objections, ...answers.filter((answer) => answer !== undefined)];
  }
  return { survivors, objections };
}
