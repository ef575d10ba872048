/** Gaussian expectations by numerical integration. */

/** Half the width of the interval, in standard deviations. */
const REACH = 9;

/**
 * Computes `E[f(Z)]` for a standard normal Z by the trapezoid rule, which converges exponentially for smooth f.
 *
 * @experimental
 * @param step - The distance between the nodes.
 * @example
 * normalMean((z) => z ** 4); // 3
 */
export function normalMean(f: (z: number) => number, step = 1 / 16): number {
  let total = 0;
  for (let z = -REACH; z <= REACH; z += step) total += f(z) * Math.exp((-z * z) / 2);
  return (total * step) / Math.sqrt(2 * Math.PI);
}
