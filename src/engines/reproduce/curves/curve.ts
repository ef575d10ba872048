/** One curve of a figure: a theorem or a method, with values for its parameters. */

import type { Claim } from '../../../model/definitions/claim.js';
import type { Theorem } from '../../../model/definitions/theorem.js';
import { inEngineSymbols } from '../../../model/simulation/describe.js';
import type { GivenValues } from '../../../model/simulation/givenValues.js';
import type { LoadedTheorem } from '../../../model/simulation/registry.js';
import type { SelectedMethod } from './standaloneMethod.js';

/** One curve, with one value for each given parameter. */
export type Curve = {
  readonly name: string;
  readonly values: GivenValues;
  /** The parameters whose numbers are part of the name. */
  readonly named: readonly string[];
  /** If it is set, no other claim of the theorem gives the bound. */
  readonly claim?: Claim;
} & (
  | {
      /** The curves of one theorem share this object. */
      readonly loaded: LoadedTheorem;
      readonly method?: undefined;
    }
  | { readonly method: SelectedMethod; readonly loaded?: undefined }
);

/** Returns a theorem with the given values of its parameters. */
export function withValues(theorem: Theorem, values: GivenValues): Theorem {
  const fixedValues = { ...theorem.fixedValues, ...inEngineSymbols(theorem, values) };
  return Object.keys(values).length === 0 ? theorem : { ...theorem, fixedValues };
}

export const joinNotes = (...notes: (string | false | null | undefined)[]): string | null =>
  notes.filter(Boolean).join('; ') || null;
