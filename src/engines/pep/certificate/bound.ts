/**
 * Compares a certified upper bound on a worst case with the bound of a claim, in exact arithmetic. The worst case is
 * the value of a semidefinite program (SDP), which `FormulatedPep` holds together with the claim's bound.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { compile, freeSymbols } from '../../../language/ir/formula.ts';
import { claimNumber } from '../../../model/simulation/cases/userTestCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import {
  absolute,
  compared,
  exactly,
  isZero,
  minus,
  negated,
  over,
  plus,
  type Rational,
  times,
  toNumber,
} from '../../../numerics/exact/rational.ts';
import { rationals } from '../../../numerics/exact/rationalLinearAlgebra.ts';
import type { FormulatedPep } from '../formulate.ts';

/** The relative accuracy to which a certificate confirms the bound of a claim. */
export const WITHIN = 1e-6;

/** The comparison of a certified upper bound on the SDP's value with the bound of the claim. */
export interface BoundComparison {
  /** Whether the claim is proved at these values, with its bound relaxed by the fraction `within`. */
  readonly proved: boolean;
  readonly within: number;
  /** For `<=`, (certified value - bound)/|bound|. It is negative if the bound itself is proved. */
  readonly excess: number;
  /** Whether the bound was evaluated exactly. It is evaluated in float64 if it is not rational. */
  readonly bound: 'exact' | 'float64';
}

/** Decides whether `upper` proves the claim up to `WITHIN`. */
export function comparison(underTest: TheoremUnderTest, pep: FormulatedPep, upper: Rational): BoundComparison {
  const exact = pep.measuredRight === 'none' ? exactBound(underTest, pep) : undefined;
  const bound = exact ?? exactly(pep.bound);
  const precision = exact || pep.measuredRight !== 'none' ? 'exact' : 'float64';
  const slack = times(exactly(WITHIN), absolute(bound));
  const tolerances = { within: WITHIN, bound: precision } as const;
  const relative = (difference: Rational): number =>
    isZero(bound) ? toNumber(difference) : toNumber(over(difference, absolute(bound)));
  if (pep.least) {
    const short = minus(bound, negated(upper));
    return { ...tolerances, proved: compared(short, slack) <= 0, excess: relative(short) };
  }
  if (!pep.squared) {
    const excess = minus(upper, bound);
    return { ...tolerances, proved: compared(excess, slack) <= 0, excess: relative(excess) };
  }
  const most = plus(bound, slack);
  const proved = bound.numerator >= 0n && compared(upper, times(most, most)) <= 0;
  return { ...tolerances, proved, excess: Math.sqrt(Math.max(0, toNumber(upper))) / toNumber(bound) - 1 };
}

/** Evaluates the right side and the computed parameters exactly. Returns undefined if a value is not rational. */
function exactBound(underTest: TheoremUnderTest, { claim, symbols }: FormulatedPep): Rational | undefined {
  const { theorem } = underTest;
  const scope: Record<string, Rational> = Object.fromEntries(
    Object.entries(symbols).map(([symbol, value]) => [symbol, exactly(value)]),
  );
  scope.k = exactly(symbols.T);
  if (symbols.kappa !== undefined) scope.kappa = over(scope.L, scope.mu);
  try {
    for (const [name, rule] of Object.entries(theorem.parameters)) {
      if (rule.kind !== 'formula') continue;
      const computed = compile(rule.formula, rationals)(scope);
      // A parameter that the caller has overridden keeps its value.
      if (Math.abs(toNumber(computed) - symbols[name]) <= 1e-12 * Math.abs(symbols[name])) scope[name] = computed;
    }
    const { right } = claimNumber(underTest, claim);
    // Other symbols, such as acceleration weights, come from the run and are known only in float64.
    return freeSymbols(right).every((symbol) => symbol in scope) ? compile(right, rationals)(scope) : undefined;
  } catch (error) {
    if (error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
