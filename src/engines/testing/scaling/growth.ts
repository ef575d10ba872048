/**
 * Judges whether a ratio grows without limit, from its values on five members of one family. It knows nothing about
 * methods or problems, so any search that can fix a family and measure it anew can use it.
 *
 *     scale                 16     64     256    1024   4096
 *     sqrt(scale)           4      8      16     32     64      'grows': both halves rise by the same factor
 *     log(scale)            2.8    4.2    5.5    6.9    8.3     'grows': both halves rise by the same amount
 *     min(scale, 1024)      16     64     256    1024   1024    'rising': the last step is flat
 *     1 - 1/sqrt(scale)     0.75   0.88   0.94   0.97   0.98    'flat': the rise fades
 *
 * The caller must not have chosen the family on these measurements. Otherwise the progress of its search, or its luck
 * with random numbers, would be read as growth.
 */

/** `rising` means that the ratio still increases, but does not meet the rules for `grows`. */
export type Trend = 'flat' | 'rising' | 'grows';

/** No published constant is this large. */
export const UNBOUNDED = 1e30;

/** A ratio, with two standard errors below and above it. All three are equal if nothing is sampled. */
export interface Band {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/** The logarithm of the factor by which the ratio grows. */
const rise = (from: Band, to: Band): number => Math.log(to.value / from.value);

/** Three standard errors of that logarithm. */
const errorOfRise = (from: Band, to: Band): number =>
  1.5 * Math.hypot(from.high / from.value - 1, to.high / to.value - 1);

/**
 * @param table - The ratios at five scales, each the same multiple of the one before.
 * @param hidesLogarithms - Whether the claim is of the form Õ(...), so that only a power counts as growth.
 */
export function judgeGrowth(table: readonly Band[], hidesLogarithms: boolean): Trend {
  if (table.some(({ low }) => low > UNBOUNDED)) return 'grows';
  if (table.length < 5) return 'rising';
  const [first, , middle, nextToLast, last] = table;
  const early = rise(first, middle);
  const late = rise(middle, last);
  const isClear = early > 0.1 + errorOfRise(first, middle) && late > 0.1 + errorOfRise(middle, last);
  const isLasting = rise(nextToLast, last) > late / 3 - errorOfRise(nextToLast, last);
  // A logarithm has equal increments, and a power has equal factors.
  const incrementRatio = (last.value - middle.value) / (middle.value - first.value);
  const isLogarithm = !hidesLogarithms && incrementRatio >= 0.85;
  const isPower = late > 0.2 && late >= (hidesLogarithms ? 0.9 : 0.6) * early;
  if (isClear && isLasting && (isPower || isLogarithm)) return 'grows';
  const isFading = hidesLogarithms ? late < 0.9 * early : early > 0 && incrementRatio < 0.7 && late < 0.2;
  return isFading || late + errorOfRise(middle, last) < 0.1 ? 'flat' : 'rising';
}

const POWERS = ['1/8', '1/6', '1/4', '1/3', '1/2', '2/3', '3/4', '1', '3/2', '2', '3', '4'];

function valueOfFraction(text: string): number {
  const [numerator, denominator = 1] = text.split('/').map(Number);
  return numerator / denominator;
}

/**
 * Returns the function of the scale that the ratio follows in the second half of a table, such as 'sqrt(L/mu)'. It is
 * undefined if no simple power and no logarithm fits.
 *
 * @param name - The quantity whose values are the scales, such as 'L/mu'.
 */
export function describeSlope(table: readonly (Band & { readonly scale: number })[], name: string): string | undefined {
  if (table.length < 5 || table[4].low > UNBOUNDED) return undefined;
  const [first, , middle, , last] = table;
  // Sampled ratios are too noisy to tell a logarithm from a small power.
  if (last.low === last.high && last.value - middle.value < 1.15 * (middle.value - first.value)) return `log(${name})`;
  const exponent = rise(middle, last) / Math.log(last.scale / middle.scale);
  const misfit = (power: string): number => Math.abs(Math.log(valueOfFraction(power) / exponent));
  const [power] = POWERS.toSorted((a, b) => misfit(a) - misfit(b));
  if (!(misfit(power) < 0.3)) return undefined;
  if (power === '1') return name;
  if (power === '1/2') return `sqrt(${name})`;
  return `${/[/ ]/.test(name) ? `(${name})` : name}^${power.includes('/') ? `(${power})` : power}`;
}
