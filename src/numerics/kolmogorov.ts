/** The exact distribution of the Kolmogorov-Smirnov statistic. */

import { pow } from './pow.ts';

/**
 * Computes `P(D_n < t)` for the Kolmogorov-Smirnov statistic of n samples. The absolute error is about 1e-13 for n up
 * to 100.
 *
 * @experimental
 * @example
 * kolmogorov(1, 0.75); // 0.5
 * @see Marsaglia, Tsang and Wang (2003), "Evaluating Kolmogorov's distribution".
 */
export function kolmogorov(n: number, t: number): number {
  const half = Math.floor(n * t) + 1;
  const size = 2 * half - 1;
  const h = half - n * t;
  const factorials = [1];
  for (let i = 1; i <= size + 1; i++) factorials.push(factorials[i - 1] * i);
  const entry = (i: number, j: number): number => {
    if (i - j + 1 < 0) return 0;
    const left = j === 0 ? pow(h, i + 1) : 0;
    const below = i === size - 1 ? pow(h, size - j) : 0;
    const corner = j === 0 && i === size - 1 ? pow(Math.max(0, 2 * h - 1), size) : 0;
    return (1 - left - below + corner) / factorials[i - j + 1];
  };
  const step = Array.from({ length: size }, (_, i) => Array.from({ length: size }, (_item, j) => entry(i, j)));
  // Computes one row of step^n n!/n^n. Each multiplication includes one factor k/n, which prevents overflow.
  let row = step.map((_, j) => Number(j === half - 1));
  for (let k = 1; k <= n; k++)
    row = row.map((_, j) => (k / n) * row.reduce((sum, value, i) => sum + value * step[i][j], 0));
  return row[half - 1];
}
