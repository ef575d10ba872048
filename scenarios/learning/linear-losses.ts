import { scenario } from 'boundlab/define';
import {
  filter,
  generatedAs,
  integer,
  lengthOf,
  linear,
  list,
  meanObjective,
  positive,
  real,
  record,
  table,
} from 'boundlab/functions';

/**
 * The linear losses `f_i(w) = <z_i, w>`, on which the runs of SGD on two samples separate as fast as convexity allows.
 * G is the largest norm of an example, and L is declared.
 * @experimental
 */
export const linearLosses = scenario({
  title: 'Linear losses',
  formula: 'f_i(x) = <examples_i, x>',
  satisfies: ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'],
  instance: filter(
    record(
      { examples: table('n', 'd', real(-2, 2)), L: positive(0.1, 10), start: list('d', real(-4, 4)) },
      { n: [2, 3], d: [1, 2] },
    ),
    'an example that is not 0',
    ({ examples }) => Math.max(...examples.flat().map(Math.abs)) > 1e-2,
  ),

  build({ examples, L, start }) {
    const components = examples.map((z) => linear(z));
    return {
      dim: start.length,
      start,
      objective: meanObjective(components),
      components,
      hessians: 'losses' as const,
      constants: {
        n: examples.length,
        L,
        G: Math.max(...examples.map((z) => (z.length === 1 ? Math.abs(z[0]) : lengthOf(z)))),
      },
    };
  },
});

/**
 * The 2d losses `x_j` and `-x_j`. Two random examples are nearly always orthogonal, so few runs determine the mean
 * generalization gap.
 * @experimental
 */
export const axisLosses = scenario({
  title: 'Linear losses along the axes',
  formula: 'f_i(x) = x_i if i <= d else -x_{i-d}',
  satisfies: linearLosses.satisfies,
  experimentOnly: true,
  instance: record({ d: generatedAs(integer(1, 4), integer(1, 128)) }),

  build({ d }) {
    const start = new Array<number>(d).fill(0);
    const examples = [1, -1].flatMap((sign) => start.map((_, j) => start.with(j, sign)));
    // The mean is 0, and a sum of the losses would consist of rounding errors.
    return { ...linearLosses.build({ examples, L: 1, start }), objective: linear(start) };
  },
});
