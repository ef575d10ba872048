/**
 * Reads the field `without` of a theorem. Each entry is an ablation: it drops a hypothesis or changes the method, and
 * the claim must then fail. Its key (`drops`) names the dropped hypotheses.
 */

import { BoundlabError, DefinitionError } from '../../../common/errors.ts';
import { withoutUndefined } from '../../../common/records.ts';
import { checkFields } from '../../../common/validateFields.ts';
import { literal, variable } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { BoundMethod } from '../../definitions/method.ts';
import { splitList } from '../../definitions/parameterRules.ts';
import type { Ablation, DeclaredCase } from '../../definitions/theorem.ts';
import { normalizedNames } from '../fields/declarations.ts';
import { type AblationSpec, type ClaimSpec, type Rules, WITHOUT_FIELDS } from '../fields/theoremSpec.ts';
import { checkHypotheses, constantFormula, parameterNames, readRule, type Setting } from '../hypotheses/hypotheses.ts';
import { declareNames } from '../hypotheses/names.ts';
import { parseDefinitions } from '../methodLines/trees.ts';
import { otherMethod } from '../runs/method.ts';
import { longRunComputation } from '../subjects/asymptotics.ts';
import { complete } from '../symbols/completeTheorem.ts';
import { namedSystemOf, readStatement } from '../system/namedSystem.ts';
import {
  type CheckedTheorem,
  checkClaims,
  isOfLongRun,
  type NamedClaim,
  variablesIn,
  withAccuracy,
} from './checkClaims.ts';
import { readTestCase } from './testCases.ts';

/**
 * @param tight - The theorem's test cases. One of them must refute an ablation that has no counterexample of its own.
 */
export function readAblations(
  context: CheckedTheorem,
  claim: NamedClaim,
  { without = {} }: Pick<ClaimSpec<Rules>, 'without'>,
  location: string,
  tight: readonly DeclaredCase[],
  target: Pick<Ablation, 'claim' | 'anyClaim'>,
): Ablation[] {
  return Object.entries(without).flatMap(([drops, specs]) =>
    ([specs].flat() as AblationSpec[]).map((spec) => {
      const where = `${location}.without["${drops}"]`;
      checkFields(spec, WITHOUT_FIELDS, where);
      const changes = readChanges(context, spec, claim, where);
      if (!spec.counterexample && (Object.keys(changes).length === 0 || tight.length === 0))
        throw new DefinitionError({
          where,
          problem: 'the ablation has no test case on which the claim fails',
          advice: 'Write counterexample: on(...).',
        });
      // In a theorem about data, the dropped hypothesis may be part of the claim's condition.
      const relaxed =
        context.data?.claimConditions.has(drops) &&
        context.reader.convert(claim.checked, context.data.claimFormulas(claim.checked, drops));
      return {
        ...target,
        name: spec.name ?? drops,
        drops: droppedText(context, drops),
        droppedConditions: parseDroppedConditions(context, drops),
        why: spec.reason,
        on: spec.counterexample ? readTestCase(context, spec.counterexample, where) : tight,
        ...(relaxed && { when: relaxed.parts.when ?? literal(1) }),
        ...(spec.claim && withoutUndefined(context.reader.readVariant({ text: spec.claim, where }, claim))),
        ...changes,
      };
    }),
  );
}

/** Parses the conditions in a list of dropped hypotheses. The other items are names, or describe a change in words. */
function parseDroppedConditions(setting: Setting, drops: string): Expr[] {
  if (!setting.spec.when?.length && !setting.spec.conditions?.length) return [];
  return splitList(drops).flatMap((text) => {
    try {
      return constantFormula(setting, text, setting.at('without'));
    } catch (error) {
      if (error instanceof BoundlabError) return [];
      throw error;
    }
  });
}

/** Prints a dropped condition like the theorem's other formulas. */
function droppedText(setting: Setting, drops: string): string {
  const isCondition = [setting.spec.when ?? []].flat().includes(drops) && !setting.data;
  return isCondition ? formulaText(constantFormula(setting, drops, setting.at('when')), setting.run?.notation) : drops;
}

/** Returns what an ablation changes in the method, the computation or the parameters. */
function readChanges(context: CheckedTheorem, spec: AblationSpec, claim: NamedClaim, where: string): Partial<Ablation> {
  const used = [claim.parts.left, claim.parts.right].flatMap(variablesIn);
  const newParameters = Object.keys(spec.parameters ?? {}).filter(
    (name) => !parameterNames(context).includes(context.symbolOf(name)),
  );
  let method: BoundMethod | undefined;
  if (spec.method && context.system) method = withEquations(context, spec, claim, where);
  else if (spec.method && context.run) method = otherMethod(context.run, context.subject, spec.method, newParameters);

  let { computation } = spec;
  if (spec.variant) computation = context.spec.computation?.but(spec.variant as never);
  else if (spec.where) computation = withDefinitions(context, spec.where, spec.claim, claim, where);

  const isLongRun = used.some((variable) => isOfLongRun(context, variable));
  const methodChanges = method && isLongRun ? { observe: longRunComputation(method, used).observe } : method;
  return {
    ...methodChanges,
    ...(computation && { observe: computation.observe }),
    ...(spec.parameters && { parameters: readChangedRanges(context, spec.parameters, newParameters, where) }),
  };
}

/** Reads the ranges of an ablation, whose formulas may use the parameters that it introduces. */
function readChangedRanges(
  { subject, symbolOf }: Setting,
  ranges: Rules,
  newParameters: readonly string[],
  where: string,
): Ablation['parameters'] {
  const extended = {
    ...subject,
    scope: subject.scope.with(newParameters.map((name) => variable(name, 'parameter'))),
    // Spreading does not copy the methods of a class.
    prepare: subject.prepare,
    constantFormula: subject.constantFormula,
  };
  const rules = Object.entries(ranges).map(([name, range]) => [symbolOf(name), readRule(extended, range, where)]);
  return Object.fromEntries(rules);
}

/** Returns the method of a theorem about a system in which the equations are replaced. */
function withEquations(
  context: CheckedTheorem,
  { method, parameters, claim: claimText }: Pick<AblationSpec, 'method' | 'parameters' | 'claim'>,
  claim: NamedClaim,
  where: string,
): BoundMethod {
  const at = (field: string): string => (field === 'method' ? `${where}.method` : context.at(field));
  if (typeof method !== 'string' && !Array.isArray(method) && !namedSystemOf(method))
    throw new DefinitionError({
      where: at('method'),
      problem: 'only other equations can replace indexed equations',
      advice: 'Write the changed method as text.',
    });
  const { input: written, system } = context.definition;
  const changed = { ...written, method, ...(parameters && { parameters: { ...written.parameters, ...parameters } }) };
  const definition = normalizedNames(complete(readStatement(changed, at), { systemFeature: system!.feature }), at);
  const ablated = checkClaims(checkHypotheses(declareNames(definition, at)));
  // Reading the claims tells the system which quantities to compute.
  for (const ablatedClaim of ablated.claims) {
    for (const text of Object.keys(ablatedClaim.spec.mutants ?? {}))
      ablated.reader.readVariant({ text, where }, ablatedClaim);
    if (claimText && ablatedClaim.name === claim.name)
      ablated.reader.readVariant({ text: claimText, where }, ablatedClaim);
  }
  return { method: ablated.system!.fields.method, with: {} };
}

/** Returns the computation of a theorem about data in which some definitions are replaced. */
function withDefinitions(
  context: CheckedTheorem,
  changes: Readonly<Record<string, string>>,
  claimText: string | undefined,
  claim: NamedClaim,
  where: string,
) {
  if (!context.data)
    throw new DefinitionError({
      where: `${where}.where`,
      problem: 'only a theorem about data can change its definitions',
      advice: 'Change its method or its parameters.',
    });
  const at = (field: string): string => `${where}.${field}`;
  const definition = {
    ...context.definition,
    where: { ...context.definition.where, ...parseDefinitions(changes, at) },
  };
  const ablated = checkClaims(checkHypotheses(declareNames(definition, at)));
  // Reading the claims tells the computation which quantities to compute.
  for (const ablatedClaim of ablated.claims) {
    withAccuracy(ablated, ablatedClaim, ablatedClaim.spec, where);
    if (claimText && ablatedClaim.name === claim.name)
      ablated.reader.readVariant({ text: claimText, where }, ablatedClaim);
  }
  return ablated.data!.computation;
}
