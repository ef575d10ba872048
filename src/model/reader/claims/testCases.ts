/** Reads the test cases that a theorem declares with `on(...)`, such as its examples and counterexamples. */

import { DefinitionError } from '../../../common/errors.ts';
import { didYouMean } from '../../../common/suggestions.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { type CaseInput, caseOf, isCaseSpec, on, type Values } from '../../definitions/caseSpec.ts';
import { checkRule, ruleOf, typicalValues } from '../../definitions/parameterRules.ts';
import type { DeclaredCase } from '../../definitions/theorem.ts';
import type { Rules, TestCases } from '../fields/theoremSpec.ts';
import { constantFormula, parameterNames, type Setting, testedHorizons } from '../hypotheses/hypotheses.ts';

/** The number of members of a family of test cases that are tried. */
const FAMILY_SIZE = 5;

/** @throws {@link DefinitionError} if the test case sets a symbol that the theorem does not have. */
export function readTestCase(setting: Setting, input: CaseInput, where: string): DeclaredCase {
  const keyedBySymbol = <T>(byName: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(byName).map(([name, value]) => [setting.symbolOf(name), value]));
  const [minHorizon, maxHorizon] = testedHorizons(setting);
  const hasFixedHorizon = setting.spec.parameters?.T !== undefined && minHorizon === maxHorizon;
  const given = hasFixedHorizon ? on({ T: maxHorizon }, input) : on(input);
  const withInstance = setting.ownFunction?.withInstance(given, where) ?? setting.data?.withInstance(given) ?? given;
  const values = keyedBySymbol(withInstance.values);
  const allowedNames = [
    ...new Set([...parameterNames(setting), ...(setting.ownFunction?.instanceNames ?? []), ...setting.constants]),
  ];
  const unknown = Object.keys(values).find((name) => !allowedNames.includes(name));
  if (unknown !== undefined)
    throw new DefinitionError({
      where,
      problem: `the test case sets "${unknown}", which the theorem does not have`,
      advice: didYouMean(unknown, allowedNames).trim() || `It has ${allowedNames.join(', ')}.`,
    });
  const formulas = keyedBySymbol(given.formulas ?? {});
  return caseOf({ ...withInstance, values, formulas }, parameterNames(setting), (text) =>
    constantFormula(setting, text, where),
  );
}

/**
 * Converts test cases. If they are given as a function of the parameters, that is called with a few values from all
 * over their ranges.
 */
export function readTestCases(setting: Setting, input: TestCases<Rules> | undefined, where: string): DeclaredCase[] {
  if (input === undefined) return [];
  if (typeof input !== 'function' || isCaseSpec(input) || 'scenario' in input)
    return [input].flat().map((caseInput) => readTestCase(setting, caseInput as CaseInput, where));
  const horizons = setting.spec.parameters?.T ?? testedHorizons(setting).join('..');
  const rules = { ...setting.rules, T: checkRule(ruleOf(horizons, where)) };
  const samples = Object.entries(rules)
    .map(([symbol, rule]) => [userName(symbol), typicalValues(rule)] as const)
    .filter(([, values]) => values.length > 0);
  return Array.from({ length: FAMILY_SIZE }, (_, i) => {
    const values: Values = Object.fromEntries(samples.map(([name, typical]) => [name, typical[i % typical.length]]));
    return readTestCase(setting, on(values, input(values as never)), where);
  });
}
