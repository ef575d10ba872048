/** Reports on standard error how long a large SDP will take, and then how far the solver is. */
import type { Progress } from '../../common/control.ts';
import { stderr } from './streams.ts';

/** The usual range of the number of solver iterations. */
const TYPICAL_ITERATIONS = [20, 200] as const;
/** The number of iterations from which the time is estimated. */
const MIN_ITERATIONS = 3;
/** Nothing is printed for an SDP that takes fewer seconds than this. */
const MIN_SECONDS = 3;
/** Seconds between two messages. On a terminal, one line is updated. */
const INTERVAL = { line: 10, terminal: 1 };

export interface SolverProgress {
  onProgress(progress: Progress): void;
  /** Clears the line on a terminal. */
  stop(): void;
}

/** @param now - A clock in milliseconds. */
export function solverProgress(quiet = false, now: () => number = () => performance.now()): SolverProgress {
  const out = stderr();
  let started = now();
  let lastPrinted: number | undefined;
  const print = (text: string): void => {
    out.write(out.isTTY ? `\r\u001b[K${text.slice(0, (out.columns ?? 80) - 1)}` : `${text}\n`);
    lastPrinted = now();
  };
  return {
    onProgress({ solver }) {
      if (quiet || !solver) return;
      const { order, constraints, iteration } = solver;
      if (iteration === 0) {
        started = now();
        return;
      }
      const label = `Solving an SDP of order ${order} with ${constraints} constraints`;
      const seconds = (now() - started) / 1000;
      const perIteration = seconds / iteration;
      if (lastPrinted === undefined) {
        // The first iterations are slow, because the JIT compiler has not optimized them yet.
        const isLong = iteration >= MIN_ITERATIONS && TYPICAL_ITERATIONS[0] * perIteration > MIN_SECONDS;
        if (!isLong && seconds < MIN_SECONDS) return;
        const [least, most] = TYPICAL_ITERATIONS.map((count) => Number((count * perIteration).toPrecision(1)));
        print(`${label}: about ${least} to ${most} s`);
      } else if (now() - lastPrinted > 1000 * (out.isTTY ? INTERVAL.terminal : INTERVAL.line))
        print(`${label}: iteration ${iteration} after ${seconds.toFixed(0)} s`);
    },
    stop() {
      if (lastPrinted !== undefined && out.isTTY) out.write('\r\u001b[K');
      lastPrinted = undefined;
    },
  };
}
