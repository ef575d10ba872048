/**
 * Collects the results of the other passes in the form that the engines (testing, worst cases and proofs) run.
 *
 * The quantities in a claim are measured while a method is simulated, or are returned by a computation. A claim about
 * the long run of a method, such as its rate on a quadratic, is turned into a computation (`asymptotics.ts`).
 */

import { DefinitionError } from '../../common/errors.ts';
import { splitIndexSuffix } from '../../language/check/references.ts';
import { dimension } from '../../language/ir/dimension.ts';
import { freeSymbols, soleSymbol, symbolic } from '../../language/ir/formula.ts';
import type { Expr, Variable } from '../../language/ir/nodes.ts';
import { standardSymbols } from '../../language/ir/symbolTable.ts';
import { references } from '../../language/ir/traverse.ts';
import type { CaseInput } from '../definitions/caseSpec.ts';
import { averagedIn, type Claim, isConditional } from '../definitions/claim.ts';
import type { Measure } from '../definitions/measure.ts';
import { type BoundMethod, parameterFormula } from '../definitions/method.ts';
import { expectHypothesesInDomains } from '../definitions/parameterDomains.ts';
import type { Observer, Subject } from '../definitions/subject.ts';
import type { CheckedFormulas, ConstantFormulas, Theorem } from '../definitions/theorem.ts';
import { assumptions } from '../library/assumptions.ts';
import { gap } from '../library/measures/gaps.ts';
import { gradientNormSquared } from '../library/measures/gradients.ts';
import { type Requirement, textsOf } from '../problems/assumption.ts';
import { SHAPE_SYMBOLS } from '../problems/oracles/matrixShapes.ts';
import { type CheckedTheorem, type EngineClaims, isOfLongRun, variablesIn } from './claims/checkClaims.ts';
import { expectAveragedEstimates } from './claims/estimates.ts';
import type { Evidence } from './claims/evidence.ts';
import { readTestCase } from './claims/testCases.ts';
import { type Default, isHypothesis } from './fields/defaults.ts';
import { parameterNames, type Setting, testedHorizons } from './hypotheses/hypotheses.ts';
import { printReading } from './parts/reading.ts';
import { statementOfClaim, wholeStatement } from './parts/statement.ts';
import { recurrenceOf } from './runs/formulas.ts';
import { boundMethod } from './runs/method.ts';
import { unitsOfParameters } from './runs/units.ts';
import { parseHorizons } from './sorting/testRanges.ts';
import { longRunComputation, longRunSymbols } from './subjects/asymptotics.ts';
import { checkScalar, definingLines } from './subjects/subject.ts';

/**
 * The parameter has the type `string`, since the union of all keys of the bibliography is too large for an array
 * literal.
 */
const listSources = (source: string | readonly string[] = []): string[] => [source].flat();

export function assemble(
  context: CheckedTheorem,
  engineClaims: EngineClaims,
  { mutants, tight, ablations }: Evidence,
  defaults: readonly Default[],
): Theorem {
  const { claims, worstCaseClaims, asymptoticClaims } = engineClaims;
  const { spec, run, data, system, ownFunction, numbers } = context;
  const notation = run?.notation ?? system?.spec.notation;
  const claimsUpToConstants = asymptoticClaims
    .flatMap((stated) => [stated, ...stated.mutants.map(({ claim }) => claim)])
    .map(({ claim }) => claim);
  const proposals = numbers.proposals(context);
  const conditions = data?.parameterConditions ?? numbers.filterFormulas(proposals);
  const used = [...claims, ...worstCaseClaims, ...claimsUpToConstants, ...mutants, ...ablations].flatMap(variablesOf);
  const method = run && boundMethod(run, context.subject);
  if (method) expectHypothesesInDomains(method, context.rules, conditions, context.at('method'));
  const longRunMethod = used.some((variable) => isOfLongRun(context, variable)) ? method : undefined;
  const simulatedMethod = longRunMethod ? undefined : method;
  const computation = longRunMethod ? longRunComputation(longRunMethod, used) : (spec.computation ?? data?.computation);
  expectAveragedEstimates(claims, computation?.observe);
  const measures = measuresOf(context, used, simulatedMethod);
  // A sum or a product over the iterations is a measure, and may be the only formula with some constant.
  const measured = measures.flatMap(({ expression }) => (expression ? references(expression) : []));
  const isNonNegative = (symbol: string): boolean =>
    system?.isNonNegative(symbol) ?? measures.some((measure) => measure.symbol === symbol && !measure.signed);
  return {
    title: spec.title ?? spec.claim ?? 'without a title',
    summary: spec.summary,
    notes: spec.notes,
    setting: spec.setting,
    proofIdea: spec.proofIdea,
    sources: listSources(spec.source),
    tier: spec.tier,
    assumptions: context.assumptions,
    methodArguments: simulatedMethod?.with ?? {},
    ...(notation && { notation }),
    ...(spec.shape && { shape: spec.shape }),
    checked: checkedFormulas(context),
    parts: (claim) =>
      claim ? statementOfClaim(context, defaults, engineClaims, claim) : wholeStatement(context, defaults),
    reading: () => printReading(wholeStatement(context, defaults)),
    inferred: defaults.filter(isHypothesis).map(({ text }) => text),
    unused: [
      ...unusedAssumptions(
        context,
        [...used, ...measured.map(({ variable }) => variable)],
        conditions,
        simulatedMethod,
      ),
      ...spec.unusedSymbols,
    ],
    problem: ownFunction?.scenario,
    estimatedConstants: ownFunction && estimatedConstants(context),
    functions: context.functions,
    given: (ownFunction?.lines ?? data?.lines ?? []).map((line) => withHypothesis(context, line)),
    instance: computation?.shape as Theorem['instance'],
    precision: simulatedMethod ? 'any' : (computation?.precision ?? 'float64'),
    parameters: context.rules,
    ...(spec.testRanges && { testRanges: testRanges(context) }),
    ...horizonFields(context, (simulatedMethod ?? system) !== undefined, claims),
    symbols: {
      ...(method && inferParameterUnits(context, conditions)),
      ...unitsOf(
        context,
        used,
        conditions,
        measures,
        !longRunMethod && (computation ?? system) !== undefined,
        longRunMethod !== undefined,
      ),
    },
    symbolInfo: {
      ...(longRunMethod && longRunSymbols(used)),
      ...data?.symbolInfo,
      ...ownFunction?.symbolInfo,
      ...context.symbols,
    },
    definitions: definingLines(context.subject.definitions),
    parse: (text, extraSymbols = []) => parseScalar(context, text, extraSymbols),
    conditions,
    statement: context.numbers.statement,
    proposals,
    ...(spec.ofConstants?.length && { constantFormulas: constantFormulas(context, spec.ofConstants) }),
    measures,
    ...(system
      ? { kind: 'system', ...system.fields }
      : subjectOf(context, method, longRunMethod, computation?.observe)),
    claims: claims.map((claim) => ({
      ...claim,
      ...(notation && { notation }),
      ...(system && withSign(claim, isNonNegative)),
      nonNegative: isNonNegative(soleSymbol(claim.left) ?? '') && averagedIn(claim).length === 1,
    })),
    worstCaseClaims,
    asymptoticClaims,
    tight,
    mutants,
    ablations,
    experiment: spec.experiment,
    readCase: (input, where) => readTestCase(context, input as CaseInput, where),
  };
}

function subjectOf(
  { spec, data, at }: Setting,
  method: BoundMethod | undefined,
  iterated: BoundMethod | undefined,
  computation: Observer | undefined,
): Subject {
  if (method && !iterated) return { kind: spec.points ? 'lemma' : 'method', method: method.method, computation };
  if (!computation)
    throw new DefinitionError({
      where: at('method'),
      problem: 'the claims have no subject',
      advice: 'Give a method, data or a computation.',
    });
  return data ? { kind: 'data', computation, counts: data.counts } : { kind: 'computation', computation, iterated };
}

function variablesOf(claim: Partial<Pick<Claim, 'left' | 'right' | 'when' | 'scale' | 'quantifier'>>): Variable[] {
  const { left, right, when, scale, quantifier } = claim;
  const minimizedTerm = quantifier?.kind === 'in-expectation' ? quantifier.least?.term : undefined;
  const formulas = [left, right, when, scale, minimizedTerm].filter((formula) => formula !== undefined);
  return formulas.flatMap(variablesIn);
}

/** Marks an expectation of a quantity that may be negative. */
function withSign(
  { left, quantifier }: Pick<Claim, 'left' | 'quantifier'>,
  isNonNegative: (symbol: string) => boolean,
) {
  const isSigned = quantifier.kind === 'in-expectation' && !isNonNegative(soleSymbol(left) ?? '');
  return isSigned && { quantifier: { ...quantifier, isSigned: true as const } };
}

function horizonFields(
  setting: Setting,
  isIterated: boolean,
  claims: EngineClaims['claims'],
): Pick<Theorem, 'horizon' | 'horizonHypothesis' | 'hasIterations' | 'hasOpenHorizon'> {
  const { spec, system } = setting;
  const isAboutOneStep = system ? system.history !== undefined : claims.length > 0 && claims.every(isConditional);
  return {
    horizon: testedHorizons(setting, isAboutOneStep),
    ...(setting.hypotheses.T !== undefined && {
      horizonHypothesis: parseHorizons(setting.hypotheses.T, setting.at('parameters.T')),
    }),
    hasIterations: isIterated || (spec.parameters?.T ?? setting.hypotheses.T) !== undefined,
    hasOpenHorizon: isIterated && spec.parameters?.T === undefined,
  };
}

function parseScalar(setting: Setting, text: string, extraSymbols: readonly string[]): Expr {
  const { scope, prepare, formula } = setting.subject;
  const extended = scope.with(extraSymbols.map((name) => symbolic(name).variable));
  return formula(checkScalar({ scope: extended, prepare }, { text, where: 'formula' }));
}

function checkedFormulas(context: CheckedTheorem): CheckedFormulas {
  const { run, runs, reader, subject } = context;
  return {
    isClosedForm: context.data?.isClosedForm ?? false,
    expressionOf: (formula) => reader.sides.get(formula) ?? runs?.withoutFamilies.get(formula),
    abbreviated: (formula) =>
      (reader.sides.has(formula) && subject.abbreviated?.(reader.sides.get(formula)!)) || formula,
    methodParameter: (name) => run!.methodParameter(name),
    meaningOf: (measure) => run?.measures.meaningOf(measure),
    recurrenceOf: (measure) => run && recurrenceOf(run, measure),
    withFamilies: (expr) => runs?.withFamilies(expr) ?? expr,
    withConstants: (expr) => runs?.withConstants(expr) ?? expr,
    check: (node, variables = []) => subject.prepare(subject.scope.with(variables).check(node)),
  };
}

/**
 * Leaves out counts, such as the n of `finite-sum(n)`: a method uses them by drawing an index, and needs no formula.
 */
const constantsOtherThanCounts = ({ property, symbols }: Requirement): string[] =>
  symbols.filter((_, i) => !assumptions[property]?.constants?.[i]?.isCount);

/** Returns the assumptions whose constants occur in no formula. */
function unusedAssumptions(
  setting: Setting,
  inClaims: readonly Variable[],
  conditions: readonly Expr[],
  method: BoundMethod | undefined,
): string[] {
  if (!method) return [];
  const ranges = Object.values(setting.rules).flatMap((rule) => {
    if (rule.kind === 'formula') return [rule.formula];
    return rule.kind === 'range' ? [rule.low, rule.high] : [];
  });
  const formulas = [
    ...conditions,
    ...ranges,
    ...Object.keys(method.method.parameters).map((name) => parameterFormula(method, name)),
  ];
  const used = new Set([...inClaims.map(({ symbol }) => symbol), ...formulas.flatMap(freeSymbols)]);
  const unused = setting.assumes.filter(
    (need) => constantsOtherThanCounts(need).length > 0 && !need.symbols.some((symbol) => used.has(symbol)),
  );
  return textsOf(unused).map((text) => `the constant of ${text}`);
}

function constantFormulas(setting: Setting, names: readonly string[]): ConstantFormulas {
  const defined = names.filter((name) => setting.subject.definitions.names.includes(name));
  return {
    definitions: () => Object.fromEntries(defined.map((name) => [name, parseScalar(setting, name, [])])),
    conditions: setting.numbers.ofConstants.map(setting.subject.constantFormula),
  };
}

/**
 * Returns the constants that are estimated numerically for the theorem's own function. One that the theorem gives as
 * a number is left out, since it is only compared with its estimate.
 */
function estimatedConstants(setting: Setting): string[] {
  return setting.assumedConstants.filter(
    (name) => !setting.numbers.ofConstants.some((expr) => freeSymbols(expr).includes(name)),
  );
}

function testRanges(setting: Setting): Theorem['testRanges'] {
  return Object.fromEntries(
    Object.entries(setting.spec.testRanges ?? {}).map(([name, range]) => [
      name,
      { range: String(range), hypothesis: String(setting.hypotheses[name] ?? '1..inf') },
    ]),
  );
}

/** Replaces the test range by the hypothesis in a line about data, such as 'n in 1..4'. */
function withHypothesis(setting: Setting, line: string): string {
  const [name] =
    Object.entries(setting.spec.testRanges ?? {}).find(([key, range]) => line === `${key} in ${range}`) ?? [];
  return name === undefined ? line : `${name} in ${setting.hypotheses[name]}`;
}

function measuresOf(setting: Setting, used: readonly Variable[], method: BoundMethod | undefined): readonly Measure[] {
  const found = method ? setting.runs!.measuresOf(used) : (setting.spec.measures ?? []);
  // Parsing a unit throws if it is invalid.
  for (const measure of found) dimension(measure.dimension);
  // A claim about constants alone is still tested on runs.
  if (method && found.length === 0) return [setting.ownFunction ? gradientNormSquared : gap];
  return found;
}

/** Infers the units of the parameters from the method, the claims and the conditions. */
function inferParameterUnits({ runs, ownFunction, claims, rules }: CheckedTheorem, conditions: readonly Expr[]) {
  if (!runs || ownFunction) return undefined;
  const units = runs.units();
  const sides = claims.map(({ checked }) => ({
    left: runs.withFamilies(checked.left),
    right: runs.withFamilies(checked.right),
  }));
  return unitsOfParameters(units, sides, rules, conditions);
}

/**
 * Returns the units of the symbols that are not standard. The unit '1' is that of a dimensionless number.
 *
 * @param hasOwnQuantities - Whether a computation or a system of equations defines the quantities in the claims.
 */
function unitsOf(
  setting: Setting,
  used: readonly Variable[],
  conditions: readonly Expr[],
  measures: readonly Measure[],
  hasOwnQuantities: boolean,
  isLongRun: boolean,
): Record<string, string> {
  const units = new Map<string, string>();
  const symbols = used.map(({ symbol }) => symbol);
  if (hasOwnQuantities) {
    const undeclared = symbolsWithoutUnit(setting, [...symbols, ...parameterNames(setting)], measures);
    for (const name of [...undeclared, ...(setting.data?.sizes ?? [])]) units.set(name, '1');
  }
  if (setting.spec.shape) for (const name of SHAPE_SYMBOLS) units.set(name, '1');
  if (isLongRun) for (const [name, { unit = '1' }] of Object.entries(longRunSymbols(used))) units.set(name, unit);
  // A description without a unit keeps the unit that a formula or an assumption gives.
  const hasUnit = (name: string): boolean => isDefinedByFormula(setting, name) || setting.constants.includes(name);
  for (const [name, { unit }] of Object.entries(setting.symbols))
    if (unit !== undefined || !hasUnit(name)) units.set(name, unit ?? '1');
  // The user's own function maps numbers to a number, and the units of a system are not checked.
  if (setting.ownFunction || setting.system) {
    const allSymbols = [
      ...symbols,
      ...conditions.flatMap(freeSymbols),
      ...parameterNames(setting),
      ...setting.constants,
      ...measures.map(({ symbol }) => symbol),
    ];
    for (const name of allSymbols) units.set(name, '1');
  }
  return Object.fromEntries(units);
}

function isDefinedByFormula({ rules, data, definitions }: Setting, name: string): boolean {
  if (rules[name]?.kind === 'formula') return true;
  return !data && Object.hasOwn(definitions, name) && definitions[name].kind !== 'recurrence';
}

/** Returns the symbols that are neither standard nor declared with a unit. */
function symbolsWithoutUnit(setting: Setting, symbols: readonly string[], measures: readonly Measure[]): string[] {
  const units = Object.values(setting.symbols).flatMap(({ unit }) => unit ?? []);
  // A computation without a problem and without units is about dimensionless numbers, whatever they are called.
  const isDimensionless =
    !setting.spec.assumes &&
    (setting.data ? units.every((unit) => unit === '1') : setting.spec.computation && units.length === 0);
  const allowedNames = [
    ...Object.keys({ ...(isDimensionless ? {} : standardSymbols), ...setting.symbols }),
    ...setting.constants,
    ...measures.map(({ symbol }) => symbol),
  ];
  return [...new Set(symbols)].filter(
    (symbol) => !allowedNames.includes(symbol) && !allowedNames.includes(splitIndexSuffix(symbol)?.base ?? ''),
  );
}
