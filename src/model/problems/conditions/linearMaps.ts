/**
 * Recognizes conditions on a linear map M, such as `|M*x| <= s*|x|`.
 *
 * The type checker reads an unknown name such as M as a number. These conditions would be pointless for a number, so
 * they show that M is meant as a matrix.
 */

import type { CheckedCondition } from '../../../language/check/condition.ts';
import { mapCondition } from '../../../language/check/condition.ts';
import { apply, literal, magnitude, reference } from '../../../language/ir/build.ts';
import { operation } from '../../../language/ir/formula.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { isApply, isLiteral, isSame } from '../../../language/ir/traverse.ts';

export interface MapCondition {
  readonly map: Variable;
  /** `|M*x| <= s*|x|`, `<M*x, x> = 0`, `<M*x, y> = <x, M*y>` or `<M*x, x> >= s*|x|^2`. */
  readonly property: 'bounded' | 'skew' | 'symmetric' | 'above';
  /** The s of the right side, which is 1 if it is left out. */
  readonly factor: Expr;
}

/** Returns the M and the x of `M*x`. */
export function imageIn(expr: Expr): { map: Variable; point: Expr } | undefined {
  const [map, point] = expr.args;
  const isImage = isApply(expr, 'multiply') && point.op === 'variable' && point.type.kind === 'vector';
  return isImage && map.op === 'variable' && map.variable.role === 'parameter'
    ? { map: map.variable, point }
    : undefined;
}

export function mapConditionIn({ holds, when }: CheckedCondition): MapCondition | undefined {
  const [left, right] = holds.args;
  const image = !when && left.args.length > 0 && imageIn(left.args[0]);
  if (!image) return undefined;
  const { map, point } = image;
  const isScaled = isApply(right, 'multiply') && right.args[0].args.length === 0;
  const [factor, size] = isScaled ? right.args : [literal(1), right];
  const matches = (property: MapCondition['property'], test: boolean): MapCondition | undefined =>
    test ? { map, property, factor } : undefined;
  if (isSame(left, magnitude(left.args[0])))
    return matches('bounded', isApply(holds, '<=') && isSame(size, magnitude(point)));
  if (!isApply(left, 'inner')) return undefined;
  const [, other] = left.args;
  if (isApply(holds, '>='))
    return matches('above', isSame(other, point) && isSame(size, operation('power', magnitude(point), 2)));
  if (!isApply(holds, '=')) return undefined;
  return isSame(other, point)
    ? matches('skew', isLiteral(right, 0))
    : matches('symmetric', isSame(right, apply('inner', [point, apply('multiply', [reference(map), other])])));
}

/** Replaces each `M*x` by `x` in a condition on a linear map M, so that only the bounds on M remain as constants. */
export function withoutMap(condition: CheckedCondition): CheckedCondition {
  const map = mapConditionIn(condition)?.map;
  if (!map) return condition;
  const plain = mapCondition(condition, (part) => (imageIn(part)?.map === map ? part.args[1] : undefined));
  return { ...plain, constants: condition.constants.filter((constant) => constant !== map) };
}
