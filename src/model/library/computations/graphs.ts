/** Standard graphs and their mixing matrices. */

import { maxOf } from '../../../common/arrays.ts';
import { mean, type RealVector } from '../../../numerics/means.ts';
import { pow } from '../../../numerics/pow.ts';
import { metropolis } from '../../problems/functions/mixingMatrix.ts';
import { type Rows, singularValues, tabulate } from './vectors.ts';

type Edges = readonly (readonly [number, number])[];

const complete = (n: number): Edges => tabulate(n, (i) => tabulate(i, (j): [number, number] => [j, i])).flat();

/**
 * Returns the graph on a^dimension nodes in which two nodes are adjacent if their digits in base a differ at one
 * position, by an amount that `isJoined` accepts.
 */
const byDigits = (a: number, dimension: number, isJoined: (difference: number) => boolean): Edges =>
  complete(pow(a, dimension)).filter((ends) => {
    const [fromDigits, toDigits] = ends.map((node) =>
      tabulate(dimension, (position) => Math.floor(node / pow(a, position)) % a),
    );
    const differences = fromDigits
      .map((digit, position) => Math.abs(digit - toDigits[position]))
      .filter((by) => by > 0);
    return differences.length === 1 && isJoined(differences[0]);
  });

/**
 * Builds the edge lists of standard graphs, with nodes numbered from 0.
 *
 * @experimental
 * @example
 * graphEdges.star(3); // [[0, 1], [0, 2]]
 */
export const graphEdges = {
  star: (n: number): Edges => tabulate(n - 1, (i) => [0, i + 1]),
  complete,
  /** A grid of a^dimension nodes, whose opposite sides are joined: a ring in one dimension. */
  torus: (a: number, dimension: number): Edges => byDigits(a, dimension, (by) => by === 1 || by === a - 1),
  /** a^dimension nodes, joined where one digit differs: a hypercube for a = 2. */
  hamming: (a: number, dimension: number): Edges => byDigits(a, dimension, () => true),
};

/**
 * Builds the n by n Metropolis mixing matrix of a graph. An edge has the weight `1/(1 + larger degree of its ends)`,
 * and each row sums to 1.
 *
 * @experimental
 * @example
 * localDegreeWeights(2, [[0, 1]]); // [[0.5, 0.5], [0.5, 0.5]]
 */
export const localDegreeWeights = (n: number, edges: Edges): Rows => metropolis(n, edges).weights;

/**
 * Computes the spectral norm of `W - 1/n`: the worst factor by which one round of gossip reduces the distance from
 * consensus.
 *
 * @experimental
 * @example
 * mixingRate([[0.75, 0.25], [0.25, 0.75]]); // 0.5
 */
export const mixingRate = (W: Rows): number =>
  maxOf(singularValues(W.map((row) => row.map((weight) => weight - 1 / W.length))));

/**
 * Computes `sum_i (x_i - mean(x))^2`.
 *
 * @experimental
 * @example
 * disagreement([1, 3]); // 2
 */
export function disagreement(x: RealVector): number {
  const middle = mean(x);
  return x.reduce((total, xi) => total + (xi - middle) ** 2, 0);
}
