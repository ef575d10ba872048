import { setFlagsFromString } from 'node:v8';

/**
 * How V8 in Node 20 and 22 is told to wait four times as long before it optimizes a function, and in Node 20 to take less trouble
 * with it. Later ones do not gain by it.
 */
const PATIENCE: Readonly<Record<string, readonly string[]>> = {
  '11.3': ['--interrupt-budget=540000', '--max-inlined-bytecode-size-cumulative=300', '--no-turbo-loop-peeling'],
  '12.4': ['--invocation-count-for-turbofan=12000'],
};

/** What lets a process optimize only what runs long, as options of Node. */
export const OPTIMIZE_LATE: readonly string[] = PATIENCE[process.versions.v8.split('.').slice(0, 2).join('.')] ?? [];

/**
 * Lets this process, with its threads, optimize only what runs long. Judging a theorem runs thousands of functions for a moment
 * each, and a third of the processor time went into optimizing them; for an exact worst case it was as much.
 */
export function optimizeLate(): void {
  for (const flag of OPTIMIZE_LATE) setFlagsFromString(flag);
}
