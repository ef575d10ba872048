/** Caches the worst cases that `ask` computes. */

/** The results for one theorem by key. It is a `Map`, or a store that outlives the process. */
export interface ResultCache {
  get(name: string): unknown;
  set(name: string, result: unknown): void;
}

/**
 * Returns a cached result, or computes and stores it.
 *
 * @param key - Everything that the result depends on, apart from the theorem.
 */
export function cached<T extends object>(cache: ResultCache, key: readonly unknown[], compute: () => T): T {
  const name = JSON.stringify(key);
  const stored = cache.get(name) as T | undefined;
  if (stored !== undefined) return stored;
  const result = compute();
  cache.set(name, result);
  return result;
}
