/** Sums, products, minima and maxima over a nonempty range of indices. */

import type { Type } from '../../../language/ir/nodes.ts';
import { scalarOperation } from '../../../language/ir/scalarOperations.ts';
import type { Reduction } from '../../../language/syntax/ast.ts';
import { type DenseValue, mapEntries, zipEntries } from '../../../numerics/denseValues.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import { addingFloatVectors } from './floatVectors.ts';

type Reducer = (first: number, last: number, term: (i: number) => DenseValue) => DenseValue;

/** @param isTemporary - Whether a term may be overwritten. */
export function reducer(A: Field, by: Reduction, { kind }: Type, isTemporary = false): Reducer {
  const adding = (temporary: boolean) =>
    A === floatField && kind === 'vector'
      ? addingFloatVectors([temporary, false])
      : (a: DenseValue, b: DenseValue) => zipEntries(a, b, A.add);
  const addToTerm = adding(isTemporary);
  const addToSum = adding(true);
  // Pairwise summation, whose rounding error grows only with the logarithm of the length.
  const sum: Reducer = (first, last, term) => {
    if (first === last) return term(first);
    const middle = Math.floor((first + last) / 2);
    return (first === middle ? addToTerm : addToSum)(sum(first, middle, term), sum(middle + 1, last, term));
  };
  switch (by) {
    case 'sum':
      return sum;
    case 'mean':
      return (first, last, term) => mapEntries(sum(first, last, term), (total) => A.div(total, A.of(last - first + 1)));
    case 'argmin':
    case 'argmax':
      return (first, last, term) => {
        let position = first;
        let best = term(first) as Scalar;
        for (let i = first + 1; i <= last; i++) {
          const value = term(i) as Scalar;
          if (A.compare(value, best) === (by === 'argmax' ? 1 : -1)) [position, best] = [i, value];
        }
        return A.of(position);
      };
    case 'prod':
    case 'min':
    case 'max':
    case 'all': {
      const combine = scalarOperation(by === 'prod' ? 'multiply' : by === 'all' ? 'and' : by)!;
      return (first, last, term) => {
        let value = term(first) as Scalar;
        for (let i = first + 1; i <= last; i++) value = combine(A, value, term(i) as Scalar);
        return value;
      };
    }
  }
}
