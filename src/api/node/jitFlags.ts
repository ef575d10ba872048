/** The flags of V8 that speed up our own processes. The library never sets them in a user's process. */

import { setFlagsFromString } from 'node:v8';

/** After one long run, V8 would allocate the objects of all later runs as old ones, which keep their garbage alive. */
const NO_PRETENURING = '--no-allocation-site-pretenuring';

/**
 * In Node 20 and 22 the other flags make V8 wait four times as long before it optimizes a function, and in Node 20 also
 * inline less. Later versions gain nothing from that.
 */
const FLAGS_BY_V8_VERSION: Readonly<Record<string, readonly string[]>> = {
  '11.3': [
    NO_PRETENURING,
    '--interrupt-budget=540000',
    '--max-inlined-bytecode-size-cumulative=300',
    '--no-turbo-loop-peeling',
  ],
  '12.4': [NO_PRETENURING, '--invocation-count-for-turbofan=12000'],
  '13.6': [NO_PRETENURING],
};

/** The flags for this version of Node, to pass to a child process. */
export const V8_FLAGS: readonly string[] =
  FLAGS_BY_V8_VERSION[process.versions.v8.split('.').slice(0, 2).join('.')] ?? [];

/**
 * Sets the flags for this process and its threads. A check runs thousands of functions briefly, and without the flags a
 * third of the processor time goes into optimizing them.
 */
export function setV8Flags(): void {
  for (const flag of V8_FLAGS) setFlagsFromString(flag);
}
