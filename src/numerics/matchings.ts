/** Divides the links of a graph into matchings, chooses how often each is used, and draws them. */

import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import { hypotOf, maxOf, minOf } from '../common/arrays.ts';
import { memoizeByText } from '../common/lazy.ts';
import type { Stream } from './random.ts';
import type { Scalar, Scalars } from './spaces/space.ts';

type Weights = readonly (readonly number[])[];

/** Probabilities are multiples of the budget divided by this number, so that every arithmetic draws the same links. */
export const MEAN_RATE = 16;
const ITERATIONS = 60;
/** An allocation replaces an earlier one only if it is better by this factor, which rounding cannot fake. */
const LEAST_GAIN = 1.001;

/** The links (i, j) with equal i + j modulo n have no node in common. */
export const matchingOf = (i: number, j: number, nodes: number): number => (i + j) % nodes;

/**
 * Matching l is active with the probability `rates[l]/total`, independently. Its links then have `factor` times their
 * weights.
 */
export interface RandomMatchings<Factor = number> {
  readonly rates: readonly number[];
  readonly total: number;
  readonly factor: Factor;
}

/** Returns true with the probability rate/total. Cancelling powers of two leaves fewer sample paths to enumerate. */
function bernoulli(random: Stream, rate: number, total: number): boolean {
  if (rate === 0) return false;
  return rate % 2 === 0 && total % 2 === 0 ? bernoulli(random, rate / 2, total / 2) : random.index(total) < rate;
}

/** Draws the mixing matrix of one iteration. Its diagonal makes each row sum to 1. */
export function drawMixingMatrix(
  { of, sub, mul }: Scalars,
  weights: readonly (readonly Scalar[])[],
  { rates, total, factor }: RandomMatchings<Scalar>,
  random: Stream,
): Scalar[][] {
  const isActive = rates.map((rate) => bernoulli(random, rate, total));
  const zero = of(0);
  return weights.map((row, i) => {
    const links = row.slice();
    let rest = of(1);
    for (let j = 0; j < row.length; j++) {
      links[j] = i !== j && isActive[matchingOf(i, j, row.length)] ? mul(factor, row[j]) : zero;
      rest = sub(rest, links[j]);
    }
    links[i] = rest;
    return links;
  });
}

/**
 * Returns E[W²] for the mixing matrix W = I - A of one iteration, where A is the Laplacian of the active links.
 * Different matchings are independent, so E[A²] is (E A)² plus the variance of each link. The Laplacian of a link with
 * weight w has the square 2w times itself.
 */
export function expectedSquare(weights: Weights, { rates, total, factor }: RandomMatchings): Matrix {
  const laplacianOf = (term: (weight: number, probability: number) => number): Matrix =>
    laplacian(weights, (weight, matching) => term(factor * weight, rates[matching] / total));
  const mean = Matrix.eye(weights.length).sub(laplacianOf((weight, p) => p * weight));
  return mean.mmul(mean).add(laplacianOf((weight, p) => 2 * p * (1 - p) * weight ** 2));
}

/** Returns the Laplacian of the graph with changed weights. */
function laplacian(weights: Weights, change: (weight: number, matching: number) => number): Matrix {
  const rows = weights.map((row, i) => {
    const links = row.map((weight, j) => (i === j ? 0 : -change(weight, matchingOf(i, j, row.length))));
    return links.with(i, -sum(links));
  });
  return new Matrix(rows);
}

/**
 * Maximizes the second eigenvalue of the expected Laplacian by projected supergradient ascent, starting from equal
 * probabilities. The result is never worse than those, and favors the links on which the connectivity depends.
 *
 * @param m - The mean probability of the nonempty matchings is at most 1/m.
 * @returns The rate of each matching: its probability times `m*MEAN_RATE`, which is an integer.
 * @see Wang et al. (2019), arXiv:1905.09435.
 */
export function optimizeRates(weights: Weights, m: number): number[] {
  const totalWeights = sumByMatching(weights, () => 1);
  const equal = totalWeights.map((total) => (total > 0 ? MEAN_RATE : 0));
  if (m === 1 || weights.length <= 2) return equal;
  const caps = equal.map((rate) => m * rate);
  let best = { rates: equal as number[], value: 0 };
  let position: number[] = equal;
  for (let k = 1; k <= ITERATIONS; k++) {
    const rates = position.map(Math.floor);
    const { value, vector } = fiedlerPair(weights, rates);
    if (value > LEAST_GAIN * best.value) best = { rates, value };
    const gradient = sumByMatching(weights, (i, j) => (vector[i] - vector[j]) ** 2);
    const stepSize = MEAN_RATE / (Math.sqrt(k) * hypotOf(gradient));
    if (!Number.isFinite(stepSize)) break;
    const ascended = position.map((rate, j) => rate + stepSize * gradient[j]);
    position = project(ascended, caps, sum(equal));
  }
  return best.rates;
}

/** All runs on a graph use one allocation. The key is the JSON of the arguments. */
const ratesOf = memoizeByText((key) => optimizeRates(...(JSON.parse(key) as Parameters<typeof optimizeRates>)));

/** Returns the matchings of MATCHA, whose mean probability is at most 1/m. */
export function optimizedMatchings<Factor>(weights: Weights, m: number, factor: Factor): RandomMatchings<Factor> {
  // Single precision hides the differences between the arithmetics.
  const rounded = weights.map((row) => row.map(Math.fround));
  return { rates: ratesOf(JSON.stringify([rounded, m])), total: m * MEAN_RATE, factor };
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Sums a term over the links of each matching, with their weights. */
function sumByMatching(weights: Weights, term: (i: number, j: number) => number): number[] {
  const totals = weights.map(() => 0);
  for (const [i, row] of weights.entries())
    for (let j = 0; j < i; j++) totals[matchingOf(i, j, row.length)] += row[j] * term(i, j);
  return totals;
}

/** Returns the least eigenvalue of the expected Laplacian on the vectors with mean 0, and its eigenvector. */
function fiedlerPair(weights: Weights, rates: readonly number[]): { value: number; vector: number[] } {
  // Adding a constant to all entries moves the eigenvalue of the constant vector above the others.
  const shifted = laplacian(weights, (weight, matching) => weight * rates[matching]).add(2 * maxOf(rates));
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(shifted, { assumeSymmetric: true });
  const value = minOf(realEigenvalues);
  return { value, vector: eigenvectorMatrix.getColumn(realEigenvalues.indexOf(value)) };
}

/** Projects onto the vectors between 0 and the caps whose sum is at most the budget, by bisection on the multiplier. */
function project(values: readonly number[], caps: readonly number[], budget: number): number[] {
  const lowered = (by: number): number[] => values.map((value, j) => Math.min(caps[j], Math.max(0, value - by)));
  let low = 0;
  let high = maxOf(values);
  while (high - low > 1e-6) {
    const middle = (low + high) / 2;
    if (sum(lowered(middle)) > budget) low = middle;
    else high = middle;
  }
  return lowered(high);
}
