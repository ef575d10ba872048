/** Divides the examples of a problem into the shards of the workers. */

import { InstanceError } from '../../../common/errors.ts';
import { expectSize } from '../../../common/limits.ts';
import { shuffled, stream } from '../../../numerics/random.ts';

/** The options that say which worker has which examples. */
export interface RowOptions {
  /** Splits the rows among this many workers. The component f_i is then the loss of worker i. */
  readonly workers?: number;
  /**
   * 'random' and 'label' give the workers equal shards, the second after sorting the rows by their labels. A list has
   * the worker of each row, counted from 0. Default 'random'.
   */
  readonly split?: 'random' | 'label' | ArrayLike<number>;
}

export const ROW_OPTIONS = ['workers', 'split'];

export interface Rows {
  readonly count: number;
  /** The row numbers of each worker. */
  readonly shards?: readonly (readonly number[])[];
}

function reject(where: keyof RowOptions, problem: string, advice: string): never {
  throw new InstanceError({ where, problem, advice });
}

export function expectFewWorkers(count: number): void {
  expectSize('workers', 'there are', count, 'workers', 'Use fewer workers.');
}

export function arrangeRows(count: number, options: RowOptions, labels?: ArrayLike<number | string>): Rows {
  return { count, shards: shardsOf(count, options, labels) };
}

function shardsOf(count: number, { workers, split }: RowOptions, labels?: ArrayLike<number | string>): Rows['shards'] {
  if (typeof split === 'object') return listedShards(count, split, workers);
  if (workers === undefined)
    return split === undefined ? undefined : reject('split', 'there are no workers', 'Add workers: 10.');
  if (workers > count) reject('workers', `there are only ${count} rows`, 'Each worker needs at least one.');
  expectFewWorkers(workers);
  const order = shuffled(count, stream('permutation', 'workers'));
  if (split === 'label') {
    const label = labels ?? reject('split', 'a function has no labels', 'Give a list with the worker of each row.');
    order.sort((a, b) => Number(label[a] > label[b]) - Number(label[a] < label[b]));
  }
  const start = (worker: number): number => Math.floor((worker * order.length) / workers);
  return Array.from({ length: workers }, (_, worker) => order.slice(start(worker), start(worker + 1)));
}

function listedShards(count: number, split: ArrayLike<number>, workers?: number) {
  const advice = 'List the worker of each row, counted from 0.';
  if (split.length !== count) reject('split', `the list has ${split.length} entries for ${count} rows`, advice);
  const listed = Array.from(split);
  const length = workers ?? listed.reduce((a, b) => Math.max(a, b)) + 1;
  const wrong = listed.find((worker) => !Number.isInteger(worker) || worker < 0 || worker >= Math.min(length, count));
  if (wrong !== undefined) reject('split', `there is no worker ${wrong}`, advice);
  expectFewWorkers(length);
  const shards = Array.from({ length }, (): number[] => []);
  for (const [row, worker] of listed.entries()) shards[worker].push(row);
  const idle = shards.findIndex((shard) => shard.length === 0);
  return idle < 0 ? shards : reject('split', `worker ${idle} has no row`, advice);
}

/** Returns the factor of a worker's mean loss, with which the mean over the workers is the mean over all rows. */
export const shardWeight = (shard: readonly number[], { shards, count }: Rows): number =>
  (shard.length * shards!.length) / count;

/** Describes the rows in a few words for each option that is used. */
export function describeRows({ count, shards }: Rows, { split = 'random' }: RowOptions): string[] {
  const how = typeof split === 'object' ? 'as listed' : split === 'label' ? 'by label' : 'at random';
  return [`${count} rows`, ...(shards ? [`split ${how} among ${shards.length} workers`] : [])];
}

/** Returns a builder of the same problem without workers, if all workers sample the same population. */
export function withoutWorkers<Options extends RowOptions, Parts>(
  options: Options,
  build: (options: Options) => Parts,
) {
  if ((options.split ?? 'random') !== 'random') return undefined;
  let parts: Parts | undefined;
  return () => (parts ??= build({ ...options, workers: undefined, split: undefined, network: undefined }));
}
