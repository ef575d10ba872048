/**
 * Sums and multiples of float64 points, at least one of which is the answer of an oracle. They are computed in the
 * buffer of that answer, and give the same bits and count the same work as the generic code.
 */

import { countWork } from '../../../common/work.ts';
import type { ExprOf } from '../../../language/ir/nodes.ts';
import type { DenseValue } from '../../../numerics/denseValues.ts';
import type { FloatVector } from '../../../numerics/spaces/float64.ts';
import type { Vector } from '../../../numerics/spaces/space.ts';
import type { Point } from './buffers.ts';
import { ENTRY_WORK, signatureOf } from './floatVectors.ts';
import type { DenseProblem } from './oracles.ts';

interface WithProblem {
  readonly problem?: DenseProblem;
}

/** Returns a buffer that then belongs to the caller. */
export interface BufferedCode<E> {
  (evaluation: E): Vector;
  /** The two parts of a multiple. A sum applies the factor in its own pass over the entries. */
  readonly parts?: { readonly factor: (evaluation: E) => DenseValue; readonly vector: BufferedCode<E> };
}

interface Operand<E> {
  readonly value: (evaluation: E) => DenseValue;
  readonly buffered?: BufferedCode<E>;
}

/** Returns undefined unless the node is a sum or a multiple of vectors, and has a buffered operand. */
export function bufferedOperation<E extends WithProblem>(
  expr: ExprOf<'apply'>,
  [a, b]: readonly Operand<E>[],
): BufferedCode<E> | undefined {
  switch (signatureOf(expr)) {
    case 'vector add vector':
      return sum(a, 1, b, expr);
    case 'vector subtract vector':
      return sum(a, -1, b, expr);
    case 'scalar multiply vector':
      return b.buffered && multiple(a.value, b.buffered);
    case 'vector multiply scalar':
      return a.buffered && multipleFromRight(a.buffered, b.value);
    default:
      return undefined;
  }
}

function sum<E extends WithProblem>(
  { value: leftValue, buffered: left }: Operand<E>,
  sign: number,
  { value: rightValue, buffered: right }: Operand<E>,
  { args }: ExprOf<'apply'>,
): BufferedCode<E> | undefined {
  const [leftSpan, rightSpan] = args.map(({ span }) => span);
  if (left && right)
    return (evaluation) => {
      const x = left(evaluation);
      const y = right(evaluation);
      mix(x, 1, y, sign);
      evaluation.problem!.buffers.release(y);
      return x;
    };
  if (left)
    return (evaluation) => {
      const x = left(evaluation);
      const y = rightValue(evaluation) as Point;
      return mix(x, 1, evaluation.problem!.load(y, rightSpan), sign);
    };
  if (right?.parts) {
    const { factor, vector } = right.parts;
    return (evaluation) => {
      const x = leftValue(evaluation) as Point;
      const a = factor(evaluation) as unknown as number;
      const y = vector(evaluation);
      countWork(ENTRY_WORK * x.length);
      return mix(y, sign * a, evaluation.problem!.load(x, leftSpan), 1);
    };
  }
  if (right)
    return (evaluation) => {
      const x = leftValue(evaluation) as Point;
      const y = right(evaluation);
      return mix(y, sign, evaluation.problem!.load(x, leftSpan), 1);
    };
  return undefined;
}

function multiple<E>(factor: Operand<E>['value'], vector: BufferedCode<E>): BufferedCode<E> {
  const code = (evaluation: E): Vector => {
    const a = factor(evaluation);
    return scale(vector(evaluation), a);
  };
  return Object.assign(code, { parts: { factor, vector } });
}

function multipleFromRight<E>(vector: BufferedCode<E>, factor: Operand<E>['value']): BufferedCode<E> {
  return (evaluation) => scale(vector(evaluation), factor(evaluation));
}

/** x = a x + b y */
function mix(x: Vector, a: number, y: Vector, b: number): Vector {
  const to = x as unknown as FloatVector;
  countWork(ENTRY_WORK * to.dim);
  to.kernels.mix(to.address(), (y as unknown as FloatVector).address(), a, b, to.dim);
  return x;
}

function scale(x: Vector, factor: DenseValue): Vector {
  const to = x as unknown as FloatVector;
  countWork(ENTRY_WORK * to.dim);
  to.kernels.scale(to.address(), factor as unknown as number, to.dim);
  return x;
}
