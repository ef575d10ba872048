/**
 * Compiles the oracle calls that return a scalar: function values, optimal values, mixing weights and line searches.
 */

import { oracleIndices } from '../../../language/ir/build.ts';
import type { ExprOf } from '../../../language/ir/nodes.ts';
import { bestLossOf, lineSearchOf } from '../../../language/ir/rewrites.ts';
import { isQuery } from '../../../language/ir/traverse.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { type Compiler, unsupported } from './context.ts';
import type { Code } from './frame.ts';
import { checkedPosition, compileInteger, compilePosition, compileTime } from './integers.ts';

export function compileOracleCall(compiler: Compiler, expr: ExprOf<'oracle'>): Code<Scalar> {
  if (expr.query === 'mixingWeight') return compileMixingWeight(compiler, expr, (run) => run.oracle.weights);
  if (expr.query === 'randomMixingWeight') return unsupported(expr, 'Only the method can use a random mixing matrix.');
  if (expr.query === 'minimum') return compileOptimalValue(compiler, expr);
  const [index] = oracleIndices(expr);
  const [point] = expr.args;
  const isComponentAtMinimizer = index && expr.of!.role === 'objective' && isQuery(point, 'minimizer');
  // A method may use f_i(x*), although its environment does not supply x*.
  if (isComponentAtMinimizer && !compiler.environment.vector(point)) {
    const i = checkedPosition(compiler, index);
    return (run) => run.oracle.componentAtMinimizer(i(run));
  }
  return compiler.builder.stored(expr, () => compileFunctionValue(compiler, expr));
}

/** Compiles the entry W_ij of a mixing matrix. */
export function compileMixingWeight(
  compiler: Compiler,
  expr: ExprOf<'oracle'>,
  matrix: Code<readonly (readonly Scalar[])[]>,
): Code<Scalar> {
  const [row, column] = oracleIndices(expr);
  const i = compilePosition(compiler, row);
  const j = compilePosition(compiler, column);
  const outOfRange = (): never =>
    fail(
      expr.span,
      'a subscript of the mixing matrix is out of range',
      'Write W_ij with two nodes i and j from 1 to n.',
    );
  return (run) => matrix(run)[i(run)]?.[j(run)] ?? outOfRange();
}

/** Compiles the minimum of f or of a component f_i. */
function compileOptimalValue(compiler: Compiler, expr: ExprOf<'oracle'>): Code<Scalar> {
  if (expr.of!.role !== 'objective') return unsupported(expr);
  const [index] = oracleIndices(expr);
  if (!index) return (run) => run.oracle.minimum;
  const i = checkedPosition(compiler, index);
  return (run) => run.oracle.componentMinimum(i(run));
}

function compileFunctionValue(compiler: Compiler, expr: ExprOf<'oracle'>): Code<Scalar> {
  const x = compiler.vector(expr.args[0]);
  const { role, symbol } = expr.of!;
  if (role === 'regularizer') return (run) => run.oracle.proximalValue(x(run));
  if (role === 'other') return (run) => run.oracle.functionNamed(symbol).value(x(run));
  const [index] = oracleIndices(expr);
  if (!index) return (run) => run.oracle.value(x(run));
  if (role === 'loss') {
    const round = compileTime(compiler, index);
    return (run) => run.oracle.lossValue(round(run), x(run));
  }
  const i = checkedPosition(compiler, index);
  return (run) => run.oracle.componentValue(i(run), x(run));
}

/** Compiles an exact line search, or the loss of the best fixed decision in online learning. */
export function compileMinimum(compiler: Compiler, expr: ExprOf<'minimize'>): Code<Scalar> {
  const lineSearch = lineSearchOf(expr);
  if (lineSearch)
    return compiler.builder.stored(expr, () => {
      const [x, direction] = lineSearch.map(compiler.vector);
      return (run) => run.oracle.exactLineSearch(x(run), direction(run));
    });
  const losses =
    bestLossOf(expr) ?? unsupported(expr, 'Supported minima are argmin_s f(x - s*v) and min_u sum_{j<k} l_j(u).');
  const lastRound = compileInteger(compiler, losses.args[1]);
  if (losses.by === 'sum') return (run) => run.oracle.bestLoss(lastRound(run) + 1);
  return (run) => {
    // A mean over no rounds is replaced by the mean over the first round.
    const rounds = lastRound(run) + 1 || 1;
    return run.scalar.div(run.oracle.bestLoss(rounds), run.scalar.of(rounds));
  };
}
