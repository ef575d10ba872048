/** The hints of `toMeetBound` with a bound function, whose only way to declare a symbol is the option `parameters`. */

import { DefinitionError } from '../../common/errors.ts';
import { UNDEFINED_SYMBOL_HINT } from '../../language/check/references.ts';
import { advisesWhere, withoutWhere } from '../../model/reader/fields/withoutWhere.ts';
import type { GivenValues } from '../../model/simulation/cases/givenValues.ts';
import { MissingSymbolError } from './userSolver.ts';

const declaration = (name: string): string =>
  `If ${name} is a parameter, give its range or formula, as in { parameters: { ${name}: '(0, 1]' } }.`;

/** Runs a check of a bound function, and corrects the hints that are meant for a whole theorem. */
export function withParameterHints<Result>(check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    if (error instanceof MissingSymbolError)
      throw new DefinitionError({ ...error, advice: `${error.advice} ${declaration(error.symbol)}` });
    if (!advisesWhere(error)) throw error;
    const { advice, source, span } = error;
    const symbol = advice === UNDEFINED_SYMBOL_HINT && source?.slice(span?.from, span?.to);
    throw withoutWhere(error, symbol ? declaration(symbol) : undefined);
  }
}

/** @throws {@link DefinitionError} if `set` has a value for a symbol that `parameters` does not declare. */
export function expectDeclared(set: GivenValues = {}, parameters: object = {}): void {
  const name = Object.keys(set).find((key) => !Object.hasOwn(parameters, key));
  if (name === undefined) return;
  throw new DefinitionError({
    where: `set, ${name}`,
    problem: 'no such parameter is declared',
    advice: declaration(name),
  });
}
