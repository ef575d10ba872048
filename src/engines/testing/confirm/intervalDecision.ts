/** Decides a claim about a closed formula of numbers on one test case, rigorously, in interval arithmetic. */

import { compile } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isTrue } from '../../../language/ir/scalarOperations.ts';
import { averagedIn, type Claim } from '../../../model/definitions/claim.ts';
import type { Precision } from '../../../model/simulation/arithmetics.ts';
import type { ComparisonMode, ComparisonRecord } from '../../../model/simulation/compare/comparisonRecords.ts';
import { CERTAIN, pathWeight } from '../../../model/simulation/enumerate.ts';
import { rowScope } from '../../../model/simulation/run/rowScope.ts';
import type { RunPath, TestRunner } from '../../../model/simulation/run/testRunner.ts';
import { IntervalTooWide } from '../../../numerics/intervals.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';

const PRECISIONS: readonly Precision[] = ['60 digits, intervals', '240 digits, intervals'];
/** This is affordable only without arrays and sums of any length. */
const HIGHEST_PRECISION: Precision = '900 digits, intervals';

/** Returns undefined if the intervals stay too wide. An equality counts as violated if its sides differ at all. */
export function decideWithIntervals(
  runner: TestRunner,
  claim: Claim,
  record: ComparisonRecord,
  mode: ComparisonMode,
): 'holds' | 'violated' | undefined {
  const { testCase } = record.entry;
  const precisions = runner.underTest.theorem.instance ? PRECISIONS : [...PRECISIONS, HIGHEST_PRECISION];
  for (const precision of precisions)
    try {
      const result =
        mode === 'expectation'
          ? runner.exact(testCase, averagedIn(claim), precision)
          : { paths: [{ probability: CERTAIN, observed: runner.direct(testCase, record.run, precision) }] };
      if (result instanceof Error) return undefined;
      return holdsOn(claim, result.paths, record.index) ? 'holds' : 'violated';
    } catch (error) {
      if (!(error instanceof IntervalTooWide)) throw error;
    }
  return undefined;
}

function holdsOn({ left, is, right, when }: Claim, paths: readonly RunPath[], index: number): boolean {
  const { A } = paths[0].observed;
  const mean = (formula: Expr): Scalar => {
    const terms = paths.map(({ probability, observed: { scope, rows } }) => {
      const value = compile(formula, A)(rowScope(scope, rows[index], A));
      return A.mul(pathWeight(A, probability), value);
    });
    return terms.reduce((sum, term) => A.add(sum, term));
  };
  if (when && !isTrue(A, mean(when))) return true;
  if (is === '<=>') return isTrue(A, mean(left)) === isTrue(A, mean(right));
  const sign = A.compare(mean(left), mean(right));
  return { '<=': sign <= 0, '>=': sign >= 0, '=': sign === 0 }[is];
}
