/**
 * Limits the work of a sweep by a count of gradients. A limit in seconds would make the result depend on the machine.
 */

import type { Prepared } from '../../model/simulation/prepareRuns.js';
import { buildSetup, type TestCase, type TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { NoExperiment } from './definition.js';
import { gradientsPerIteration } from './probes.js';

/** The work of one planned sweep, in partial derivatives. */
export const WORK_LIMIT = 5e8;
/** A call of the oracle costs as much as this many partial derivatives, in addition to those that it returns. */
const CALL_COST = 32;

export class WorkExceeded extends NoExperiment {}

function workPerIteration(underTest: TheoremUnderTest, testCase: TestCase): number {
  const { problem, network } = buildSetup(underTest, testCase.instance);
  const { dim } = problem!;
  const gradientWork = gradientsPerIteration(underTest, testCase) * (dim + CALL_COST);
  // On a large network, the product with the mixing matrix dominates.
  return Math.max(gradientWork, (network?.nodes ?? 0) ** 2 * dim);
}

export class WorkCounter {
  used = 0;

  constructor(readonly limit: number) {}

  /**
   * Counts the iterations of each run, with the gradients per iteration that the method uses at these parameters.
   * A run throws {@link WorkExceeded} before it continues to an observed iteration beyond the limit.
   */
  watch(underTest: TheoremUnderTest, testCase: TestCase, prepared: Prepared): Prepared {
    if (this.limit === Number.POSITIVE_INFINITY) return prepared;
    const perIteration = workPerIteration(underTest, testCase);
    const run: Prepared['run'] = (streams, at = [testCase.parameters.T], isOneOfMany, until) => {
      const before = this.used;
      const reserve = (k: number): void => {
        this.used = before + k * perIteration;
        if (this.used > this.limit)
          throw new WorkExceeded('the sweep exceeds the limit on work; choose a shorter one with the option "sweep"');
      };
      let position = 0;
      reserve(at[position]);
      return prepared.run(streams, at, isOneOfMany, (measurements) => {
        if (until?.(measurements)) return true;
        if (++position < at.length) reserve(at[position]);
        return false;
      });
    };
    return { ...prepared, run };
  }
}
