/** Estimates the natural size of a quantity on an instance, which determines its rounding error. */

import { hypotOf, maxOf } from '../../../common/arrays.ts';
import { UnitError, unitsOf } from '../../../language/check/units.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Objective } from '../../../model/problems/problem.ts';
import { buildSetup, factsOf } from '../../../model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import { symbolDimensions } from './units.ts';

/**
 * Returns the scale of a claim's left side by dimensional analysis: L |x|^2 or G |x| for function values, and |x| for
 * lengths. Lengths include the steps along single components. Values that should be equal can differ by the rounding
 * error of this scale.
 */
export function instanceScale(underTest: TheoremUnderTest, { left }: Claim, { instance }: TestCase): number {
  const unit = unitOrZero(left, underTest);
  const setup = buildSetup(underTest, instance);
  const { start, minimizer = [], components = [] } = setup.problem ?? { start: [] };
  if (unit === 'zero' || (unit.F === 0 && unit.X <= 0)) return 0;
  const { smooth, lipschitz } = factsOf(underTest.library, setup);
  const pulls = smooth ? components.map((component) => gradientNorm(component, start) / smooth[0]) : [];
  const length = hypotOf([...start, ...minimizer]) + Math.max(0, maxOf(pulls));
  const value = smooth ? smooth[0] * length ** 2 : lipschitz ? lipschitz[0] * length : 0;
  const size = pow(value, unit.F) * pow(length, unit.X);
  return Number.isFinite(size) ? size : 0;
}

function gradientNorm(component: Objective, at: readonly number[]): number {
  const gradient = new Float64Array(component.dim);
  component.float64(plainKernels).gradient(Float64Array.from(at), gradient);
  return hypotOf(gradient);
}

/** A side whose terms have different units has no scale. */
function unitOrZero(side: Claim['left'], underTest: TheoremUnderTest): ReturnType<typeof unitsOf> {
  try {
    return unitsOf(side, symbolDimensions(underTest));
  } catch (error) {
    if (error instanceof UnitError) return 'zero';
    throw error;
  }
}
