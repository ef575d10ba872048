/** Lengthens the ordinary test cases of a theorem that has a custom experiment, or excludes all tiny problems. */
import type { TheoremUnderTest } from '../../simulation/experiment.js';
import type { Entry } from '../../simulation/testRunner.js';
import { HORIZONS } from './corners.js';
import { itemAt, type TestCaseSource } from './source.js';

export function lengthenedCases({ theorem }: TheoremUnderTest, pool: readonly Entry[]): TestCaseSource {
  const [, longest] = theorem.horizon;
  // A custom experiment may enumerate its paths without counting that work.
  const isCustom = theorem.observe && !theorem.system;
  return {
    names: ['test case'],
    horizons: isCustom ? [Math.ceil(1.25 * longest)] : HORIZONS,
    build(positions, T) {
      const { instance, parameters } = itemAt(pool, positions['test case']).testCase;
      return { instance, parameters: { ...parameters, T } };
    },
  };
}
