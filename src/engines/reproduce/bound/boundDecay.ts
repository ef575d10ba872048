/**
 * Reads from the formula of a bound how it falls with k: whether geometrically, with which factor, and whether to a
 * floor.
 *
 * For large k, such a bound is a sum of terms c*exp(s*k), and each operation acts on the list of their slopes s:
 *
 *     0.9^k*Delta + sigma2              log 0.9, 0
 *     sqrt(0.81^k*D^2)                  log 0.9
 *     2*0.9^k/(1 + 0.9^(2*k))           log 0.9
 *
 * The factor belongs to the slowest term that falls. A fit to the values of the first bound would give 1 if sigma2 is
 * large.
 */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { typicalValue } from '../../../language/ir/boundCode.ts';
import { evaluate, freeSymbols, soleSymbol } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { contains, isApply } from '../../../language/ir/traverse.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import { type Decay, decayOf } from './codeDecay.ts';

type Values = Readonly<Record<string, number>>;

const dependsOnK = (formula: Expr): boolean => freeSymbols(formula).includes('k');
const isGeometric = (part: Expr): boolean =>
  (isApply(part, 'power') && dependsOnK(part.args[1])) || (isApply(part, 'exp') && dependsOnK(part));

const hasGeometricFactor = (part: Expr): boolean =>
  isGeometric(part) ||
  (isApply(part, 'multiply', 'divide', 'power', 'sqrt', 'min') && part.args.some(hasGeometricFactor));

/** Whether a formula ends like a power of k. `r^k + 1/k` and `(1 - r^k)/k` do, and `k*r^k + 1` does not. */
const endsLikePower = (part: Expr): boolean =>
  soleSymbol(part) === 'k' || (!hasGeometricFactor(part) && dependsOnK(part) && part.args.some(endsLikePower));

/** Whether a bound falls geometrically, to 0 or to a floor. */
export const hasLinearRate = ({ right }: Pick<Claim, 'right'>): boolean =>
  right.op === 'code' ? decayAt(right).slope < 0 : contains(right, isGeometric) && !endsLikePower(right);

/** Whether such a bound may end above 0. */
export const hasFloor = ({ right }: Claim): boolean =>
  right.op === 'code' ? decayAt(right).floor > 0 : !vanishes(right);

/** Finds the decay of a bound function from its values. Symbols without a known value get typical ones. */
function decayAt(code: Expr, values?: Values): Decay {
  const typical = Object.fromEntries(freeSymbols(code).map((symbol) => [symbol, typicalValue(symbol)]));
  const usual = decayOf((k) => evaluate(code, { ...typical, k }));
  return values ? decayOf((k) => evaluate(code, { ...values, k }), usual.slope < 0) : usual;
}

const vanishes = (part: Expr): boolean =>
  isApply(part, 'add', 'subtract', 'max') ? part.args.every(vanishes) : hasGeometricFactor(part);

/** The growth of an exponent is measured over this many iterations, since it may be rounded, as in floor(k/2). */
const FAR = 720_720;

/** Returns the logarithm of the factor per iteration. It is NaN if the formula has no fixed factor. */
export function readBoundSlope({ right }: Claim, values: Values): number {
  if (right.op === 'code') return decayAt(right, values).slope;
  const slopes = listSlopes(right, values).filter((slope) => slope !== 0);
  return slopes.length > 0 ? maxOf(slopes) : Number.NaN;
}

function listSlopes(part: Expr, values: Values): number[] {
  if (!contains(part, isGeometric)) return [0];
  const [first, second] = part.args;
  const slopesOf = (operand: Expr): number[] => listSlopes(operand, values);
  const slowest = (operand: Expr): number => maxOf(slopesOf(operand));
  const at = (formula: Expr, k: number): number => evaluate(formula, { ...values, k });
  const growth = (exponent: Expr): number => {
    const early = at(exponent, 2 * FAR) - at(exponent, FAR);
    const late = at(exponent, 3 * FAR) - at(exponent, 2 * FAR);
    return Math.abs(late / early - 1) < 1e-3 ? late / FAR : Number.NaN;
  };

  if (isApply(part, 'add', 'subtract', 'negate', 'abs', 'max')) return part.args.flatMap(slopesOf);
  if (isApply(part, 'multiply')) return slopesOf(first).flatMap((a) => slopesOf(second).map((b) => a + b));
  if (isApply(part, 'divide')) return slopesOf(first).map((slope) => slope - slowest(second));
  if (isApply(part, 'min')) return [minOf(part.args.map(slowest))];
  if (isApply(part, 'sqrt')) return slopesOf(first).map((slope) => slope / 2);
  if (isApply(part, 'exp')) return [growth(first)];
  if (!isApply(part, 'power')) return [Number.NaN];
  if (!dependsOnK(second)) return slopesOf(first).map((slope) => slope * at(second, FAR));
  return [dependsOnK(first) ? Number.NaN : growth(second) * Math.log(Math.abs(at(first, FAR)))];
}
