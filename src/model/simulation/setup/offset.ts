/**
 * Decides whether a theorem is also tested on f + c, for a constant c that is called the offset.
 *
 * Almost all scenarios have f* = 0, where a claim with f(x_0) in place of f(x_0) - f* passes. The offset finds that
 * slip. It is drawn if it can change a claim, and cannot change an assumption. Both follow from the multiple of c that
 * a formula gains:
 *
 *     f(x) - f*                0
 *     L*f(x)                   L, for which a pseudo-random number stands
 *     q*f(x) + (1 - q)*f*      1
 *     f(y) <= f(x) + ...       0, since both sides gain the same
 *     f(x)^2, or f(x) >= 0     none: the change is not a multiple of c
 */

import type { Expr } from '../../../language/ir/nodes.ts';
import { isApply, isQuery } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { hash } from '../../../numerics/random.ts';
import type { Theorem } from '../../definitions/theorem.ts';
import type { Assumption } from '../../problems/assumption.ts';
import type { Problem } from '../../problems/problem.ts';
import { problemWithOffset } from '../../problems/transformedProblem.ts';
import { allFacts, type Library, requirementsOf } from './registry.ts';

type Subject = { readonly id: string; readonly theorem: Theorem; readonly library: Library };

/** The offsets that are drawn. The small ones give a counterexample that is easy to read. */
export const OFFSETS = [-1e6, -1e3, -1, 1, 1e3, 1e6];

/** Tests whether f + c satisfies the assumptions of a theorem and of all its claims whenever f does. */
export function allowsOffset({ id, theorem, library }: Subject): boolean {
  if (theorem.problem || theorem.training || theorem.computation) return false;
  return requirementsOf(library, theorem, `theorem ${id}`, 'all').every(({ requirement, assumption }) =>
    ignoresOffset(requirement.property, assumption),
  );
}

/** Tests whether a claim has a value of f that no other value cancels, and the assumptions allow an offset. */
export function needsOffset(subject: Subject): boolean {
  const { claims, checked } = subject.theorem;
  const written = (side: Expr): Expr => checked?.expressionOf(side) ?? side;
  return claims.some(({ left, right }) => excessOf(written(left), written(right)) !== 0) && allowsOffset(subject);
}

/** Returns the problem f + offset, with those of its properties that do not depend on the offset. */
export function addOffset(library: Library, problem: Problem, offset: number): Problem {
  const kept = Object.entries(allFacts(library, problem.facts)).filter(([fact]) => {
    const [name] = fact.split('@');
    return name in library.assumptions && ignoresOffset(name, library.assumptions[name]);
  });
  return { ...problemWithOffset(problem, offset), facts: Object.fromEntries(kept) };
}

/** The assumptions on f that are not given by formulas, and hold for f + c too. Any other one may fix the values. */
const UNCHANGED_BY_OFFSET = [
  'minimizer',
  'nearest-minimizer',
  'nondegenerate-minimizer',
  'finite-sum',
  'mean-smooth',
  'mean-strongly-convex',
  'composite',
  'constrained',
  'proximable',
  'splittable',
  'linearly-minimizable',
  'box',
  'simplex',
  'coordinates',
  'coordinate-smooth',
  'norm-smooth',
  'sublevel-smooth',
  'quadratic-growth',
  'twice-differentiable',
  'regularizable',
  'self-concordant',
  'uniform-sampling',
  'symmetric-noise',
];

function ignoresOffset(name: string, { axis, holds }: Assumption): boolean {
  if (holds) return holds.every(({ holds, when }) => multipleOf(holds) === 0 && (!when || multipleOf(when) === 0));
  return axis === 'network' || UNCHANGED_BY_OFFSET.includes(name);
}

/** Returns the multiple of c that the left side gains beyond the right side, or NaN if it is not known. */
function excessOf(left: Expr, right: Expr): number {
  const gains = [left, right].map(multipleOf);
  const excess = gains[0] - gains[1];
  return Math.abs(excess) <= 1e-12 * (1 + Math.abs(gains[0])) ? 0 : excess;
}

/** Returns m if adding c to f and to its components adds m*c to a formula. Returns NaN if no such m is known. */
function multipleOf(expr: Expr): number {
  const { args } = expr;
  if (isApply(expr, '<', '<=', '=', '>=', '>')) return excessOf(args[0], args[1]) === 0 ? 0 : Number.NaN;
  if (isApply(expr, 'subtract')) return excessOf(args[0], args[1]);
  const parts = args.map(multipleOf);
  if (parts.some((part) => part !== 0)) return combinedMultiple(expr, parts);
  if (expr.op === 'call') return multipleOf(expr.callee.body);
  return Number(isQuery(expr, 'value', 'minimum') && expr.of?.role === 'objective');
}

/** The same, given the multiples of the operands, which are not all 0. */
function combinedMultiple(expr: Expr, parts: readonly number[]): number {
  const [first, second] = parts;
  if (isApply(expr, 'add')) return parts.reduce((sum, part) => sum + part);
  if (isApply(expr, 'negate')) return -first;
  const isProduct = isApply(expr, 'multiply') && parts.length === 2;
  if (isProduct && first === 0) return genericValue(expr.args[0]) * second;
  if (isProduct && second === 0) return first * genericValue(expr.args[1]);
  if (isApply(expr, 'divide') && second === 0) return first / genericValue(expr.args[1]);
  if (expr.op === 'reduce' && expr.by === 'sum') return countOf(expr) * parts[2];
  if (expr.op === 'reduce' && ['mean', 'min', 'max'].includes(expr.by)) return parts[2];
  if (expr.op === 'minimize') return expr.gives === 'value' ? first : 0 * first;
  return expr.op === 'statistic' && expr.statistic === 'expectation' ? first : Number.NaN;
}

/** Evaluates the arithmetic of a factor. Each symbol and each other part stands for a number that its text decides. */
function genericValue(expr: Expr): number {
  if (expr.op === 'literal') return Number(expr.digits);
  if (expr.op === 'reduce' && expr.by === 'sum') return countOf(expr) * genericValue(expr.args[2]);
  if (expr.args.length > 2 || !isApply(expr, 'add', 'subtract', 'negate', 'multiply', 'divide'))
    return 1 + (hash(formulaText(expr)) >>> 0) / 2 ** 32;
  const [a, b] = expr.args.map(genericValue);
  return { add: a + b, subtract: a - b, negate: -a, multiply: a * b, divide: a / b }[expr.primitive as 'add'];
}

const countOf = ({ args: [first, last] }: Expr): number => genericValue(last) - genericValue(first) + 1;
