/** Compiles sums, means, products, minima and maxima of scalars over a range of an index. */

import type { ExprOf } from '../../../language/ir/nodes.js';
import type { Scalar } from '../../../numerics/spaces/space.js';
import { type Compiler, unsupported } from './context.js';
import { type Code, isZero, type RunFrame } from './frame.js';
import { compileInteger, forEachIndex } from './integers.js';

type Combine = (run: RunFrame, a: Scalar, b: Scalar) => Scalar;

const add: Combine = ({ scalar }, a, b) => scalar.add(a, b);

/** The binary operation of each reduction. A mean is a sum that is divided at the end. */
export const COMBINE: Readonly<Partial<Record<ExprOf<'reduce'>['by'], Combine>>> = {
  sum: add,
  mean: add,
  prod: ({ scalar }, a, b) => scalar.mul(a, b),
  min: ({ scalar }, a, b) => scalar.min(a, b),
  max: ({ scalar }, a, b) => scalar.max?.(a, b) ?? scalar.neg(scalar.min(scalar.neg(a), scalar.neg(b))),
  all: (run, a, b) => run.scalar.of(Number(!isZero(run, a) && !isZero(run, b))),
};

/** The value of a sum or a product without terms. Other reductions have none. */
export const NEUTRAL: Readonly<Partial<Record<ExprOf<'reduce'>['by'], number>>> = { sum: 0, prod: 1, all: 1 };

export function compileReduction(compiler: Compiler, expr: ExprOf<'reduce'>): Code<Scalar> {
  const { by, index } = expr;
  const [lowerLimit, upperLimit, body] = expr.args;
  const combine =
    COMBINE[by] ?? unsupported(expr, 'An argmin can be over a point, a step size or the entries of a vector.');
  return compiler.builder.stored(expr, () => {
    const totalSlot = compiler.builder.layout.numbers++;
    const first = compileInteger(compiler, lowerLimit);
    const last = compileInteger(compiler, upperLimit);
    const loop = forEachIndex(compiler, index, first, last, () => {
      const term = compiler.scalar(body);
      const position = compiler.indices.get(index)!;
      compiler.builder.emit((run) => {
        // The position is the index minus 1.
        const isFirstTerm = position(run) + 1 === first(run);
        run.numbers[totalSlot] = isFirstTerm ? term(run) : combine(run, run.numbers[totalSlot], term(run));
      });
    });
    return (run) => {
      const count = last(run) - first(run) + 1;
      if (count <= 0) return run.scalar.of(NEUTRAL[by] ?? Number.NaN);
      loop(run);
      return by === 'mean' ? run.scalar.div(run.numbers[totalSlot], run.scalar.of(count)) : run.numbers[totalSlot];
    };
  });
}
