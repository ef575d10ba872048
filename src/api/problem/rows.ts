/** Divides the examples of a problem into training rows, held-out rows, and the shards of the workers. */

import { InstanceError } from '../../common/errors.js';
import { stream } from '../../numerics/random.js';

/** The options that say which examples are trained on, and by whom. */
export interface RowOptions {
  /** Sets aside this many random rows, or this fraction if it is below 1, for the measures `testLoss` and `testGap`. */
  readonly heldOut?: number;
  /** Trains on this many random rows. A smaller training set is part of a larger one. Default: all that are not held out. */
  readonly trainingSize?: number;
  /** Splits the training rows among this many workers. The component f_i is then the loss of worker i. */
  readonly workers?: number;
  /**
   * 'random' and 'label' give the workers equal shards, the second after sorting the rows by their labels. A list has the
   * worker of each row, counted from 0. Default 'random'.
   */
  readonly split?: 'random' | 'label' | ArrayLike<number>;
}

export const ROW_OPTIONS = ['heldOut', 'trainingSize', 'workers', 'split'];

export interface Rows {
  /** Ascending row numbers. */
  readonly training: readonly number[];
  readonly heldOut: readonly number[];
  /** For each worker, positions in `training`. */
  readonly shards?: readonly (readonly number[])[];
}

function reject(where: keyof RowOptions, problem: string, advice: string): never {
  throw new InstanceError({ where, problem, advice });
}

/** The choice depends only on the number of rows, so a sweep keeps its held-out rows. */
export function arrangeRows(count: number, options: RowOptions, labels?: ArrayLike<number | string>): Rows {
  const { heldOut: size = 0 } = options;
  if (size > 1 && !Number.isInteger(size))
    reject('heldOut', `${size} is neither a count nor a fraction`, 'Give an integer, or a number below 1.');
  const testSize = size < 1 ? Math.ceil(size * count) : size;
  if (testSize >= count) reject('heldOut', `this leaves none of the ${count} rows for training`, 'Hold out fewer.');
  const { trainingSize = count - testSize } = options;
  if (trainingSize > count - testSize)
    reject('trainingSize', `only ${count - testSize} rows are not held out`, `Use at most ${count - testSize}.`);
  const order = shuffled(count, 'rows');
  const ascending = (rows: number[]): number[] => rows.sort((a, b) => a - b);
  const training = ascending(order.slice(testSize, testSize + trainingSize));
  return { training, heldOut: ascending(order.slice(0, testSize)), shards: shardsOf(training, count, options, labels) };
}

function shardsOf(
  training: readonly number[],
  count: number,
  { workers, split }: RowOptions,
  labels?: ArrayLike<number | string>,
): Rows['shards'] {
  if (typeof split === 'object') return listedShards(training, count, split, workers);
  if (workers === undefined)
    return split === undefined ? undefined : reject('split', 'there are no workers', 'Add workers: 10.');
  if (workers > training.length)
    reject('workers', `there are only ${training.length} training rows`, 'Each worker needs at least one.');
  const order = shuffled(training.length, 'workers');
  if (split === 'label') {
    const label = labels ?? reject('split', 'a function has no labels', 'Give a list with the worker of each row.');
    const labelAt = (position: number) => label[training[position]];
    order.sort((a, b) => Number(labelAt(a) > labelAt(b)) - Number(labelAt(a) < labelAt(b)));
  }
  const start = (worker: number): number => Math.floor((worker * order.length) / workers);
  return Array.from({ length: workers }, (_, worker) => order.slice(start(worker), start(worker + 1)));
}

function listedShards(training: readonly number[], count: number, split: ArrayLike<number>, workers?: number) {
  const advice = 'List the worker of each row, counted from 0.';
  if (split.length !== count) reject('split', `the list has ${split.length} entries for ${count} rows`, advice);
  const listed = Array.from(split);
  const length = workers ?? listed.reduce((a, b) => Math.max(a, b)) + 1;
  const wrong = listed.find((worker) => !Number.isInteger(worker) || worker < 0 || worker >= Math.min(length, count));
  if (wrong !== undefined) reject('split', `there is no worker ${wrong}`, advice);
  const shards = Array.from({ length }, (): number[] => []);
  for (const [position, row] of training.entries()) shards[split[row]].push(position);
  const idle = shards.findIndex((shard) => shard.length === 0);
  return idle < 0 ? shards : reject('split', `worker ${idle} has no training row`, advice);
}

/** Returns a fixed random permutation of 0, ..., count - 1, by the method of Fisher and Yates. */
function shuffled(count: number, name: string): number[] {
  const random = stream('permutation', name);
  const order = Array.from({ length: count }, (_, i) => i);
  for (let i = count - 1; i > 0; i--) {
    const j = random.index(i + 1);
    const moved = order[j];
    order[j] = order[i];
    order[i] = moved;
  }
  return order;
}

/** The factor of a worker's mean loss, with which the mean over the workers is the mean over all rows. */
export const shardWeight = (shard: readonly number[], { shards, training }: Rows): number =>
  (shard.length * shards!.length) / training.length;

/** Describes the rows in a few words for each option that is used. */
export function describeRows({ training, heldOut, shards }: Rows, { split = 'random' }: RowOptions): string[] {
  const how = typeof split === 'object' ? 'as listed' : split === 'label' ? 'by label' : 'at random';
  return [
    `${training.length} rows`,
    ...(heldOut.length > 0 ? [`${heldOut.length} held out`] : []),
    ...(shards ? [`split ${how} among ${shards.length} workers`] : []),
  ];
}
