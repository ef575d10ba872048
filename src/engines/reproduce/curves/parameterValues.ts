/** Validates the values that a user gives to the parameters of a curve. */

import { DefinitionError, formatValue } from '../../../common/errors.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { isOfFamily } from '../../../model/simulation/setup/hypotheses.ts';
import { inEngineSymbols, symbolText } from '../../../model/simulation/text/describe.ts';
import { withBatchSize } from './curve.ts';

/** For each parameter: a number, a formula such as '1/L', or a list of them. */
export type ParameterValues = Readonly<Record<string, number | string | readonly (number | string)[]>>;

export function expectValues(id: string, defined: Theorem, values: ParameterValues): void {
  expectFormulas(values);
  const names = parameterNames(defined);
  for (const [name, value] of Object.entries(inEngineSymbols(defined, values))) {
    if (!names.includes(name))
      throw new DefinitionError({
        where: 'at',
        problem: `${id} has no parameter "${name}"`,
        advice: `Its parameters are: ${names.map((symbol) => symbolText(defined, symbol)).join(', ') || 'none'}.`,
      });
    for (const entry of [value].flat()) if (typeof entry === 'string') defined.parse(withBatchSize(defined, entry, 1));
  }
}

/** Lists the parameters that can be given values. */
export const parameterNames = (defined: Theorem): string[] =>
  Object.keys(defined.parameters).filter((name) => !isOfFamily(defined, name));

/** @throws {@link DefinitionError} unless each value is a number, a formula or a list of them. */
export function expectFormulas(values: ParameterValues): void {
  if (Object(values) !== values)
    throw new DefinitionError({ where: 'at', expected: 'values such as { eta: 0.1 }', received: formatValue(values) });
  for (const [name, value] of Object.entries(values)) {
    const entries = [value].flat();
    if (entries.length === 0 || !entries.every((entry) => typeof entry === 'string' || Number.isFinite(entry)))
      throw new DefinitionError({
        where: `at, ${name}`,
        expected: 'a number, a formula or a list of them',
        received: formatValue(value),
      });
  }
}
