import { runInNewContext } from 'node:vm';

/**
 * Leaves in the global scope what the language itself has there, a clock and a silent console. With the flags of `CONFINED`
 * code that is loaded afterwards has no way to a module of Node: no `process`, no `fetch`, and no text that becomes code.
 *
 * @throws TypeError  where something can't be taken away: then nothing may be loaded
 */
export function confine(): void {
  const { performance } = globalThis;
  const language: readonly PropertyKey[] = runInNewContext('Reflect.ownKeys(globalThis)');
  for (const name of Reflect.ownKeys(globalThis))
    if (!language.includes(name) || name === 'console') delete (globalThis as Record<PropertyKey, unknown>)[name];
  const silent = (): void => {};
  const spoken = ['debug', 'error', 'info', 'log', 'table', 'warn'].map((name) => [name, silent]);
  Object.assign(globalThis, {
    performance: Object.freeze({ now: () => performance.now() }),
    console: Object.freeze(Object.fromEntries(spoken)),
  });
  Object.freeze(globalThis);
}
