import { seededStreams } from '../../numerics/random.js';
import type { OpenRun } from './openRun.js';

const stream = seededStreams('optimizer').of('gradients');
/** Few digits: a person can repeat the run by hand. */
const drawn = (size = 1): number => Number((size * stream.normal()).toPrecision(2));

function gradients(steps: number, at: (k: number) => readonly number[]): readonly (readonly number[])[] {
  return Array.from({ length: steps }, (_, k) => at(k));
}

/**
 * Gradients that are plain, that are often 0, of very different size, and tiny; weights that are 0; and a long run. They tell an
 * optimizer from most of those that differ from it by one change of a line.
 */
export const PLAIN_RUNS: readonly OpenRun[] = [
  { start: [1, -2], gradients: gradients(6, () => [drawn(), drawn()]) },
  { start: [0.5, 3], gradients: gradients(12, (k) => [drawn(), k % 3 ? 0 : 2]) },
  { start: [0, 1], gradients: gradients(12, () => [drawn(1e-3), drawn(30)]) },
  { start: [1, 1], gradients: gradients(4, () => [1e-8 * (1 + stream.uniform()), -1e-7 * (1 + stream.uniform())]) },
  { start: [0, 0], gradients: gradients(4, () => [drawn(), drawn()]) },
  { start: [2, -1], gradients: gradients(400, (k) => [Math.sin(k / 5) + 0.2, drawn()]) },
];

/** One weight and few whole gradients: what differs here can be told in a line. */
export const SMALL_RUNS: readonly OpenRun[] = [0, 1].flatMap((start) =>
  ['1 -1 0 2', '1 0 1 -1', '1 1 0 0', '1 2 -1 1', '2 1 0 -1', '-1 1 2 0', '0 1 -1 1'].map((text) => ({
    start: [start],
    gradients: text.split(' ').map((gradient) => [Number(gradient)]),
  })),
);

/** The run that rates are read from. */
export const LONG_RUN = PLAIN_RUNS.length - 1;

/** A run whose weights have all the digits that a program keeps. */
export const UNROUND: OpenRun = {
  start: [Math.PI, -Math.E, Math.LN2],
  gradients: gradients(3, (k) => [Math.sin(k + 1), Math.cos(k), 1 / 7]),
};

/** What every optimizer is asked. */
export const PROBES: readonly OpenRun[] = [...PLAIN_RUNS, ...SMALL_RUNS];
