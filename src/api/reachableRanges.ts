/**
 * Widens the default test ranges of the horizon and of counts until the hypotheses can hold.
 *
 * SVRG needs an epoch of more than 16*L/mu steps, but `m ∈ ℕ` is drawn from 1..4. So the ranges 1..16, 1..64 and so on
 * are tried, until enough draws satisfy the hypotheses. A range that the author has given stays as it is.
 */

import { attempt } from '../engines/testing/perturbTestCase.js';
import { freeSymbols } from '../language/ir/formula.js';
import type { Expr } from '../language/ir/nodes.js';
import { userName } from '../language/ir/symbols.js';
import { integerRange } from '../model/definitions/parameterRules.js';
import type { Theorem } from '../model/definitions/theorem.js';
import { theorem as readTheorem, specOf, writtenSpecOf } from '../model/reader/theorem.js';
import { drawTestCase } from '../model/simulation/generateTestCase.js';
import { claimedHorizons } from '../model/simulation/hypotheses.js';
import { theoremUnderTest } from '../model/simulation/prepareTestCase.js';
import type { LoadedTheorem } from '../model/simulation/registry.js';
import { scenarioCombinations } from '../model/simulation/scenarioCombinations.js';

const FACTORS = [4, 16, 64, 256];
/** Ranges suffice if this many of the draws are admissible. The test cases then come from several scenarios. */
const DRAWS = { total: 60, admissible: 3 };

/** Returns the theorem with wider ranges, or the same object if they do not help. The result depends on no seed. */
export function withReachableRanges(loaded: LoadedTheorem): LoadedTheorem {
  const spec = loaded.isUserTheorem ? writtenSpecOf(loaded.theorem) : undefined;
  const counts = spec ? listRestrictedCounts(loaded.theorem) : [];
  if (!spec || counts.length === 0) return loaded;
  let best = { loaded, admissible: countAdmissible(loaded) };
  for (const factor of FACTORS) {
    if (best.admissible >= DRAWS.admissible) break;
    const ranges = counts.map(({ name, range: [low, high] }) => [name, `${low}..${factor * high}`]);
    const theorem = readTheorem({ ...spec, testRanges: { ...spec.testRanges, ...Object.fromEntries(ranges) } });
    const admissible = countAdmissible({ ...loaded, theorem });
    if (admissible > best.admissible) best = { loaded: { ...loaded, theorem }, admissible };
  }
  return best.loaded;
}

/**
 * Lists the unbounded integers with a default range on which a condition, or the range of another parameter, depends.
 */
function listRestrictedCounts(theorem: Theorem): { name: string; range: readonly [number, number] }[] {
  const { parameters, conditions, horizon, testRanges = {} } = theorem;
  const symbolsOf = (formula: Expr): string[] =>
    freeSymbols(formula).flatMap((symbol) => {
      const rule = parameters[symbol];
      return rule?.kind === 'formula' ? symbolsOf(rule.formula) : [symbol];
    });
  const ends = Object.values(parameters).flatMap((rule) => (rule.kind === 'range' ? [rule.low, rule.high] : []));
  return [...new Set([...conditions, ...ends].flatMap(symbolsOf))].flatMap((symbol) => {
    const name = userName(symbol);
    const rule = parameters[symbol];
    if (specOf(theorem)?.testRanges?.[name] !== undefined) return [];
    if (symbol === 'T') return claimedHorizons(theorem)[1] === Infinity ? [{ name, range: horizon }] : [];
    const range = rule?.kind === 'range' && rule.isInteger && testRanges[name] && integerRange(testRanges[name].range);
    return range ? [{ name, range }] : [];
  });
}

function countAdmissible({ id, theorem, library }: LoadedTheorem): number {
  const underTest = theoremUnderTest(id, theorem, library);
  const combinations = attempt(() => scenarioCombinations(underTest)) ?? [];
  let count = 0;
  for (let index = 0; index < DRAWS.total && count < DRAWS.admissible && combinations.length > 0; index++) {
    const combination = combinations[index % combinations.length];
    if (attempt(() => drawTestCase(underTest, combination, 1, index, theorem.horizon, {}, 1))) count++;
  }
  return count;
}
