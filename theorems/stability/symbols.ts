/** Describes the random quantities that the stability theorems share. */

export const GAP = '$\\delta$ risk minus empirical risk [F]';

export const SEPARATION = "$\\|w_T - w'_T\\|$ distance of the runs on two samples that differ in one example [X]";

export const STABILITY =
  "$|\\ell(w_T, z) - \\ell(w'_T, z)|$ change of the loss on an arbitrary example z when one training example is replaced [F]";

/** The note of a cell whose proof is about the distance of two runs. */
export const DISTANCE_ONLY =
  'convex losses; proved for the distance of two runs, and the step from there to the generalization gap is not checked';
