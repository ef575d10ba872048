/** Reads the rate of decay from the values of a bound, and fits slopes. */

/** How fast a quantity decays: like k^exponent, or by a factor in each step. */
export type Law =
  | { readonly kind: 'power'; readonly exponent: number }
  | { readonly kind: 'linear'; readonly factor: number };

/** Steps at which a power of k is told from its lower terms, and a factor from the k before it. */
const FAR = [2 ** 14, 2 ** 20] as const;
const NEAR = [8, 64] as const;
/** What lower terms still do to the slope there. */
const SETTLED = 0.02;
/** Factors closer to 1 than this are constants with a transient. */
const STILL = 1e-9;
/** Exponents in the literature are multiples of this, or their limit is not reached by lower terms. */
const FRACTION = 1 / 12;

/**
 * The law of a bound as k grows, read off its values: a power of k where the slope in log k settles, a factor per step
 * where the logarithm is straight in k. Missing where it is neither, such as a bound with a floor.
 */
export function lawOf(bound: (k: number) => number): Law | undefined {
  const doubling = (k: number): number => Math.log2(bound(2 * k) / bound(k));
  const [early, late] = FAR.map(doubling);
  if (Number.isFinite(late) && Math.abs(early - late) < SETTLED) {
    const near = Math.round(late / FRACTION) * FRACTION;
    const exponent = Math.abs(near - late) < SETTLED ? near : late;
    return exponent < -SETTLED ? { kind: 'power', exponent } : undefined;
  }
  const [first, second] = NEAR.map((k) => (bound(2 * k) / bound(k)) ** (1 / k));
  const straight = Math.abs(Math.log(first / second)) < STILL + 1e-6 * Math.abs(Math.log(first));
  return straight && first < 1 - STILL ? { kind: 'linear', factor: first } : undefined;
}

/** The slope of the least-squares line through the points. */
export function fitSlope(points: readonly { readonly x: number; readonly y: number }[]): number {
  const n = points.length;
  const mean = (read: (point: (typeof points)[number]) => number): number =>
    points.reduce((sum, point) => sum + read(point), 0) / n;
  const [mx, my] = [mean(({ x }) => x), mean(({ y }) => y)];
  const spread = points.reduce((sum, { x }) => sum + (x - mx) ** 2, 0);
  return points.reduce((sum, { x, y }) => sum + (x - mx) * (y - my), 0) / spread;
}
