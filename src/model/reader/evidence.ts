/** Reads the evidence that a theorem's tests can fail: its mutants, its named test cases and its ablations. */

import { BoundlabError, DefinitionError } from '../../common/errors.js';
import { withoutUndefined } from '../../common/records.js';
import { didYouMean } from '../../common/suggestions.js';
import { checkFields } from '../../common/validateFields.js';
import { literal, variable } from '../../language/ir/build.js';
import type { Expr } from '../../language/ir/nodes.js';
import { userName } from '../../language/ir/symbols.js';
import { formulaText } from '../../language/print/formula.js';
import { type CaseInput, caseOf, isCaseSpec, on, type Values } from '../definitions/caseSpec.js';
import type { BoundMethod } from '../definitions/method.js';
import { checkRule, ruleOf, splitList, typicalValues } from '../definitions/parameterRules.js';
import type { Ablation, DeclaredCase, Mutant, Theorem } from '../definitions/theorem.js';
import { longRunComputation } from './asymptotics.js';
import {
  type CheckedTheorem,
  checkClaims,
  isExplicit,
  isOfLongRun,
  type NamedClaim,
  variablesIn,
  withAccuracy,
} from './checkClaims.js';
import { complete } from './complete/complete.js';
import { parseDefinitions } from './complete/trees.js';
import { normalizedNames } from './declarations.js';
import {
  checkHypotheses,
  constantFormula,
  parameterNames,
  readRule,
  type Setting,
  testedHorizons,
} from './hypotheses.js';
import { declareNames } from './names.js';
import { otherMethod } from './runs/method.js';
import { namedSystemOf } from './system/namedSystem.js';
import {
  type AblationSpec,
  type ClaimSpec,
  MUTANT_FIELDS,
  type Rules,
  type TestCases,
  WITHOUT_FIELDS,
} from './theoremSpec.js';

export type Evidence = Pick<Theorem, 'mutants' | 'tight' | 'ablations'>;

/** `attainedAt` promises that this multiple of the bound is refuted. */
const ATTAINED = 0.999;

/** The number of members of a family of test cases that are tried. */
const FAMILY_SIZE = 5;

/** @throws {@link BoundlabError} if a mutant has no meaning, or a test case does not fit the theorem. */
export function readEvidence(context: CheckedTheorem): Evidence {
  const { spec } = context;
  const claims = context.claims.filter(isExplicit);
  const areNamed = spec.claims !== undefined || context.claims.length > 1;
  const evidence = claims.map((claim, index) => evidenceOf(context, claim, index));
  // With several claims, the theorem's own `attainedAt` is about any one of them.
  const shared = areNamed
    ? tightMutants(context, spec.attainedAt, ATTAINED, context.at('attainedAt'), { anyClaim: true })
    : [];
  const mutants = [...evidence.flatMap((ofClaim) => ofClaim.mutants), ...shared];
  const tight = [
    ...evidence.flatMap((ofClaim) => ofClaim.tight),
    ...shared.map(({ on }) => on as DeclaredCase),
    ...declaredCases(context, spec.examples, context.at('examples')),
  ];
  const ablations = [
    ...claims.flatMap((claim, index) => ablationsOf(context, claim, claim.spec, claim.where, tight, { claim: index })),
    ...(areNamed && claims.length > 0
      ? ablationsOf(context, claims[0], spec, context.at(''), tight, { anyClaim: true })
      : []),
  ];
  return { mutants, tight, ablations };
}

export function testCase(setting: Setting, input: CaseInput, where: string): DeclaredCase {
  const [least, most] = testedHorizons(setting);
  const given = setting.spec.parameters?.T !== undefined && least === most ? on({ T: most }, input) : on(input);
  const named = setting.ownFunction?.withInstance(given, where) ?? setting.data?.withInstance(given) ?? given;
  const values = Object.entries(named.values).map(([name, value]) => [setting.symbolOf(name), value] as const);
  const completeCase = { ...named, values: Object.fromEntries(values) };
  const allowedNames = [
    ...new Set([...parameterNames(setting), ...(setting.ownFunction?.instanceNames ?? []), ...setting.constants]),
  ];
  const unknown = Object.keys(completeCase.values).find((name) => !allowedNames.includes(name));
  if (unknown !== undefined)
    throw new DefinitionError({
      where,
      problem: `the test case sets "${unknown}", which the theorem does not have`,
      advice: didYouMean(unknown, allowedNames).trim() || `It has ${allowedNames.join(', ')}.`,
    });
  const formulas = Object.entries(given.formulas ?? {}).map(([name, text]) => [setting.symbolOf(name), text]);
  return caseOf({ ...completeCase, formulas: Object.fromEntries(formulas) }, parameterNames(setting), (text) =>
    constantFormula(setting, text, where),
  );
}

/**
 * Converts test cases. If they are given as a function of the parameters, that is called with a few values from all
 * over their ranges.
 */
function declaredCases(setting: Setting, input: TestCases<Rules> | undefined, where: string): DeclaredCase[] {
  if (input === undefined) return [];
  if (typeof input !== 'function' || isCaseSpec(input) || 'scenario' in input)
    return [input].flat().map((caseInput) => testCase(setting, caseInput as CaseInput, where));
  const ranges = Object.entries({
    ...setting.rules,
    T: checkRule(ruleOf(setting.spec.parameters?.T ?? testedHorizons(setting).join('..'), where)),
  });
  const samples = ranges
    .map(([symbol, rule]) => [userName(symbol), typicalValues(rule)] as const)
    .filter(([, values]) => values.length > 0);
  return Array.from({ length: FAMILY_SIZE }, (_, i) => {
    const values: Values = Object.fromEntries(samples.map(([name, all]) => [name, all[i % all.length]]));
    return testCase(setting, on(values, input(values as never)), where);
  });
}

/** Returns the mutants that multiply the bound by a factor, each with the test case that must refute it. */
function tightMutants(
  setting: Setting,
  input: TestCases<Rules> | undefined,
  factor: number,
  where: string,
  target: Partial<Mutant>,
): Mutant[] {
  const why =
    factor === ATTAINED
      ? 'the bound is attained on a test case'
      : `measured/bound is at least ${factor} on a test case`;
  return declaredCases(setting, input, where).map((on) => ({ ...target, factor, on, why }));
}

function evidenceOf(
  context: CheckedTheorem,
  claim: NamedClaim,
  index: number,
): { mutants: Mutant[]; tight: DeclaredCase[] } {
  const { where, spec } = claim;
  const nearlyTight = Object.entries(spec.tightness ?? {}).flatMap(([ratio, input]) => {
    if (!(Number(ratio) > 0 && Number(ratio) < 1))
      throw new DefinitionError({
        where: `${where}.tightness`,
        problem: `the ratio ${ratio} is not between 0 and 1`,
        advice: 'For the ratio 1 use `attainedAt`.',
      });
    return tightMutants(context, input, Number(ratio), `${where}.tightness`, { claim: index });
  });
  const tight = [
    ...tightMutants(context, spec.attainedAt, ATTAINED, `${where}.attainedAt`, { claim: index }),
    ...nearlyTight,
  ];
  const input = Object.entries(spec.mutants ?? {}).map(([text, mutant]): Mutant => {
    if (typeof mutant !== 'string') checkFields(mutant, MUTANT_FIELDS, `${where}.mutants`);
    const { reason, counterexample } =
      typeof mutant === 'string' ? { reason: mutant, counterexample: undefined } : mutant;
    const changes = withoutUndefined(context.reader.readVariant({ text, where: `${where}.mutants` }, claim));
    return {
      ...changes,
      claim: index,
      why: reason,
      ...(counterexample && { on: testCase(context, counterexample, `${where}.mutants`) }),
    };
  });
  // An equality has no smaller bound to refute.
  const isBound = claim.parts.is === '<=' || claim.parts.is === '>=';
  return { tight: tight.map(({ on }) => on as DeclaredCase), mutants: [...(isBound ? tight : []), ...input] };
}

/** @param tight - The theorem's test cases. One of them must refute an ablation that has no counterexample of its own. */
function ablationsOf(
  context: CheckedTheorem,
  claim: NamedClaim,
  { without = {} }: Pick<ClaimSpec<Rules>, 'without'>,
  at: string,
  tight: readonly DeclaredCase[],
  target: Partial<Ablation>,
): Ablation[] {
  return Object.entries(without).flatMap(([drops, specs]) =>
    ([specs].flat() as AblationSpec[]).map((spec) => {
      const where = `${at}.without["${drops}"]`;
      checkFields(spec, WITHOUT_FIELDS, where);
      const changes = changesOf(context, spec, claim, where);
      if (!spec.counterexample && (Object.keys(changes).length === 0 || tight.length === 0))
        throw new DefinitionError({
          where,
          problem: 'the ablation has no test case on which the claim fails',
          advice: 'Write counterexample: on(...).',
        });
      const relaxed =
        context.data?.claimConditions.has(drops) &&
        context.reader.convert(claim.checked, context.data.claimFormulas(claim.checked, drops));
      return {
        ...target,
        name: spec.name ?? drops,
        drops: droppedText(context, drops),
        droppedConditions: conditionsIn(context, drops),
        why: spec.reason,
        on: spec.counterexample ? testCase(context, spec.counterexample, where) : tight,
        ...(relaxed && { when: relaxed.parts.when ?? literal(1) }),
        ...(spec.claim && withoutUndefined(context.reader.readVariant({ text: spec.claim, where }, claim))),
        ...changes,
      };
    }),
  );
}

/** Parses the conditions in a list of dropped hypotheses. The other items are names, or describe a change in words. */
function conditionsIn(setting: Setting, drops: string): Expr[] {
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
function changesOf(
  context: CheckedTheorem,
  { method, variant, where: definitions, computation, parameters, claim: text }: AblationSpec,
  claim: NamedClaim,
  where: string,
): Partial<Ablation> {
  const used = [claim.parts.left, claim.parts.right].flatMap(variablesIn);
  const added = Object.keys(parameters ?? {}).filter(
    (name) => !parameterNames(context).includes(context.symbolOf(name)),
  );
  const tuned =
    method &&
    (context.system
      ? withEquations(context, { method, parameters, claim: text }, claim, where)
      : context.run && otherMethod(context.run, context.subject, method, added));
  const other = variant
    ? context.spec.computation?.but(variant as never)
    : definitions
      ? withDefinitions(context, definitions, text, claim, where)
      : computation;
  const subject = {
    ...context.subject,
    scope: context.subject.scope.with(added.map((name) => variable(name, 'parameter'))),
    prepare: context.subject.prepare,
    constantFormula: context.subject.constantFormula,
  };
  return {
    ...(tuned &&
      (used.some((variable) => isOfLongRun(context, variable))
        ? { observe: longRunComputation(tuned, used).observe }
        : tuned)),
    ...(other && { observe: other.observe }),
    ...(parameters && {
      parameters: Object.fromEntries(
        Object.entries(parameters).map(([name, range]) => [context.symbolOf(name), readRule(subject, range, where)]),
      ),
    }),
  };
}

/** Returns the method of a theorem about a system in which the equations are replaced. */
function withEquations(
  context: CheckedTheorem,
  { method, parameters, claim: variant }: Pick<AblationSpec, 'method' | 'parameters' | 'claim'>,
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
  const { written, feature } = context.definition.system!;
  const changed = { ...written, method, ...(parameters && { parameters: { ...written.parameters, ...parameters } }) };
  const definition = normalizedNames(complete(changed, at, false, feature), at);
  const other = checkClaims(checkHypotheses(declareNames(definition, at)));
  // Reading the claims tells the system which quantities to compute.
  for (const own of other.claims) {
    for (const text of Object.keys(own.spec.mutants ?? {})) other.reader.readVariant({ text, where }, own);
    if (variant && own.name === claim.name) other.reader.readVariant({ text: variant, where }, own);
  }
  return { method: other.system!.fields.method, with: {} };
}

/** Returns the computation of a theorem about data in which some definitions are replaced. */
function withDefinitions(
  context: CheckedTheorem,
  changes: Readonly<Record<string, string>>,
  variant: string | undefined,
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
  const other = checkClaims(checkHypotheses(declareNames(definition, at)));
  // Reading the claims tells the computation which quantities to compute.
  for (const own of other.claims) {
    withAccuracy(other, own, own.spec, where);
    if (variant && own.name === claim.name) other.reader.readVariant({ text: variant, where }, own);
  }
  return other.data!.computation;
}
