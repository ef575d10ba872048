/** What was computed for the questions of one theorem, by a name: a Map, or what outlives the program. */
export interface KeptWork {
  get(name: string): unknown;
  set(name: string, result: unknown): void;
}

/** @param what  all that the result depends on, beside the theorem */
export function keptOr<T extends object | string>(kept: KeptWork, what: readonly unknown[], compute: () => T): T {
  const name = JSON.stringify(what);
  const known = kept.get(name) as T | undefined;
  if (known !== undefined) return known;
  const result = compute();
  kept.set(name, result);
  return result;
}
