/** The error for a function in the place of a formula or of a theorem. */

import { DefinitionError } from '../../../common/errors.ts';

export const BOUND_FUNCTION_EXAMPLE = '({ L, D, k }) => 2 * L * D ** 2 / (k + 1) ** 2';

/** @throws {@link DefinitionError} if the value is a function. */
function rejectFunction(where: string, value: unknown): void {
  if (typeof value !== 'function') return;
  throw new DefinitionError({
    where,
    problem: 'a function cannot be read as a formula',
    advice: `Write a theorem with strings, as in claim: 'gap <= 2*L*D^2/(k + 1)^2'. Or give the fields measure: 'gap' and bound: ${BOUND_FUNCTION_EXAMPLE}.`,
  });
}

/** @throws {@link DefinitionError} if the definition of a theorem has a function where a bound could be meant. */
export function rejectBoundFunctions(spec: unknown, at: (field: string) => string): void {
  const { claim, bound, where, claims } = Object(spec);
  for (const [field, value] of Object.entries({ '': spec, claim, bound, where })) rejectFunction(at(field), value);
  for (const value of Object.values(where ?? {})) rejectFunction(at('where'), value);
  for (const [name, fields] of Object.entries(claims ?? {})) rejectBoundFunctions(fields, () => at(`claims.${name}`));
}
