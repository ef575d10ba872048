/** Turns a bound into search terms by evaluating it, so that a formula is found however it is written. */

import type { SymbolValues } from './formula.ts';

/** Generic values of the symbols. They are consistent: h = eta L, kappa = L/mu, and the tuning constant c is 1. */
export const POINT: SymbolValues = {
  L: 3.1,
  L0: 1.23,
  L1: 0.37,
  mu: 0.47,
  kappa: 3.1 / 0.47,
  G: 2.3,
  M: 1.3,
  D: 1.7,
  Delta: 1.9,
  k: 7,
  n: 11,
  d: 13,
  eta: 0.19,
  h: 0.19 * 3.1,
  c: 1,
  beta: 0.71,
  rho: 0.59,
  delta: 0.053,
  eps: 0.011,
  sigma: 0.83,
  sigma2: 0.83 ** 2,
};

const LARGE_K = 2 ** 20;
/** Exponents in published bounds are multiples of this. Any other estimate is an effect of lower-order terms. */
const EXPONENT_GRID = 1 / 12;
const EXPONENT_TOLERANCE = 0.03;

/**
 * Returns the search terms of a bound: the exponent of each symbol for large k, these exponents together, the factor of
 * a linear rate, and the value at {@link POINT}.
 *
 * @example
 * // L D^2/(2 k) has the terms L^1, D^2, k^-1, L^1D^2k^-1 and =0.63993.
 */
export function boundTerms(bound: (at: SymbolValues) => number): string[] {
  const value = bound(POINT);
  const factor = contractionFactor(bound);
  const powers = Object.keys(POINT).flatMap((symbol) => {
    const power = symbol === 'sigma2' ? 0 : asymptoticExponent(symbol, bound);
    return power === 0 ? [] : [`${symbol}^${Number(power.toFixed(2))}`];
  });
  return [
    ...powers,
    ...(powers.length > 1 ? [powers.join('')] : []),
    ...(factor === undefined ? [] : ['rate^k', `rate=${factor.toPrecision(4)}`]),
    ...(Number.isFinite(value) && value !== 0 ? [`=${value.toPrecision(5)}`] : []),
  ];
}

/**
 * Estimates the exponent of a symbol in a bound for large k, by doubling the symbol. Returns 0 if the bound is not a
 * power of it.
 */
export function asymptoticExponent(symbol: string, bound: (at: SymbolValues) => number): number {
  const atLargeK: SymbolValues = { ...POINT, k: LARGE_K };
  const doubled = {
    ...atLargeK,
    [symbol]: 2 * atLargeK[symbol],
    ...(symbol === 'sigma' ? { sigma2: 4 * atLargeK.sigma2 } : {}),
  };
  const power = Math.log2(bound(doubled) / bound(atLargeK));
  const rounded = Math.round(power / EXPONENT_GRID) * EXPONENT_GRID;
  return Math.abs(rounded - power) < EXPONENT_TOLERANCE ? rounded : 0;
}

/** Returns the factor by which a bound shrinks in each iteration, if it converges linearly. */
export function contractionFactor(bound: (at: SymbolValues) => number): number | undefined {
  const at = (k: number): number => bound({ ...POINT, k });
  const early = at(16) / at(8);
  const late = at(24) / at(16);
  return Math.abs(early / late - 1) < 1e-6 && early < 1 - 1e-6 ? early ** (1 / 8) : undefined;
}

/** Classifies a bound that decreases with k: it tends to zero, or to a noise floor. */
export function limitBehavior(bound: (at: SymbolValues) => number): 'to zero' | 'to a floor' | undefined {
  const first = bound({ ...POINT, k: 1 });
  const last = bound({ ...POINT, k: LARGE_K });
  if (!(last < 0.999 * first)) return undefined;
  return last > 1e-6 * first && asymptoticExponent('k', bound) === 0 ? 'to a floor' : 'to zero';
}
