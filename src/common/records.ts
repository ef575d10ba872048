/** Reads and filters records. */

/** Removes the fields that are undefined, which would hide others when spread. */
export const withoutUndefined = <T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as T;

/** Looks up a key that comes from the user, without finding inherited properties such as `toString`. */
export function ownValue<T>(all: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(all, name) ? all[name] : undefined;
}
