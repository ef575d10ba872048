/**
 * Compiles the operations that an abstract vector `Space` lacks, such as entries, matrices and p-norms. They are passed
 * to the dense evaluator (`../dense`), which works on the coordinates of the vectors.
 *
 * `Code<T>` is a closure that computes a T from the state of a run. A `Field` is an arithmetic, such as float64.
 * A reduction is a sum, a maximum or the like over an index.
 */

import { DIMENSION, reference, variable } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Variable } from '../../../language/ir/nodes.ts';
import { boundBy, contains, freeVariables, isQuery, isScalar, keyOf, mentions } from '../../../language/ir/traverse.ts';
import type { DenseValue } from '../../../numerics/denseValues.ts';
import type { Field, Vector } from '../../../numerics/spaces/space.ts';
import { type DenseCode, DenseCompiler, Evaluation } from '../dense/evaluator.ts';
import { type Compiler, unsupported } from './context.ts';
import type { Code } from './frame.ts';

export const HESSIAN_HINT = 'The Hessian can be applied to a vector, as in ∇²f(x)*v or ∇²f(x)^-1*v.';

/** Tests whether a node reads the run or the problem, or is a sum over their iterations or components. */
function readsRun(expr: Expr): boolean {
  if (expr.op === 'reduce') return expr.index.sort === 'iteration' || !isOverCoordinates(expr);
  return expr.op === 'variable' || expr.op === 'oracle' || expr.op === 'minimize' || expr.op === 'statistic';
}

/** Tests whether the index of a reduction selects entries, and nothing else. They must not be in a sum over the run. */
export function isOverCoordinates({ index, args: [, , body] }: ExprOf<'reduce'>): boolean {
  const selects = (ops: readonly Expr['op'][]): boolean =>
    contains(body, (part) => ops.includes(part.op) && part.args.some((arg) => mentions(arg, index)));
  const isOfHistory = contains(body, (part) => part.op === 'reduce' && mentions(part, index) && readsRun(part));
  return selects(['entry']) && !selects(['variable', 'oracle']) && !isOfHistory;
}

/**
 * Compiles an expression for the dense evaluator. The parts that read the run are compiled as usual, and become its
 * inputs.
 */
export function compileDense(compiler: Compiler, expr: Expr): Code<DenseValue> {
  const inputs = new Map<Variable, Code<DenseValue>>([
    [DIMENSION, (run) => run.scalar.of(run.space.coordinates.read(run.start).length)],
  ]);
  const inputsByKey = new Map<string, Variable>();
  /**
   * Replaces each largest proper part that reads the run by an input, unless it uses a `bound` index of an outer node.
   */
  const extractInputs = (part: Expr, bound: ReadonlySet<Variable>): Expr => {
    if (part.op === 'variable' && (bound.has(part.variable) || part.variable === DIMENSION)) return part;
    const isIndependent = ![...freeVariables(part)].some((variable) => bound.has(variable));
    if (part === expr || !isIndependent || !readsRun(part)) {
      if (part.op === 'variable' || part.op === 'oracle') unsupported(part);
      const boundInArgs = boundBy(part) ? new Set([...bound, boundBy(part)!]) : bound;
      return { ...part, args: part.args.map((arg) => extractInputs(arg, boundInArgs)) };
    }
    if (part.type.kind === 'matrix' && !isQuery(part, 'hessian')) unsupported(part, HESSIAN_HINT);
    // Equal expressions have the same key, and share an input.
    const input = inputsByKey.get(keyOf(part)) ?? variable('input', 'parameter', { type: part.type });
    if (!inputs.has(input)) inputs.set(input, compileInput(compiler, part));
    inputsByKey.set(keyOf(part), input);
    return reference(input, [], part.span);
  };
  const denseExpr = extractInputs(expr, new Set());
  const programs = new WeakMap<Field, DenseCode>();
  return (run) => {
    const { field } = run.space.coordinates;
    if (!programs.has(field)) programs.set(field, new DenseCompiler(field).compile(denseExpr));
    const program = programs.get(field)!;
    const evaluation = new Evaluation((input) => inputs.get(input)!(run));
    return program(evaluation);
  };
}

function compileInput(compiler: Compiler, expr: Expr): Code<DenseValue> {
  if (isScalar(expr)) return compiler.scalar(expr);
  if (!isQuery(expr, 'hessian')) return coordinatesOf(compiler.vector(expr));
  const x = compiler.vector(expr.args[0]);
  return (run) => run.oracle.hessianMatrix(x(run));
}

const coordinatesOf =
  (vector: Code<Vector>): Code<DenseValue> =>
  (run) =>
    run.space.coordinates.read(vector(run));
