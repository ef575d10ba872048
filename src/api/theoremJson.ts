/** Reads a theorem from its source text as JSON, for every front end. */

import { DefinitionError, formatValue } from '../common/errors.ts';
import type { MethodText } from '../model/definitions/method.ts';
import type { Theorem } from '../model/definitions/theorem.ts';
import { specFromJson, type TheoremJson, theoremFromJson } from '../model/reader/json.ts';
import { parseReading } from '../model/reader/parts/parseReading.ts';
import { undeclaredSymbols } from '../model/reader/symbols/standardSymbols.ts';
import type { LoadedTheorem } from '../model/simulation/setup/registry.ts';
import { resolveTheorem, type UserDefinitions } from './handbook.ts';
import { withClaim } from './theoremAt.ts';

export { BUILTIN_METHOD_NAMES, formatTheoremFile, type TheoremJson, theoremFromJson } from '../model/reader/json.ts';

/** The id of a theorem that has neither a file nor a title. An id determines the random test cases. */
export const UNTITLED_ID = 'my-bound';

/**
 * Resolves a handbook id, or the source text of a theorem.
 *
 * @param method - A method in code, which replaces that of the text.
 * @throws {@link DefinitionError} if the id is unknown or the theorem is invalid.
 */
export function resolveJson(
  json: string | TheoremJson,
  definitions: UserDefinitions = {},
  method?: MethodText,
): LoadedTheorem {
  if (typeof json === 'string') return resolveTheorem(json, definitions, []);
  if (Object(json) !== json)
    throw new DefinitionError({ where: 'theorem', expected: 'an id or an object', received: formatValue(json) });
  const file = json.title ? undefined : `./${UNTITLED_ID}.json`;
  return resolveTheorem(theoremFromJson(json, method), { file, ...definitions }, []);
}

/** The source text of a theorem, or a claim under the hypotheses of a theorem of the handbook. */
export interface InlineJson extends TheoremJson {
  /** The id of the theorem whose hypotheses and method are used. The only other field is then `claim`. */
  readonly original?: string;
}

/** @throws {@link BoundlabError} if the id is unknown or the theorem is invalid. */
export const theoremFromInline = ({ original, ...json }: InlineJson): Theorem =>
  original === undefined ? theoremFromJson(json) : withClaim(resolveJson(original).theorem, json.claim ?? '');

/** Splits the lines after "Read as" into the fields of a theorem. */
export const readingToJson = (reading: string): TheoremJson => parseReading(reading) as TheoremJson;

/**
 * Declares the symbols that have a value but no range.
 *
 * @param values - The values that the caller fixes, or '?' for a value to optimize.
 */
export function withFixedSymbols(
  json: TheoremJson,
  values: Readonly<Record<string, number | string>> = {},
): TheoremJson {
  const fixed = Object.entries(values).filter(([, value]) => value !== '?');
  if (fixed.length === 0) return json;
  const undeclared = undeclaredSymbols(specFromJson(json));
  const added = fixed.filter(([name]) => undeclared.includes(name)).map(([name, value]) => [name, String(value)]);
  return { ...json, parameters: { ...Object.fromEntries(added), ...json.parameters } };
}
