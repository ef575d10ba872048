/** Lets untrusted code try something that the checker may reject. */

import { reasonOf } from './checker/check.ts';

/** Returns the result of a computation, or undefined if the checker rejects something in it. */
export function unlessCheckerRejects<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    // This rethrows every error that is not a rejection.
    reasonOf(error);
    return undefined;
  }
}
