/** Handles Ctrl-C and termination requests, so that finished results can still be reported. */

import { runInNewContext } from 'node:vm';
import { isMainThread } from 'node:worker_threads';
import { exit } from './exit.ts';
import { EXIT } from './usage.ts';

export type StopSignal = 'SIGINT' | 'SIGTERM';

/**
 * Waits until `work` finishes or `stop` is aborted. SIGINT and SIGTERM abort `stop`, and a second signal exits
 * immediately.
 *
 * @returns The signal that was received, if any.
 */
export async function untilSignal(work: Promise<unknown>, stop: AbortController): Promise<StopSignal | undefined> {
  let caught: StopSignal | undefined;
  const stopped = new Promise<void>((resolve) => stop.signal.addEventListener('abort', () => resolve()));
  const onSignal = (signal: NodeJS.Signals): void => {
    if (caught) exit(EXIT[caught]);
    caught = signal as StopSignal;
    stop.abort();
  };
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  try {
    await Promise.race([work, stopped]);
    return caught;
  } finally {
    process.off('SIGINT', onSignal).off('SIGTERM', onSignal);
  }
}

/**
 * Lets Ctrl-C abort a computation that blocks the main thread, where no signal handler can run. It stops without
 * running its `finally` blocks, so the caller must not use the engine afterwards.
 *
 * @throws An error for which {@link isInterruption} is true.
 */
export function interruptible<T>(compute: () => T): T {
  if (!isMainThread) return compute();
  return runInNewContext('compute()', { compute }, { breakOnSigint: true, displayErrors: false });
}

export const isInterruption = (error: unknown): boolean => Object(error).code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED';
