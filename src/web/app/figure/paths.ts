/** Builds the SVG paths of figures. */

import { finite } from './scale.ts';

export type PixelPoint = readonly [x: number, y: number];

const rounded = (x: number): string => String(Math.round(x * 10) / 10);

/** A path through points; it breaks where one is missing. */
export function lineThrough(points: readonly (PixelPoint | undefined)[]): string {
  let isPenDown = false;
  return points
    .map((point) => {
      const isDefined = point !== undefined && finite(point[0]) && finite(point[1]);
      const text = isDefined ? `${isPenDown ? 'L' : 'M'}${rounded(point[0])} ${rounded(point[1])}` : '';
      isPenDown = isDefined;
      return text;
    })
    .join('');
}

/** Returns a monotone cubic interpolant (Fritsch and Butland), so that a bound known at integers has no corners. */
export function smoothThrough(points: readonly PixelPoint[]): string {
  const n = points.length;
  if (n < 3 || points.some(([x, y]) => !finite(x) || !finite(y))) return lineThrough(points);
  const slopes = points.slice(1).map(([x, y], i) => (y - points[i][1]) / (x - points[i][0]));
  const tangents = points.map((_, i) => {
    if (i === 0) return slopes[0];
    if (i === n - 1) return slopes[n - 2];
    const a = slopes[i - 1];
    const b = slopes[i];
    return a * b <= 0 ? 0 : (2 * a * b) / (a + b);
  });
  return points
    .map(([x, y], i) => {
      if (i === 0) return `M${rounded(x)} ${rounded(y)}`;
      const [fromX, fromY] = points[i - 1];
      const third = (x - fromX) / 3;
      const first = fromY + third * tangents[i - 1];
      const second = y - third * tangents[i];
      return `C${rounded(fromX + third)} ${rounded(first)} ${rounded(x - third)} ${rounded(second)} ${rounded(x)} ${rounded(y)}`;
    })
    .join('');
}

/** Returns a step function that jumps halfway between points, for truth values. */
export function stepsThrough(points: readonly PixelPoint[]): string {
  return points
    .map(([x, y], i) =>
      i === 0 ? `M${rounded(x)} ${rounded(y)}` : `H${rounded((points[i - 1][0] + x) / 2)}V${rounded(y)}H${rounded(x)}`,
    )
    .join('');
}

/** Returns a cross, which marks a violation without relying on color. */
export function crossAt([x, y]: PixelPoint, size = 4.5): string {
  return `M${rounded(x - size)} ${rounded(y - size)}L${rounded(x + size)} ${rounded(y + size)}M${rounded(x - size)} ${rounded(y + size)}L${rounded(x + size)} ${rounded(y - size)}`;
}

/** Computes a contour line on a grid by marching squares. */
export function contour(
  values: readonly (readonly (number | null)[])[],
  level: number,
  toPixels: (column: number, row: number) => PixelPoint,
): string {
  const parts: string[] = [];
  const between = (a: number, b: number): number => (level - a) / (b - a);
  for (let row = 0; row + 1 < values.length; row++)
    for (let column = 0; column + 1 < values[row].length; column++) {
      const corners = [
        values[row][column],
        values[row][column + 1],
        values[row + 1][column + 1],
        values[row + 1][column],
      ];
      if (!corners.every(finite)) continue;
      const [a, b, c, d] = corners as number[];
      const cuts: PixelPoint[] = [];
      if (a < level !== b < level) cuts.push(toPixels(column + between(a, b), row));
      if (b < level !== c < level) cuts.push(toPixels(column + 1, row + between(b, c)));
      if (d < level !== c < level) cuts.push(toPixels(column + between(d, c), row + 1));
      if (a < level !== d < level) cuts.push(toPixels(column, row + between(a, d)));
      for (let i = 0; i + 1 < cuts.length; i += 2) parts.push(lineThrough([cuts[i], cuts[i + 1]]));
    }
  return parts.join('');
}
