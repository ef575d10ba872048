/** Divides the links of a graph into matchings, and chooses how often each is used. */
import { EigenvalueDecomposition, Matrix } from 'ml-matrix';

type Weights = readonly (readonly number[])[];

/** Probabilities are multiples of the budget divided by this number, so that every arithmetic draws the same links. */
export const MEAN_RATE = 16;
const ITERATIONS = 60;
/** An allocation replaces an earlier one only if it is better by this factor, which rounding cannot fake. */
const LEAST_GAIN = 1.001;

/** The links (i, j) with equal i + j modulo n have no node in common. */
export const matchingOf = (i: number, j: number, nodes: number): number => (i + j) % nodes;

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
    const stepSize = MEAN_RATE / (Math.sqrt(k) * Math.hypot(...gradient));
    if (!Number.isFinite(stepSize)) break;
    const ascended = position.map((rate, j) => rate + stepSize * gradient[j]);
    position = project(ascended, caps, sum(equal));
  }
  return best.rates;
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
  const laplacian = weights.map((row, i) => {
    const links = row.map((weight, j) => (i === j ? 0 : -weight * rates[matchingOf(i, j, row.length)]));
    return links.with(i, -sum(links));
  });
  // Adding a constant to all entries moves the eigenvalue of the constant vector above the others.
  const shifted = new Matrix(laplacian).add(2 * Math.max(...rates));
  const { realEigenvalues, eigenvectorMatrix } = new EigenvalueDecomposition(shifted, { assumeSymmetric: true });
  const value = Math.min(...realEigenvalues);
  return { value, vector: eigenvectorMatrix.getColumn(realEigenvalues.indexOf(value)) };
}

/** Projects onto the vectors between 0 and the caps whose sum is at most the budget, by bisection on the multiplier. */
function project(values: readonly number[], caps: readonly number[], budget: number): number[] {
  const lowered = (by: number): number[] => values.map((value, j) => Math.min(caps[j], Math.max(0, value - by)));
  let low = 0;
  let high = Math.max(...values);
  while (high - low > 1e-6) {
    const middle = (low + high) / 2;
    if (sum(lowered(middle)) > budget) low = middle;
    else high = middle;
  }
  return lowered(high);
}
