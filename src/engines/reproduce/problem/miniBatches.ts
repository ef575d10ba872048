/** The noise of mini-batches, whose examples are drawn uniformly, with or without replacement. */

import { InstanceError } from '../../../common/errors.ts';
import { plural } from '../../../common/layout.ts';
import type { Noise, Problem } from '../../../model/problems/problem.ts';
import type { Kernels } from '../../../numerics/kernels.ts';
import type { Stream } from '../../../numerics/random.ts';
import { shuffledBatches } from './shuffledBatches.ts';

export function drawBatch(examples: number, size: number, random: Stream): number[] {
  // Array.from takes several times as long.
  const batch = new Array<number>(size);
  for (let i = 0; i < size; i++) batch[i] = random.index(examples);
  return batch;
}

/** How the mini-batches of a problem are drawn. */
export interface Batches {
  readonly size: number;
  readonly replace: boolean;
}

/**
 * Returns a function that draws the next batch among `count` rows.
 *
 * @throws {@link InstanceError} if the rows are too few for a batch without replacement.
 */
function batchSampler(count: number, { size, replace }: Batches, owner = 'all'): (random: Stream) => number[] {
  if (replace) return (random) => drawBatch(count, size, random);
  if (size <= count) return shuffledBatches(count, size, owner);
  throw new InstanceError({
    where: 'noise',
    problem: `a batch of ${size} cannot be drawn from ${plural(count, 'row')} without replacement`,
    advice: 'Use a smaller batch.',
  });
}

/** The same for a list of rows, which are those of a worker if it is given. */
export function rowSampler(rows: readonly number[], batches: Batches, worker?: number): (random: Stream) => number[] {
  const draw = batchSampler(rows.length, batches, worker?.toString());
  return (random) => draw(random).map((i) => rows[i]);
}

/** These bounds hold for every batch, however it is drawn. */
export const OF_EVERY_BATCH = ['bounded-noise', 'surely-bounded-gradient'];

/** These bounds on a single gradient also hold for a mean of gradients, by convexity. */
const INHERITED = ['unbiased', 'bounded-second-moment', ...OF_EVERY_BATCH];

/** Averages the gradients of sampled components. `single` is the noise of sampling one of them. */
export function miniBatches(problem: Problem, single: Noise, batches: Batches): Noise {
  const { size, replace } = batches;
  if (size === 1 && replace) return single;
  const variance = single.facts['bounded-variance'];
  return {
    facts: {
      ...Object.fromEntries(Object.entries(single.facts).filter(([fact]) => INHERITED.includes(fact))),
      ...(variance && { 'bounded-variance': [variance[0] / size] }),
    },
    extraConstants: single.extraConstants,
    batch: size,
    float64: batchGradient(problem, batches),
  };
}

/**
 * Samples mini-batches of rows: from all of them for g(x), and from the shard of worker i for the stochastic gradient
 * of f_i.
 *
 * @param byRow - The problem with one component for each row.
 * @param weights - For each worker, the factor of its mean loss.
 * @param ridge - The coefficient of the ridge term in every row, to which that factor does not apply.
 */
export function workerBatches(
  byRow: Problem,
  shards: readonly (readonly number[])[],
  weights: readonly number[],
  ridge: number,
  batches: Batches,
): Required<Pick<Noise, 'float64' | 'ofComponent'>> {
  const samplers = shards.map((shard, i) => rowSampler(shard, batches, i));
  return {
    float64: batchGradient(byRow, batches),
    ofComponent(kernels) {
      const average = meanGradient(byRow, kernels);
      return (i, x, out, random) => {
        average(samplers[i](random), weights[i], x, out);
        kernels.addScaled(out, (1 - weights[i]) * ridge, x);
      };
    },
  };
}

function batchGradient(problem: Problem, batches: Batches): Required<Noise>['float64'] {
  const draw = batchSampler(problem.components!.length, batches);
  return (kernels) => {
    const average = meanGradient(problem, kernels);
    return (x, out, random) => average(draw(random), 1, x, out);
  };
}

function meanGradient({ components = [], dim, dataSet }: Problem, kernels: Kernels) {
  if (dataSet?.batchGradient) return dataSet.batchGradient;
  const functions = components.map((component) => component.float64(kernels));
  const gradient = kernels.floats(dim);
  return (batch: readonly number[], factor: number, x: Float64Array, out: Float64Array): void => {
    out.fill(0);
    for (const i of batch) {
      functions[i].gradient(x, gradient);
      kernels.addScaled(out, factor / batch.length, gradient);
    }
  };
}
