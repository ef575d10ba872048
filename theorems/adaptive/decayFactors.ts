/** Parameter values for the named test cases of the theorems on RMSProp with an arbitrary sequence beta_k. */

/** Selects the largest admissible beta_k in every iteration from the family of tested sequences. */
export const LARGEST_BETA = {
  'beta.fraction': 1,
  'beta.level': 1,
  'beta.decay': 0,
  'beta.drop': 1,
  'beta.milestone': 1,
  'beta.jitter': 0,
  'beta.phase': 0,
  'beta.peak': 1,
};
