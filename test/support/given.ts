import type { Method } from '../../src/model/definitions/method.ts';

/** Converts numbers to the float64 parameters of a method, including constant schedules. */
export function given(method: Method, values: Readonly<Record<string, unknown>>): never {
  const all = Object.entries(method.parameters).map(([name, [kind]]) => {
    const value = name === 'k' ? (k: number) => k : values[name];
    return [name, kind === 'schedule' && typeof value !== 'function' ? () => value : value];
  });
  return Object.fromEntries(all) as never;
}
