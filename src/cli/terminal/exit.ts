/** Ends the process, and keeps a user's code from choosing the exit status. */

import { syncBuiltinESMExports } from 'node:module';
import { BoundlabError } from '../../common/errors.ts';
import { userCodeLocation } from './serializeError.ts';

/** Ends the process. The command line must use this instead of `process.exit`, which is intercepted. */
export const exit: (status?: number) => never = process.exit.bind(process);

export const exitCallError = (where = 'boundlab'): BoundlabError =>
  new BoundlabError({
    where,
    problem: 'the code called process.exit',
    advice: 'Return a value or throw an error instead.',
  });

/**
 * Turns every later call of `process.exit` into an error, because status 0 would mean that the claims hold. The error
 * is not thrown, because the caller could catch it.
 *
 * @param report - Prints the error and returns the exit status.
 */
export function interceptExit(report: (error: unknown) => number): void {
  process.exit = () => {
    const location = userCodeLocation(new Error().stack);
    return exit(report(exitCallError(location)));
  };
  // This also replaces the named export of node:process.
  syncBuiltinESMExports();
}
