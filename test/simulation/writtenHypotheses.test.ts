/** Tests the constants that are computed for written-out hypotheses without a name, and the verdicts that they support. */

import { describe, expect, it } from 'vitest';
import { check } from '../../src/api/check.js';
import { library } from '../../src/api/handbook.js';
import { stream } from '../../src/numerics/random.js';
import { conditionAssumption, conditionsOf, requirement } from '../../src/problems/assumption.js';
import { OF_FUNCTIONS, OF_NOISE, OF_OBJECTIVE } from '../../src/problems/conditions/knownBounds.js';
import { sample } from '../../src/problems/generators.js';
import type { Noise, Problem } from '../../src/problems/problem.js';
import type { ProblemSetup } from '../../src/problems/problemSetup.js';
import { factsOf } from '../../src/simulation/experiment.js';
import { satisfiesAll } from '../../src/simulation/registry.js';
import { findViolation } from '../../src/simulation/spotCheckCondition.js';
import { testAssumption } from '../../src/simulation/validateScenario.js';
import { computeHypothesis, estimatedHypothesis, premisesOf } from '../../src/simulation/writtenHypotheses.js';
import { type TheoremJson, theoremFromJson } from '../../src/theorem/json.js';
import { byRun } from '../support/nightly.js';
import { roundTripChanges } from '../support/roundTrip.js';

const tex = String.raw;
const SCENARIOS_PER_BOUND = byRun({ regular: 6, nightly: Infinity });

/** Returns instances of scenarios with some facts, evenly spread over the library. */
function setupsWith(facts: readonly string[], axis: string): ProblemSetup[] {
  const all = Object.values(library.scenarios).filter(
    (one) => one.axis === axis && !one.demoOnly && one.needs.length === 0 && satisfiesAll(library, one, facts),
  );
  const host = library.scenarios['products/huber-single-free'];
  const stride = Math.max(1, Math.floor(all.length / SCENARIOS_PER_BOUND));
  return all
    .filter((_, i) => i % stride === 0)
    .map((scenario, seed) => {
      if (axis === 'objective') return { objective: scenario.build(sample(scenario.instance, seed)) as Problem };
      const objective = host.build(sample(host.instance, seed)) as Problem;
      return { objective, noise: scenario.build(sample(scenario.instance, seed), objective) as Noise };
    });
}

// The random points have no Hessians. The rows about them are definitions, apart from the inverse that Newton's method tests.
const ROWS = [...OF_FUNCTIONS, ...OF_OBJECTIVE, ...OF_NOISE].filter(({ holds }) => !holds.includes('∇²'));

it.each(ROWS)('finds no counterexample to $holds under $needs', (row) => {
  const needs = row.needs.map(requirement);
  const [condition] = conditionsOf(row.holds, undefined, 'test');
  const setups = setupsWith(
    needs.map(({ fact }) => fact),
    OF_NOISE.includes(row) ? 'noise' : 'objective',
  );
  const tested = setups.flatMap((setup) => {
    const facts = factsOf(library, setup);
    const given = needs.flatMap(({ fact, symbols }) => symbols.map((symbol, i) => [symbol, facts[fact][i]]));
    const values = { ...setup.objective!.constants, ...setup.noise?.constants, ...Object.fromEntries(given) };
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
  'sum_i |∇f_i(x)|^4 <= n*G',
  'mean_i |∇f_i(x) - ∇f(x)|^2 <= a*|∇f(x)|^2 + s^2',
  'mean_i |∇f_i(x)|^2 <= a*(f(x) - f*) + b',
  '|g(x)|_inf <= R - sqrt(eps)',
  'E[|g(x) - ∇f(x)|^4] <= s^4',
])('certifies constants with which %s holds at random points', (text) => {
  const assumption = conditionAssumption(text);
  expect(estimatedHypothesis({ assumptions: [text], claims: [] } as never)).toBeUndefined();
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
  expect(estimatedHypothesis({ assumptions: [text], claims: [] } as never)).toBe(text);
});

function verdictOf(spec: TheoremJson, isQuick = true) {
  const theorem = theoremFromJson(spec);
  expect(roundTripChanges(theorem)).toEqual([]);
  return check(theorem, { quick: isQuick });
}

/** Each statement has a true and a false claim. */
const STATEMENTS: Readonly<Record<string, readonly [Partial<TheoremJson>, string, string]>> = {
  'a bound on the partial derivatives': [
    {
      method: 'x+ = x - eta*∇f(x)',
      assumes: ['convex', tex`\|\nabla f(x)\|_\infty \le G`],
      where: ['eta > 0'],
      testRanges: { T: '1..2' },
    },
    'mean_{j<k} gap_j <= D^2/(2*eta*k) + eta*d*G^2/2',
    'mean_{j<k} gap_j <= D^2/(2*eta*k) + eta*G^2/2',
  ],
  'a bound on the inverse Hessian': [
    {
      method: 'x+ = x - ∇²f(x)^-1*∇f(x)',
      assumes: [tex`\|\nabla^2 f(x)^{-1}\|_2 \le \frac{1}{\mu}`, 'hessian-lipschitz(B)'],
    },
    '|x+ - x*| <= B/(2*mu)*|x - x*|^2',
    '|x+ - x*| <= B/(8*mu)*|x - x*|^2',
  ],
  'an expectation over the components': [
    {
      method: 'x+ = x - ∇f(x)/L',
      assumes: ['finite-sum(n)', tex`\mathbb{E}_i[\|\nabla f_i(x) - \nabla f_i(y)\|^2] \le L^2\|x - y\|^2`],
    },
    'mean_i |∇f_i(x+) - ∇f_i(x)|^2 <= |∇f(x)|^2',
    'mean_i |∇f_i(x+) - ∇f_i(x)|^2 <= |∇f(x)|^2/2',
  ],
  'a relative bound on the dissimilarity': [
    {
      method: 'x+ = x - ∇f(x)/L',
      assumes: [
        'finite-sum(n)',
        'L-smooth@each',
        tex`\frac{1}{n}\sum_{i=1}^n \|\nabla f(w; i) - \nabla f(w)\|^2 \le \Theta \|\nabla f(w)\|^2 + \sigma^2`,
      ],
    },
    'mean_i |∇f_i(x)|^2 <= (1 + Theta)*|∇f(x)|^2 + sigma^2',
    'mean_i |∇f_i(x)|^2 <= (1 + Theta)*|∇f(x)|^2 + sigma^2/2',
  ],
  'a bound with two constants on the stochastic gradient': [
    {
      method: 'x+ = x - sign(∇f(x; ξ))*abs(∇f(x; ξ))/L',
      assumes: ['L-smooth', 'unbiased', tex`\|\nabla f(x; \xi)\|_\infty \le R - \sqrt{\epsilon}`],
      where: ['eps > 0'],
      testRanges: { T: '1..3' },
    },
    '|x+ - x|_inf <= (R - sqrt(eps))/L',
    '|x+ - x| <= (R - sqrt(eps))/L',
  ],
  'Lipschitz components on a feasible set': [
    {
      method: 'i = mod(k, n) + 1; x+ = proj(x - ∇f_i(x)/beta)',
      assumes: ['finite-sum(n)', 'strongly-convex(gamma)@each', 'beta-smooth@each', 'L-Lipschitz@each'],
    },
    '|x+ - x| <= L/beta',
    '|x+ - x| <= L/(2*beta)',
  ],
  'components with Lipschitz Hessians': [
    {
      method: 'x+ = x - ∇²f(x)^-1*∇f(x)',
      assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'hessian-lipschitz(H)@each'],
    },
    '|x+ - x*| <= H/(2*mu)*|x - x*|^2',
    '|x+ - x*| <= H/(8*mu)*|x - x*|^2',
  ],
};

describe.each(Object.entries(STATEMENTS))('under %s', (_, [spec, holds, fails]) => {
  it('passes a true claim', () => expect(verdictOf({ ...spec, claim: holds }).verdict).toBe('holds'));
  it('refutes a false claim', () => expect(verdictOf({ ...spec, claim: fails }, false).verdict).toBe('violated'));
});

it('lets an estimated constant support a claim, but never refute one', () => {
  const spec = {
    method: 'x+ = x - ∇f(x)/L',
    assumes: ['L-smooth', '|∇f(x)| <= M*min(|x - x*|, r)'],
    testRanges: { T: '1..3' },
  };
  const passed = verdictOf({ ...spec, claim: '|x+ - x| <= 4*M/L*min(|x - x*|, r)' });
  expect(passed).toMatchObject({ verdict: 'holds', estimatedHypothesis: spec.assumes[1] });
  const failed = verdictOf({ ...spec, claim: '|x+ - x| <= M/L*min(|x - x*|, r)/4' });
  expect(failed.verdict).toBe('inconclusive');
  expect(failed.counterexample).toBeUndefined();
  expect(failed.claims[0].reason).toContain('only tested at random points');
});

it.each(['G/(1 - a)', 'G*(1 - a)^2'])('does not loosen the constants of %s until the hypothesis fails', (bound) => {
  const spec = {
    method: 'x+ = x - ∇f(x)/L',
    assumes: ['L-smooth', `|∇f(x)|_inf <= ${bound}`],
    testRanges: { T: '1..2' },
  };
  expect(verdictOf({ ...spec, claim: `|x+ - x|_inf <= ${bound}/L` }, false).verdict).toBe('holds');
});
