/**
 * Turns the inequalities of the library into constraints of a performance estimation problem. The proof checker and the
 * export to Lean read the same inequalities.
 *
 * A form is an affine function of the Gram matrix and the function values.
 */

import { memoizeByText } from '../../../common/lazy.ts';
import { checkCondition } from '../../../language/check/condition.ts';
import { evaluate, notScalar, type Values } from '../../../language/ir/formula.ts';
import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import { contains, isApply, isQuery, isScalar, squaredNormOf } from '../../../language/ir/traverse.ts';
import { assumptions } from '../../../model/library/assumptions.ts';
import { DERIVED_CONDITIONS } from '../../../model/library/interpolation.ts';
import { Affine } from '../gram/affine.ts';
import { minus } from '../gram/gramVector.ts';
import type { InterpolationPoint } from './functionClass.ts';

/** Returns a form that is at most 0 if the inequality holds for its free points x and y. */
export type Inequality = (x: InterpolationPoint, y?: InterpolationPoint) => Affine;

type Points = Readonly<Record<string, InterpolationPoint>>;
type CompiledVector = (points: Points) => readonly number[];

interface Term {
  readonly weight: number;
  /** Terms are added in the order of their ranks, so that rounding does not depend on how the text arranges them. */
  readonly rank: number;
  add(form: Affine, weight: number, points: Points): void;
}

const VALUE = 0;
const PRODUCT = 1;
const SQUARE_OF_GRADIENTS = 2;
const SQUARE_OF_POINTS = 3;

const nameOf = (point: Expr): string => (point as Reference).variable.name;
const isNumber = (expr: Expr): boolean => !contains(expr, (part) => part.op === 'oracle' || !isScalar(part));

/** Compiles a difference of points and gradients. Points are relative to x*. */
function compileVector(expr: Expr, constants: Values<number>): CompiledVector {
  const [first, second] = expr.args;
  if (isQuery(expr, 'minimizer')) return () => [];
  if (expr.op === 'variable') return (points) => points[nameOf(expr)].x;
  if (isQuery(expr, 'gradient', 'operator')) return (points) => points[nameOf(first)].g;
  if (!isApply(expr, 'subtract')) return notScalar(expr);
  const [factor, vector] = isApply(second, 'multiply')
    ? [evaluate(second.args[0], constants), second.args[1]]
    : [1, second];
  const u = compileVector(first, constants);
  const v = compileVector(vector, constants);
  return (points) => minus(u(points), v(points), factor);
}

function innerProduct(u: Expr, v: Expr, constants: Values<number>): Term {
  const left = compileVector(u, constants);
  const right = compileVector(v, constants);
  const hasGradient = contains(u, (part) => isQuery(part, 'gradient', 'operator'));
  const rank = u !== v ? PRODUCT : hasGradient ? SQUARE_OF_GRADIENTS : SQUARE_OF_POINTS;
  return { weight: 1, rank, add: (form, weight, points) => form.plusInner(weight, left(points), right(points)) };
}

const scaled = (terms: readonly Term[], factor: number): Term[] =>
  terms.map((term) => ({ ...term, weight: factor * term.weight }));

const constantTerm = (weight: number): Term => ({ weight, rank: VALUE, add: (form, own) => (form.constant += own) });

/** Expands a linear combination of function values and inner products. Values are relative to f*. */
function expand(expr: Expr, constants: Values<number>): Term[] {
  const [first, second] = expr.args;
  const squared = squaredNormOf(expr);
  if (isNumber(expr)) return [constantTerm(evaluate(expr, constants))];
  if (squared) return [innerProduct(squared, squared, constants)];
  if (isApply(expr, 'inner')) return [innerProduct(first, second, constants)];
  if (isQuery(expr, 'minimum')) return [];
  if (isQuery(expr, 'value'))
    return [{ weight: 1, rank: VALUE, add: (form, weight, points) => form.plus(weight, points[nameOf(first)].f) }];
  if (isApply(expr, 'add', 'subtract'))
    return [...expand(first, constants), ...scaled(expand(second, constants), expr.primitive === 'add' ? 1 : -1)];
  if (isApply(expr, 'multiply')) return scaled(expand(second, constants), evaluate(first, constants));
  if (!isApply(expr, 'divide', 'divideOrZero')) return notScalar(expr);
  return scaled(expand(first, constants), 1 / evaluate(second, constants));
}

/** Expands the square of a number, of a norm, or of their product. */
function expandSquare(expr: Expr, constants: Values<number>): Term[] {
  const [first, second] = expr.args;
  const square = (number: Expr): number => evaluate(number, constants) ** 2;
  if (isNumber(expr)) return [constantTerm(square(expr))];
  if (expr.op === 'norm') return [innerProduct(first, first, constants)];
  return isApply(expr, 'multiply') ? scaled(expandSquare(second, constants), square(first)) : notScalar(expr);
}

function compileInequality(holds: Expr, constants: Values<number>): Inequality {
  const sides = isApply(holds, '>=') ? holds.args.toReversed() : holds.args;
  const expandSide = sides.some(({ op }) => op === 'norm') ? expandSquare : expand;
  const [lesser, greater] = sides.map((side) => expandSide(side, constants));
  const terms = [...lesser, ...scaled(greater, -1)]
    .filter(({ weight }) => weight !== 0)
    .sort((a, b) => a.rank - b.rank);
  // Constraints on function values are all in the units of f.
  const hasValues = contains(holds, (part) => isQuery(part, 'value'));
  const unit = hasValues ? Math.abs(terms[0].weight) : 1;
  return (x, y = x) => {
    const form = new Affine();
    const points = { x, y };
    for (const { weight, add } of terms) add(form, weight / unit, points);
    return form;
  };
}

/** Compiles the definition of a built-in assumption, such as 'strongly-convex', for values of its constants. */
export const definition = (assumption: string, constants: Values<number> = {}): Inequality =>
  compileInequality(assumptions[assumption].holds![0].holds, constants);

const derivedCondition = memoizeByText(
  (name) =>
    checkCondition({ text: DERIVED_CONDITIONS.find((condition) => condition.name === name)!.holds, where: name }).holds,
);

/** Compiles the first, most general condition with a name in `library/interpolation.ts`. */
export const derived = (name: string, constants: Values<number>): Inequality =>
  compileInequality(derivedCondition(name), constants);
