/** Tests that every use case treats the definition of a parameter as a hypothesis. */

import { describe, expect, it } from 'vitest';
import { bestRate } from '../../../../src/api/bestRate.ts';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { InstanceError, UnsupportedError } from '../../../../src/common/errors.ts';
import { readClaim } from '../../../../src/engines/pep/query/readClaim.ts';
import { completed } from '../../../../src/engines/pep/query/symbols.ts';
import { ask, bound, replay, worstCase } from '../../../../src/index.ts';
import { evaluate } from '../../../../src/language/ir/formula.ts';
import type { Expr } from '../../../../src/language/ir/nodes.ts';
import { checkRule, ruleOf } from '../../../../src/model/definitions/parameterRules.ts';
import { bindParameters, withDefaults } from '../../../../src/model/simulation/cases/bindParameters.ts';
import { completeTestCase } from '../../../../src/model/simulation/cases/userTestCase.ts';
import { buildSetup } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { hypothesesOf } from '../../../../src/model/simulation/setup/hypotheses.ts';
import { scopeOf } from '../../../../src/model/simulation/setup/symbolValues.ts';
import type { TestCase } from '../../../../src/model/simulation/setup/testCase.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { library } from '../../../support/library.ts';
import { series } from '../../../support/series.ts';

type Values = Readonly<Record<string, number>>;

const GD = 'gd/convex-last-iterate-exact';
const NESTEROV = 'momentum/nesterov-convex';
const instance = { objective: { scenario: 'convex/huber', instance: { L: 2, kink: 0.125, start: 4 } } };
const steps = 3;

const parseRules = (texts: Record<string, string>) =>
  Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, checkRule(ruleOf(text, name))]));

describe('bindParameters', () => {
  const rules = parseRules({ h: '(0, 1/3]', b: '[0, 1)', s: 'h/L', eta: 's*(1 - b)', q: 'b*(1 - b)' });

  it('solves through a chain of definitions', () => {
    expect(bindParameters(rules, { eta: 0.05, b: 0.5 }, { L: 2 })).toEqual({ h: 0.2, b: 0.5 });
    expect(bindParameters(rules, { eta: 0.05, s: 0.1 }, { L: 2 })).toEqual({ h: 0.2, b: 0.5 });
  });

  it('returns the end of a range exactly', () => {
    for (let L = 1; L < 100; L++) expect(bindParameters(rules, { s: 1 / (3 * L) }, { L })).toEqual({ h: 1 / 3 });
  });

  it.each<Values>([{ eta: 0.1 }, { q: 0.1 }, { s: 0.1, h: 0.1 }])('keeps %o, which has no unique solution', (given) => {
    expect(bindParameters(rules, given, { L: 2 })).toEqual(given);
  });

  it('adds no default for a determined parameter', () => {
    expect(withDefaults(rules, { s: 0.1 }, { h: 0.3, b: 0 })).toEqual({ s: 0.1, b: 0 });
  });
});

describe.each(
  Object.entries<(id: string, set: Values) => unknown>({
    worstCase: (id, set) => worstCase(id, { steps, set: { L: 2, ...set }, valueOnly: true }).bound,
    run: (id, set) => simulateTestCase(id, { instance, steps, set }).rows,
    series: (id, set) => series(id, { instance, horizon: steps, params: set }),
    replay: (id, set) => replay(id, { instance, steps, set }),
    bound: (id, set) => bound(id, { L: 2, D: 1, k: steps, ...set }),
  }),
)('%s', (_, call) => {
  it('solves for the free parameter', () => {
    expect(call(GD, { eta: 0.1 })).toEqual(call(GD, { h: 0.2 }));
  });

  it('checks the range of the solution', () => {
    expect(() => call(GD, { eta: 2 })).toThrow('h = 4');
  });

  it('accepts only the value that a definition prescribes', () => {
    expect(call(NESTEROV, { eta: 0.5 })).toEqual(call(NESTEROV, {}));
    expect(() => call(NESTEROV, { eta: 0.1 })).toThrow('requires eta = 1/L = 0.5');
    expect(() => call(GD, { eta: 0.1, h: 1 })).toThrow('requires eta = h/L = 0.5');
  });
});

it('evaluates a formula with the constants of the problem', () => {
  const eta = '1/(5*L)';
  expect(simulateTestCase(GD, { instance, steps, set: { eta } }).params.h).toBe(0.2);
  expect(worstCase(GD, { steps, set: { L: 2, eta }, valueOnly: true }).symbols.h).toBe(0.2);
  expect(bestRate('gd/strongly-convex-distance', { set: { L: 4, mu: 1, eta: '1/L' } }).rate).toBeCloseTo(0.5625, 5);
  expect(() => simulateTestCase(GD, { instance, steps, set: { eta: '3/L' } })).toThrow('h = 3');
  expect(() => simulateTestCase(GD, { instance, steps, set: { eta: 'h/L' } })).toThrow('h has no fixed value');
});

it('replaces the free parameter of a default test case', () => {
  expect(series(GD, { params: { eta: 0.01 } }).violated).not.toContain(true);
});

it('rejects a query or a minimization that would vary a determined parameter', () => {
  expect(() => ask(GD, { set: { eta: 0.1 } })).toThrow('requires eta = h/L');
  expect(() => worstCase(GD, { steps, set: { eta: 0.1 }, minimize: 'h' })).toThrow('determine it');
});

function unlessRejected(compute: () => Values): Values | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof InstanceError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}

/** Sets each defined parameter to three values. An accepted value must be used, and must leave all definitions true. */
function expectDefinitions(
  definitions: readonly { name: string; formula: Expr }[],
  bind: (given: Values) => Values,
  defaults: Values,
): void {
  for (const { name } of definitions)
    for (const value of [0.9 * defaults[name], defaults[name], 3 * defaults[name] + 0.1]) {
      const values = unlessRejected(() => bind({ [name]: value }));
      if (!values) continue;
      expect(Math.abs(values[name] - value)).toBeLessThanOrEqual(1e-12 * Math.abs(value));
      for (const other of definitions) expect(values[other.name]).toBe(evaluate(other.formula, values));
    }
}

const proved = Object.entries(library.theorems).filter(([, { claims }]) => claims.some(({ proof }) => proof));

describe('the defined parameters of proved theorems', () => {
  for (const [id, theorem] of proved) {
    const definitions = Object.entries(hypothesesOf(theorem)).flatMap(([name, rule]) =>
      rule.kind === 'formula' ? [{ name, formula: rule.formula }] : [],
    );
    if (definitions.length === 0) continue;
    it(`rejects a value or satisfies all definitions in ${id}`, () => {
      const underTest = theoremUnderTest(id, theorem, library);
      const valuesOf = (testCase: TestCase) =>
        scopeOf(underTest, testCase, buildSetup(underTest, testCase.instance), floatField) as unknown as Values;
      const usual = completeTestCase(underTest, {}, 1);
      const inRun = (given: Values): Values => {
        const params = withDefaults(theorem.parameters, given, usual.parameters);
        return valuesOf(completeTestCase(underTest, { instance: usual.instance, params }, 1));
      };
      const inPep = (given: Values): Values => completed(readClaim(underTest, theorem.claims[0]), steps, given);
      expectDefinitions(definitions, inRun, valuesOf(usual));
      const defaults = unlessRejected(() => inPep({}));
      if (defaults) expectDefinitions(definitions, inPep, defaults);
    });
  }
});
