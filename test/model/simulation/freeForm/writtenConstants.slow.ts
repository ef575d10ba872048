/**
 * Tests the constants that are computed for written-out hypotheses without a name, and the verdicts that they support.
 */

import { expect, it } from 'vitest';
import { library } from '../../../../src/api/handbook.ts';
import { conditionAssumption, conditionsOf, requirement } from '../../../../src/model/problems/assumption.ts';
import { OF_FUNCTIONS, OF_NOISE, OF_OBJECTIVE } from '../../../../src/model/problems/conditions/knownBounds.ts';
import { sample } from '../../../../src/model/problems/generators.ts';
import type { Noise, Problem } from '../../../../src/model/problems/problem.ts';
import type { ProblemSetup } from '../../../../src/model/problems/problemSetup.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { factsOf } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { satisfiesAll } from '../../../../src/model/simulation/setup/registry.ts';
import { scenarioConstants } from '../../../../src/model/simulation/setup/scenarioConstants.ts';
import { findViolation } from '../../../../src/model/simulation/setup/spotCheckCondition.ts';
import { computeHypothesis, premisesOf } from '../../../../src/model/simulation/setup/writtenHypotheses.ts';
import { stream } from '../../../../src/numerics/random.ts';
import { byTier, oneIn } from '../../../support/tiers.ts';

const SCENARIOS_PER_BOUND = byTier({ gate: 6, robustness: Infinity });

/** Returns instances of scenarios with some facts, evenly spread over the library. */
function setupsWith(facts: readonly string[], axis: string): ProblemSetup[] {
  const all = Object.values(library.scenarios).filter(
    (scenario) =>
      scenario.axis === axis &&
      !scenario.experimentOnly &&
      scenario.needs.length === 0 &&
      satisfiesAll(library, scenario, facts),
  );
  const host = library.scenarios['products/huber-single-free'];
  const stride = Math.max(1, Math.floor(all.length / SCENARIOS_PER_BOUND));
  return all
    .filter((_, i) => i % stride === 0)
    .map((scenario, seed) => {
      if (axis === 'objective') return { problem: scenario.build(sample(scenario.instance, seed)) as Problem };
      const objective = host.build(sample(host.instance, seed)) as Problem;
      return { problem: objective, noise: scenario.build(sample(scenario.instance, seed), objective) as Noise };
    });
}

// The random points have no Hessians. The rows about them are definitions, apart from the inverse that Newton's method
// tests.
const ROWS = [...OF_FUNCTIONS, ...OF_OBJECTIVE, ...OF_NOISE].filter(({ holds }) => !holds.includes('∇²'));

it.each(oneIn(3, ROWS))('finds no counterexample to $holds under $needs', (row) => {
  const needs = row.needs.map(requirement);
  const [condition] = conditionsOf(row.holds, undefined, 'test');
  const setups = setupsWith(
    needs.map(({ fact }) => fact),
    OF_NOISE.includes(row) ? 'noise' : 'objective',
  );
  const tested = setups.flatMap((setup) => {
    const facts = factsOf(library, setup);
    const given = needs.flatMap(({ fact, symbols }) => symbols.map((symbol, i) => [symbol, facts[fact][i]]));
    const values = { ...scenarioConstants(setup), ...Object.fromEntries(given) };
    const hasConstants = condition.constants.every(({ name }) => name in values);
    return hasConstants ? [findViolation(condition, values, setup, stream('row'), '')] : [];
  });
  expect(tested.length).toBeGreaterThan(0);
  expect(tested.filter(Boolean)).toEqual([]);
});

it.each([
  '|∇f(x)|_inf <= G',
  '|∇f(x)|_1^3 <= 2*G',
  '|∇f(y) - ∇f(x)|_inf <= M*|x - y|_1',
  '|∇f(x) - ∇f(y)|_1 <= M*|x - y|_inf',
  '|∇f(x) - ∇f(y)|^2 <= a + b*|x - y|^3',
  '|∇f(x)|^2 <= M*(f(x) - f*)',
  '|∇f(x)| <= a*sqrt(f(x) - f*) + b',
  '<∇f(x), x - x*> >= m*|x - x*|^2',
  '|∇f(x)|*|x - x*| >= m*(f(x) - f*)',
  '<∇f(x) - ∇f(y), x - y> <= M*|x - y|^2',
  '|∇f_i(x)|_inf <= G',
  'f(x) + <∇f(x), y - x> + L/2*|x - y|_1^2 >= f(y)',
  '|f(x) - f(y) - <∇f(y), x - y>| <= K*|x - y|_inf^2',
  'f(y) >= f(x) + <∇f(x), y - x> + |∇f(y) - ∇f(x)|^2/(2*L)',
  'sum_i |∇f_i(x)|^4 <= n*G',
  'mean_i |∇f_i(x) - ∇f(x)|^2 <= a*|∇f(x)|^2 + s^2',
  'mean_i |∇f_i(x)|^2 <= a*(f(x) - f*) + b',
  'max_i |∇f_i(x) - ∇f(x)| <= s',
  '|g(x)|_inf <= R - sqrt(eps)',
  'E[|g(x) - ∇f(x)|^4] <= s^4',
])('certifies constants with which %s holds at random points', (text) => {
  const assumption = conditionAssumption(text);
  const results = premisesOf(text)
    .flatMap((premises) => setupsWith(premises, assumption.axis).slice(0, 3))
    .flatMap((setup) => {
      const constants = computeHypothesis(requirement(text), setup, factsOf(library, setup), 'test');
      return constants ? [testAssumption(assumption, setup, constants, stream('certified'), '')] : [];
    });
  expect(results.length).toBeGreaterThan(0);
  expect(results.filter(Boolean)).toEqual([]);
});

it.each([
  '|∇f(x)| <= G*|∇f(y)|',
  '|x - y| <= M*|∇f(x)|',
  '|∇f_i(x)| <= M*|∇f(x)| - b',
  '<∇f(x), x - x*> <= a*<∇f(x), x - x*>',
  '|∇f(x)| <= a*<∇f(x), x - x*> + b',
  'mean_i |∇f_i(x)|^2 <= a*|∇f_i(x)|^2',
])('has no certificate for %s', (text) => {
  expect(premisesOf(text)).toEqual([]);
});
