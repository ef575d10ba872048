/** The type of everything that a method runs on in one test. */

import type { Facts } from './facts.js';
import type { Compressor, Network, Noise, Problem } from './problem.js';

/** The objective, noise, network and compressor of a test case. `own` is the input of a theorem's custom computation. */
export interface ProblemSetup {
  readonly objective?: Problem;
  readonly noise?: Noise;
  readonly network?: Network;
  readonly compressor?: Compressor;
  readonly own?: unknown;
  /** The theorem's written-out hypotheses that the problem satisfies, by their text, with the constants computed for it. */
  readonly written?: Facts;
}

/** The stochastic gradient is the gradient of a uniformly random component. */
export const UNIFORM_SAMPLING = { facts: { unbiased: [], 'uniform-sampling': [] }, sampling: 'uniform' } as const;
