/** Half the width of the interval, in standard deviations. */
const REACH = 9;

/**
 * E f(Z) for a standard normal Z and a smooth f, by the trapezoid rule, whose error for such f falls exponentially with the
 * number of points.
 *
 * @param step  distance of the points; a mean over two normal numbers can do with fewer
 */
export function normalMean(f: (z: number) => number, step = 1 / 16): number {
  let total = 0;
  for (let z = -REACH; z <= REACH; z += step) total += f(z) * Math.exp((-z * z) / 2);
  return (total * step) / Math.sqrt(2 * Math.PI);
}
