/** Numbers with fewer bits than doubles. */
interface NumberFormat {
  readonly name: string;
  /** After the first one. */
  readonly bits: number;
  /** The least exponent with all of them. */
  readonly least: number;
}

export const FORMATS = {
  bfloat16: { name: 'bfloat16', bits: 7, least: -126 },
  float16: { name: 'float16', bits: 10, least: -14 },
  float32: { name: 'float32', bits: 23, least: -126 },
} as const satisfies Record<string, NumberFormat>;

/** The nearest number of a format, and of two the even one. Nothing overflows. */
export function roundedTo({ bits, least }: NumberFormat, x: number): number {
  if (!Number.isFinite(x)) return x;
  const unit = 2 ** (Math.max(Math.floor(Math.log2(Math.abs(x))), least) - bits);
  const up = Math.round(x / unit);
  return unit * (up - x / unit === 0.5 && up % 2 !== 0 ? up - 1 : up);
}

/** The shortest format that has all these weights, unless it takes doubles. */
export function formatOf(weights: readonly number[]): NumberFormat | undefined {
  const all = weights.filter(Number.isFinite);
  return Object.values(FORMATS).find((format) => all.every((x) => roundedTo(format, x) === x));
}

/** The relative spacing of the numbers that a program computes or prints, by weights that would have all digits of doubles. */
export function spacingOf(weights: readonly number[]): number {
  const digits = Math.max(1, ...weights.map((x) => x.toExponential().replace(/e.*|\D/g, '').length));
  // Nine digits identify a float32, so programs in single precision often print no more.
  const bits = formatOf(weights)?.bits ?? (digits <= 9 ? FORMATS.float32.bits : 52);
  return Math.max(2 ** -bits, 10 ** (1 - digits));
}
