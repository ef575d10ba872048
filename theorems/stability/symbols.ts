/** Describes the random quantities that the stability theorems share. */

export const GAP = '$\\delta$ risk minus empirical risk [F]';

export const SEPARATION = "$\\|w_T - w'_T\\|$ distance of the runs on two samples that differ in one example [X]";

export const STABILITY =
  "$|\\ell(w_T, z) - \\ell(w'_T, z)|$ change of the loss on an arbitrary example z when one training example is replaced [F]";
