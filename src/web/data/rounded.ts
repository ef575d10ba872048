/** Rounds the numbers of the report, to keep the page small. */

import type { Picture } from '../session/picture.ts';

/** Rounds to five significant digits. */
export function rounded(x: number): number {
  return Number.isFinite(x) ? Number(x.toPrecision(5)) : x;
}

/** Rounds a picture to four digits, a tenth of a pixel. The values of a contour plot need only three. */
export function roundedPicture<P extends Picture>(picture: P): P {
  const short = withDigits(picture, 4);
  return picture.kind === 'plane' ? { ...short, values: withDigits(picture.values, 3) } : short;
}

/**
 * Rounds the numbers of JSON data to significant digits. An integer abscissa `x`, such as 131072 steps, stays exact.
 */
export const withDigits = <Data>(data: Data, digits: number): Data =>
  JSON.parse(JSON.stringify(data), (key, value) =>
    typeof value === 'number' && !(key === 'x' && Number.isInteger(value)) ? Number(value.toPrecision(digits)) : value,
  );
