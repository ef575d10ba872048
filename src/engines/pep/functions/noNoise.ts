/** The noise-free special case of a stochastic theorem, for which a counterexample can be constructed. */

import type { Noise } from '../../../model/problems/problem.ts';
import { NO_NOISE_SCENARIO } from '../../../model/problems/scenario.ts';
import type { NamedInstance } from '../../../model/simulation/setup/testCase.ts';

/**
 * The value that the theorem's noise level gets although there is no noise: 0, or 1 if the theorem divides by it, as a
 * step size D/(sigma*sqrt(T)) does.
 */
export type Declared = 0 | 1;

/** A stochastic gradient that equals the gradient. */
export class NoNoise {
  /** The noise for a run. */
  readonly noise: Noise = { facts: {}, dependent() {} };
  /** The noise as a part of a test case. */
  readonly located: NamedInstance;

  constructor(declared: Declared) {
    this.located = { scenario: NO_NOISE_SCENARIO, instance: { sigma2: declared } };
  }
}
