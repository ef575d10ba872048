/**
 * Recognizes compound expressions that a problem answers as a whole: implicit steps, line searches and regularized
 * minima.
 */

import { apply, literal, oracle, oracleIndices, reference, variable } from './build.ts';
import type { Expr, ExprOf, Reference, Statement, Variable } from './nodes.ts';
import {
  allStatements,
  constantIndex,
  contains,
  isApply,
  isLiteral,
  isQuery,
  isSame,
  isScalar,
  isVariable,
  mentions,
  plus,
  rewrite,
  squaredNormOf,
  subexpressions,
  substitute,
} from './traverse.ts';

const times = (a: Expr, b: Expr): Expr => (isLiteral(a, 1) ? b : isLiteral(b, 1) ? a : apply('multiply', [a, b]));

const proximalStep = (of: ExprOf<'oracle'>, step: Expr, point: Expr): Expr =>
  oracle('prox', [point, step], { of: of.of, indices: oracleIndices(of), type: point.type, span: point.span });

/** Solves `x+ = y - c*∇h(x+)` as `x+ = prox(c*h, y)`. Returns any other right side unchanged. */
export function explicitStep(target: Reference, value: Expr): Expr {
  const isImplicit = (expr: Expr): boolean => contains(expr, (part) => isSame(part, target));
  if (target.variable.role !== 'state' || !isImplicit(value)) return value;
  const split = (sum: Expr): [rest: Expr, implicit: Expr] | undefined => {
    if (!isApply(sum, 'add', 'subtract')) return undefined;
    const [a, b] = sum.args;
    if (isImplicit(b)) return sum.primitive === 'subtract' && !isImplicit(a) ? [a, b] : undefined;
    const parts = split(a);
    return parts && [{ ...sum, args: [parts[0], b] }, parts[1]];
  };
  const [rest, term] = split(value) ?? [];
  if (!rest || !term) return value;
  const factors = isApply(term, 'multiply') ? term.args : [term];
  const gradient = factors.find(isImplicit)!;
  const step = factors.find((factor) => factor !== gradient) ?? literal(1);
  const isResolvent = isQuery(gradient, 'gradient') || (isQuery(gradient, 'operator') && gradient.of!.symbol !== 'T');
  const isSolvable =
    isResolvent &&
    gradient.of!.role !== 'loss' &&
    isSame(gradient.args[0], target) &&
    isScalar(step) &&
    !isImplicit(step);
  return isSolvable ? proximalStep(gradient, step, rest) : value;
}

/** Returns x and d if the expression is `argmin_s f(x - s*d)`. */
export function lineSearchOf({
  variable: unknown,
  args: [value],
  gives,
}: ExprOf<'minimize'>): [x: Expr, d: Expr] | undefined {
  if (gives !== 'point' || !isQuery(value, 'value') || value.of!.role !== 'objective' || value.indexCount > 0)
    return undefined;
  const [point] = value.args;
  if (!isApply(point, 'subtract') || !isApply(point.args[1], 'multiply')) return undefined;
  const [
    x,
    {
      args: [step, direction],
    },
  ] = point.args;
  return isVariable(step, unknown) && !mentions(x, unknown) && !mentions(direction, unknown)
    ? [x, direction]
    : undefined;
}

/** A term of an objective in u, with its factor. */
export interface ObjectiveTerm {
  /** `function` is f(u), `slope` is <g, u>, and `square` is |u - x|^2. */
  readonly kind: 'function' | 'slope' | 'square';
  /** f(u), g or x. */
  readonly of: Expr;
  readonly factor: Expr;
  /** For a sum of losses: the sum. */
  readonly over?: ExprOf<'reduce'>;
}

/** Splits an objective into its terms that depend on u. Returns undefined if one of them has another form. */
export function objectiveTerms(expr: Expr, u: Variable, factor: Expr = literal(1)): ObjectiveTerm[] | undefined {
  if (!mentions(expr, u)) return [];
  const [a, b] = expr.args;
  if (isApply(expr, 'add', 'subtract')) {
    const left = objectiveTerms(a, u, factor);
    const right = objectiveTerms(b, u, expr.primitive === 'add' ? factor : apply('negate', [factor]));
    return left && right && [...left, ...right];
  }
  if (isApply(expr, 'negate')) return objectiveTerms(a, u, apply('negate', [factor]));
  if (isApply(expr, 'multiply')) {
    const [constant, rest] = mentions(a, u) ? [b, a] : [a, b];
    return mentions(constant, u) ? undefined : objectiveTerms(rest, u, times(factor, constant));
  }
  if (isApply(expr, 'divide', 'divideOrZero'))
    return mentions(b, u) ? undefined : objectiveTerms(a, u, apply('divide', [factor, b]));
  if (expr.op === 'reduce') {
    const [term, other] = (expr.by === 'sum' && objectiveTerms(expr.args[2], u, factor)) || [];
    return term?.kind === 'function' && !term.over && !other && !mentions(term.factor, expr.index)
      ? [{ ...term, over: expr }]
      : undefined;
  }
  const term = simpleTerm(expr, u);
  return term && [{ ...term, factor }];
}

function simpleTerm(expr: Expr, u: Variable): Omit<ObjectiveTerm, 'factor'> | undefined {
  if (isQuery(expr, 'value')) return isVariable(expr.args[0], u) ? { kind: 'function', of: expr } : undefined;
  if (isApply(expr, 'inner')) {
    const [slope, point] = mentions(expr.args[0], u) ? expr.args.toReversed() : expr.args;
    const isShifted = isApply(point, 'add', 'subtract') && isVariable(point.args[0], u) && !mentions(point.args[1], u);
    return !mentions(slope, u) && (isShifted || isVariable(point, u)) ? { kind: 'slope', of: slope } : undefined;
  }
  const difference = squaredNormOf(expr);
  if (!difference || !isApply(difference, 'subtract') || !difference.args.some((side) => isVariable(side, u)))
    return undefined;
  const center = difference.args.find((side) => !mentions(side, u));
  return center && { kind: 'square', of: center };
}

/**
 * Rewrites `argmin_u (<g, u> + c*h(u) + |u - x|^2/(2*s))` as `prox(c*s*h, x - s*g)`, if the objective has this form.
 */
export function asProximalStep({ variable, args: [objective] }: ExprOf<'minimize'>): Expr | undefined {
  const terms = objectiveTerms(objective, variable) ?? [];
  const [square, secondSquare] = terms.filter(({ kind }) => kind === 'square');
  const [value, secondValue] = terms.filter(({ kind }) => kind === 'function');
  if (
    !square ||
    secondSquare ||
    secondValue ||
    value?.over ||
    (value && isQuery(value.of, 'value') && value.of.of!.role === 'loss')
  )
    return undefined;
  const { factor } = square;
  const divisor = isApply(factor, 'divide') && isLiteral(factor.args[0], 1) ? factor.args[1] : undefined;
  const step =
    divisor && isLiteral(divisor, 2)
      ? literal(1)
      : divisor && isApply(divisor, 'multiply') && isLiteral(divisor.args[0], 2)
        ? divisor.args[1]
        : apply('divide', [literal(1), times(literal(2), factor)]);
  const point = terms
    .filter(({ kind }) => kind === 'slope')
    .reduce((from, slope) => apply('subtract', [from, times(times(slope.factor, step), slope.of)]), square.of);
  return value ? proximalStep(value.of as ExprOf<'oracle'>, times(value.factor, step), point) : point;
}

/**
 * Returns the proximal steps that some formulas write as an argmin, and that some lines write as an implicit step. Each
 * has the position of what was written.
 */
export function hiddenProximalSteps(formulas: readonly Expr[], statements: readonly Statement[]): ExprOf<'oracle'>[] {
  const implicit = allStatements(statements).flatMap((line) => {
    const step = line.kind === 'assign' ? explicitStep(line.target, line.value) : undefined;
    return line.kind === 'assign' && step !== line.value ? { ...step!, span: line.value.span } : [];
  });
  const minimizers = formulas
    .flatMap((formula) => subexpressions(formula))
    .flatMap((part) => {
      const step = part.op === 'minimize' && part.gives === 'point' ? asProximalStep(part) : undefined;
      return step ? { ...step, span: part.span } : [];
    });
  return [...implicit, ...minimizers].filter((step) => isQuery(step, 'prox'));
}

/** Returns x, g and c if the quotient is Polyak's step size `c*(f(x) - f*)/|g|^2`. */
export function polyakStepOf(numerator: Expr, divisor: Expr): { x: Expr; g: Expr; factor: Expr } | undefined {
  const [factor, gap] = isApply(numerator, 'multiply') ? numerator.args : [literal(1), numerator];
  const g = squaredNormOf(divisor);
  if (!g || !isApply(gap, 'subtract')) return undefined;
  const [value, minimum] = gap.args;
  const isGap =
    isQuery(value, 'value') &&
    isQuery(minimum, 'minimum') &&
    [value, minimum].every((query) => query.of!.role === 'objective' && query.indexCount === 0);
  return isGap ? { x: value.args[0], g, factor } : undefined;
}

/** Returns the sum or mean if the expression is `min_u sum_{j<k} l_j(u)`, the loss of the best fixed decision. */
export function bestLossOf({ variable, args: [sum], gives }: ExprOf<'minimize'>): ExprOf<'reduce'> | undefined {
  if (gives !== 'value' || sum.op !== 'reduce' || (sum.by !== 'sum' && sum.by !== 'mean') || !isLiteral(sum.args[0], 0))
    return undefined;
  const loss = sum.args[2];
  const isLoss =
    isQuery(loss, 'value') &&
    loss.of!.role === 'loss' &&
    isVariable(loss.args[0], variable) &&
    isVariable(loss.args[1], sum.index);
  return isLoss ? sum : undefined;
}

/** The best decision in hindsight is a feasible one. Any other minimum is over the whole space. */
export const isOverFeasibleSet = ({ gives, args: [objective] }: ExprOf<'minimize'>): boolean =>
  gives === 'value' && contains(objective, (part) => part.op === 'oracle' && part.of?.role === 'loss');

/** `any v: |v - center| <= radius`. Without a center, the ball lies around 0. */
export interface Ball {
  readonly target: Reference;
  readonly center?: Expr;
  readonly radius: Expr;
}

const normOf = (expr: Expr): Expr | undefined =>
  expr.op === 'norm' && expr.norm === 'euclidean' ? expr.args[0] : undefined;

/** Recognizes the choice of one vector from a ball. */
export function ballOf(statement: Statement): Ball | undefined {
  if (statement.kind !== 'choose' || statement.targets.length > 1 || !statement.condition) return undefined;
  const { targets, condition } = statement;
  const [target] = targets;
  const [difference, radius] = isApply(condition, '<=') ? [normOf(condition.args[0]), condition.args[1]] : [];
  if (!difference || !radius || mentions(radius, target.variable)) return undefined;
  if (isSame(difference, target)) return { target, radius };
  const others = isApply(difference, 'subtract') ? difference.args.filter((side) => !isSame(side, target)) : [];
  const isCenter = others.length === 1 && !isScalar(others[0]) && !mentions(others[0], target.variable);
  return isCenter ? { target, center: others[0], radius } : undefined;
}

/** `any d: |d - ∇f(y)| <= radius`, an inexact gradient. */
export interface InexactGradient {
  readonly target: Reference;
  readonly gradient: ExprOf<'oracle'>;
  readonly radius: Expr;
  /** If the radius is eps or eps*|∇f(y)|: the assumption that eps is the constant of, such as 'relative-error(eps)'. */
  readonly assumption?: string;
}

export function inexactGradientOf(statement: Statement): InexactGradient | undefined {
  const ball = ballOf(statement);
  const gradient = ball?.center;
  const isExact =
    gradient && isQuery(gradient, 'gradient') && gradient.of!.role === 'objective' && gradient.indexCount === 0;
  if (!isExact) return undefined;
  const { target, radius } = ball;
  const constantOf = (expr: Expr): string | undefined =>
    expr.op === 'variable' && expr.variable.role === 'schedule' ? expr.variable.name : undefined;
  const isRelative =
    isApply(radius, 'multiply') && radius.args.some((factor) => isSame(normOf(factor) ?? factor, gradient));
  const constant = isRelative ? radius.args.map(constantOf).find(Boolean) : constantOf(radius);
  return {
    target,
    gradient,
    radius,
    assumption: constant && `${isRelative ? 'relative' : 'absolute'}-error(${constant})`,
  };
}

/**
 * Rewrites products with row vectors and Hessians as inner products and Hessian-vector products, which need no
 * coordinates.
 */
export const withoutRows = (expr: Expr): Expr =>
  rewrite(expr, (part) => {
    if (!isApply(part, 'matmul')) return undefined;
    const [left, right] = part.args;
    const column = isScalar(part) ? transposed(left) : undefined;
    if (column) return apply('inner', [column, right], part.type, part.span);
    return part.type.kind === 'vector' && !part.type.isRow ? hessianTimes(left, right) : undefined;
  });

/** Returns the transpose of a row vector, if it can be written without one. */
function transposed(row: Expr): Expr | undefined {
  if (isApply(row, 'transpose')) return row.args[0];
  if (isApply(row, 'matmul')) {
    const column = transposed(row.args[0]);
    return column && hessianTimes(row.args[1], column);
  }
  if (!isApply(row, 'add', 'subtract', 'negate', 'multiply', 'divide', 'divideOrZero')) return undefined;
  const args = row.args.map((arg) => (isScalar(arg) ? arg : transposed(arg)));
  return args.every((arg) => arg !== undefined) ? apply(row.primitive, args, undefined, row.span) : undefined;
}

/** Applies a multiple of an integer power of the Hessian to a vector, one factor at a time. */
function hessianTimes(matrix: Expr, vector: Expr): Expr | undefined {
  const times = (factor: Expr, of: Expr): Expr => apply('matmul', [factor, of], vector.type);
  if (isQuery(matrix, 'hessian')) return times(matrix, vector);
  if (
    isApply(matrix, 'multiply', 'divide', 'divideOrZero', 'negate') &&
    matrix.args.filter((arg) => !isScalar(arg)).length === 1
  ) {
    const args = matrix.args.map((arg) => (isScalar(arg) ? arg : hessianTimes(arg, vector)));
    return args.every((arg) => arg !== undefined) ? apply(matrix.primitive, args) : undefined;
  }
  if (!isApply(matrix, 'matrixPower') || !isQuery(matrix.args[0], 'hessian')) return undefined;
  const exponent = constantIndex(matrix.args[1]);
  if (exponent === undefined || Math.abs(exponent) > MAX_HESSIAN_POWER) return undefined;
  const factor = exponent < 0 ? { ...matrix, args: [matrix.args[0], literal(-1)] } : matrix.args[0];
  return Array.from({ length: Math.abs(exponent) }).reduce<Expr>((product) => times(factor, product), vector);
}

const MAX_HESSIAN_POWER = 16;

/** Rewrites `f(x) + h(x)` as `f(x)`, for a problem without h. */
export function withoutRegularizer(expr: Expr): Expr {
  const isValueOf = (part: Expr, role: string): boolean =>
    isQuery(part, 'value') && part.of!.role === role && part.indexCount === 0;
  return rewrite(expr, (part) =>
    isApply(part, 'add') && isValueOf(part.args[0], 'objective') && isValueOf(part.args[1], 'regularizer')
      ? part.args[0]
      : undefined,
  );
}

/** Rewrites `f(x_j)` at `j = argmin_j f(x_j)` as `min_j f(x_j)`. */
export const withBestIterates = (expr: Expr): Expr =>
  rewrite(expr, (part) => {
    const best =
      isScalar(part) && part.op !== 'variable' ? subexpressions(part).slice(1).find(isBestIteration) : undefined;
    if (!best) return undefined;
    const [first, last, term] = best.args;
    const atIndex = rewrite(part, (part) => (isSame(part, best) ? reference(best.index) : undefined));
    if (!isSame(atIndex, term)) return undefined;
    const shift = constantIndex(first) ?? 0;
    const args = [
      plus(first, -shift),
      plus(last, -shift),
      substitute(term, best.index, plus(reference(best.index), shift)),
    ];
    return { ...best, by: best.by === 'argmin' ? 'min' : 'max', args, span: part.span };
  });

const isBestIteration = (expr: Expr): expr is ExprOf<'reduce'> =>
  expr.op === 'reduce' && expr.by.startsWith('arg') && expr.index.sort === 'iteration';

/**
 * Rewrites the expectation at a uniformly random iteration, such as `E[f(x_τ)]`, as that of the mean over the
 * iterations.
 */
export const withRandomIterates = (expr: Expr): Expr =>
  rewrite(expr, (part) => {
    const isMean = part.op === 'statistic' && part.statistic === 'expectation';
    const [draw, ...others] = isMean
      ? subexpressions(part).filter((inner) => inner.op === 'draw' && inner.args.length === 2)
      : [];
    if (!draw || others.some((other) => other.args[1].span.source !== draw.args[1].span.source)) return undefined;
    const index = variable('j', 'index', { isInteger: true, sort: 'iteration' });
    const shift = constantIndex(draw.args[0]) ?? 0;
    const term = rewrite(part.args[0], (inner) => (isSame(inner, draw) ? plus(reference(index), shift) : undefined));
    const limits = draw.args.map((limit) => plus(limit, -shift));
    return {
      ...part,
      args: [{ op: 'reduce', by: 'mean', index, args: [...limits, term], type: term.type, span: term.span }],
    };
  });
