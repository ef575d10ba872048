import type { Constraint, LinearForm } from '../numerics/sdp/sdp.js';
import { solveSdp } from '../numerics/sdp/solve.js';

/** A value with its derivatives in all coordinates. */
export interface SlopedValue {
  readonly value: number;
  readonly slope: readonly number[];
}

/** The same with where it is. */
interface Tangent extends SlopedValue {
  readonly x: readonly number[];
}

export interface DescendOptions {
  /** How often the function is asked at most. */
  readonly most?: number;
  /** Largest change of a coordinate in the first step. */
  readonly reach?: number;
}

/** What tangents promise, relative to the value, below which there is no more to gain. */
const LEAST = 1e-9;
/** Slope, relative to the value, that is rounding: a step costs that much, or it would drift where the value stays the same. */
const FLAT = 1e-6;
/** Parts of what was promised that a step must bring: to be kept on the way, and to trust the next one farther. */
const [POOR, GOOD] = [0.1, 0.5];

/**
 * A lowest point near by of a function with kinks, the larger of several smooth ones: it goes to where the tangents of the last
 * points meet. Where as many meet as there are coordinates, that converges quadratically.
 *
 * @param of  a positive function; infinite where it has no value
 */
export function descend(
  of: (x: readonly number[]) => SlopedValue,
  start: readonly number[],
  { most = 100, reach: first = 0.5 }: DescendOptions = {},
): Tangent {
  let center: Tangent = { x: start, ...of(start) };
  let tangents = [center];
  let reach = first;
  for (let asked = 1; asked < most && Number.isFinite(center.value); asked++) {
    const { x, promised } = meeting(center, tangents, reach);
    if (!(promised > LEAST * center.value)) break;
    const there: Tangent = { x, ...of(x) };
    const length = distance(x, center.x);
    const gained = (center.value - there.value) / promised;
    if (Number.isFinite(there.value)) tangents.push(there);
    if (gained > 0) center = there;
    if (gained > GOOD && length > 0.9 * reach) reach *= 2;
    else if (!(gained > POOR)) reach = Math.max(length, reach / 8) / 2;
    // Far tangents say little of a function that is not convex.
    tangents = tangents
      .sort((a, b) => distance(a.x, center.x) - distance(b.x, center.x))
      .slice(0, 3 * (start.length + 2));
  }
  return center;
}

const distance = (x: readonly number[], y: readonly number[]): number =>
  Math.max(...x.map((one, i) => Math.abs(one - y[i])));

/** The lowest point of the largest tangent within reach of a center: a linear program in the step, by its reach, the value, and the step's lengths. */
function meeting(
  center: Tangent,
  tangents: readonly Tangent[],
  reach: number,
): { readonly x: readonly number[]; readonly promised: number } {
  const n = center.x.length;
  const unit = center.value;
  const linear = (free: LinearForm['free'], constant = 0): LinearForm => ({ constant, gram: [], free });
  const below = tangents.map(({ x, value, slope }): Constraint => {
    const here = slope.reduce((sum, one, i) => sum + one * (center.x[i] - x[i]), value);
    const along = slope.map((one, i) => [i, (one * reach) / unit] as const);
    // No tangent of a convex function lies above it.
    return { form: linear([...along, [n, -1]], Math.min(0, here / unit - 1)), is: '<=' };
  });
  const lengths = center.x.map((_, i) => n + 1 + i);
  const within = lengths.flatMap((length, i): Constraint[] => [
    ...[1, -1].map(
      (sign): Constraint => ({
        form: linear([
          [i, sign],
          [length, -1],
        ]),
        is: '<=',
      }),
    ),
    { form: linear([[length, 1]], -1), is: '<=' },
  ]);
  const { free } = solveSdp({
    order: 0,
    free: 2 * n + 1,
    objective: linear([[n, -1], ...lengths.map((length) => [length, -FLAT * reach] as const)]),
    constraints: [...below, ...within],
  });
  return { x: center.x.map((one, i) => one + reach * free[i]), promised: -free[n] * unit };
}
