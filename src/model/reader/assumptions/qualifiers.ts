/** The words that restrict an assumption, as in `pl(mu) on the feasible set`. */

import type { Source } from '../../../language/syntax/source.ts';

/** How an assumption differs from its class. */
export interface Qualifiers {
  readonly isOnSet: boolean;
  /** Whether a constant may be negative. */
  readonly isSigned?: boolean;
}

export const ON_SET = ' on the feasible set';

/** Whether these words apply is known only when the conditions on the constant have been checked. */
export const SIGNED = ' with a real constant';

/** Separates an assumption from these words. */
export function splitQualifiers(original: Source): { source: Source; qualifiers?: Qualifiers } {
  const [phrases, onSet, signed] = new RegExp(`(${ON_SET}| on X)?(${SIGNED})?$`).exec(original.text)!;
  if (!phrases) return { source: original };
  return {
    source: { ...original, text: original.text.slice(0, -phrases.length) },
    qualifiers: { isOnSet: Boolean(onSet), isSigned: Boolean(signed) },
  };
}

/** The names of the feasible set that need no introduction. */
export const FEASIBLE_SETS = ['X', 'Xcal'];
