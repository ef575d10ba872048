import type { LetterValues } from './formula.js';

/** A point at which letters agree with one another: h = eta L, kappa = L/mu, and a tuned step has the best factor c. */
export const POINT: LetterValues = {
  ...{ L: 3.1, L0: 1.23, L1: 0.37, mu: 0.47, kappa: 3.1 / 0.47, G: 2.3, M: 1.3, D: 1.7, Delta: 1.9 },
  ...{ k: 7, n: 11, d: 13, eta: 0.19, h: 0.19 * 3.1, c: 1, beta: 0.71, rho: 0.59, delta: 0.053, eps: 0.011 },
  ...{ sigma: 0.83, sigma2: 0.83 ** 2 },
};

const FAR = 2 ** 20;
/** Exponents in the literature are multiples of this; others are lower terms at work. */
const FRACTION = 1 / 12;
const SETTLED = 0.03;

/**
 * What search compares of a bound: the powers of its letters after many steps, alone and together, the factor of a linear
 * rate, and its value at one point, so that formulas are found however they are written.
 *
 * L D^2/(2 k): L^1 D^2 k^-1 L^1D^2k^-1 =0.63993
 */
export function boundTerms(bound: (at: LetterValues) => number): string[] {
  const value = bound(POINT);
  const factor = factorOf(bound);
  const powers = Object.keys(POINT).flatMap((letter) => {
    const power = letter === 'sigma2' ? 0 : powerOf(letter, bound);
    return power === 0 ? [] : [`${letter}^${Number(power.toFixed(2))}`];
  });
  return [
    ...powers,
    ...(powers.length > 1 ? [powers.join('')] : []),
    ...(factor === undefined ? [] : ['rate^k', `rate=${factor.toPrecision(4)}`]),
    ...(Number.isFinite(value) && value !== 0 ? [`=${value.toPrecision(5)}`] : []),
  ];
}

/** The power of a letter that a bound grows with after many steps; 0 where it is none. */
export function powerOf(letter: string, bound: (at: LetterValues) => number): number {
  const far: LetterValues = { ...POINT, k: FAR };
  const doubled = { ...far, [letter]: 2 * far[letter], ...(letter === 'sigma' ? { sigma2: 4 * far.sigma2 } : {}) };
  const power = Math.log2(bound(doubled) / bound(far));
  const near = Math.round(power / FRACTION) * FRACTION;
  return Math.abs(near - power) < SETTLED ? near : 0;
}

/** What a bound is multiplied by in each step, if that is always the same and below 1. */
export function factorOf(bound: (at: LetterValues) => number): number | undefined {
  const at = (k: number): number => bound({ ...POINT, k });
  const [early, late] = [at(16) / at(8), at(24) / at(16)];
  return Math.abs(early / late - 1) < 1e-6 && early < 1 - 1e-6 ? early ** (1 / 8) : undefined;
}

/** Whether a bound falls with the steps, to zero or to a floor. */
export function fallOf(bound: (at: LetterValues) => number): 'to zero' | 'to a floor' | undefined {
  const [first, last] = [1, FAR].map((k) => bound({ ...POINT, k }));
  if (!(last < 0.999 * first)) return undefined;
  return last > 1e-6 * first && powerOf('k', bound) === 0 ? 'to a floor' : 'to zero';
}
