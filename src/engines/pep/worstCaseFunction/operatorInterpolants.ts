/** Constructs an operator of a class that interpolates the points of a worst case. */

import { UnsupportedError } from '../../../common/errors.ts';
import type { NamedInstance } from '../../../model/simulation/setup/testCase.ts';
import type { Functions } from '../functions/functions.ts';
import type { PointsOfFunction } from './interpolants.ts';

/**
 * Returns an instance of a scenario of operators. It gives the points and images of a nonexpansive map, from which the
 * scenario derives the operator.
 *
 * @throws {@link UnsupportedError} if there are two operators, or the class has no explicit interpolant.
 */
export function operatorInterpolantOf(
  { operators }: Functions,
  found: PointsOfFunction,
  start: readonly number[],
): NamedInstance {
  const [operator, second] = Object.values(operators);
  if (second) throw new UnsupportedError('interpolation of two operators is not implemented');
  const { of, conditions } = operator.chosen;
  const { nonexpansive } = conditions;
  if (!nonexpansive) throw new UnsupportedError(`${of.title}: no interpolating operator is implemented`);
  const { scenario, constant, image } = nonexpansive;
  const points = found(operator).filter(({ x }) => x.some((xj) => xj !== 0));
  return {
    scenario: `worst/${scenario}`,
    instance: {
      ...(constant === undefined ? {} : { constant }),
      points: points.map(({ x }) => x),
      images: points.map(({ x, g }) => x.map((xj, j) => image(xj, g[j]))),
      start,
    },
  };
}
