/** Solves a scalar equation for an unknown that occurs once, by inverting each operation. */

import { pow } from '../../numerics/pow.ts';
import { formulaText } from '../print/formula.ts';
import { fail } from '../syntax/source.ts';
import { NOWHERE, SCALAR } from './build.ts';
import type { Values } from './formula.ts';
import { evaluate, hasPlaceholder } from './formula.ts';
import type { Expr, Primitive } from './nodes.ts';
import { isApply } from './traverse.ts';

/** The formula `?`. */
export const UNKNOWN: Expr = { op: 'placeholder', isSchedule: false, args: [], type: SCALAR, span: NOWHERE };

/**
 * Solves `formula = target` for `?`.
 *
 * @throws {@link FormulaError} if `?` occurs twice, or inside an operation that cannot be inverted.
 */
export function unknownIn(formula: Expr, target: number, values: Values<number>): number {
  if (formula.op === 'placeholder') return target;
  const reject = (problem: string): never =>
    fail(formula.span, problem, 'Write ? once, and only inside sums, products, quotients, powers and square roots.');
  const [a, b] = formula.args;
  if (formula.args.filter(hasPlaceholder).length > 1) reject('the formula has more than one ?');
  if (isApply(formula, 'negate')) return unknownIn(a, -target, values);
  if (isApply(formula, 'sqrt')) return unknownIn(a, target * target, values);
  if (!isApply(formula, 'add', 'subtract', 'multiply', 'divide', 'power'))
    return reject(`cannot solve for ? in ${formulaText(formula)}`);
  const isFirst = hasPlaceholder(a);
  const other = evaluate(isFirst ? b : a, values);
  const solutions: Partial<Record<Primitive, number>> = {
    add: target - other,
    subtract: isFirst ? target + other : other - target,
    multiply: target / other,
    divide: isFirst ? target * other : other / target,
    power: isFirst ? pow(target, 1 / other) : Math.log(target) / Math.log(other),
  };
  return unknownIn(isFirst ? a : b, solutions[formula.primitive]!, values);
}
