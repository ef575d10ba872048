import { LENGTHS } from '../../language/check/entryShapes.js';
import { type Coordinates, innerProduct, matrices, type SquareMatrix } from '../../numerics/spaces/matrices.js';
import { matrixPower } from '../../numerics/spaces/matrixFunctions.js';
import { singularDecomposition } from '../../numerics/spaces/singularValues.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import {
  type DataForm,
  type DataMisfit,
  type DataTerm,
  type DataValue,
  entriesOf,
  fitted,
  isNumber,
  mapped,
  numberTerm,
  wordsOf,
  zipped,
} from './term.js';

type Join = (x: Scalar, y: Scalar) => Scalar;

const isAlike = (a: DataForm, b: DataForm): boolean => a.is === b.is && a.lengths.join() === b.lengths.join();
export const isSquare = ({ is, lengths: [m, n] }: DataForm): boolean => is === 'matrix' && m === n;

/** The form of a sum of two, or of two cases. A number counts for each entry of a vector, but not for c*I. */
export function commonForm(a: DataForm, b: DataForm, refuse: DataMisfit): DataForm {
  const takes = (whole: DataForm, { is }: DataForm): boolean =>
    is === 'zero' || (is === 'number' && whole.lengths.length === 1) || (is === 'identity' && isSquare(whole));
  if (isAlike(a, b) || takes(a, b)) return a;
  if (takes(b, a)) return b;
  const isShifted = [a, b].some(isNumber) && [a, b].some(isSquare);
  return refuse(`two things of one form, not ${wordsOf(a)} and ${wordsOf(b)}`, isShifted ? 'Write c*I.' : undefined);
}

function joined({ is, lengths }: DataForm, a: DataTerm['code'], b: DataTerm['code'], by: Join): DataTerm {
  const code: DataTerm['code'] =
    lengths.length === 0
      ? (scope) => by(a(scope) as Scalar, b(scope) as Scalar)
      : (scope) => zipped(a(scope), b(scope), by);
  return { is, lengths, code };
}

/** a + b or a - b */
export function sumOf(A: Field, a: DataTerm, b: DataTerm, by: Join, refuse: DataMisfit): DataTerm {
  const form = commonForm(a, b, refuse);
  const [first, second] = [a, b].map((one) => (one.is === 'identity' ? fitted(A, one, form) : one.code));
  return joined(form, first, second, by);
}

export const negativeOf = (A: Field, a: DataTerm): DataTerm => ({
  ...a,
  code: (scope) => mapped(a.code(scope), A.neg),
});

/** A function of numbers, taken of each entry; numbers among its arguments count for every entry. */
export function entrywise(all: readonly DataTerm[], apply: (...of: Scalar[]) => Scalar, refuse: DataMisfit): DataTerm {
  const whole = all.find((one) => !isNumber(one));
  const other = whole && all.find((one) => !isNumber(one) && !isAlike(one, whole));
  if (whole?.is === 'identity') refuse('a matrix of known size', 'Write I_n.');
  if (other) refuse(`things of one form, not ${wordsOf(whole)} and ${wordsOf(other)}`);
  const { is, lengths } = whole ?? ({ is: 'number', lengths: [] } as const);
  const [a, b] = all;
  if (all.length === 1) return { is, lengths, code: (scope) => mapped(a.code(scope), apply) };
  if (all.length === 2) return joined({ is, lengths }, a.code, b.code, apply);
  const each = (values: readonly DataValue[]): DataValue => {
    const list = values.find(Array.isArray) as readonly DataValue[] | undefined;
    if (!list) return apply(...(values as Scalar[]));
    return list.map((_, i) => each(values.map((one) => (Array.isArray(one) ? one[i] : one))));
  };
  return { is, lengths, code: (scope) => each(all.map(({ code }) => code(scope))) };
}

/** What the forms of two factors make, and from what: two vectors are multiplied entry by entry. */
export function productOf(A: Field, a: DataTerm, b: DataTerm, refuse: DataMisfit): DataTerm {
  if (a.is === 'zero' || b.is === 'zero') return a.is === 'zero' ? a : b;
  if (a.lengths.length === 0 || b.lengths.length === 0) {
    const isFirst = b.is === 'number' || (b.is === 'identity' && a.is !== 'number');
    return joined(isFirst ? a : b, a.code, b.code, A.mul);
  }
  if (a.is === 'vector' && isAlike(a, b)) return joined(a, a.code, b.code, A.mul);
  const { apply, multiply, outer, transpose } = matrices(A);
  const by = <X, Y>(is: DataForm['is'], lengths: readonly string[], times: (x: X, y: Y) => DataValue): DataTerm => ({
    is,
    lengths,
    code: (scope) => times(a.code(scope) as X, b.code(scope) as Y),
  });
  const forms = `${a.is} ${b.is}`;
  if (forms === 'vector row') return by('matrix', [...a.lengths, ...b.lengths], outer);
  if (a.lengths.at(-1) === b.lengths[0]) {
    const lengths = [...a.lengths.slice(0, -1), ...b.lengths.slice(1)];
    if (forms === 'matrix matrix') return by('matrix', lengths, multiply);
    if (forms === 'matrix vector') return by('vector', lengths, apply);
    if (forms === 'row matrix') return by('row', lengths, (x: Coordinates, M: SquareMatrix) => apply(transpose(M), x));
    if (forms === 'row vector') return by('number', [], (x: Coordinates, y: Coordinates) => innerProduct(A, x, y));
  }
  return refuse(`factors that fit, not ${wordsOf(a)} and ${wordsOf(b)}`, "A' is the transpose of A.");
}

export function quotientOf(A: Field, a: DataTerm, b: DataTerm, refuse: DataMisfit): DataTerm {
  if (isNumber(b)) return joined(a, a.code, b.code, A.div);
  if (b.is === 'matrix' || b.is === 'identity') refuse('a number or a vector below the line', 'An inverse is A^-1.');
  return entrywise([a, b], A.div, refuse);
}

/** Of a vector that of each entry, of a matrix the product with itself. */
export function powerOf(A: Field, a: DataTerm, p: DataTerm, refuse: DataMisfit): DataTerm {
  if (p.is === 'matrix') refuse('a number or a vector as an exponent');
  if (a.is !== 'matrix' && a.is !== 'identity') return entrywise([a, p], A.pow, refuse);
  if (!isNumber(p)) refuse('a number as the exponent of a matrix');
  if (a.is === 'identity') return joined(a, a.code, p.code, A.pow);
  if (!isSquare(a)) refuse(`a square matrix, not ${wordsOf(a)}`, 'The pseudoinverse is pinv(A).');
  return { ...a, code: (scope) => matrixPower(A, a.code(scope) as SquareMatrix, p.code(scope) as Scalar) };
}

export function transposeOf(A: Field, a: DataTerm): DataTerm {
  if (a.lengths.length === 1) return { ...a, is: a.is === 'row' ? 'vector' : 'row' };
  if (a.is !== 'matrix') return a;
  const { transpose } = matrices(A);
  return { ...a, lengths: a.lengths.toReversed(), code: (scope) => transpose(a.code(scope) as SquareMatrix) };
}

/** The sum of the products of all entries, of matrices too. */
export function innerOf(A: Field, a: DataTerm, b: DataTerm, refuse: DataMisfit): DataTerm {
  const form = commonForm(a, b, refuse);
  if (form.is === 'identity') refuse('a matrix of known size', 'Write I_n.');
  if (form.lengths.length > 0 && [a, b].some(({ is }) => is === 'number'))
    refuse('two vectors', 'That of ones is 1_n.');
  const [u, v] = [a, b].map((one) => fitted(A, one, form));
  const flat = form.is === 'vector' ? (x: DataValue) => x as Coordinates : entriesOf;
  return numberTerm((scope) => {
    const x = flat(u(scope));
    return innerProduct(A, x, a === b ? x : flat(v(scope)));
  });
}

/**
 * |u|, |u|_1, |u|_inf and |u|_p of a vector; |A|_F, |A|_2 and |A|_* of a matrix.
 *
 * @param which  what stands below
 * @param p      that, if it is an exponent
 */
export function lengthOf(
  A: Field,
  a: DataTerm,
  which: string,
  p: () => DataTerm | undefined,
  refuse: DataMisfit,
): DataTerm {
  if (isNumber(a)) return numberTerm((scope) => A.abs(a.code(scope) as Scalar));
  const zero = A.of(0);
  // A root has no slope at 0, but a length has the slope 0 there, as |x| of a number has.
  const rootOf = (sum: Scalar, root: (of: Scalar) => Scalar): Scalar => (A.compare(sum, zero) === 0 ? zero : root(sum));
  const total = (all: Coordinates): Scalar => all.reduce((sum, one) => A.add(sum, one), zero);
  const largest = (all: Coordinates): Scalar =>
    all.reduce((most, one) => (A.compare(one, most) > 0 || Number.isNaN(A.toNumber(one)) ? one : most), zero);
  if (which === (a.lengths.length === 1 ? '' : 'F') || (which === '2' && a.lengths.length === 1)) {
    const square = innerOf(A, a, a, refuse).code;
    return numberTerm((scope) => rootOf(square(scope) as Scalar, A.sqrt));
  }
  if (a.lengths.length !== 1) {
    if (a.is === 'identity' || (which !== '2' && which !== '*')) refuse('the length |A|_F, |A|_2 or |A|_* of a matrix');
    const of = which === '2' ? largest : total;
    return numberTerm((scope) => of(singularDecomposition(A, a.code(scope) as SquareMatrix).values));
  }
  const sizes = (scope: Parameters<DataTerm['code']>[0]): Coordinates => (a.code(scope) as Coordinates).map(A.abs);
  if (which === '1' || which === 'inf') return numberTerm((scope) => (which === '1' ? total : largest)(sizes(scope)));
  const exponent = p() ?? refuse(LENGTHS);
  if (!isNumber(exponent)) refuse(LENGTHS, 'Write the norm of x in the metric A as sqrt(<x, A*x>).');
  return numberTerm((scope) => {
    const power = exponent.code(scope) as Scalar;
    return rootOf(total(sizes(scope).map((one) => A.pow(one, power))), (sum) => A.pow(sum, A.div(A.of(1), power)));
  });
}

/** [a, b] of numbers is a vector; of vectors it is the matrix with these rows. */
export function tableOfTerms(all: readonly DataTerm[], refuse: DataMisfit): DataTerm {
  const [first] = all;
  const isMatrix = all.every((one) => one.is === 'vector' && isAlike(one, first));
  if (!isMatrix && !all.every(isNumber)) refuse('numbers, or rows of one length');
  return {
    is: isMatrix ? 'matrix' : 'vector',
    lengths: [String(all.length), ...first.lengths],
    code: (scope) => all.map(({ code }) => code(scope)),
  };
}
