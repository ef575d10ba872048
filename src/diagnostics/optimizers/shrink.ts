import { comparison, float32StepError, type Mismatch, type ObservedRun, ROUNDING } from './firstMismatch.js';
import { type OptimizerText, openRun } from './openRun.js';

/** The smallest run on which a program and an optimizer part, with the weight that each ends it with. */
export interface SmallestRun {
  readonly start: number;
  readonly gradients: readonly number[];
  /** Nothing where the weight is no number any more. */
  readonly actual?: number;
  readonly expected?: number;
  /** How many times as long as the other's the last step is, where that says something. */
  readonly ratio?: number;
}

/** A difference that is seen by eye, in lengths of a step. */
const CLEAR = 0.01;

/** @param seen  what the program did; runs with one weight count */
export function smallestRun(text: OptimizerText, seen: readonly ObservedRun[]): SmallestRun | undefined {
  const parted = seen.flatMap(({ run, weights, spacing }) => {
    const expected = run.start.length === 1 ? openRun(text, run) : [];
    const compare = comparison(weights, run, ROUNDING, spacing, spacing && float32StepError(text));
    const at = expected.reduce<Mismatch | undefined>((found, x, k) => found ?? compare(x, k), undefined);
    return at ? [{ run, weights, expected, at }] : [];
  });
  const clear = parted.filter(({ at }) => !(at.distance < CLEAR));
  const [first] = (clear.length > 0 ? clear : parted).toSorted((a, b) => a.at.k - b.at.k);
  if (!first) return undefined;
  const { run, at, weights, expected } = first;
  const [start] = run.start;
  const before = [start, ...weights.map(([x]) => x)][at.k];
  const [own, its] = [weights[at.k][0], expected[at.k][0]];
  const ratio = (own - before) / (its - before);
  const gradients = run.gradients.slice(0, at.k + 1).flat();
  return { start, gradients, actual: finite(own), expected: finite(its), ratio: ratio > 0 ? finite(ratio) : undefined };
}

const finite = (x: number): number | undefined => (Number.isFinite(x) ? x : undefined);
