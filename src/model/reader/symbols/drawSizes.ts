/**
 * Without a size, `normal` and `sphere` give a vector, and every other distribution gives a number. This file rejects a
 * draw whose use suggests the other size:
 *
 *     s ~ normal;   x+ = x - s*∇f(x)      each coordinate would get its own step size
 *     u ~ uniform;  x+ = x + u            all coordinates would get the same noise
 */

import type { Expr, UpdateRule } from '../../../language/ir/nodes.ts';
import { allStatements, isApply, isScalar } from '../../../language/ir/traverse.ts';
import { fail, replacing, spanText } from '../../../language/syntax/source.ts';
import { partsOf } from '../assumptions/implied.ts';
import { headOf } from '../formulas/relations.ts';
import type { WrittenText } from './uniqueMeaning.ts';

/** @throws {@link FormulaError} at the first such draw, with both explicit forms. */
export function expectSizesOfDraws(rule: UpdateRule, { statements, method }: WrittenText): void {
  const lines = allStatements(rule.statements).filter((line) => line.kind === 'assign');
  const parts = partsOf(rule);
  const isEntrywise = ({ args: [, { span }] }: Expr): boolean =>
    method.some(
      (node) =>
        node.kind === 'product' &&
        node.factors.some(({ operator, operand }) => operator === '⊙' && operand.span.to === span.to),
    );
  for (const line of statements) {
    if (line.kind !== 'draw' || line.distribution.kind !== 'named') continue;
    const { name, args, sizes, span } = line.distribution;
    if (args.length + sizes.length > 0) continue;

    // Find the values that are computed from this draw and from numbers.
    const random = new Set([headOf(line.target)]);
    const isRandom = (expr: Expr): boolean =>
      expr.op === 'variable'
        ? random.has(expr.variable.name)
        : ['apply', 'fill'].includes(expr.op) && expr.args.some(isRandom) && !expr.args.some(isOtherVector);
    const isOtherVector = (expr: Expr): boolean => !isNumber(expr) && !isRandom(expr);
    for (let size = 0; size < random.size;) {
      size = random.size;
      for (const { target, value } of lines) if (isRandom(value)) random.add(target.variable.name);
    }

    const isUnclear = (part: Expr): boolean =>
      part.args.some(isOtherVector) &&
      part.args.some((arg) =>
        isRandom(arg) && isNumber(arg)
          ? isApply(part, 'add', 'subtract')
          : isRandom(arg) && isApply(part, 'multiply') && !isEntrywise(part),
      );
    if (parts.some(isUnclear))
      fail(
        span,
        'it is not clear whether this draws a number, or one for each coordinate',
        'A number is written with its parameters, as in uniform(0, 1) or {-1, 1}, and a vector with its size.',
        ...(Object.hasOwn(AS_NUMBER, name) ? [replacing(span, AS_NUMBER[name], 'for a number')] : []),
        replacing(span, `${spanText(span)}^d`, 'for a vector'),
      );
  }
}

const isNumber = (expr: Expr): boolean => isScalar(expr) || (expr.op === 'fill' && !expr.isWritten);

const AS_NUMBER: Readonly<Record<string, string>> = {
  normal: 'normal(0, 1)',
  uniform: 'uniform(0, 1)',
  exponential: 'exponential(1)',
  signs: '{-1, 1}',
};
