/**
 * Tests the formulation of a performance estimation problem (PEP). Every real run of the method must be a feasible
 * point of its semidefinite program (SDP), so random runs are substituted into the constraints.
 */

import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { drawTestCase } from '../../../model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../model/simulation/cases/scenarioCombinations.ts';
import { scenarioLabel } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import { stream } from '../../../numerics/random.ts';
import { embed } from './embed.ts';
import type { Infeasibility } from './unknowns.ts';

/** The result of substituting one run into the SDP. */
export interface Attempt {
  readonly scenario: string;
  readonly infeasibility?: Infeasibility;
}

/** The units of function values and of lengths are random powers of two with at most these exponents. */
const VALUES = 40;
const LENGTHS = 10;

/**
 * Yields random runs of a claim, each in random units, and substitutes them into its SDP. It cycles through the
 * theorem's scenario combinations, and skips the instances that have no PEP.
 */
export function* attempts(underTest: TheoremUnderTest, claim: number, horizon: number, seed = 1): Generator<Attempt> {
  const combinations = possible(() => scenarioCombinations(underTest)) ?? [];
  for (let draw = 1; combinations.length > 0; draw++) {
    let any = false;
    for (const combination of combinations) {
      const random = stream(seed, 'units', underTest.seedName, combination.name, draw);
      const power = (most: number): number => pow(2, random.index(2 * most + 1) - most);
      const units = { value: power(VALUES), length: power(LENGTHS) };
      const found = possible(() => {
        const drawn = drawTestCase(underTest, combination, seed, draw, [horizon, horizon]);
        // Another claim may need an offset of f. A claim with an SDP does not depend on it.
        const testCase = { ...drawn, instance: { ...drawn.instance, offset: undefined } };
        return {
          scenario: scenarioLabel(testCase.instance),
          infeasibility: embed(underTest, testCase, claim, draw, units).infeasibility,
        };
      });
      any ||= found !== undefined;
      if (found) yield found;
    }
    if (!any) return;
  }
}

/** Returns undefined if the theorem or the instance is not supported, which is no defect of the SDP. */
function possible<T>(make: () => T): T | undefined {
  try {
    return make();
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
