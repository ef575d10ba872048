/** The last argument of every use case: how a caller follows and cancels long work. */

/** A report on the progress of long work. @experimental */
export interface Progress {
  /** The current step in a few words, such as 'random tests' or 'solving the PEP at k = 5'. */
  readonly message: string;
  /** Set if the message is the result of a finished stage of a check, such as 'random tests: passed'. */
  readonly isResult?: true;
  /** While an SDP is being solved: its size, and the number of finished solver iterations. */
  readonly solver?: { readonly order: number; readonly constraints: number; readonly iteration: number };
  /** The finished part of the work, from 0 to 1, if it is known. */
  readonly fraction?: number;
}

/** The last argument of a long computation, with which the caller follows its progress and cancels it. @experimental */
export interface Control {
  readonly onProgress?: (progress: Progress) => void;
  /** An AbortSignal. Use cases are synchronous, and test it whenever they report progress. */
  readonly signal?: { throwIfAborted(): void };
}

/** Returns a function that reports a step to the caller, and throws the signal's reason if the caller has cancelled. */
export function reporter({
  onProgress,
  signal,
}: Control = {}): (message: string, solver?: Progress['solver'], fraction?: number) => void {
  return (message, solver, fraction) => {
    signal?.throwIfAborted();
    onProgress?.({ message, ...(solver && { solver }), ...(fraction !== undefined && { fraction }) });
    // The caller can cancel only from within `onProgress`, since the use case is synchronous. The signal is tested
    // again because this report may be the last.
    signal?.throwIfAborted();
  };
}

/** Returns a function that reports the finished fraction of one task. */
export function fractionReporter(control?: Control): (message: string, fraction: number) => void {
  const report = reporter(control);
  return (message, fraction) => report(message, undefined, fraction);
}
