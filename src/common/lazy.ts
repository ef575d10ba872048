/** Lazy evaluation and memoization. */

/**
 * Returns a record whose values are computed on first access. Listing its keys is free; spreading it computes all
 * values.
 */
export function lazyRecord<T extends object>(make: { readonly [K in keyof T]: () => T[K] }): T {
  type Value = T[keyof T];
  const record: Record<string, Value> = {};
  for (const [name, value] of Object.entries<() => Value>(make)) {
    // Replacing the getter by the value would change the hidden class of the record on every access.
    let cached: { readonly value: Value } | undefined;
    Object.defineProperty(record, name, {
      enumerable: true,
      configurable: true,
      get: () => (cached ??= { value: value() }).value,
      set(this: Record<string, Value>, assigned: Value) {
        Object.defineProperty(this, name, { value: assigned, enumerable: true, configurable: true, writable: true });
      },
    });
  }
  return record as T;
}

/** Copies a record without evaluating its lazy values, so that entries can be added. */
export const extensionOf = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
  Object.defineProperties({}, Object.getOwnPropertyDescriptors(record));

/** Enough for the whole handbook, and a limit on memory in the interactive page. */
const CACHE_SIZE = 4096;

/** Memoizes a function of a string. Errors are not cached. */
export function memoizeByText<T>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    if (!cache.has(text)) {
      if (cache.size >= CACHE_SIZE) cache.clear();
      cache.set(text, compute(text));
    }
    return cache.get(text)!;
  };
}
