import type { Picture } from '../interactive/picture.js';

/** Five digits: a reader looks at fewer, and a pixel of a plot shows three. */
export function rounded(x: number): number {
  return Number.isFinite(x) ? Number(x.toPrecision(5)) : x;
}

/** All numbers of a record, rounded. */
export function mapped(named: Readonly<Record<string, number>>): Record<string, number> {
  return Object.fromEntries(Object.entries(named).map(([name, value]) => [name, rounded(value)]));
}

/** A picture with four digits, a tenth of a pixel. Heights of a plane only place its level lines, and have three. */
export function roundedPicture<P extends Picture>(picture: P): P {
  const short = withDigits(picture, 4);
  return picture.kind === 'plane' ? { ...short, values: withDigits(picture.values, 3) } : short;
}

/** Rounds every number of JSON data to significant digits. */
export const withDigits = <Data>(data: Data, digits: number): Data =>
  JSON.parse(JSON.stringify(data), (_, value) =>
    typeof value === 'number' ? Number(value.toPrecision(digits)) : value,
  );
