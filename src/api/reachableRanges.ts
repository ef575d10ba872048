/**
 * Widens the default test ranges of the horizon and of counts until the hypotheses can hold, and each claim applies.
 *
 * SVRG needs an epoch of more than 16*L/mu steps, but `m ∈ ℕ` is drawn from 1..4. So the ranges 1..16, 1..64 and so on
 * are tried, until enough draws satisfy the hypotheses. Likewise, a claim `when k >= 100`, or a function that
 * is infinite until then, needs more than the default horizon of 40. A range that the author has given stays as it is.
 */

import { attempt } from '../engines/testing/proposals/attempt.ts';
import { literal } from '../language/ir/build.ts';
import { evaluate, freeSymbols, operation } from '../language/ir/formula.ts';
import type { Expr } from '../language/ir/nodes.ts';
import { userName } from '../language/ir/symbols.ts';
import { conjuncts } from '../language/ir/traverse.ts';
import type { Claim } from '../model/definitions/claim.ts';
import { integerRange } from '../model/definitions/parameterRules.ts';
import type { Theorem } from '../model/definitions/theorem.ts';
import { DEFAULT_HORIZON } from '../model/reader/sorting/testRanges.ts';
import { theorem as readTheorem, specOf, writtenSpecOf } from '../model/reader/theorem.ts';
import { drawTestCase, NoTestCase, type ScenarioCombination } from '../model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../model/simulation/cases/scenarioCombinations.ts';
import { claimedHorizons } from '../model/simulation/setup/hypotheses.ts';
import type { LoadedTheorem } from '../model/simulation/setup/registry.ts';
import { floatScopeOf } from '../model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../model/simulation/setup/testCase.ts';
import {
  measuredSymbols,
  type TheoremUnderTest,
  theoremUnderTest,
} from '../model/simulation/setup/theoremUnderTest.ts';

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
  const { parameters, conditions, claims, horizon, testRanges = {} } = theorem;
  const symbolsOf = (formula: Expr): string[] =>
    freeSymbols(formula).flatMap((symbol) => {
      const rule = parameters[symbol];
      return rule?.kind === 'formula' ? symbolsOf(rule.formula) : [symbol];
    });
  const ends = Object.values(parameters).flatMap((rule) => (rule.kind === 'range' ? [rule.low, rule.high] : []));
  const mayBeginLate = theorem.hasIterations && claims.some((claim) => whenToApply(claim).length > 0);
  const restricted = [...[...conditions, ...ends].flatMap(symbolsOf), ...(mayBeginLate ? ['T'] : [])];
  return [...new Set(restricted)].flatMap((symbol) => {
    const name = userName(symbol);
    const rule = parameters[symbol];
    if (specOf(theorem)?.testRanges?.[name] !== undefined) return [];
    if (symbol === 'T') return claimedHorizons(theorem)[1] === Infinity ? [{ name, range: horizon }] : [];
    const range = rule?.kind === 'range' && rule.isInteger && testRanges[name] && integerRange(testRanges[name].range);
    return range ? [{ name, range }] : [];
  });
}

/** Returns the formulas that are true at the iterations to which a claim applies. */
function whenToApply({ when, right, expected }: Claim): Expr[] {
  const parts = [
    ...(when ? conjuncts(when) : []),
    ...(right.op === 'code' ? [operation('<', right, literal(Infinity))] : []),
  ];
  return expected === 'holds' ? parts.filter((part) => freeSymbols(part).includes('k')) : [];
}

/** Tests whether each claim applies to an early iteration or to the last, as far as that is known without a run. */
function reachesClaims(underTest: TheoremUnderTest, testCase: TestCase): boolean {
  const { T } = testCase.parameters;
  const scope = floatScopeOf(underTest, testCase) as never;
  const measured = measuredSymbols(underTest);
  const isKnown = (symbol: string): boolean => symbol === 'k' || (symbol in scope && !measured.has(symbol));
  const iterations = [T, ...Array.from({ length: Math.min(T, DEFAULT_HORIZON) }, (_, k) => k)];
  return underTest.theorem.claims.every((claim) => {
    const parts = whenToApply(claim).filter((part) => freeSymbols(part).every(isKnown));
    return iterations.some((k) => parts.every((part) => evaluate(part, { ...Object(scope), k }) !== 0));
  });
}

/** If no scenario fits the assumptions, no range helps, and the check itself says why. */
function combinationsOrNone(underTest: TheoremUnderTest): ScenarioCombination[] {
  try {
    return attempt(() => scenarioCombinations(underTest)) ?? [];
  } catch (error) {
    if (error instanceof NoTestCase) return [];
    throw error;
  }
}

function countAdmissible({ id, theorem, library }: LoadedTheorem): number {
  const underTest = theoremUnderTest(id, theorem, library);
  const combinations = combinationsOrNone(underTest);
  let count = 0;
  for (let index = 0; index < DRAWS.total && count < DRAWS.admissible && combinations.length > 0; index++) {
    const combination = combinations[index % combinations.length];
    const testCase = attempt(() => drawTestCase(underTest, combination, 1, index, theorem.horizon, {}, 1));
    if (testCase && (!theorem.hasIterations || attempt(() => reachesClaims(underTest, testCase)))) count++;
  }
  return count;
}
