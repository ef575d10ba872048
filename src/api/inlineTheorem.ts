/** Builds a theorem from an update rule and a claim, as given on the command line. */

import { completed, type InlineSpec, methodNames } from '../library/theorem/inferAssumptions.js';
import { theorem as defineTheorem } from '../library/theorem/theorem.js';
import type { Theorem } from '../simulation/theorem.js';

interface CompletedTheorem {
  readonly theorem: Theorem;
  /** The definition, including the inferred assumptions and parameter ranges. */
  readonly spec: ReturnType<typeof completed>['text'];
  /** The same definition as the text of a .ts file. */
  readonly source: string;
  readonly inferred: readonly string[];
}

/**
 * Infers the assumptions and ranges that a one-line theorem leaves out, and defines the theorem.
 *
 * @param set - Values that the caller fixes, or '?' for a value to optimize.
 * @param fields - Further fields of the theorem, such as `testRanges`. They must not define symbols.
 * @throws {@link DefinitionError} if the update rule or the claim is invalid.
 */
export function inlineTheorem(
  parts: InlineSpec,
  set?: Readonly<Record<string, number | '?'>>,
  fields: object = {},
): CompletedTheorem {
  const { text, file, supposed } = completed(parts, set);
  return { theorem: defineTheorem({ ...fields, ...text }), spec: text, source: file, inferred: supposed };
}

/** Returns the names of the built-in methods, which can stand in for an update rule. */
export const builtinMethodNames = (): readonly string[] => methodNames();
