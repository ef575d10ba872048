/**
 * Restores state that outlives a call, also if the call is interrupted.
 *
 * The stop button of a notebook, and Ctrl-C in the REPL of Node.js, make V8 drop the stack without running any
 * `finally` block. A variable that only `finally` resets, such as the budget of work, would then limit every later
 * cell. So each change is also put on a stack here. No computation is in progress when a timer fires, so whatever is
 * still on the stack at that time has been interrupted, and is undone.
 */

const pending: (() => void)[] = [];
let hasTimer = false;

/** It is read once, so that the fake timers of a user's tests do not replace it. */
const setTimer: (callback: () => void) => unknown = Reflect.get(globalThis, 'setTimeout');

function restoreDownTo(depth: number): void {
  while (pending.length > depth) pending.pop()!();
}

function restoreAll(): void {
  hasTimer = false;
  restoreDownTo(0);
}

/**
 * Runs a synchronous computation, and then `restore`. Use it in place of `try` and `finally` for any state of a module.
 *
 * @param compute - Changes the state, and uses it.
 * @example
 * const outer = depth;
 * restoring(
 *   () => (depth = outer),
 *   () => visit(++depth),
 * );
 */
export function restoring<T>(restore: () => void, compute: () => T): T {
  if (!hasTimer) {
    setTimer(restoreAll);
    hasTimer = true;
  }
  const depth = pending.push(restore) - 1;
  try {
    return compute();
  } finally {
    restoreDownTo(depth);
  }
}
