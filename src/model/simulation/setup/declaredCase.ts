/** Turns a test case that a theorem declares with `on(...)` into one that can run. */

import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { DeclaredCase } from '../../definitions/theorem.ts';
import { buildSetup } from './buildSetup.ts';
import { constantsOf } from './symbolValues.ts';
import { composeInstance, type TestCase } from './testCase.ts';
import type { TheoremUnderTest } from './theoremUnderTest.ts';
import { withTrainingParameters } from './training.ts';

export function resolveDeclaredCase(underTest: TheoremUnderTest, given: DeclaredCase): TestCase {
  const declaredCase = underTest.theorem.training ? withTrainingParameters(underTest.theorem, given) : given;
  const instance = composeInstance(underTest.library, declaredCase);
  const { parameters = {}, formulas } = declaredCase;
  if (!formulas) return { instance, parameters };
  const mentioned = new Set([...underTest.mentioned, ...Object.values(formulas).flatMap(freeSymbols)]);
  const scope = {
    ...constantsOf({ ...underTest, mentioned }, instance, buildSetup(underTest, instance), floatField),
    ...parameters,
  } as Record<string, number>;
  for (const [name, rule] of Object.entries(underTest.theorem.parameters)) {
    const formula = formulas[name] ?? (rule.kind === 'formula' ? rule.formula : undefined);
    if (formula && parameters[name] === undefined) scope[name] = evaluate(formula, scope);
  }
  return {
    instance,
    parameters: { ...parameters, ...Object.fromEntries(Object.keys(formulas).map((name) => [name, scope[name]])) },
  };
}
