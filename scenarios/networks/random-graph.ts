import { network } from 'boundlab/define';
import { list, proportion, real, record } from 'boundlab/functions';
import { metropolis } from 'boundlab/internal';

/**
 * A connected graph with Metropolis weights. Node i + 1 is joined to the node at the fraction `parents[i]` of the range
 * 0 to i. Each of the `chords` adds an edge, whose ends are also given as fractions.
 * @experimental
 */
export const randomGraph = network({
  title: 'Random connected graph',
  satisfies: ['doubly-stochastic', 'mixing(rho)'],
  instance: record(
    {
      parents: list('edges', real(0, 1)),
      chords: list('chords', record({ from: real(0, 1), to: real(0, 1) })),
      laziness: proportion(0, 0.9),
    },
    { edges: [1, 8], chords: [0, 6] },
  ),

  build({ parents, chords, laziness }) {
    const nodes = parents.length + 1;
    const at = (fraction: number, count: number): number => Math.min(count - 1, Math.floor(fraction * count));
    const tree = parents.map((fraction, i): [number, number] => [at(fraction, i + 1), i + 1]);
    const extra = chords
      .map(({ from, to }): [number, number] => [at(from, nodes), at(to, nodes)])
      .filter(([i, j]) => i !== j);
    return metropolis(nodes, [...tree, ...extra], laziness);
  },
});
