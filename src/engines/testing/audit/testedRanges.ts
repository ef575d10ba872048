/** Lists the ranges in which a theorem was tested, if they are narrower than its hypotheses. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { userName } from '../../../language/ir/symbols.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { describeParameter } from '../../../model/simulation/setup/hypotheses.ts';
import { writtenText } from '../../../model/simulation/text/describe.ts';
import type { SearchStage } from '../stages/searchStage.ts';
import type { ClaimSearchResult } from '../verdict/searchResult.ts';
import type { TestedRange } from '../verdict/verdict.ts';

/** Leaves out the horizon and the sizes that the record of the search already gives. */
export function listTestedRanges(theorem: Theorem, { record, unbounded = [] }: SearchStage): TestedRange[] {
  const isReported = (name: string): boolean =>
    Object.hasOwn(record?.maxIntegers ?? {}, writtenText(theorem, name)) ||
    (name === 'T' && (record?.maxIterations ?? 0) > 1);
  return Object.entries(theorem.testRanges ?? {})
    .filter(([name, { range, hypothesis }]) => range !== hypothesis && !isReported(name))
    .map(([name, { range, hypothesis }]) => {
      const searched = commonExtent(name, unbounded);
      return {
        name: writtenText(theorem, describeParameter(theorem, name)),
        hypothesis: writtenText(theorem, hypothesis),
        tested: writtenText(theorem, range),
        ...(searched && { searched }),
      };
    });
}

/** Returns the interval that the searches of all claims have reached. */
function commonExtent(name: string, results: readonly ClaimSearchResult[]): TestedRange['searched'] {
  const extents = results.flatMap(({ extents = [] }) => [...extents].filter(([symbol]) => userName(symbol) === name));
  if (extents.length === 0 || extents.length < results.length) return undefined;
  const min = maxOf(extents.map(([, [low]]) => low));
  const max = minOf(extents.map(([, [, high]]) => high));
  return min < max ? { min, max } : undefined;
}
