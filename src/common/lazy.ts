/**
 * A record whose values are made when they are first asked for. Its names cost nothing; whoever spreads it, or asks for its
 * values or entries, pays for all of them.
 */
export function lazyRecord<T extends object>(make: { readonly [K in keyof T]: () => T[K] }): T {
  type Value = T[keyof T];
  const record: Record<string, Value> = {};
  for (const [name, value] of Object.entries<() => Value>(make)) {
    // To put a value in the place of its getter would lay the whole record out anew, each time.
    let made: { readonly value: Value } | undefined;
    Object.defineProperty(record, name, {
      enumerable: true,
      configurable: true,
      get: () => (made ??= { value: value() }).value,
      set(this: Record<string, Value>, known: Value) {
        Object.defineProperty(this, name, { value: known, enumerable: true, configurable: true, writable: true });
      },
    });
  }
  return record as T;
}

/** A record to add to, with all that another one has; what that has not made yet stays so. */
export const extensionOf = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
  Object.defineProperties({}, Object.getOwnPropertyDescriptors(record));

/** Answers that are kept: more than a handbook asks for, and no more however long somebody types. */
const KEPT = 4096;

/** A function of a text that answers each one once. What throws is asked again. */
export function oncePerText<T>(answer: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    if (!known.has(text)) {
      if (known.size >= KEPT) known.clear();
      known.set(text, answer(text));
    }
    return known.get(text)!;
  };
}
