/**
 * Checks minima over points: implicit steps, line searches, projections and linear minimization over the feasible set.
 */

import { apply, literal, oracle, SCALAR, variable } from '../ir/build.ts';
import type { Expr, ExprOf } from '../ir/nodes.ts';
import { bestLossOf, lineSearchOf, objectiveTerms, withoutRows } from '../ir/rewrites.ts';
import { asMean } from '../ir/schedule.ts';
import { isNonNegative } from '../ir/signs.ts';
import { isLiteral, isQuery, isSame, isVariable, squaredNormOf } from '../ir/traverse.ts';
import { allNodes, bareName, childNodes, type Node, type NodeOf, replaceNodes } from '../syntax/ast.ts';
import { fail } from '../syntax/source.ts';
import { expectScalar } from './operators.ts';
import type { Scope } from './scope.ts';
import { offsetOf } from './targets.ts';

/** Checks `argmin_u (...)`. The variable is a step size if it only scales something, and otherwise a point. */
export function checkMinimization(node: NodeOf<'reduce'>, scope: Scope): Expr {
  const { operator, binder, span } = node;
  const { name, body } = withOwnName(node, scope);
  const nodes = allNodes(body);
  const isUse = (part: Node): boolean => bareName(part) === name;
  const asFactor = nodes.flatMap((part) =>
    part.kind === 'product' && !part.factors.some(({ operand }) => operand.kind === 'prime')
      ? childNodes(part).filter(isUse)
      : [],
  );
  const isStep = binder.domain === undefined && asFactor.length === nodes.filter(isUse).length;
  const type = isStep ? SCALAR : scope.context.point!;
  const unknown = variable(name, 'argument', { type, isPosition: !isStep });
  const objective = expectScalar(scope.with([unknown]).check(body));
  const gives = operator === 'argmin' ? 'point' : 'value';
  const minimum: ExprOf<'minimize'> = {
    op: 'minimize',
    variable: unknown,
    gives,
    args: [(operator === 'min' && asMean(objective)) || objective],
    type: gives === 'point' ? type : SCALAR,
    span,
  };
  if (binder.lower) expectInactiveBound(minimum, name);
  if (binder.domain === undefined) return minimum;
  scope.nameFeasibleSet(binder.domain, span);
  return overFeasibleSet(minimum);
}

/** The engines minimize over the whole line. That agrees with `argmin_{s >= 0}` along the negative gradient. */
function expectInactiveBound(minimum: ExprOf<'minimize'>, name: string): void {
  const [point, direction] = lineSearchOf(minimum) ?? [];
  const isGradient =
    direction && isQuery(direction, 'gradient') && direction.of?.role === 'objective' && direction.indexCount === 0;
  if (!isGradient || !isSame(direction.args[0], point!))
    fail(
      minimum.span,
      `the constraint on ${name} is supported only in a line search along the gradient, f(x - ${name}*∇f(x))`,
      `If the minimizer is never negative, as for a descent direction, write argmin_${name}.`,
    );
}

/** In `argmin_x |x - x_t|^2` only the plain x is the variable. It gets another name, so that x_t stays the iterate. */
function withOwnName({ binder, body }: NodeOf<'reduce'>, scope: Scope): { name: string; body: Node } {
  const { name } = binder.variable;
  const binding = scope.value(name);
  if (!binding || !('variables' in binding) || binding.variables[0].role !== 'state') return { name, body };
  const usedNames = allNodes(body).map((node) => (node.kind === 'name' ? node.name : ''));
  const fresh = ['u', 'v', 'z'].find((name) => !usedNames.includes(name) && !scope.value(name)) ?? `${name}var`;
  const { counter } = scope.context.time!;
  const renamed = replaceNodes(body, (node) => {
    if (node.kind === 'power' && bareName(node.base) === name && offsetOf(node.exponent)?.symbol === counter)
      return node;
    return node.kind === 'name' && bareName(node) === name ? { ...node, name: fresh } : undefined;
  });
  return { name: fresh, body: renamed };
}

function overFeasibleSet(minimum: ExprOf<'minimize'>): Expr {
  const { variable: unknown, gives, type, span } = minimum;
  const objective = withoutRows(minimum.args[0]);
  // The minimum of a problem and the best loss in hindsight are taken over the feasible set anyway.
  const isOfObjective = isQuery(objective, 'value') && isVariable(objective.args[0], unknown);
  if (gives === 'value' && (isOfObjective || bestLossOf(minimum))) return minimum;
  // A distance and its square have the same minimizer.
  const squared = objective.op === 'norm' ? apply('power', [objective, literal(2)]) : objective;
  const terms =
    (gives === 'point' && (objective.op !== 'norm' || squaredNormOf(squared)) && objectiveTerms(squared, unknown)) ||
    [];
  const slopes = terms.filter(({ kind }) => kind === 'slope');
  const squares = terms.filter(({ kind }) => kind === 'square');
  const mayBeConcave = squares.some(({ factor }) => !isNonNegative(factor));
  if (mayBeConcave || terms.length === 0 || slopes.length + squares.length < terms.length || squares.length > 1)
    fail(
      span,
      'a minimum of this form over a set is not supported',
      'The objective can be linear, as in Frank-Wolfe, or linear plus a positive multiple of |u - x|^2, as in a projection.',
    );
  const slope = slopes
    .map(({ factor, of }) => (isLiteral(factor, 1) ? of : apply('multiply', [factor, of])))
    .reduce<Expr | undefined>((sum, term) => (sum ? apply('add', [sum, term]) : term), undefined);
  if (squares.length === 0) return oracle('linearMinimizer', [slope!], { type, span });
  const [{ of: center, factor }] = squares;
  const step = slope && apply('divide', [slope, apply('multiply', [literal(2), factor])]);
  return oracle('project', [step ? apply('subtract', [center, step]) : center], { type, span });
}
