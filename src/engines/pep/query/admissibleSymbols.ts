/**
 * Replaces the default values of constants and parameters by those of a test case, if the defaults break a hypothesis.
 */

import { DefinitionError, InstanceError } from '../../../common/errors.ts';
import { drawPool } from '../../../model/simulation/cases/testCasePool.ts';
import { effortOf } from '../../../model/simulation/effort.ts';
import { floatScopeOf } from '../../../model/simulation/setup/symbolValues.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { ReadClaim } from './readClaim.ts';
import { completed, type Draw, STARTS, type Symbols } from './symbols.ts';

/**
 * Like {@link completed}, but also succeeds if the theorem's hypotheses exclude the default values.
 *
 * @throws {@link InstanceError} if the given values or the draw break a hypothesis, or no test case satisfies them all.
 */
export function admissibleSymbols(
  underTest: TheoremUnderTest,
  parsed: ReadClaim,
  horizon: number,
  given: Symbols,
  draw?: Draw,
): Symbols {
  try {
    return completed(parsed, horizon, given, draw);
  } catch (error) {
    if (!(error instanceof InstanceError)) throw error;
    const replacements = replacedDefaults(underTest, parsed, horizon);
    return completed(parsed, horizon, { ...replacements, ...given }, draw);
  }
}

/** Returns the values of a test case that the hypotheses need. The other symbols keep their well-scaled defaults. */
function replacedDefaults(underTest: TheoremUnderTest, parsed: ReadClaim, horizon: number): Symbols {
  const fits = (values: Symbols): boolean => isAdmissible(parsed, horizon, values);
  if (fits({})) return {};
  let values = candidatesFor(underTest, parsed).find(fits) ?? {};
  for (const symbol of Object.keys(values).reverse()) {
    const { [symbol]: _, ...others } = values;
    if (fits(others)) values = others;
  }
  return values;
}

function isAdmissible(parsed: ReadClaim, horizon: number, values: Symbols): boolean {
  try {
    completed(parsed, horizon, values);
    return true;
  } catch (error) {
    if (error instanceof InstanceError) return false;
    throw error;
  }
}

const cache = new WeakMap<ReadClaim, readonly Symbols[]>();

/** Lists the constants of each test case, first without and then with its parameters. The best scaled come first. */
function candidatesFor(underTest: TheoremUnderTest, parsed: ReadClaim): readonly Symbols[] {
  const cached = cache.get(parsed);
  if (cached) return cached;
  const starts = STARTS.filter((symbol) => parsed.usedSymbols.has(symbol));
  const constants = [...parsed.constants.map(({ symbol }) => symbol), ...starts];
  const parameters = Object.keys(parsed.parameters).filter((name) => parsed.parameters[name].kind !== 'formula');
  const scopes = testCaseScopes(underTest);
  const valuesOf = (names: readonly string[]): Symbols[] =>
    scopes
      .map((scope) => names.filter((name) => name in scope).map((name) => [name, floatField.toNumber(scope[name])]))
      .map((entries) => Object.fromEntries(entries))
      .sort((a, b) => distanceFromOne(a) - distanceFromOne(b));
  const candidates = [...valuesOf(constants), ...valuesOf([...constants, ...parameters])];
  cache.set(parsed, candidates);
  return candidates;
}

/** The seed is fixed, because worst cases must not depend on the seed of a check. */
function testCaseScopes(underTest: TheoremUnderTest): ReturnType<typeof floatScopeOf>[] {
  try {
    const pool = drawPool(underTest, 1, effortOf({}));
    return pool.map(({ testCase }) => floatScopeOf(underTest, testCase));
  } catch (error) {
    // A theorem that no scenario can run may still have a worst case.
    if (error instanceof DefinitionError) return [];
    throw error;
  }
}

const distanceFromOne = (values: Symbols): number =>
  Object.values(values).reduce((sum, value) => sum + Math.abs(Math.log(Math.abs(value) + Number.EPSILON)), 0);
