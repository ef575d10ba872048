/**
 * Turns a claim into a question for `ask`: a theorem whose worst case can be computed by performance estimation (PEP),
 * and the formula that is to be solved for `?`.
 *
 * A PEP needs an initial condition, which is `|x_0 - x*| <= D` or `f(x_0) - f* <= Delta`. The list `STARTS` has these
 * two symbols.
 */

import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { unitsOf } from '../../language/check/units.ts';
import { literal } from '../../language/ir/build.ts';
import { type Dimension, isPure, product } from '../../language/ir/dimension.ts';
import { hasPlaceholder, leavesOf, operation, storedTimeOf, symbolic, valueKey } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { UNKNOWN } from '../../language/ir/solve.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import { claimNumber } from '../../model/simulation/cases/userTestCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { pose } from '../pep/formulate.ts';
import { readClaim } from '../pep/query/readClaim.ts';
import { STARTS } from '../pep/query/symbols.ts';
import { worstCase } from '../pep/worstCase.ts';
import { symbolDimensions } from '../testing/dimensions/units.ts';
import { type Units, unitOf } from './units.ts';
import { filled, type OpenParameter } from './unknown.ts';

/** A claim whose right side has a `?`, or whose parameters have one. */
export interface Question {
  /** The theorem with a provisional bound, so that its worst case can be computed. */
  readonly underTest: TheoremUnderTest;
  readonly claim: number;
  /** The right side, such as `?` or `?*L*D^2/k^2`. */
  readonly right: Expr;
  /** The theorem's own bound, if the question is whether it can be improved. */
  readonly published?: Expr;
  /** The parameter to optimize, if the question is not about the bound. */
  readonly parameter?: string;
  /** For a schedule or several parameters: all unknown parameters, starting with `parameter`. */
  readonly chosen?: readonly OpenParameter[];
}

/**
 * Returns the question about a claim. If the claim has no `?`, it is whether the bound can be improved.
 *
 * @param identifies - Whether code may be replaced by the linear method that it matches.
 * @throws {@link UnsupportedError} if the claim has no PEP formulation with a finite value.
 */
export function questionOf(original: TheoremUnderTest, index: number, identifies = false): Question {
  const claim = claimNumber(original, index);
  if (!hasPlaceholder(claim.right)) {
    const right = isMeasured(original, index) ? operation('multiply', UNKNOWN, claim.right) : UNKNOWN;
    return { underTest: original, claim: index, right, published: claim.right };
  }
  const bound = filled(claim.right, literal(1));
  const hasInitialCondition = leavesOf(bound).some(
    (use) => STARTS.some((symbol) => symbol === valueKey(use)) || storedTimeOf(use) === 'initial',
  );
  if (hasInitialCondition) return { underTest: withRight(original, index, bound), claim: index, right: claim.right };
  // The bound mentions neither D nor Delta. The first one that makes the worst case finite is the initial condition.
  let firstError: unknown;
  for (const start of STARTS) {
    const underTest = withRight(original, index, symbolic(start));
    try {
      const { value, status } = worstCase(underTest, { horizon: 2, claim: index, identifies });
      if (status === 'solved' && Number.isFinite(value)) return { underTest, claim: index, right: claim.right };
      firstError ??= new UnsupportedError('the worst case is unbounded');
    } catch (error) {
      if (!(error instanceof UnsupportedError || error instanceof BoundlabError)) throw error;
      firstError ??= error;
    }
  }
  throw firstError;
}

/** Tests whether the right side depends on the run. The question is then for its smallest sufficient multiple. */
function isMeasured(underTest: TheoremUnderTest, claim: number): boolean {
  // A PEP needs values for D and Delta if the bound has both.
  const { usedSymbols: symbolsUsed } = readClaim(underTest, underTest.theorem.claims[claim]);
  const symbols = Object.fromEntries(STARTS.filter((name) => symbolsUsed.has(name)).map((name) => [name, 1]));
  // A claim may apply only to the first iteration.
  for (const horizon of [2, 1])
    try {
      return pose(underTest, { horizon, claim, symbols }).measuredRight === 'ratio';
    } catch (error) {
      if (!(error instanceof UnsupportedError || error instanceof BoundlabError)) throw error;
    }
  return false;
}

/** Returns the theorem with another right side in one claim. */
export function withRight({ id, theorem, library }: TheoremUnderTest, index: number, right: Expr): TheoremUnderTest {
  const claims = theorem.claims.map((claim, i): Claim => (i === index ? { ...claim, right } : claim));
  return theoremUnderTest(id, { ...theorem, claims }, library);
}

/** Returns the unit of the `?`. */
export function dimensionOfUnknown({ underTest, claim, right, parameter }: Question): Dimension {
  const symbols = symbolDimensions(underTest);
  if (parameter !== undefined) return unitOf(symbols[parameter]);
  const dimensionOf = (formula: Expr): Dimension => {
    const unit = unitsOf(formula, symbols);
    return unit === 'zero' ? unitOf(undefined) : unit;
  };
  const left = dimensionOf(underTest.theorem.claims[claim].left);
  const rest = dimensionOf(filled(right, literal(1)));
  return isPure(rest) ? left : product(left, rest, -1);
}

/** Returns the unit of the `?` as a product of the symbols that the fit normalizes to 1, such as L*D^2. */
export const unitOfUnknown = (question: Question, units: Units): Expr | undefined =>
  units.of(dimensionOfUnknown(question));
