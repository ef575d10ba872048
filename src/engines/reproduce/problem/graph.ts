/** Builds the mixing matrix of a graph that is given by its name or as a matrix. */

import { InstanceError } from '../../../common/errors.ts';
import { expectSize } from '../../../common/limits.ts';
import { requirement } from '../../../model/problems/assumption.ts';
import { type Declared, withFacts } from '../../../model/problems/declaredFacts.ts';
import { metropolis, mixingMatrix } from '../../../model/problems/functions/mixingMatrix.ts';
import type { Network } from '../../../model/problems/problem.ts';

type Matrix = readonly ArrayLike<number>[];

/** For each graph: whether it joins the nodes i < j of n. */
const GRAPHS = {
  ring: (i: number, j: number, n: number) => j - i === 1 || j - i === n - 1,
  path: (i: number, j: number) => j - i === 1,
  star: (i: number) => i === 0,
  complete: () => true,
};

export const GRAPH_NAMES = Object.keys(GRAPHS);

/**
 * A name, an adjacency matrix of zeros and ones with a zero diagonal, or a symmetric doubly stochastic matrix.
 * @experimental
 */
export type Graph = keyof typeof GRAPHS | Matrix;

/** The error that a row sum of a given mixing matrix may have. */
const ROW_SUM_TOLERANCE = 1e-9;

function reject(problem: string, advice: string): never {
  throw new InstanceError({ where: 'network', problem, advice });
}

const certified = (graph: Declared<Network>): Network =>
  withFacts<Network>(graph, ['doubly-stochastic', 'mixing(rho)'].map(requirement), 'network');

/** Builds a network. The edges of a named graph or an adjacency matrix get Metropolis weights. */
export function buildNetwork(graph: Graph, nodes: number): Network {
  if (nodes < 2) reject('a network needs at least 2 workers', 'Add workers: 10.');
  expectSize('network', 'it has', nodes, 'nodes', 'Use fewer workers.');
  if (typeof graph === 'string') return withEdges(nodes, GRAPHS[graph]);
  const rows = graph.map((row) => Array.from(Object(row) as ArrayLike<number>));
  if (rows.length !== nodes || rows.some((row) => row.length !== nodes))
    reject(`the matrix is not ${nodes} × ${nodes}`, 'It needs one row and one column for each worker.');
  const everywhere = (holds: (entry: number, i: number, j: number) => boolean): boolean =>
    rows.every((row, i) => row.every((entry, j) => holds(entry, i, j)));
  if (!everywhere((entry, i, j) => Number.isFinite(entry) && entry >= 0 && entry === rows[j][i]))
    reject('the matrix is not symmetric and nonnegative', 'Directed graphs are not supported.');
  const weight = (i: number, j: number): number => rows[i][j];
  if (everywhere((entry, i, j) => entry === 0 || (entry === 1 && i !== j)))
    return withEdges(nodes, (i, j) => weight(i, j) === 1);
  const sums = rows.map((row) => row.reduce((sum, entry) => sum + entry, 0));
  const wrong = sums.findIndex((sum) => Math.abs(sum - 1) > ROW_SUM_TOLERANCE);
  if (wrong >= 0)
    reject(
      `row ${wrong} of the matrix sums to ${sums[wrong]}`,
      'Make each row sum to 1, or give an adjacency matrix of zeros and ones with a zero diagonal.',
    );
  return certified(mixingMatrix(nodes, weight));
}

function withEdges(nodes: number, isEdge: (i: number, j: number, nodes: number) => boolean): Network {
  const edges: [number, number][] = [];
  for (let j = 1; j < nodes; j++) for (let i = 0; i < j; i++) if (isEdge(i, j, nodes)) edges.push([i, j]);
  return certified(metropolis(nodes, edges));
}
