/** One curve of a figure: a theorem or a method, with values for its parameters. */

import { InstanceError } from '../../../common/errors.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import type { GivenValues } from '../../../model/simulation/cases/givenValues.ts';
import type { LoadedTheorem } from '../../../model/simulation/setup/registry.ts';
import { inEngineSymbols } from '../../../model/simulation/text/describe.ts';
import type { SelectedMethod } from './standaloneMethod.ts';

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

const BATCH = /\bbatch\b/g;

/**
 * Writes the size of the mini-batches into a formula, unless the theorem has a symbol `batch` of its own.
 *
 * @throws {@link InstanceError} if the formula needs that size, and there is none.
 */
export function withBatchSize({ parameters, definitions }: Theorem, formula: string, batch?: number): string {
  if (formula.search(BATCH) < 0 || 'batch' in { ...parameters, ...definitions }) return formula;
  if (batch !== undefined) return formula.replace(BATCH, `(${batch})`);
  throw new InstanceError({
    where: formula,
    problem: 'the problem has no mini-batches',
    advice: 'Create it with noise: { batch: 32 }.',
  });
}

/** Returns a theorem with the given values of its parameters. */
export function withValues(theorem: Theorem, values: GivenValues, batch?: number): Theorem {
  const given = Object.entries(inEngineSymbols(theorem, values)).map(([name, value]) => [
    name,
    typeof value === 'string' ? withBatchSize(theorem, value, batch) : value,
  ]);
  const fixedValues = { ...theorem.fixedValues, ...Object.fromEntries(given) };
  return given.length === 0 ? theorem : { ...theorem, fixedValues };
}
