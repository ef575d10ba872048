import { experiment } from 'boundlab';
import { addScaled, mean, meanVector, norm, outcomes, tabulate } from 'boundlab/math';
import { examplesOf } from './examples.js';

/** The share of its weights that one of M nodes takes from another after step t. */
type Mixing = (to: number, from: number, M: number, t: number, number: (letter: string) => number) => number;

/**
 * M nodes with n examples each, which take a step of SGD and then mix their weights; on a sample, and on its neighbour, in which
 * the first example of the first node is replaced. Distances between the two runs, in the mean over all draws.
 */
export const nodes = (mixing: Mixing) =>
  experiment({
    instance: { M: '1..3', n: '1..3', sample: '0..2^(M x n)', by: '0..2' },
    only: { 'few enough examples for all their orders': ({ sample }) => sample.flat().length <= 6 },
    variant: { mixing },
    run({ sample, by }, { world, machine, number, variant: { mixing } }) {
      const { count, slope } = examplesOf(machine);
      const [M, n, T, eta] = [sample.length, sample[0].length, number('T'), number('eta')];
      const { start } = world.objective!;
      const draws = outcomes(tabulate(n, Number), M);
      const stepped = (
        examples: typeof sample,
        x: readonly (readonly number[])[],
        drawn: readonly number[],
        t: number,
      ) => {
        const alone = x.map((w, node) => addScaled(w, -eta, slope(examples[node][drawn[node]] % count, w)));
        return tabulate(M, (to) =>
          alone.reduce(
            (all, w, from) => addScaled(all, mixing(to, from, M, t, number), w),
            start.map(() => 0),
          ),
        );
      };
      const other = sample.with(0, sample[0].with(0, by));
      let pairs = [tabulate(2, () => tabulate(M, () => start))];
      for (let t = 0; t < T; t++)
        pairs = pairs.flatMap(([x, y]) =>
          draws.map((drawn) => [stepped(sample, x, drawn, t), stepped(other, y, drawn, t)]),
        );
      const apart = pairs.map(([x, y]) => x.map((w, node) => addScaled(w, -1, y[node])));
      return {
        ...{ M, n },
        separation: mean(apart.map((ways) => mean(ways.map(norm)))),
        first: mean(apart.map(([way]) => norm(way))),
        ofMean: mean(apart.map((ways) => norm(meanVector(ways)))),
      };
    },
  });
