/** A high-precision arithmetic that treats rounding errors as zero wherever they would be amplified. */
import type { Decimal } from 'decimal.js';
import { type Arithmetic, decimals } from './arithmetic.ts';

/**
 * Creates an arithmetic that trusts two thirds of its digits. A result is a residue if all trusted digits canceled in
 * it, or if it is a multiple of a residue. Residues keep their value in sums and products, so a run is the same as in
 * `decimals(digits)`. They count as zero in comparisons, `floor`, quotients, logarithms and roots: `ceil(log2(2^47))`
 * is 47, and the ratio of two distances that have converged is NaN.
 * @internal
 */
export function snappingDecimals(digits: number): Arithmetic<Decimal> {
  const A = decimals(digits);
  const trusted = Math.round((2 * digits) / 3);
  const zero = A.of(0);
  const one = A.of(1);
  const residues = new WeakSet<Decimal>();
  const marked = (result: Decimal, isResidue: boolean): Decimal => {
    if (isResidue && result.isFinite()) residues.add(result);
    return result;
  };
  const snapped = (a: Decimal): Decimal => (residues.has(a) ? zero : a);
  /** Marks a result whose rounding error is proportional to `scale`. */
  const relativeTo = (result: Decimal, scale: Decimal): Decimal =>
    marked(result, !scale.isZero() && (residues.has(scale) || result.e < scale.e - trusted));
  const larger = (a: Decimal, b: Decimal): Decimal => (b.isZero() || (!a.isZero() && a.e >= b.e) ? a : b);
  const sub = (a: Decimal, b: Decimal): Decimal => relativeTo(A.sub(a, b), larger(a, b));
  const compare = (a: Decimal, b: Decimal): number =>
    a.isFinite() && b.isFinite() ? A.compare(snapped(sub(snapped(a), snapped(b))), zero) : A.compare(a, b);
  return {
    ...A,
    add: (a, b) => relativeTo(A.add(a, b), larger(a, b)),
    sub,
    mul: (a, b) => marked(A.mul(a, b), residues.has(a) || residues.has(b)),
    div: (a, b) => (residues.has(b) ? A.div(snapped(a), zero) : marked(A.div(a, b), residues.has(a))),
    neg: (a) => marked(A.neg(a), residues.has(a)),
    abs: (a) => marked(A.abs(a), residues.has(a)),
    pow: (a, b) => (b.isInteger() && b.gt(0) ? marked(A.pow(a, b), residues.has(a)) : A.pow(snapped(a), b)),
    sqrt: (a) => marked(A.sqrt(residues.has(a) ? A.abs(a) : a), residues.has(a)),
    log: (a) => relativeTo(A.log(snapped(a)), one),
    sin: (a) => relativeTo(A.sin(a), a),
    cos: (a) => relativeTo(A.cos(a), one),
    acos: (a) => A.acos(compare(A.abs(a), one) === 0 ? a.round() : a),
    floor: (a) => (compare(a, a.round()) === 0 ? a.round() : A.floor(a)),
    compare,
  };
}
