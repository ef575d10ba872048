/** Caveats on measured exponents that several cells of the survey share. */

export const NETWORK_TERM = 'the exponent is that of the network term T^(-2/3); the runs end before 1/√(nT) dominates';

export const NO_LEADERS = `${NETWORK_TERM}, and the tuned weights of the leaders are so small that they are D-PSGD`;

export const SCALING_ALONE =
  'on this quadratic the exponent follows from scaling alone, and smoothing has no bias, so it is not the floor of the bound';

export const LARGER_STEP = 'measured with a step size of order 1/√T; the bound is best with T^(-2/3)';
