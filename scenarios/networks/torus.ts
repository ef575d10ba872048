import { network } from 'boundlab/define';
import { count, proportion, record } from 'boundlab/functions';
import { metropolis } from 'boundlab/internal';

/**
 * A grid with Metropolis weights, which are 1/5 on a large grid. Opposite sides are joined if the grid has at least
 * three nodes in that direction.
 * @experimental
 */
export const torus = network({
  title: 'Torus grid',
  satisfies: ['doubly-stochastic', 'mixing(rho)'],
  instance: record({ rows: count(2, 4, 32), columns: count(2, 4, 32), laziness: proportion(0, 0.9) }),

  build({ rows, columns, laziness }) {
    const node = (row: number, column: number): number => (row % rows) * columns + (column % columns);
    const edges = Array.from({ length: rows * columns }, (_, i) => [Math.floor(i / columns), i % columns]).flatMap(
      ([row, column]): [number, number][] => [
        ...(row + 1 < rows || rows > 2 ? [[node(row, column), node(row + 1, column)] as [number, number]] : []),
        ...(column + 1 < columns || columns > 2
          ? [[node(row, column), node(row, column + 1)] as [number, number]]
          : []),
      ],
    );
    return metropolis(rows * columns, edges, laziness);
  },
});
