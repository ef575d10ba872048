/**
 * Compiles the calls of oracles that return a vector, such as a gradient or a projection.
 *
 * `Code` is a closure that operates on the memory of one run (`frame.ts`). A `level` is the nesting depth of the block
 * to which code is added (`builder.ts`).
 */

import { apply, literal, oracleIndices, sampledComponent } from '../../../language/ir/build.ts';
import type { Expr, ExprOf } from '../../../language/ir/nodes.ts';
import { asProximalStep, type ObjectiveTerm, objectiveTerms } from '../../../language/ir/rewrites.ts';
import { constantIndex, isApply, isQuery, isVariable } from '../../../language/ir/traverse.ts';
import { factsAt } from '../../../language/syntax/source.ts';
import { unmodeledFacts } from '../../../language/syntax/unmodeled.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { WeightedFunction } from '../../problems/oracleDefinition.ts';
import { CompileError, type Compiler, unsupported } from './context.ts';
import { type Code, type OracleCall, slotOf } from './frame.ts';
import { checkedPosition, compileInteger, compilePosition, compileStream, compileTime } from './integers.ts';
import { drawsOf } from './sharedDraws.ts';

export function writeQuery(c: Compiler, expr: ExprOf<'oracle'>, out: Code<Vector>, level: number): void {
  const { builder } = c;
  const { query } = expr;
  const [index] = oracleIndices(expr);
  if (query === 'minimizer') unsupported(expr);
  const isFullGradient = query === 'gradient' && expr.of!.role === 'objective' && !index;
  // Other oracles may return a multiple of the problem's data instead of writing coordinates.
  if (!isFullGradient) builder.loops.fixedVectors.delete(out);
  const x = c.vector(expr.args[0]);
  const from = slotOf(x);
  const to = slotOf(out);
  const areApart = from !== undefined && to !== undefined && from !== to;
  if (isFullGradient && areApart) builder.emit(builder.loops.gradient(from, to), level);
  else if (query === 'sample' && expr.args.length === 1 && areApart) {
    const call = stochasticGradient(c, expr, level);
    const code: Code = (run) => call(run, x(run), out(run));
    const sampling = { point: x, out, stream: compileStream(c, 'sample'), draw: drawsOf(c).begin };
    builder.emit(builder.loops.sampled(code, sampling), level);
  } else emitCall(c, compileCall(c, expr, level), [x], out, level, query === 'prox' || query === 'project');
}

/** @param isInPlace - Whether the oracle may overwrite its argument. */
function emitCall(
  c: Compiler,
  call: OracleCall,
  inputs: readonly Code<Vector>[],
  out: Code<Vector>,
  level: number,
  isInPlace = false,
): void {
  const [x] = inputs;
  if (isInPlace || !inputs.includes(out)) {
    c.builder.emit((run) => call(run, x(run), out(run)), level);
    return;
  }
  const scratch = c.builder.newVector();
  c.builder.emit((run) => {
    call(run, x(run), scratch(run));
    run.space.copy(out(run), scratch(run));
  }, level);
}

function compileCall(c: Compiler, expr: ExprOf<'oracle'>, level: number): OracleCall {
  const [index] = oracleIndices(expr);
  switch (expr.query) {
    case 'gradient':
      return gradient(c, expr, index);
    case 'partial': {
      const i = checkedPosition(c, expr.args[1], 'coordinates');
      return (run, x, out) => run.oracle.partialGradient(i(run), x, out);
    }
    case 'prox':
      return proximalStep(c, expr, index);
    case 'operator':
      return (run, x, out) => run.oracle.operator(expr.of!.symbol as 'A').apply(x, out);
    case 'project':
      return (run, x, out) => run.oracle.project(x, out);
    case 'linearMinimizer':
      return (run, x, out) => run.oracle.linearMinimizer(x, out);
    case 'steepest':
      return (run, x, out) => run.oracle.steepest(x, out);
    case 'compress': {
      const stream = compileStream(c, 'compressor', index);
      return drawsOf(c).call(expr, level, stream, (run, x, out) => run.oracle.compress(x, out, stream(run)));
    }
    case 'inexactGradient': {
      const stream = compileStream(c, 'error', index);
      return drawsOf(c).call(expr, level, stream, (run, x, out) => run.oracle.inexactGradient(x, out, stream(run)));
    }
    case 'sample':
      return stochasticGradient(c, expr, level);
    case 'value':
    case 'hessian':
    case 'mixingWeight':
    case 'randomMixingWeight':
    case 'minimizer':
    case 'minimum':
      return unsupported(expr);
  }
}

function gradient(c: Compiler, { of }: ExprOf<'oracle'>, index: Expr | undefined): OracleCall {
  if (of!.role === 'regularizer' || of!.role === 'other')
    return (run, x, out) => run.oracle.functionNamed(of!.symbol).gradient(x, out);
  if (!index) return (run, x, out) => run.oracle.gradient(x, out);
  const i = of!.role === 'loss' ? compileTime(c, index) : checkedPosition(c, index);
  return of!.role === 'loss'
    ? (run, x, out) => run.oracle.loss(i(run), x, out)
    : (run, x, out) => run.oracle.component(i(run), x, out);
}

function proximalStep(c: Compiler, { of, args }: ExprOf<'oracle'>, index: Expr | undefined): OracleCall {
  const { role, symbol } = of!;
  const i = index && checkedPosition(c, index);
  const step = c.scalar(args[1]);
  if (role === 'regularizer') return (run, x, out) => run.oracle.prox(x, step(run), out);
  if (role === 'operator') return (run, x, out) => run.oracle.operator(symbol as 'A').resolvent(x, step(run), out);
  if (role === 'other')
    return (run, x, out) =>
      run.oracle.argmin({ terms: [{ name: symbol, by: step(run) }], center: x, pull: run.one }, out);
  return i
    ? (run, x, out) => run.oracle.componentProx(i(run), x, step(run), out)
    : (run, x, out) => run.oracle.proximalPoint(x, step(run), out);
}

/** Compiles a stochastic gradient. All of an iteration that have the same subscript use one sample. */
function stochasticGradient(c: Compiler, expr: ExprOf<'oracle'>, level: number): OracleCall {
  const [worker] = oracleIndices(expr);
  const component = sampledComponent(expr);
  const stream = compileStream(c, worker ? 'worker' : 'sample', worker);
  if (!component)
    return drawsOf(c).call(
      expr,
      level,
      stream,
      (run, x, out) => run.oracle.sample(x, out, stream(run)),
      (_run, sample, x, out) => sample.gradient(x, out),
    );
  const i = checkedPosition(c, component);
  return drawsOf(c).call(
    expr,
    level,
    stream,
    (run, x, out) => run.oracle.componentSample(i(run), x, out, stream(run)),
    (run, sample, x, out) => sample.component(i(run), x, out),
  );
}

/** Compiles `∇²f(x)*v` or `∇²f(x)^-1*v`. Returns false for any other product. */
export function writeHessianProduct(
  c: Compiler,
  { args: [matrix, vector] }: ExprOf<'apply'>,
  out: Code<Vector>,
  level: number,
): boolean {
  const isInverse = isApply(matrix, 'matrixPower') && constantIndex(matrix.args[1]) === -1;
  const hessian = isInverse ? matrix.args[0] : matrix;
  if (!isQuery(hessian, 'hessian')) return false;
  c.builder.loops.fixedVectors.delete(out);
  const [point] = hessian.args;
  // The Hessian of a quadratic is the same at every point, so a product computes no point that is not at hand.
  const isAtHand = point.op === 'variable' && ['state', 'local'].includes(point.variable.role);
  const x = isInverse || isAtHand ? c.vector(point) : undefined;
  const inputs = [c.vector(vector), ...(x ? [x] : [])];
  const product: OracleCall = (run, v, result) =>
    x && run.oracle.isDifferentiated ? run.oracle.hessianProduct(x(run), v, result) : run.oracle.hessian(v, result);
  const call: OracleCall = isInverse ? (run, g, result) => run.oracle.newtonDirection(x!(run), g, result) : product;
  emitCall(c, call, inputs, out, level);
  return true;
}

/** Compiles `argmin_u (c*f(u) + <g, u> + c*|u - x|^2)`, with any number of such terms. */
export function writeMinimizer(c: Compiler, expr: ExprOf<'minimize'>, out: Code<Vector>, level: number): void {
  const step = asProximalStep(expr);
  if (step) {
    c.write(step, out, level);
    return;
  }
  const terms = objectiveTerms(expr.args[0], expr.variable);
  if (!terms) throw new CompileError({ ...factsAt(expr.span, ''), ...unmodeledFacts('this subproblem') });
  const functions = terms.filter(({ kind }) => kind === 'function');
  const slopes = terms.filter(({ kind }) => kind === 'slope');
  const squares = terms.filter(({ kind }) => kind === 'square');
  const sum = (all: readonly Expr[]): Expr | undefined =>
    all.reduce<Expr | undefined>((total, term) => (total ? apply('add', [total, term]) : term), undefined);
  const weighted = (some: readonly ObjectiveTerm[]): Expr | undefined =>
    sum(some.map(({ factor, of }) => apply('multiply', [factor, of])));
  const weight = sum(squares.map(({ factor }) => factor));
  const functionTerms = functions.map((term) => compileFunctionTerms(c, term));
  const slope = slopes.length > 0 ? c.vector(weighted(slopes)!) : undefined;
  const center = weight && c.vector(squares.length > 1 ? apply('divide', [weighted(squares)!, weight]) : squares[0].of);
  const pull = weight && c.scalar(apply('multiply', [literal(2), weight]));
  c.builder.loops.fixedVectors.delete(out);
  c.builder.emit(
    (run) =>
      run.oracle.argmin(
        {
          terms: functionTerms.flatMap((term) => term(run)),
          slope: slope?.(run),
          center: center?.(run),
          pull: pull?.(run),
        },
        out(run),
      ),
    level,
  );
}

/** Compiles `c*f(u)`, `c*f_i(u)`, or the losses of several rounds. */
function compileFunctionTerms(
  c: Compiler,
  { of: value, factor, over }: ObjectiveTerm,
): Code<readonly WeightedFunction[]> {
  const { of } = value as ExprOf<'oracle'>;
  const [index] = oracleIndices(value as ExprOf<'oracle'>);
  const name: string = of!.symbol;
  const weight: Code<Scalar> = c.scalar(factor);
  if (!over) {
    const position = index && (of!.role === 'loss' ? compileTime(c, index) : compilePosition(c, index));
    return (run) => [{ name, index: position?.(run), by: weight(run) }];
  }
  if (of!.role !== 'loss' || !isVariable(index, over.index))
    unsupported(over, 'An argmin can sum losses, as in sum_{j<=k} l_j(u).');
  const [first, last] = over.args.slice(0, 2).map((limit) => compileInteger(c, limit));
  return (run) =>
    Array.from({ length: Math.max(0, last(run) - first(run) + 1) }, (_, i) => ({
      name,
      index: first(run) + i,
      by: weight(run),
    }));
}
