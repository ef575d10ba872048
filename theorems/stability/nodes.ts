import { experiment, method } from 'boundlab';
import { addScaled, dot, mean, meanVector, norm, outcomes, sum, tabulate } from 'boundlab/math';
import type { Vector } from '../../src/numerics/spaces/space.js';
import { examplesOf } from './examples.js';

/** An entry of the mixing matrix of M nodes at iteration t. */
export type Mixing = (to: number, from: number, M: number, t: number, number: (letter: string) => number) => number;

type Context = { machine: Parameters<typeof examplesOf>[0]; number: (symbol: string) => number };
type Table = readonly (readonly number[])[];

/** Returns one iteration of all nodes: a step of SGD on the examples at the positions `drawn`, followed by mixing. */
function stepper(mixing: Mixing, M: number, { machine, number }: Context) {
  const { count, slope } = examplesOf(machine);
  const eta = number('eta');
  return (examples: Table, x: Table, drawn: readonly number[], t: number): number[][] => {
    const alone = x.map((w, node) => addScaled(w, -eta, slope(examples[node][drawn[node]] % count, w)));
    const zeros = alone[0].map(() => 0);
    return tabulate(M, (to) =>
      alone.reduce((all, w, from) => addScaled(all, mixing(to, from, M, t, number), w), zeros),
    );
  };
}

/**
 * Runs M nodes with n examples each, which take an SGD step and then mix their weights. Measures the expected distance
 * between the runs on two samples that differ in the first example of the first node.
 */
export const nodes = (mixing: Mixing) =>
  experiment({
    instance: { M: '1..3', n: '1..3', sample: '0..2^(M x n)', by: '0..2' },
    only: { 'few enough examples for all their orders': ({ sample }) => sample.flat().length <= 6 },
    variant: { mixing },
    run({ sample, by }, { setup, machine, number, variant: { mixing } }) {
      const [M, n, T] = [sample.length, sample[0].length, number('T')];
      const { start } = setup.objective!;
      const draws = outcomes(tabulate(n, Number), M);
      const stepped = stepper(mixing, M, { machine, number });
      const other = sample.with(0, sample[0].with(0, by));
      let pairs = [tabulate(2, () => tabulate(M, () => start))];
      for (let t = 0; t < T; t++)
        pairs = pairs.flatMap(([x, y]) =>
          draws.map((drawn) => [stepped(sample, x, drawn, t), stepped(other, y, drawn, t)]),
        );
      const apart = pairs.map(([x, y]) => x.map((w, node) => addScaled(w, -1, y[node])));
      return {
        ...{ M, n },
        gap: expectedGap(mixing, M, n, start, { machine, number }),
        separation: mean(apart.map((ways) => mean(ways.map(norm)))),
        first: mean(apart.map(([way]) => norm(way))),
        ofMean: mean(apart.map((ways) => norm(meanVector(ways)))),
      };
    },
  });

/**
 * The exact expected generalization gap of the mean of the nodes, if each example is component 0 or 1 with equal probability.
 *
 * The weights depend only on the components that were drawn. Given a node's draws, its expected share of 1s follows from Bayes' rule.
 */
function expectedGap(mixing: Mixing, M: number, n: number, start: readonly number[], context: Context): number {
  const { count, loss } = examplesOf(context.machine);
  const T = context.number('T');
  const step = stepper(mixing, M, context);
  const population = tabulate(M, () => [0, 1]);
  const draws = outcomes([0, 1], M);
  const shares = outcomes([0, 1], n).map(mean);
  const byOnes = tabulate(T + 1, (ones) => {
    const likelihoods = shares.map((share) => share ** ones * (1 - share) ** (T - ones));
    const probability = mean(likelihoods);
    return { probability, share: probability && dot(likelihoods, shares) / sum(likelihoods) };
  });
  const gapFrom = (x: Table, ones: readonly number[], t: number): number => {
    if (t < T)
      return sum(draws.map((drawn) => gapFrom(step(population, x, drawn, t), addScaled(ones, 1, drawn), t + 1)));
    const probability = ones.reduce((product, drawn) => product * byOnes[drawn].probability, 1);
    const share = mean(ones.map((drawn) => byOnes[drawn].share));
    const w = meanVector(x);
    return probability * (1 / 2 - share) * (loss(1 % count, w) - loss(0, w));
  };
  return gapFrom(
    tabulate(M, () => start),
    tabulate(M, () => 0),
    0,
  );
}

/** The same iteration as a method, for large problems. Its iterate is the mean of the nodes, and its mixing has no symbols. */
export const mixedSgd = (mixing: (to: number, from: number, M: number) => number) =>
  method({
    title: 'Decentralized SGD',
    latex: 'x_i^+ = \\sum_j W_{ij} (x_j - \\eta \\nabla f_j(x_j))',
    parameters: { eta: ['scalar', 'eta'] },
    init({ space, oracle, start }, { eta }) {
      const M = oracle.components;
      const [weights, stepped] = tabulate(2, () => tabulate(M, () => space.zeros()));
      const gradient = space.zeros();
      for (const w of weights) space.copy(w, start);
      const combine = (out: Vector, vectors: readonly Vector[], share: (from: number) => number): void => {
        space.scale(out, space.scalar.of(0));
        for (const [from, w] of vectors.entries()) space.addScaled(out, space.scalar.of(share(from)), w);
      };
      return (x) => {
        for (const [node, w] of weights.entries()) {
          oracle.component(node, w, gradient);
          space.copy(stepped[node], w);
          space.subtractScaled(stepped[node], eta, gradient);
        }
        for (const [to, w] of weights.entries()) combine(w, stepped, (from) => mixing(to, from, M));
        combine(x, weights, () => 1 / M);
      };
    },
  });
