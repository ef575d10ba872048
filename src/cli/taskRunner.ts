/** Runs a queue of tasks, with progress and support for interruption. */

import { type Progress, showProgress } from './progress.js';
import { type StopSignal, untilSignal } from './signals.js';
import type { FileError } from './usage.js';
import { check, type Executor, prove, search, survey, type TaskOutcome } from './worker.js';

interface TaskQueue<P, T> {
  /** Each thread takes the next task when it becomes free. */
  readonly tasks: Iterable<P>;
  /** The number of tasks, or 0 if it is not known in advance. */
  readonly total: number;
  readonly workers: number;
  readonly quiet: boolean;
  run(executor: Executor, task: P, progress: Progress): Promise<TaskOutcome<T>>;
  /** Receives the outcome of a task and returns a progress message. Tasks may finish in any order. */
  onOutcome(task: P, outcome: TaskOutcome<T>): string;
  /** Saves a result as soon as it is ready. */
  save?(task: P, result: T): void;
}

/** The reason why a run stopped early. Both fields are missing if it finished. */
export interface Interruption {
  readonly signal?: StopSignal;
  /** The error from saving a result. */
  readonly failure?: FileError;
}

/** Says how far an interrupted run got, and how to resume it. */
export function formatInterruption(signal: StopSignal, finished: number, total: number, folder?: string): string {
  const summary = `${signal}: ${finished} of ${total} verdicts were finished`;
  return folder
    ? `${summary}; they are in ${folder}, and the same command resumes.\n`
    : `${summary}. With --out DIR they would be saved, and the same command would resume.\n`;
}

/** Runs tasks until all are done, a signal arrives, or a result cannot be saved. */
export async function runTasks<P, T>(work: TaskQueue<P, T>): Promise<Interruption> {
  const { tasks, total, workers, quiet } = work;
  const progress = showProgress(total, quiet);
  const stop = new AbortController();
  const queue = tasks[Symbol.iterator]();
  let failure: FileError | undefined;
  const drain = async (executor: Executor): Promise<void> => {
    for (let next = queue.next(); !next.done; next = queue.next()) {
      const outcome = await work.run(executor, next.value, progress);
      if (stop.signal.aborted) return;
      progress.clear();
      progress.done(work.onOutcome(next.value, outcome));
      try {
        if ('value' in outcome) work.save?.(next.value, outcome.value);
      } catch (error) {
        failure = error as FileError;
        stop.abort();
      }
    }
  };
  if (total === 1) {
    // A worker would have to load the program again, which takes as long as a short check. A signal simply ends the
    // process, since there is no finished result to report.
    await drain({ check: (task, control) => check(task, control, workers > 1), search, prove, survey });
    progress.stop();
    return { failure };
  }
  const threads = total > 0 ? Math.min(workers, total) : workers;
  const pool = (await import('./pool.js')).startPool(threads);
  const signal = await untilSignal(Promise.all(Array.from({ length: threads }, () => drain(pool))), stop);
  progress.stop();
  await pool.close();
  return { signal, failure };
}
