/**
 * The interface through which the parts of the compiler call each other, and through which it finds variables. The
 * compiler turns the formulas of a theorem (its IR) into `Code`: closures that operate on the memory of one run.
 */

import { FormulaError } from '../../../common/errors.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { factsAt, spanText } from '../../../language/syntax/source.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Builder } from './builder.ts';
import type { Code } from './frame.ts';

/** Supplies the values that are not computed from their operands. It is asked first about every node. */
export interface Environment {
  scalar(expr: Expr): Code<Scalar> | undefined;
  vector(expr: Expr): Code<Vector> | undefined;
}

/**
 * Compiles the IR to operations of a `Space`, which work in float64, in high precision, on moments and on a Gram
 * matrix.
 */
export interface Compiler {
  readonly builder: Builder;
  readonly environment: Environment;
  /** The indices that have a value here. The code returns the index minus 1. */
  readonly indices: Map<Variable, Code<number>>;
  /** Maps a quotient a/b that multiplies a vector u to that vector. The quotient counts as 0 if both b and u are 0. */
  readonly guardedQuotients: WeakMap<Expr, Expr>;
  scalar(expr: Expr): Code<Scalar>;
  /** Returns the location of a vector, and emits the code that computes it. */
  vector(expr: Expr): Code<Vector>;
  /** Emits code that writes a vector to `out`, which the expression may read. */
  write(expr: Expr, out: Code<Vector>, level?: number): void;
}

/** A formula has a meaning, but no code for an update rule computes it. */
export class CompileError extends FormulaError {}

/** Rejects a construct that has a meaning, but that the simulation cannot run. */
export function unsupported(expr: Expr, hint?: string): never {
  throw new CompileError(factsAt(expr.span, `"${spanText(expr.span)}" is not supported here`, hint));
}
