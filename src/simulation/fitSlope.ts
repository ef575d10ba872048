/** Fits the slope of a line by least squares. */

/** The slope of the least-squares line through the points. */
export function fitSlope(points: readonly { readonly x: number; readonly y: number }[]): number {
  const n = points.length;
  const mean = (read: (point: (typeof points)[number]) => number): number =>
    points.reduce((sum, point) => sum + read(point), 0) / n;
  const [mx, my] = [mean(({ x }) => x), mean(({ y }) => y)];
  const spread = points.reduce((sum, { x }) => sum + (x - mx) ** 2, 0);
  return points.reduce((sum, { x, y }) => sum + (x - mx) * (y - my), 0) / spread;
}
