import { metropolis } from '../../problems/functions/mixingMatrix.js';
import { mean, type RealVector, type Rows, singularValues, tabulate } from './vectors.js';

type Edges = readonly (readonly [number, number])[];

const complete = (n: number): Edges => tabulate(n, (i) => tabulate(i, (j): [number, number] => [j, i])).flat();

/** a^dimension nodes, of which two are joined if they differ in one digit to the base a, by what `isJoined` allows. */
const byDigits = (a: number, dimension: number, isJoined: (difference: number) => boolean): Edges =>
  complete(a ** dimension).filter((ends) => {
    const [one, other] = ends.map((node) => tabulate(dimension, (place) => Math.floor(node / a ** place) % a));
    const differences = one.map((digit, place) => Math.abs(digit - other[place])).filter((by) => by > 0);
    return differences.length === 1 && isJoined(differences[0]);
  });

/** The links of networks, of nodes that are numbered from 0. */
export const graphEdges = {
  star: (n: number): Edges => tabulate(n - 1, (i) => [0, i + 1]),
  complete,
  /** A grid of a^dimension nodes, whose opposite sides are joined: a ring in one dimension. */
  torus: (a: number, dimension: number): Edges => byDigits(a, dimension, (by) => by === 1 || by === a - 1),
  /** a^dimension nodes, joined where one digit differs: a hypercube for a = 2. */
  hamming: (a: number, dimension: number): Edges => byDigits(a, dimension, () => true),
};

/** Weights 1/(1 + the larger number of links) on every link; a node keeps the rest. */
export const localDegreeWeights = (n: number, edges: Edges): Rows => metropolis(n, edges).weights;

/** By how much at most one round W brings n vectors nearer to their mean: the norm of W - 1/n. */
export const mixingRate = (W: Rows): number =>
  Math.max(...singularValues(W.map((row) => row.map((weight) => weight - 1 / W.length))));

/** sum_i (x_i - mean)^2 */
export function disagreement(x: RealVector): number {
  const middle = mean(x);
  return x.reduce((total, xi) => total + (xi - middle) ** 2, 0);
}
