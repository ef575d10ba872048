/** Builds a theorem from an update rule and a claim, as given on the command line. */

import type { Theorem } from '../simulation/theorem.js';
import { fileOf, type InlineSpec, methodNames, specOf, withStandardSymbols } from '../theorem/inline.js';
import { theorem as defineTheorem } from '../theorem/theorem.js';

export interface InlineTheorem {
  readonly theorem: Theorem;
  /** The text, with the declarations of the standard symbols that it uses. */
  readonly spec: InlineSpec;
  /** The same as the source code of a theorem file. */
  readonly source: string;
  /** The assumptions and ranges that were not given. */
  readonly inferred: readonly string[];
}

/**
 * Defines a one-line theorem. It may use L, mu, G and beta without declaring them.
 *
 * @param set - Values that the caller fixes, or '?' for a value to optimize.
 * @param fields - Further fields of the theorem, such as `testRanges`. They must not define symbols.
 * @throws {@link BoundlabError} if the update rule or the claim is invalid.
 */
export function inlineTheorem(
  parts: InlineSpec,
  set?: Readonly<Record<string, number | '?'>>,
  fields: object = {},
): InlineTheorem {
  const { inline, added } = withStandardSymbols(parts, set);
  const theorem = defineTheorem({ ...fields, ...specOf(inline) });
  return { theorem, spec: inline, source: fileOf(inline), inferred: [...added, ...theorem.inferred] };
}

/** Returns the names of the built-in methods, which can stand in for an update rule. */
export const builtinMethodNames = (): readonly string[] => methodNames();
