/** Compiles sums, means, products, minima, maxima and their positions for scalars over a range of an index. */

import { COUNTER } from '../../../language/ir/build.ts';
import type { Expr, ExprOf } from '../../../language/ir/nodes.ts';
import { isScalarOperation } from '../../../language/ir/scalarOperations.ts';
import { parameterKey } from '../../../language/ir/symbols.ts';
import { indicesOf, isVariable, timeOf } from '../../../language/ir/traverse.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { Compiler } from './context.ts';
import { type Code, isZero, type RunFrame } from './frame.ts';
import { compileLimits, forEachIndex } from './integers.ts';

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

/**
 * If the terms are known before the run, as in sum_{i=0}^k 1/(i+1), each iteration continues from the total of the last
 * one. So a run takes O(T) operations and not O(T^2), and adds the same terms in the same order.
 */
export function compileReduction(compiler: Compiler, expr: ExprOf<'reduce'>): Code<Scalar> {
  const { by, index } = expr;
  const combine = COMBINE[by];
  if (!combine) return compileBestIndex(compiler, expr);
  const { layout } = compiler.builder;
  return compiler.builder.stored(expr, () => {
    const totalSlot = layout.numbers++;
    const partialSlot = layout.partialTotals++;
    const { first, last } = compileLimits(compiler, expr);
    const canContinue = compileIsKnown(expr);
    const next: Code<number> = (run) => run.partialTotals[partialSlot]?.next ?? first(run);
    const loop = forEachIndex(compiler, index, next, last, () => {
      const term = compiler.scalar(expr.args[2]);
      const position = compiler.indices.get(index)!;
      compiler.builder.emit((run) => {
        // The position is the index minus 1.
        const isFirstTerm = position(run) + 1 === first(run);
        run.numbers[totalSlot] = isFirstTerm ? term(run) : combine(run, run.numbers[totalSlot], term(run));
      });
    });
    return (run) => {
      const end = last(run);
      const count = end - first(run) + 1;
      if (count <= 0) return run.scalar.of(NEUTRAL[by] ?? Number.NaN);
      const partial = run.partialTotals[partialSlot];
      if (partial && partial.next <= end + 1) run.numbers[totalSlot] = partial.total;
      else if (partial) run.partialTotals[partialSlot] = undefined;
      loop(run);
      const total = run.numbers[totalSlot];
      if (canContinue?.(run)) run.partialTotals[partialSlot] = { next: end + 1, total };
      return by === 'mean' ? run.scalar.div(total, run.scalar.of(count)) : total;
    };
  });
}

/**
 * Returns the test whether the first index and the terms of a reduction are the same in every iteration of a run, or
 * undefined if they never are. A parameter without a subscript has its value in the current iteration, so it must be
 * constant.
 */
function compileIsKnown({ index, args: [first, , term] }: ExprOf<'reduce'>): Code<boolean> | undefined {
  const current: string[] = [];
  function isKnown(part: Expr): boolean {
    if (part.op !== 'variable') return isScalarOperation(part) && part.args.every(isKnown);
    const { variable } = part;
    const time = timeOf(part);
    if (variable.role !== 'schedule') return variable === index;
    if (time && !isVariable(time, COUNTER)) return part.args.every(isKnown);
    current.push(parameterKey(variable));
    return indicesOf(part).length === 0;
  }
  if (index.sort !== 'iteration' || !isKnown(first) || !isKnown(term)) return undefined;
  // A parameter that takes no iteration is constant.
  return ({ given }) => current.every((key) => Object(given[key]).length === 0);
}

/** Compiles an argmin or an argmax. In a tie it is the first index. */
function compileBestIndex(compiler: Compiler, expr: ExprOf<'reduce'>): Code<Scalar> {
  const { builder } = compiler;
  const direction = expr.by === 'argmin' ? -1 : 1;
  return builder.stored(expr, () => {
    const valueSlot = builder.layout.numbers++;
    const indexSlot = builder.layout.indices++;
    const { first, last } = compileLimits(compiler, expr);
    const loop = forEachIndex(compiler, expr.index, first, last, () => {
      const term = compiler.scalar(expr.args[2]);
      const position = compiler.indices.get(expr.index)!;
      builder.emit((run) => {
        const value = term(run);
        const index = position(run) + 1;
        if (index > first(run) && direction * run.scalar.compare(value, run.numbers[valueSlot]) <= 0) return;
        run.numbers[valueSlot] = value;
        run.indices[indexSlot] = index;
      });
    });
    return (run) => {
      if (last(run) < first(run)) return run.scalar.of(Number.NaN);
      loop(run);
      return run.scalar.of(run.indices[indexSlot]);
    };
  });
}
