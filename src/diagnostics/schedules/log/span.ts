/** The part of a run that its log tells of, in what the log counts. */
export interface LogSpan {
  /** What the first step of the run is called: 0 or 1. */
  readonly start: number;
  /** The first step that the log tells of. */
  readonly from: number;
  /** One past the last step. */
  readonly end: number;
  /** Whether the log says where the run ends. */
  readonly isKnown: boolean;
}

/**
 * From where to where a run goes that is logged once in so many steps: its last line is seldom its last step. Where it may have
 * ended is believed if that is within an interval after the last count; else it ends with the interval.
 *
 * @param at       counts at which something is logged: rising, at least two
 * @param totals   numbers of steps that the run may have had, the surest first
 * @param reached  the largest count that the log names
 * @param isOver   whether nothing can have come after the last count
 */
export function spanOf(at: readonly number[], totals: readonly number[], reached: number, isOver: boolean): LogSpan {
  const [first, last] = [at[0], at[at.length - 1]];
  const gaps = at.slice(1).map((count, i) => count - at[i]);
  const lastGap = gaps[gaps.length - 1];
  const interval = gaps.slice(0, -1).reduce((a, b) => Math.min(a, b), gaps[0]);
  // Who counts from 0 logs at 0, 50, 100 or at 49, 99, 149.
  const start = first === 0 || (gaps[0] > 1 && (first + 1) % gaps[0] === 0) ? 0 : 1;
  const from = Math.max(start, first - gaps[0] + 1);
  // A log at 0, 50, ..., 1000 that ends with the rate 0 has 1000 steps: its last line comes after the last one.
  if (isOver && first === 0 && interval > 1 && last % interval === 0) return { start, from, end: last, isKnown: true };
  const ends = totals.map((total) => (total === last ? last + 1 : start + total));
  if (reached > last) ends.push(reached + 1);
  const said = ends.find((end) => end > last && end - start - last <= Math.max(interval, lastGap));
  if (said !== undefined) return { start, from, end: said, isKnown: true };
  // Out of turn only the last step is logged.
  const isLast = isOver || (last - first) % interval !== 0 || (last + 1 - from) % interval === 0;
  return { start, from, end: last + (isLast ? 1 : interval), isKnown: false };
}
