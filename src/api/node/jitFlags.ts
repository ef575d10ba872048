/** The flags of V8 that speed up our own processes. The library never sets them in a user's process. */

import { setFlagsFromString } from 'node:v8';

/** After one long run, V8 would allocate the objects of all later runs as old ones, which keep their garbage alive. */
const NO_PRETENURING = '--no-allocation-site-pretenuring';

/** The flags, to pass to a child process. Node refuses a flag that V8 has dropped, so they are set for one version. */
export const V8_FLAGS: readonly string[] = process.versions.v8.startsWith('14.') ? [NO_PRETENURING] : [];

/** Sets the flags for this process and its threads. */
export function setV8Flags(): void {
  for (const flag of V8_FLAGS) setFlagsFromString(flag);
}
