/**
 * Tests claims about exact worst cases, such as `min[c] sup[gap] <= ...`: the worst gap over the function class, for
 * the best value of the parameter c.
 */

import { maxOf } from '../../common/arrays.ts';
import { UnsupportedError } from '../../common/errors.ts';
import { steps } from '../../common/layout.ts';
import { formulaText } from '../../language/print/formula.ts';
import type { WorstCaseClaim } from '../../model/definitions/claim.ts';
import type { Level } from '../../model/simulation/effort.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { type ExtremePoint, extremePoints } from '../pep/extremes.ts';
import { mutantStatus } from '../testing/audit/mutationTesting.ts';
import type { ClaimVerdict, MutantResult, Outcome } from '../testing/verdict/verdict.ts';

export interface WorstCaseClaimResults {
  readonly claims: readonly ClaimVerdict[];
  readonly mutants: readonly MutantResult[];
}

/**
 * Returns the verdicts on all such claims of a theorem, and on their mutants.
 *
 * @param whySkipped - If given, nothing is solved, and each claim is inconclusive for this reason.
 */
export function testWorstCaseClaims(
  underTest: TheoremUnderTest,
  level: Level,
  whySkipped?: string,
): WorstCaseClaimResults {
  const { claims, worstCaseClaims } = underTest.theorem;
  const mutants: MutantResult[] = [];
  const verdicts = worstCaseClaims.map((extreme, i): ClaimVerdict => {
    const { text, is, mutants: declaredMutants, best } = extreme;
    const header = {
      index: claims.length + i,
      text,
      statement: text,
      relation: is,
      expected: 'holds',
      flags: [],
    } as const;
    const points = whySkipped ?? resultOrReason(() => extremePoints(underTest, extreme, level));
    if (typeof points === 'string')
      return { ...header, verdict: 'inconclusive', tightness: null, testMethod: 'exact worst cases', reason: points };
    for (const [position, { right, why }] of declaredMutants.entries()) {
      const verdict = outcomeAt(points, position + 1, is);
      const reason = verdict === 'violated' ? undefined : 'it holds at the tested horizons';
      mutants.push({
        claim: `${text.split(/ [<>]=? /)[0]} ${is} ${formulaText(right, underTest.theorem.notation)}`,
        reason: why,
        status: mutantStatus(verdict),
        ratio: extremeRatio(points, position + 1, is),
        detail: reason,
      });
    }
    const verdict = outcomeAt(points, 0, is);
    const values = points.map(
      ({ horizon, worst, best: at }) =>
        `${Number(worst.toPrecision(6))} after ${steps(horizon)}${at === undefined ? '' : `, ${best} = ${Number(at.toPrecision(6))}`}`,
    );
    return {
      ...header,
      verdict,
      tightness: is === '=' ? null : extremeRatio(points, 0, is),
      testMethod: `exact worst case${best ? ` at the best ${best}` : ''}`,
      reason: verdict === 'holds' ? undefined : `the exact worst case is ${values.join('; ')}`,
    };
  });
  return { claims: verdicts, mutants };
}

function resultOrReason<T>(compute: () => T): T | string {
  try {
    return compute();
  } catch (error) {
    if (error instanceof UnsupportedError) return error.reason;
    throw error;
  }
}

/** The claim must hold at every horizon, up to the accuracy of the solver. */
function outcomeAt(points: readonly ExtremePoint[], right: number, is: WorstCaseClaim['is']): Outcome {
  const outcomes = points.map(({ worst, accuracy, right: sides }): Outcome => {
    const excess = (worst - sides[right]) / Math.abs(sides[right]);
    if (!Number.isFinite(excess)) return 'inconclusive';
    if (is === '=') return Math.abs(excess) <= accuracy ? 'holds' : 'violated';
    return (is === '<=' ? excess : -excess) <= accuracy ? 'holds' : 'violated';
  });
  return (['violated', 'inconclusive'] as const).find((outcome) => outcomes.includes(outcome)) ?? 'holds';
}

function extremeRatio(points: readonly ExtremePoint[], right: number, is: WorstCaseClaim['is']): number {
  const ratios = points.map(({ worst, right: sides }) => (is === '>=' ? sides[right] / worst : worst / sides[right]));
  return maxOf(ratios);
}
