import { applyTransposed, norm, sum, tabulate } from 'boundlab/math';

/** A length of the step, with the loss and its slope there. */
type Point = readonly [s: number, loss: number, slope: number];

/**
 * Returns the nodes and weights of adaptive Simpson quadrature. An interval is halved until the rule agrees with the
 * coarser rule, and the integral of the slope agrees with the change of the loss.
 */
function nodes(at: (s: number) => Point, tolerance: number, [first, middle, last]: Point[]): [weight: number, Point][] {
  const left = at((first[0] + middle[0]) / 2);
  const right = at((last[0] + middle[0]) / 2);
  const all = [first, left, middle, right, last];
  const part = (last[0] - first[0]) / 12;
  const weights = [1, 4, 2, 4, 1].map((weight) => weight * part);
  const [, ...differences] = applyTransposed(all, [-part, 4 * part, -6 * part, 4 * part, -part]);
  const missed = applyTransposed(all, weights)[2] - (last[1] - first[1]);
  if (!(norm([...differences, missed]) > tolerance)) return all.map((point, i) => [weights[i], point]);
  return [...nodes(at, tolerance, [first, left, middle]), ...nodes(at, tolerance, [middle, right, last])];
}

/**
 * Computes the means of a function of s >= 0 and of its derivative under a density, truncated at 20, where e^-s is
 * 2e-9.
 */
export function means(
  f: (s: number) => number,
  slope: (s: number) => number,
  density: (s: number) => number,
  tolerance: number,
): number[] {
  const at = (s: number): Point => [s, f(s), slope(s)];
  const all = tabulate(80, (i) => nodes(at, tolerance, [i / 4, i / 4 + 1 / 8, (i + 1) / 4].map(at))).flat();
  return [1, 2].map((i) => sum(all.map(([weight, point]) => weight * density(point[0]) * point[i])));
}
