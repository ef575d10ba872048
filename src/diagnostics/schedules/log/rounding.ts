/** Detects learning rates that a log has printed with too few decimals. */

/** A last decimal place below this fraction of the peak is ignored. */
const NEGLIGIBLE = 1e-3;

function decimals(rate: number): number {
  const [mantissa, exponent] = rate.toExponential().split('e');
  return (mantissa.split('.')[1]?.length ?? 0) - Number(exponent);
}

/**
 * Returns the last decimal place of the rates, such as 1e-5, if they seem to be rounded to it. Few digits alone are not
 * evidence, since a step decay has exact rates such as 0.1 and 0.01. The signs of rounding are a run that continues at the
 * rate 0, and plateaus that end with a change of one unit.
 */
export function roundingUnit(rates: readonly number[]): number | undefined {
  const unit = Number(`1e${-rates.reduce((most, rate) => Math.max(most, decimals(rate)), 0)}`);
  if (rates.some((rate) => unit < NEGLIGIBLE * rate)) return undefined;
  const units = rates.map((rate) => Math.round(rate / unit));
  const endsWithZeros = units.slice(-2).every((value) => value === 0);
  const stairs = units.filter((value, i) => value === units[i - 1] && Math.abs(units[i + 1] - value) === 1);
  return endsWithZeros || stairs.length >= 2 ? unit : undefined;
}
