/** Minimizes a function of one variable by golden-section search. */

const GOLDEN = (Math.sqrt(5) - 1) / 2;

/**
 * Returns the minimizer of a function that is unimodal on [from, to].
 *
 * @param resolution - The accuracy of the result, as a fraction of the interval.
 */
export function goldenSection(cost: (x: number) => number, from: number, to: number, resolution: number): number {
  const probe = (x: number) => ({ x, cost: cost(x) });
  let low = from;
  let high = to;
  let left = probe(high - GOLDEN * (high - low));
  let right = probe(low + GOLDEN * (high - low));
  // The width is tracked apart from the ends, which stop moving at the precision of float64.
  for (let width = 1; width > resolution && low < high; width *= GOLDEN) {
    if (left.cost <= right.cost) {
      high = right.x;
      right = left;
      left = probe(high - GOLDEN * (high - low));
    } else {
      low = left.x;
      left = right;
      right = probe(low + GOLDEN * (high - low));
    }
  }
  return left.cost <= right.cost ? left.x : right.x;
}
