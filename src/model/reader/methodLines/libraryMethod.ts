/** A method that a theorem takes from the library or from code, and does not write as text. */

import type { ConfiguredMethod, Method } from '../../definitions/method.ts';
import type { Rules, TheoremSpec } from '../fields/theoremSpec.ts';

export function libraryMethodOf({ method }: TheoremSpec<Rules>): Method | undefined {
  if (!method || typeof method === 'string' || Array.isArray(method)) return undefined;
  return 'with' in method ? (method as ConfiguredMethod).method : (method as Method);
}

/** A method in code may have a parameter and a variable with one name. A hypothesis is then about the parameter. */
export function variablesOf(method: Method | undefined): string[] {
  if (!method) return [];
  if (method.checked) return ['x', ...method.checked.bindings.keys()];
  return ['x', ...Object.keys(method.variables ?? {}).filter((name) => !Object.hasOwn(method.parameters, name))];
}
