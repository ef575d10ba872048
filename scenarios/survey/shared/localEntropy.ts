/** The curvature of the local entropy of a function of one variable. */

const GRID_POINTS = 20_001;
/** The grid extends this many standard deviations of the Gaussian to each side. */
const REACH = 10;

/**
 * Computes the curvature at 0 by quadrature. It is `gamma - B*gamma^2*variance`, for the density that is proportional
 * to `exp(-B*(f(y) + gamma*y^2/2))`.
 */
export function localEntropyCurvature(f: (y: number) => number, gamma: number, B: number): number {
  const radius = REACH / Math.sqrt(B * gamma);
  let mass = 0;
  let firstMoment = 0;
  let secondMoment = 0;
  for (let i = 0; i < GRID_POINTS; i++) {
    const y = radius * ((2 * i) / (GRID_POINTS - 1) - 1);
    const weight = Math.exp(-B * (f(y) + (gamma * y * y) / 2));
    mass += weight;
    firstMoment += weight * y;
    secondMoment += weight * y * y;
  }
  const variance = secondMoment / mass - (firstMoment / mass) ** 2;
  return gamma - B * gamma ** 2 * variance;
}
