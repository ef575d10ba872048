import { applyOf } from '../../language/check/formula.js';
import type { Tree } from '../../language/syntax/tree.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import type { DataPlace } from './entries.js';
import { type DataMisfit, type DataTerm, type DataValue, fitted, isNumber, mapped, wordsOf, zipped } from './term.js';

/** A sum, mean, product, least or largest value, or the first index at which that is taken. */
export function termOver(
  A: Field,
  is: Tree['is'],
  { slot, from, to }: { readonly slot: number; readonly from: DataPlace; readonly to: DataPlace },
  body: DataTerm,
  refuse: DataMisfit,
): DataTerm {
  const isSum = is === 'sum' || is === 'mean';
  if (!isSum && !isNumber(body)) refuse(`numbers behind ${is}, not ${wordsOf(body)}`);
  const empty = A.of(is === 'prod' ? 1 : 0);
  const none = fitted(A, { is: 'zero', lengths: [], code: () => empty }, body);
  const join = (isSum ? totalOf : is.startsWith('arg') ? bestOf : foldOf)(A, is);
  return {
    is: isSum ? body.is : 'number',
    lengths: body.lengths,
    code(scope) {
      const [first, last] = [from(scope), to(scope)];
      if (last < first) return isSum || is === 'prod' ? none(scope) : refuse(`something to take the ${is} of`);
      const before = scope.at[slot];
      const value = join(first, last, (i) => {
        scope.at[slot] = i;
        return body.code(scope);
      });
      scope.at[slot] = before;
      return value;
    },
  };
}

/** Joins what a function gives from one index to another. */
type Joining = (A: Field, is: Tree['is']) => (first: number, last: number, each: (i: number) => DataValue) => DataValue;

const totalOf: Joining = (A, is) => {
  // In halves, since long sums are badly rounded from left to right.
  const total: ReturnType<Joining> = (first, last, each) => {
    if (first === last) return each(first);
    const middle = Math.floor((first + last) / 2);
    return zipped(total(first, middle, each), total(middle + 1, last, each), A.add);
  };
  if (is === 'sum') return total;
  return (first, last, each) => mapped(total(first, last, each), (sum) => A.div(sum, A.of(last - first + 1)));
};

const foldOf: Joining = (A, is) => {
  const apply = applyOf(is === 'prod' ? '*' : is);
  return (first, last, each) => {
    let value = each(first) as Scalar;
    for (let i = first + 1; i <= last; i++) value = apply(A, value, each(i) as Scalar);
    return value;
  };
};

const bestOf: Joining = (A, is) => (first, last, each) => {
  let [at, best] = [first, each(first) as Scalar];
  for (let i = first + 1; i <= last; i++) {
    const value = each(i) as Scalar;
    if (A.compare(value, best) === (is === 'argmax' ? 1 : -1)) [at, best] = [i, value];
  }
  return A.of(at);
};
