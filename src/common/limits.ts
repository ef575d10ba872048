/** Limits on sizes that a user can give, to be checked before any work. docs/reference/limits.md lists them. */

import { InstanceError } from './errors.ts';
import { formatCount } from './layout.ts';

/** Each name follows a number in a message. */
const SIZE_LIMITS = {
  terms: 1e7,
  /** On the smallest problem, one run with this many takes more than half an hour. */
  'inner iterations': 2e9,
  /** A random index has 32 bits. */
  'integers to draw from': 2 ** 32,
  'examples in a batch': 1e6,
  'combinations of values': 1000,
  'values in a sweep': 1000,
  dimensions: 1e6,
  workers: 10_000,
  nodes: 1000,
  'rows and columns': 2000,
  'entries in an array': 100_000,
  'steps of a schedule': 50,
} as const;

type LimitedSize = keyof typeof SIZE_LIMITS;

export const isWithinLimit = (count: number, size: LimitedSize): boolean => !(count > SIZE_LIMITS[size]);

/**
 * @param subject - Starts the message, as in 'this sum has'.
 * @throws {@link InstanceError} if the count exceeds its limit.
 */
export function expectSize(where: string, subject: string, count: number, size: LimitedSize, advice: string): void {
  if (isWithinLimit(count, size)) return;
  const problem = `${subject} ${formatCount(count)} ${size}, more than the limit of ${formatCount(SIZE_LIMITS[size])}`;
  throw new InstanceError({ where, problem, advice });
}
