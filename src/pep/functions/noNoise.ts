import type { Noise } from '../../problems/problem.js';
import type { Located } from '../../simulation/experiment.js';

/** The scenario of noise that is none; what it satisfies, no noise satisfies. */
export const NO_NOISE = 'noise/no-noise';

/**
 * The size that noise is declared to have at most, where there is none: 0, the smallest bound, or 1 where that makes no
 * sense, such as with steps of length D/(sigma sqrt(T)).
 */
export type Declared = 0 | 1;

/** A stochastic gradient that is the gradient. */
export class NoNoise {
  /** As it is given to a run. */
  readonly noise: Noise = { facts: {}, dependent() {} };
  /** As a part of a trial. */
  readonly located: Located;

  constructor(declared: Declared) {
    this.located = { scenario: NO_NOISE, instance: { sigma2: declared } };
  }
}
