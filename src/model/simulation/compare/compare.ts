/**
 * Compares the two sides of a claim at one iteration of a run, taking rounding errors into account.
 *
 * Take the claim `left <= right` in float64, and let the rounding error of left - right be estimated as 1e-15. Then
 * `comparer(claim, ...).compare(left, right, scope, 1e-15)` returns
 *
 *     left         right       outcome      ratio
 *     0.25         0.5         holds        0.5
 *     0.6          0.5         violated     1.2
 *     0.1 + 0.2    0.3         close        1         the sides agree to 9 digits
 *     1.0001e-9    1e-9        close        1         they do not, but the excess 1e-13 may be rounding
 *     3e-16        1e-20       skipped      0         both sides may be rounding
 *     5            Infinity    holds        0
 *     NaN          0.5         undefined    0
 *
 * A value "may be rounding" if it is below 1000 times the estimate, here 1e-12. So a violation must exceed both that
 * and 1e-9 times the larger side. A close comparison has to be decided with more digits. There the relative tolerance
 * is 1e-40, and no outcome is `close`.
 *
 * A plain `<=` would refute every tight bound, as in the third line. A relative tolerance alone would refute a linear
 * rate once the run has converged: the bound keeps falling, but the measured gap stays at its rounding error, as in the
 * fifth line. A fixed absolute tolerance would accept any claim on a problem that is scaled down far enough.
 *
 * In the code, `A` is the arithmetic, `lhs` and `rhs` are the sides in it, and `roundingError` is the estimate 1e-15.
 * The rule itself is `compareInequality`. The states of a row concern only a user's solver, and can be skipped.
 */

import { DefinitionError } from '../../../common/errors.ts';
import { countWork } from '../../../common/work.ts';
import { compile, freeSymbols, previousKeys } from '../../../language/ir/formula.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { type Claim, isQualitativeLimit } from '../../definitions/claim.ts';
import { roughField } from '../arithmetics.ts';
import { ROW_WORK } from '../run/rowScope.ts';
import { isFiniteIn, ROW_STATE, ROW_STATES, withRowStates } from '../run/rowStates.ts';
import { assumedName } from '../setup/symbolValues.ts';
import { FLOAT_SLACK, MEASURE_ROUNDING, PRECISE_SLACK, ROUNDING_MULTIPLE } from '../tolerances.ts';

/** The result of comparing the two sides of a claim in one row. */
export interface Comparison {
  /**
   * left/right for '<=' and right/left for '>=', if the sides are positive. For '=', and for other signs, it is 1 plus
   * the relative excess. It is not the verdict: an equality that holds within its tolerance may have a ratio above 1.
   */
  readonly ratio: number;
  /**
   * `close` is within rounding error, so high precision must decide. `skipped` means that both sides are only rounding
   * error, or that the claim says nothing about this row. `undefined` means that a side is NaN or infinite.
   */
  readonly outcome: 'holds' | 'close' | 'violated' | 'skipped' | 'undefined';
  /** The amount by which the claim fails, in the unit of its sides. It is at most 0 if the claim holds. */
  readonly excess: Scalar;
  readonly left: number;
  readonly right: number;
  readonly leftText: string;
  readonly rightText: string;
}

/** The absolute rounding errors of the symbols of a row, as far as they are known. */
export type RoundingErrors = Readonly<Record<string, number>>;

/** A comparison that formats its sides on demand, since few comparisons are ever printed. */
class LazyComparison implements Comparison {
  readonly ratio: number;
  readonly outcome: Comparison['outcome'];
  readonly left: number;
  readonly right: number;
  private readonly lhs: Scalar;
  private readonly rhs: Scalar;
  readonly excess: Scalar;

  constructor(
    ratio: number,
    outcome: Comparison['outcome'],
    left: number,
    right: number,
    lhs: Scalar,
    rhs: Scalar,
    excess: Scalar,
  ) {
    this.ratio = ratio;
    this.outcome = outcome;
    this.left = left;
    this.right = right;
    this.lhs = lhs;
    this.rhs = rhs;
    this.excess = excess;
  }

  get leftText(): string {
    return String(this.lhs);
  }

  get rightText(): string {
    return String(this.rhs);
  }
}

/** A claim compiled for one arithmetic. */
export interface Comparer {
  /** Whether the row has all values that the claim needs, and satisfies its condition. */
  applies(scope: Record<string, Scalar>): boolean;
  left(scope: Record<string, Scalar>): Scalar;
  right(scope: Record<string, Scalar>): Scalar;
  /**
   * Compares two sides.
   *
   * @param roundingError - A cheap estimate of the rounding error of their difference.
   * @param refineError - Computes a better estimate. It is called only if the claim appears to fail.
   */
  compare(
    left: Scalar,
    right: Scalar,
    scope: Record<string, Scalar>,
    roundingError: number,
    refineError?: () => number,
  ): Comparison;
  /** Sums the rounding errors of the symbols that the claim compares. */
  sumOfErrors(roundingErrors: RoundingErrors): number;
  /** Estimates the rounding error of left - right by perturbing each symbol by its own rounding error. */
  rounding(scope: Record<string, Scalar>, roundingErrors: RoundingErrors): number;
}

export interface ComparerOptions {
  /** Whether the test case is outside the assumptions of the theorem, where a bound need not make sense. */
  readonly ignoresHypotheses?: boolean;
  /** The symbols whose values come from the run. */
  readonly measured?: ReadonlySet<string>;
  /** Whether the left side is drawn as a curve, and so stays NaN after a solver has diverged. */
  readonly isCurve?: boolean;
  /** Receives the largest left side at each iteration at which only the stop of a solver excuses an excess. */
  readonly excused?: Map<number, number>;
}

/** Compiles the right side. If it is the user's function, the iterations that are too late for it are counted. */
function compileBound({ right }: Claim, A: Field): Comparer['right'] {
  const bound = compile(right, A);
  if (right.op !== 'code') return bound;
  const args = right.args.map((arg) => compile(arg, A));
  return (scope) => {
    const value = bound(scope);
    const isMissing =
      A.toNumber(value) === Infinity && right.code.valueAt(args.map((arg) => A.toNumber(arg(scope)))) === undefined;
    if (isMissing) right.code.uncompared.add(A.toNumber(scope.k));
    return value;
  };
}

/**
 * Compiles a claim. An infinite bound holds. A bound that is NaN for admissible constants and parameters is an input
 * error.
 */
export function comparer(claim: Claim, A: Field, where: string, options: ComparerOptions = {}): Comparer {
  const { ignoresHypotheses = false, measured = new Set() } = options;
  const when = claim.when ? compile(claim.when, A) : undefined;
  const scale = claim.scale ? compile(claim.scale, A) : undefined;
  const left = options.isCurve ? compile(claim.left, A) : withRowStates(claim, A, compile(claim.left, A));
  const right = compileBound(claim, A);
  const comparedSymbols = [...freeSymbols(claim.left), ...freeSymbols(claim.right)];
  const requiredKeys = keysRequiredBy(claim);
  const isFloat64 = A === floatField;
  const zero = A.of(0);
  const context: Context = { claim, A, where, scale, ignoresHypotheses, measured };
  function holdsAfterStop(scope: Record<string, Scalar>): boolean {
    const value = left(scope);
    if (claim.is === '<=' && A.compare(value, right(scope)) <= 0) return true;
    const k = A.toNumber(scope.k);
    // A left side that is undefined after the stop, such as 0/0, counts as excused but has no size.
    const size = Number.isNaN(A.toNumber(value)) ? -Infinity : A.toNumber(value);
    options.excused?.set(k, Math.max(size, options.excused.get(k) ?? -Infinity));
    return false;
  }
  return {
    applies(scope) {
      countWork(ROW_WORK);
      for (const name of requiredKeys) if (!(name in scope)) return false;
      const state = scope[ROW_STATE] === undefined ? undefined : A.toNumber(scope[ROW_STATE]);
      if (state === ROW_STATES.unknown || (when && A.toNumber(when(scope)) === 0)) return false;
      return state !== ROW_STATES.stopped || holdsAfterStop(scope);
    },
    left,
    right,
    sumOfErrors(roundingErrors) {
      let sum = 0;
      for (let i = 0; i < comparedSymbols.length; i++) sum += roundingErrors[comparedSymbols[i]] ?? 0;
      return sum;
    },
    rounding(scope, roundingErrors) {
      const leftFloat = A.toNumber(left(scope));
      const rightFloat = A.toNumber(right(scope));
      let total = Number.EPSILON * (Math.abs(leftFloat) + Math.abs(rightFloat));
      // Add the effect of each symbol's error. An integer without a known error, such as k, is exact.
      const perturbed = { ...scope };
      for (const symbol of new Set(comparedSymbols)) {
        const value = A.toNumber(scope[symbol]);
        if (Number.isInteger(value) && !roundingErrors[symbol]) continue;
        perturbed[symbol] = A.of(value + Math.max(roundingErrors[symbol] ?? 0, MEASURE_ROUNDING * Math.abs(value)));
        const leftChange = A.toNumber(left(perturbed)) - leftFloat;
        const rightChange = A.toNumber(right(perturbed)) - rightFloat;
        total += Math.abs(leftChange - rightChange);
        perturbed[symbol] = scope[symbol];
      }
      return total;
    },
    compare(lhs, rhs, scope, roundingError, refineError = () => roundingError) {
      const leftFloat = A.toNumber(lhs);
      const rightFloat = A.toNumber(rhs);
      // The fast path: the left side is clearly below a bound that is clearly above the rounding error.
      if (
        isFloat64 &&
        claim.is === '<=' &&
        leftFloat >= 0 &&
        leftFloat < rightFloat * (1 - 2 * FLOAT_SLACK) &&
        rightFloat < Infinity &&
        rightFloat >= ROUNDING_MULTIPLE * roundingError
      )
        return new LazyComparison(leftFloat / rightFloat, 'holds', leftFloat, rightFloat, lhs, rhs, zero);
      const sides = { lhs, rhs, scope, roundingError, refineError };
      const { ratio, outcome, excess = zero } = compareSides(context, sides);
      return new LazyComparison(ratio, outcome, leftFloat, rightFloat, lhs, rhs, excess);
    },
  };
}

/** The parts of a comparison that are the same in every row. */
interface Context extends Required<Omit<ComparerOptions, 'isCurve' | 'excused'>> {
  readonly claim: Claim;
  readonly A: Field;
  readonly where: string;
  readonly scale?: (scope: Record<string, Scalar>) => Scalar;
}

/** Both sides of a claim in one row, with the arguments of `Comparer.compare`. */
interface Sides {
  readonly lhs: Scalar;
  readonly rhs: Scalar;
  readonly scope: Record<string, Scalar>;
  readonly roundingError: number;
  readonly refineError: () => number;
}

type Result = Pick<Comparison, 'ratio' | 'outcome'> & { readonly excess?: Scalar };

const HOLDS: Result = { ratio: 0, outcome: 'holds' };
const SKIPPED: Result = { ratio: 0, outcome: 'skipped' };
const UNDEFINED: Result = { ratio: 0, outcome: 'undefined' };

function compareSides(context: Context, sides: Sides): Result {
  const { claim, A } = context;
  const { lhs, rhs } = sides;
  if (isQualitativeLimit(claim)) return SKIPPED;
  if (claim.is === '<=>') {
    if ([lhs, rhs].some((side) => Number.isNaN(A.toNumber(side)))) return UNDEFINED;
    const agree = (A.toNumber(lhs) !== 0) === (A.toNumber(rhs) !== 0);
    return agree ? HOLDS : { ratio: Number.POSITIVE_INFINITY, outcome: 'violated', excess: A.of(1) };
  }
  if (!isFiniteIn(A, lhs) || !isFiniteIn(A, rhs)) return compareNonFinite(context, sides);
  return claim.is === '=' ? compareEquality(context, sides) : compareInequality(context, sides);
}

/** Compares two sides of which at least one is NaN or infinite. The outcome is never a violation. */
function compareNonFinite(context: Context, { lhs, rhs, scope }: Sides): Result {
  const { claim, A, measured, ignoresHypotheses } = context;
  const leftFloat = A.toNumber(lhs);
  const rightFloat = A.toNumber(rhs);

  // An inequality holds if its sides are in the right order, as in 5 <= Infinity.
  const isOrdered = claim.is === '>=' ? rightFloat < leftFloat : leftFloat < rightFloat;
  // A nonnegative measure is minus infinity only as a maximum over NaN values.
  const isMaximumOfNaNs = claim.nonNegative && leftFloat === Number.NEGATIVE_INFINITY;
  if (claim.is !== '=' && isOrdered && !isMaximumOfNaNs) return HOLDS;

  // Skip the rows about which the claim says nothing.
  const isUnbounded = claim.is !== '=' && rightFloat === (claim.is === '<=' ? Infinity : -Infinity);
  // At k = 0, a mean over no iterations is 0/0, and a bound that divides by k is infinite.
  const isAtStart = 'k' in scope && A.toNumber(scope.k) === 0;
  if (isAtStart && isUnbounded && Number.isNaN(leftFloat)) return SKIPPED;
  // If an identity has k on its left side, both sides may be infinite or 0/0 at k = 0 in the same way.
  if (isAtStart && claim.is === '=' && Object.is(leftFloat, rightFloat) && freeSymbols(claim.left).includes('k'))
    return SKIPPED;
  const boundSymbols = freeSymbols(claim.right).filter((symbol) => symbol in scope);
  // The bound has overflowed with the run: 1/A_k is 0 then, and a measured bound is NaN.
  const overflows =
    boundSymbols.some((symbol) => isInfinite(A.toNumber(scope[symbol]))) ||
    (isInfinite(leftFloat) && Number.isNaN(rightFloat));
  if (overflows && !ignoresHypotheses && A === floatField) return SKIPPED;
  const zeroConstants = boundSymbols.filter((symbol) => !measured.has(symbol) && A.toNumber(scope[symbol]) === 0);
  // A step size 1/L does not exist if L = 0, and the bound L*D^2 is 0 then: nothing is claimed in that limit.
  if (
    Number.isNaN(leftFloat) &&
    rightFloat === 0 &&
    zeroConstants.some((symbol) => symbol !== 'k') &&
    !ignoresHypotheses
  )
    return SKIPPED;

  // What remains is undefined. If the bound itself is to blame, the theorem may have an error.
  const isBadBound = Number.isNaN(rightFloat) || (isInfinite(rightFloat) && Number.isFinite(leftFloat));
  if (!isBadBound || ignoresHypotheses || A !== floatField) return UNDEFINED;
  // D^2/k at k = 0, or D^2/eta with eta = D/G, is 0/0 if the run starts at the minimizer: nothing is claimed in that
  // limit.
  if (Number.isNaN(rightFloat) && zeroConstants.length > 0) return SKIPPED;
  if (isInputBound(context, scope)) expectFiniteBound(context, scope, rightFloat);
  return UNDEFINED;
}

/**
 * Tests whether an invalid bound would be an error in the theorem. It is not if the bound depends on the run, or has a
 * negative constant: that may be a rounded zero, as Delta is for a run that starts at the minimizer.
 */
const isInputBound = ({ claim, A, measured }: Context, scope: Record<string, Scalar>): boolean =>
  freeSymbols(claim.right).every(
    (symbol) => !measured.has(symbol) && !(symbol in scope && A.toNumber(scope[symbol]) < 0),
  );

/**
 * Reports a bound that is not finite as an error in the theorem.
 *
 * @throws DefinitionError unless float64 is the reason that a bound is not finite, as in `sqrt(1 - eta*L)` or
 *   `exp(k)/exp(k)`
 */
function expectFiniteBound({ claim, where }: Context, scope: Record<string, Scalar>, bound: number): void {
  const entries = freeSymbols(claim.right).map((symbol) => [symbol, floatField.toNumber(scope[symbol])] as const);
  // A constant that is NaN is an error in the scenario, which its validation will report.
  if (entries.some(([, value]) => Number.isNaN(value))) return;
  const values = Object.fromEntries(entries.map(([symbol, value]) => [symbol, roughField.of(value)]));
  if (isFiniteIn(roughField, compile(claim.right, roughField)(values))) return;
  throw new DefinitionError({
    where,
    problem: `the right side is ${bound} for admissible parameters`,
    source: formulaText(claim.right, claim.notation),
    advice: 'Check the range of the parameters, or restrict the claim with `when`.',
  });
}

const isBelowRounding = (A: Field, value: Scalar, error: number): boolean =>
  error > 0 && A.compare(A.abs(value), A.of(ROUNDING_MULTIPLE * error)) < 0;

const relativeTolerance = (A: Field): number => (A === floatField ? FLOAT_SLACK : PRECISE_SLACK);

function compareEquality({ claim, A, scale }: Context, sides: Sides): Result {
  const { lhs, rhs, scope, roundingError } = sides;
  const magnitude = scale ? A.abs(scale(scope)) : maxAbs(A, lhs, rhs);
  const error = A.abs(A.sub(lhs, rhs));
  if (isBelowRounding(A, magnitude, roundingError) && isBelowRounding(A, error, roundingError)) return SKIPPED;
  const tolerance = Math.max(claim.tolerance ?? 0, relativeTolerance(A));
  const excess = A.sub(error, A.mul(A.of(tolerance), magnitude));
  if (Number.isNaN(A.toNumber(excess))) return UNDEFINED;
  const ratio = 1 + quotient(A, error, magnitude);
  return A.compare(excess, A.of(0)) <= 0 ? { ratio, outcome: 'holds' } : classifyExcess(A, sides, excess, ratio);
}

function compareInequality({ claim, A }: Context, sides: Sides): Result {
  const { lhs, rhs, roundingError } = sides;
  // The claim is lower <= upper.
  const lower = claim.is === '>=' ? rhs : lhs;
  const upper = claim.is === '>=' ? lhs : rhs;
  if (isBelowRounding(A, upper, roundingError) && isBelowRounding(A, lower, roundingError)) return SKIPPED;
  const zero = A.of(0);
  const size = maxAbs(A, lhs, rhs);
  const excess = A.sub(lower, upper);

  // The ratio is lower/upper if the signs allow it, and otherwise 1 plus the relative excess.
  const nonNegative = A.compare(lower, zero) >= 0 && A.compare(upper, zero) > 0;
  // The ratio of 0 <= 0 stays 0, since it says nothing of how tight a bound is.
  let ratio = 0;
  if (nonNegative) ratio = quotient(A, lower, upper);
  else if (A.compare(size, zero) !== 0) ratio = Math.max(0, 1 + quotient(A, excess, size));

  // Only an excess above the relative tolerance can be a violation.
  const tolerance = A.mul(A.of(relativeTolerance(A)), size);
  if (A.compare(excess, tolerance) > 0) return classifyExcess(A, sides, excess, ratio);
  const isClose = A === floatField && A.compare(excess, A.mul(A.of(-FLOAT_SLACK), size)) > 0;
  // An excess within the rounding error counts as attaining the bound.
  return { ratio: Math.min(1, ratio), outcome: isClose ? 'close' : 'holds' };
}

/** Distinguishes an excess from the rounding error of float64. */
function classifyExcess(A: Field, { lhs, rhs, refineError }: Sides, excess: Scalar, ratio: number): Result {
  const error = A === floatField ? refineError() : 0;
  if (isBelowRounding(A, maxAbs(A, lhs, rhs), error)) return { ...SKIPPED, excess };
  if (isBelowRounding(A, excess, error)) return { ratio: Math.min(1, ratio), outcome: 'close', excess };
  return { ratio, outcome: 'violated', excess };
}

/**
 * Returns the keys that a row needs for the claim to apply: its extra assumptions, and values of the previous
 * iteration.
 */
function keysRequiredBy({ left, right, when, assumes }: Claim): string[] {
  return assumes.map(assumedName).concat(previousKeys(left), previousKeys(right), when ? previousKeys(when) : []);
}

const isInfinite = (x: number): boolean => Math.abs(x) === Number.POSITIVE_INFINITY;

function maxAbs(A: Field, a: Scalar, b: Scalar): Scalar {
  const x = A.abs(a);
  const y = A.abs(b);
  return A.compare(x, y) > 0 ? x : y;
}

/** Returns a/b in float64, with 0/0 = 0. */
function quotient(A: Field, a: Scalar, b: Scalar): number {
  if (A.compare(b, A.of(0)) !== 0) return A.toNumber(A.div(a, b));
  const sign = A.compare(a, A.of(0));
  return sign === 0 ? 0 : sign * Number.POSITIVE_INFINITY;
}
