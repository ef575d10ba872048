/** Finds out which symbols the user's function reads, by calling it with typical values. */

import { DefinitionError } from '../../common/errors.ts';
import { typicalValue } from '../../language/ir/boundCode.ts';

interface Trial {
  /** The symbols that get no value. */
  readonly withheld?: readonly string[];
  /** The properties that are not symbols. */
  readonly oracles?: object;
  /** Values that replace the typical ones. */
  readonly values?: Readonly<Record<string, number>>;
}

/** @param call - Calls the function, and returns all numbers of its result. */
export function findSymbols(call: (symbols: never) => number[], { withheld = [], oracles = {}, values = {} }: Trial) {
  const names = new Set<string>();
  const get = (target: object, name: string | symbol): unknown => {
    if (typeof name !== 'string' || name === 'toJSON' || name in target) return Reflect.get(target, name);
    names.add(name);
    return withheld.includes(name) ? undefined : (values[name] ?? typicalValue(name));
  };
  let hasResult = false;
  try {
    hasResult = call(new Proxy(oracles, { get }) as never).every(Number.isFinite);
  } catch (error) {
    // A wrong form of the result does not depend on the values.
    if (error instanceof DefinitionError) throw error;
    // The function has read its parameters by now. If any other error is real, the first run reports it.
  }
  return { names: [...names], hasResult };
}
