/** Builds the mixing matrix of a network, and bounds its spectral gap. */

import { realEigenvalues } from '../../../numerics/spectrum.ts';
import type { Declared } from '../declaredFacts.ts';
import type { Network } from '../problem.ts';

/** The symbol in `satisfies` must be that of the constant: `mixing(rho)`. */
type Graph = Declared<Network> & { readonly constants: { readonly rho: number } };

/** All weights are multiples of this, so that row sums are exact in float64 and W is exactly doubly stochastic. */
const GRAIN = 2 ** -50;

/** Accuracy of the computed eigenvalues of a matrix of norm 1. */
const accuracy = (nodes: number): number => 16 * nodes * Number.EPSILON;

/**
 * Builds a network from the weights of its edges; the diagonal makes each row sum to 1. The matrix is exactly symmetric
 * and doubly stochastic, and the mixing rate `rho = max(|lambda_2|, |lambda_n|)` is rounded up.
 *
 * @param nodes - The number of nodes, at least 2.
 * @param weight - The weight of the edge between the nodes i < j, counted from 0, or 0 if there is none. The weights at
 *   a node should sum to at most 1.
 * @example
 * mixingMatrix(2, () => 0.25).weights; // [[0.75, 0.25], [0.25, 0.75]]
 */
export function mixingMatrix(nodes: number, weight: (i: number, j: number) => number): Graph {
  // Compute lazily: most generated networks are discarded because their size does not match the problem.
  let cached: Omit<Graph, 'nodes'> | undefined;
  const all = (): Omit<Graph, 'nodes'> => (cached ??= weighted(nodes, weight));
  return {
    nodes,
    get weights() {
      return all().weights;
    },
    get extraConstants() {
      return all().extraConstants;
    },
    get constants() {
      return all().constants;
    },
  };
}

function weighted(nodes: number, weight: (i: number, j: number) => number): Omit<Graph, 'nodes'> {
  const weights = Array.from({ length: nodes }, (_, i) =>
    Array.from({ length: nodes }, (_, j) =>
      i === j ? 0 : Math.floor(weight(Math.min(i, j), Math.max(i, j)) / GRAIN) * GRAIN,
    ),
  );
  for (const [i, row] of weights.entries()) row[i] = 1 - row.reduce((sum, w) => sum + w, 0);
  const eigenvalues = realEigenvalues(weights);
  const lambdaMin = eigenvalues[0];
  const lambda2 = eigenvalues.at(-2)!;
  const rho = Math.max(Math.abs(lambda2), Math.abs(lambdaMin)) + accuracy(nodes);
  return {
    weights,
    constants: { rho },
    extraConstants: { n: nodes, lambda2, lambdaMin },
  };
}

/** Builds a network with the Metropolis weight `(1 - laziness)/(1 + larger degree of its ends)` on each edge. */
export function metropolis(nodes: number, edges: readonly (readonly [number, number])[], laziness = 0): Graph {
  const joined = new Set(edges.map(([i, j]) => Math.min(i, j) * nodes + Math.max(i, j)));
  const degree = new Array<number>(nodes).fill(0);
  for (const edge of joined) for (const end of [Math.floor(edge / nodes), edge % nodes]) degree[end]++;
  return mixingMatrix(nodes, (i, j) =>
    joined.has(i * nodes + j) ? (1 - laziness) / (1 + Math.max(degree[i], degree[j])) : 0,
  );
}
