/** Narrows the test cases of a theorem: to the user's scenarios, to given values, and to what a solver can compute. */

import { DefinitionError, ScenarioError } from '../common/errors.ts';
import { attempt } from '../engines/testing/proposals/attempt.ts';
import { literal } from '../language/ir/build.ts';
import { operation, symbolic } from '../language/ir/formula.ts';
import type { Expr } from '../language/ir/nodes.ts';
import { isLiteral } from '../language/ir/traverse.ts';
import type { DeclaredCase, ParameterRule, Theorem } from '../model/definitions/theorem.ts';
import { AXES } from '../model/problems/assumption.ts';
import { admissible } from '../model/simulation/cases/admissibility.ts';
import type { GivenValues } from '../model/simulation/cases/givenValues.ts';
import { auditScenario } from '../model/simulation/cases/validateScenario.ts';
import { resolveDeclaredCase } from '../model/simulation/setup/declaredCase.ts';
import { claimedHorizons, hypothesisOf } from '../model/simulation/setup/hypotheses.ts';
import {
  expectScenariosFit,
  isTested,
  type Library,
  type LoadedTheorem,
  nameOf,
} from '../model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../model/simulation/setup/theoremUnderTest.ts';
import { inEngineSymbols, parameterText } from '../model/simulation/text/describe.ts';

/**
 * Returns the theorem as `check` and `property` test it.
 *
 * @throws {@link DefinitionError} if it cannot be tested on one of the user's scenarios.
 */
export function narrowTests(loaded: LoadedTheorem): Theorem {
  const theorem = loaded.library.testedScenarios ? onChosenScenarios(loaded) : loaded.theorem;
  return theorem.method?.external ? withoutZeros(theorem) : theorem;
}

/** The mutants of the handbook need its own scenarios. */
function onChosenScenarios({ theorem, library, isUserTheorem }: LoadedTheorem): Theorem {
  expectScenariosFit(library, theorem);
  for (const name of library.testedScenarios!) expectTrueConstants(name, library);
  const isChosen = (example: DeclaredCase): boolean =>
    AXES.every((axis) => !example[axis] || isTested(library, nameOf(library, example[axis].scenario), axis));
  return { ...theorem, tight: theorem.tight.filter(isChosen), ...(!isUserTheorem && { mutants: [], ablations: [] }) };
}

/** A test on a problem with false constants could pass for no reason. Any other part is built for its objective. */
function expectTrueConstants(name: string, library: Library): void {
  if (library.scenarios[name].axis !== 'objective') return;
  const failure = auditScenario(name, library, { instances: 3 }).properties.find(({ found }) => found);
  if (!failure) return;
  throw new ScenarioError({
    where: `options.scenarios, ${name}`,
    problem: `it declares ${failure.property}, but ${failure.found}`,
    advice: 'Correct its constants.',
  });
}

/** An update rule takes 0/0 for 0, and other code does not. So a parameter such as epsilon is never drawn as 0. */
function withoutZeros(theorem: Theorem): Theorem {
  const rules = Object.entries(theorem.parameters).map(([name, rule]) => {
    if (rule.kind !== 'range' || rule.isInteger || rule.open.low || !isLiteral(rule.low, 0)) return [name, rule];
    return [name, { ...rule, open: { ...rule.open, low: true }, hypothesis: hypothesisOf(rule) }];
  });
  return { ...theorem, parameters: Object.fromEntries(rules) };
}

/**
 * Fixes free parameters, and limits the horizon. Only the problems are tested on which the hypotheses then hold.
 *
 * @throws {@link DefinitionError} if a name is not that of a free parameter, or no horizon is left.
 */
export function withGivenValues(loaded: LoadedTheorem, set: GivenValues = {}, steps?: number): LoadedTheorem {
  const { id, library } = loaded;
  const values = Object.entries(inEngineSymbols(loaded.theorem, set));
  const fixed = values.reduce((theorem, [name, value]) => withValue(theorem, name, value), loaded.theorem);
  const theorem = steps === undefined ? fixed : withLongestHorizon(fixed, steps);
  if (theorem === loaded.theorem) return loaded;
  const underTest = theoremUnderTest(id, theorem, library);
  const fits = (example: DeclaredCase): boolean => {
    const testCase = resolveDeclaredCase(underTest, example);
    const isOverridden = values.some(([name]) => name in testCase.parameters);
    return !isOverridden && !(testCase.parameters.T > steps!) && admissible(underTest, testCase);
  };
  const tight = theorem.tight.filter((example) => attempt(() => fits(example)));
  return { ...loaded, theorem: { ...theorem, tight } };
}

function withValue(theorem: Theorem, name: string, value: number | string): Theorem {
  const { parameters, conditions, notation } = theorem;
  const isFree = (symbol: string): boolean => hypothesisOf(parameters[symbol]).kind !== 'formula';
  if (!Object.hasOwn(parameters, name) || !isFree(name))
    throw new DefinitionError({
      where: `set, ${name}`,
      problem: Object.hasOwn(parameters, name)
        ? `the theorem prescribes ${parameterText(name, parameters[name], notation)}`
        : 'the theorem has no such parameter',
      advice: `Its free parameters are: ${Object.keys(parameters).filter(isFree).join(', ') || 'none'}.`,
    });
  const formula = typeof value === 'number' ? literal(value) : theorem.parse(value);
  return {
    ...theorem,
    parameters: { ...parameters, [name]: { kind: 'formula', formula } },
    conditions: [...conditions, ...membership(symbolic(name), hypothesisOf(parameters[name]))],
  };
}

/** Returns the conditions under which a value is within a range, or among some choices. */
function membership(value: Expr, rule: ParameterRule): Expr[] {
  if (rule.kind === 'formula') return [];
  if (rule.kind === 'choice')
    return [rule.values.map((choice) => operation('=', value, choice)).reduce((a, b) => operation('or', a, b))];
  return [
    operation(rule.open.low ? '<' : '<=', rule.low, value),
    operation(rule.open.high ? '<' : '<=', value, rule.high),
    ...(rule.isInteger ? [operation('=', operation('floor', value), value)] : []),
  ];
}

function withLongestHorizon(theorem: Theorem, steps: number): Theorem {
  const [shortest, longest] = claimedHorizons(theorem);
  if (steps < Math.max(1, shortest))
    throw new DefinitionError({ where: 'steps', expected: `at least ${Math.max(1, shortest)}`, received: `${steps}` });
  const last = Math.min(steps, longest);
  const horizon = [Math.min(theorem.horizon[0], last), last] as const;
  return { ...theorem, horizon, horizonHypothesis: [shortest, last], hasOpenHorizon: false };
}
