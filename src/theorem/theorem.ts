/**
 * Defines a theorem: checks its fields and formulas, and assembles what the engines (testing, performance estimation
 * and proofs) run. theoremSpec.ts describes the fields.
 */

import { BoundlabError, DefinitionError, formatValue } from '../common/errors.js';
import { didYouMean } from '../common/suggestions.js';
import { checkFields } from '../common/validateFields.js';
import { checkClaim } from '../language/check/claim.js';
import { FUNCTION_FIELDS } from '../language/check/objective.js';
import { DEFAULT_NOTATION } from '../language/check/prelude.js';
import { splitIndexSuffix } from '../language/check/references.js';
import { isSequence } from '../language/check/sequence.js';
import { conjunction, literal, variable } from '../language/ir/build.js';
import { dimension } from '../language/ir/dimension.js';
import { freeSymbols, leavesOf, operation, soleSymbol, symbolic } from '../language/ir/formula.js';
import type { Expr, Variable } from '../language/ir/nodes.js';
import { symbolFor, userName } from '../language/ir/symbols.js';
import { type SymbolInfo, standardSymbols, symbolInfoOf } from '../language/ir/symbolTable.js';
import { isOfRun } from '../language/ir/time.js';
import { formulaText } from '../language/print/formula.js';
import { TextPrinter } from '../language/print/text.js';
import { gap, gradientNormSquared } from '../library/measures/index.generated.js';
import { requirement } from '../problems/assumption.js';
import { type CaseInput, caseOf, isCaseSpec, on, type Values } from '../simulation/caseSpec.js';
import type { Measure } from '../simulation/measure.js';
import { type BoundMethod, parameterFormula } from '../simulation/method.js';
import { checkRule, ruleOf, splitList, typicalValues } from '../simulation/parameterRules.js';
import { parseStanding } from '../simulation/standing.js';
import {
  type Ablation,
  type AsymptoticClaim,
  averagedIn,
  type CheckedFormulas,
  type Claim,
  type ConstantFormulas,
  type DeclaredCase,
  type Mutant,
  type OtherReading,
  type ParameterRule,
  type Theorem,
  type WorstCaseClaim,
} from '../simulation/theorem.js';
import { asymptoticClaim } from './asymptoticClaims.js';
import { isConvergence, longRunExperiment, longRunSymbols, RATE, UNDECIDED, varianceOf } from './asymptotics.js';
import { type ClaimParts, ClaimReader, defined, type ReadClaim } from './claims.js';
import { complete } from './complete/complete.js';
import { compositeFunctions, convexFunctions } from './compositeFunctions.js';
import { OwnFunction } from './customFunction.js';
import { expectDeclarable, normalizedNames } from './declarations.js';
import { GivenData } from './givenData.js';
import { constantUnitsOf, namedAssumption } from './namedAssumptions.js';
import { NumericalHypotheses } from './numericalHypotheses.js';
import { namePlaceholders } from './placeholders.js';
import { readProof } from './proofFields.js';
import { reasonedLines } from './proofSketch.js';
import { type RunLimits, RunSubject } from './runSubject.js';
import { checkScalar, definingLines, experimentSubject, type FieldName, type TheoremSubject } from './subject.js';
import { DEFAULT_HORIZON, isPositive, parseHorizons, testedRules, withDefaultRanges } from './testRanges.js';
import type { CompleteSpec } from './theoremSpec.js';
import {
  type AblationSpec,
  CLAIM_FIELDS,
  type ClaimSpec,
  FALSE_CLAIM_FIELDS,
  type FalseClaimSpec,
  MUTANT_FIELDS,
  NOTATION_FIELDS,
  type Rules,
  type TestCases,
  THEOREM_FIELDS,
  type TheoremSpec,
  WITHOUT_FIELDS,
} from './theoremSpec.js';

/**
 * Defines a theorem: assumptions, a method, and one or more claims about its iterates.
 *
 * Parses and checks the definition but does not test it; use `check` for that.
 *
 * @param spec - The definition. Formulas may use the counter `k`, the horizon `T`, `D` = |x_0 - x*|,
 *   `Delta` = f(x_0) - f*, the parameters, and the constants named in `assumes`.
 * @throws {@link DefinitionError} if a field is unknown or has the wrong type.
 * @throws {@link FormulaError} if a formula has no meaning, or more than one.
 * @example
 * theorem({
 *   assumes: ['convex', 'smooth(L)', 'minimizer'],
 *   method: 'x+ = x - ∇f(x)/L',
 *   claim: 'gap <= L*D^2/(4*k + 2)',
 * });
 */
export function theorem<const P extends Rules = Record<never, never>, V = Record<never, never>>(
  spec: TheoremSpec<P, V>,
): Theorem {
  return define(spec as unknown as TheoremSpec<Rules>);
}

/** @param isVarying - Whether to read `η = 1/√t` as the sequence η_t. */
function define(input: TheoremSpec<Rules>, isVarying = false): Theorem {
  const title = (input as { title?: unknown } | undefined)?.title;
  const at = (field: string): string =>
    `${typeof title === 'string' ? `theorem "${title}"` : 'theorem'}${field && `, ${field}`}`;
  checkFields(input, THEOREM_FIELDS, at(''), 'the fields of a theorem');
  if (input.notation) checkFields(input.notation, NOTATION_FIELDS, at('notation'));
  for (const [name, claim] of Object.entries(input.claims ?? {}))
    checkFields(claim, CLAIM_FIELDS, at(`claims.${name}`));
  const normalized = normalizedNames(
    complete({ ...input, ...namePlaceholders(input.method, input.parameters) }, at, isVarying),
    at,
  );
  const result = new TheoremBuilder(normalized, at).build();
  const otherReadings = otherReadingsOf(input, normalized, result);
  const completed = otherReadings.length > 0 ? { ...result, otherReadings } : result;
  specs.set(completed, input);
  return completed;
}

/**
 * Returns the other interpretations of an ambiguous text: another index of the initial point, or a step size that
 * changes with the iteration.
 */
function otherReadingsOf(
  input: TheoremSpec<Rules>,
  { isFirstGuessed, tunedToHorizon = [] }: CompleteSpec,
  { notation = DEFAULT_NOTATION }: Theorem,
): OtherReading[] {
  const { iterate, counter, horizon, first } = notation;
  const ofStart = {
    theorem: () => define({ ...input, notation: { ...input.notation, first: first === 1 ? 0 : 1 } }),
    difference: `if the initial point is ${iterate}_${first}, but not if it is ${iterate}_${1 - first}`,
    advice: `add the line ${counter} >= 0 or ${counter} >= 1 to the method`,
  };
  const ofSteps = tunedToHorizon.slice(0, 1).map((name) => ({
    theorem: () => define(input, true),
    difference: `if ${name} is the same in all iterations, but not if it changes with ${counter}`,
    advice: `write ${name}_${counter} for a sequence, or use the horizon ${horizon} in the formula of a constant`,
  }));
  return [...(isFirstGuessed ? [ofStart] : []), ...ofSteps];
}

const specs = new WeakMap<Theorem, TheoremSpec<Rules>>();

/** Returns the definition that a theorem was made from, unless it was derived from another theorem. */
export const specOf = (defined: Theorem): TheoremSpec<Rules> | undefined => specs.get(defined);

/** `attainedAt` promises that this multiple of the bound is refuted. */
const ATTAINED = 0.999;

/** The number of members of a family of test cases that are tried. */
const FAMILY_SIZE = 5;

/** A claim with its name and its fields. */
interface NamedClaim extends ReadClaim {
  readonly name?: string;
  readonly where: string;
  readonly spec: ClaimSpec<Rules>;
}

type EngineClaim = Omit<Claim, 'nonNegative'>;

const variablesIn = (formula: Expr): Variable[] => leavesOf(formula).map((use) => use.variable);

const standardNames = (assumes: readonly string[] = []): string[] => assumes.map(namedAssumption);

const originalOf = (text: string, { left, is, right, when }: ClaimParts): Claim['original'] =>
  defined({ text, left, is, right, when });

function withTestedRanges(
  spec: CompleteSpec,
  hypotheses: Rules,
  given: Rules | undefined,
  at: FieldName,
): CompleteSpec {
  const testRanges = withDefaultRanges(hypotheses, given, (spec.method ?? spec.experiment) !== undefined);
  return { ...spec, parameters: testedRules(hypotheses, testRanges ?? {}, at), testRanges };
}

class TheoremBuilder {
  private readonly subject: TheoremSubject;
  private readonly runs?: RunSubject;
  private readonly data?: GivenData;
  private readonly ownFunction?: OwnFunction;
  private readonly reader: ClaimReader;
  private readonly symbols: Readonly<Record<string, SymbolInfo>>;
  /** The functions that `where` composes of others. */
  private readonly functions: Readonly<Record<string, Expr>>;
  /** The entries of `where` other than functions of the problem. */
  private readonly definitions: Readonly<Record<string, string>>;
  private readonly assumptions: readonly string[];
  /** The symbols of the constants in all assumptions that are written out. */
  private readonly assumedConstants: readonly string[];
  private readonly rules: Theorem['parameters'];
  /** The symbols that a test case can give values to, apart from the parameters. */
  private readonly constants: readonly string[];
  private readonly numbers: NumericalHypotheses;
  /** The theorem, with the ranges that tests draw from as its `parameters`. */
  private readonly spec: CompleteSpec;
  /** The wider ranges for which it is claimed. */
  private readonly hypotheses: Rules;

  constructor(
    private readonly definition: CompleteSpec,
    private readonly at: (field: string) => string,
  ) {
    const hypotheses = definition.parameters ?? {};
    const spec = withTestedRanges(definition, hypotheses, definition.testRanges, at);
    this.spec = spec;
    const { method, experiment, where = {}, parameters = {}, claims = {} } = spec;
    this.expectSubjectAndClaim();
    this.functions = compositeFunctions(where, standardNames(spec.assumes), at);
    const entries = Object.entries(where).filter(([name]) => !(name.split('(')[0] in this.functions));
    const isOfFunction = ([name]: [string, string]): boolean =>
      method !== undefined && (FUNCTION_FIELDS as readonly string[]).includes(name);
    this.definitions = Object.fromEntries(entries.filter((entry) => !isOfFunction(entry)));
    const fields = Object.fromEntries(entries.filter(isOfFunction));
    if (method && (fields['f(x)'] !== undefined || parameters.x0 !== undefined))
      this.ownFunction = new OwnFunction(
        {
          fields,
          where: Object.fromEntries(
            Object.entries(this.definitions).filter(([, text]) => !isSequence({ text, where: at('where') })),
          ),
          parameters,
          hypotheses,
          assumes: standardNames(spec.assumes),
        },
        at,
      );
    const allAssumed = [spec, ...Object.values(claims), ...Object.values(spec.falseClaims ?? {})].flatMap((one) =>
      typeof one === 'string' ? [] : standardNames(one.assumes),
    );
    this.assumedConstants = allAssumed.flatMap((one) => requirement(one).symbols);
    this.symbols = Object.fromEntries(
      Object.entries(spec.symbols ?? {}).map(([name, text]) => [this.symbolOf(name), symbolInfoOf(text)]),
    );
    if (method) this.runs = this.runSubject(allAssumed);
    else if (!experiment) this.data = new GivenData({ parameters, where: this.definitions }, at);
    this.subject =
      this.runs ?? this.data ?? experimentSubject(this.definitions, Object.keys(parameters), this.assumedConstants, at);
    this.assumptions = [...new Set([...standardNames(spec.assumes), ...(this.runs?.impliedAssumptions ?? [])])];
    const assumedConstants = [...this.assumptions, ...allAssumed].flatMap((one) => requirement(one).symbols);
    expectDeclarable(
      { ...spec, where: this.definitions },
      [...this.assumptions, ...allAssumed],
      this.ownFunction !== undefined,
      at,
    );
    this.constants = [...(this.data?.names ?? this.ownFunction?.constants ?? ['D', 'Delta']), ...assumedConstants];
    const ofInstance = this.ownFunction ? [...this.ownFunction.instanceNames, 'x0', 'd'] : [];
    const numbers = new NumericalHypotheses(definition, {
      subject: this.subject,
      runs: this.runs,
      data: this.data,
      ofInstance: this.data?.names ?? ofInstance,
      constants: assumedConstants,
      symbolOf: (name) => this.symbolOf(name),
      at,
    });
    this.numbers = numbers;
    this.hypotheses = numbers.ranges;
    this.spec = withTestedRanges(definition, numbers.ranges, numbers.testRanges, at);
    const tested = this.spec.parameters!;
    this.data?.restrict(tested, this.hypotheses, numbers.filtersByText());
    this.ownFunction?.restrict(tested, this.hypotheses);
    if (this.runs) this.runs.limits = this.runLimits();
    const sampledRanges = Object.entries(this.data?.rules ?? tested).filter(
      ([name]) => name !== 'T' && !ofInstance.includes(name),
    );
    this.rules = Object.fromEntries(
      sampledRanges.map(([name, range]) => [this.symbolOf(name), this.parameterRule(name, range)]),
    );
    this.reader = new ClaimReader(
      this.subject,
      (use) => this.runs !== undefined && isOfRun(use),
      (parts) => this.decidable(parts),
      conjunction(numbers.ofClaims),
    );
  }

  build(): Theorem {
    const { spec, runs, data, ownFunction } = this;
    const all = this.readClaims();
    const claims = all.filter(({ checked }) => checked.sense.kind !== 'worstCase' && !checked.asymptotic);
    const worstCaseClaims = all
      .filter(({ checked }) => checked.sense.kind === 'worstCase')
      .map((claim) => this.worstCaseClaim(claim));
    const asymptoticClaims = all
      .filter(({ checked }) => checked.asymptotic)
      .map((claim) => this.asymptoticClaim(claim));
    const withoutConstants = asymptoticClaims
      .flatMap((one) => [one, ...one.mutants.map(({ claim }) => claim)])
      .map(({ claim }) => claim);
    const engineClaims = [...claims.map((claim) => this.engineClaim(claim)), ...this.falseClaims()];
    const { mutants, tight, ablations } = this.allEvidence(claims);
    const proposals = this.numbers.proposals();
    const conditions = data?.parameterConditions ?? this.numbers.filterFormulas();
    const used = [...engineClaims, ...worstCaseClaims, ...withoutConstants, ...mutants, ...ablations].flatMap((one) =>
      [
        one.left,
        one.right,
        'when' in one ? one.when : undefined,
        'scale' in one ? one.scale : undefined,
        'quantifier' in one && one.quantifier?.kind === 'in-expectation' ? one.quantifier.least?.term : undefined,
      ].flatMap((formula) => (formula ? variablesIn(formula) : [])),
    );
    const tuned = runs?.tuned;
    const longRun = used.some((one) => this.isOfLongRun(one)) ? tuned : undefined;
    const iterated = longRun ? undefined : tuned;
    const observed = longRun ? longRunExperiment(longRun, used) : (spec.experiment ?? data?.experiment);
    const measures = this.measures(used, iterated);
    const nonNegative = new Set(measures.filter(({ signed }) => !signed).map(({ symbol }) => symbol));
    return {
      title: spec.title ?? spec.claim ?? 'without a title',
      summary: spec.summary,
      notes: spec.notes,
      sources: [spec.source ?? []].flat(),
      tier: spec.tier,
      informativeFrom: spec.informativeFrom && this.testCase(spec.informativeFrom, this.at('informativeFrom')),
      assumptions: this.assumptions,
      ...(iterated ?? { with: {} }),
      ...(longRun && { iterated: longRun }),
      ...(runs && { notation: runs.notation }),
      checked: this.checkedFormulas(),
      reading: () => this.reading(all),
      inferred: spec.inferred,
      unused: iterated && this.unusedAssumptions(used, conditions, iterated),
      problem: ownFunction?.scenario,
      estimatedConstants: ownFunction && this.estimatedConstants(),
      functions: this.functions,
      given: (ownFunction?.lines ?? data?.lines ?? []).map((line) => this.withHypothesis(line)),
      observe: observed?.observe,
      instance: observed?.shape as Theorem['instance'],
      counts: data?.counts,
      precision: iterated ? 'any' : (observed?.precision ?? 'float64'),
      parameters: this.rules,
      ...(spec.testRanges && { testRanges: this.testRanges() }),
      ...this.horizonFields(iterated !== undefined),
      symbols: {
        ...(iterated &&
          runs?.unitsOfParameters(
            all.map(({ checked }) => checked),
            this.rules,
            conditions,
          )),
        ...this.units(used, conditions, measures, observed !== undefined, longRun !== undefined),
      },
      symbolInfo: {
        ...(longRun && longRunSymbols(used)),
        ...data?.symbolInfo,
        ...ownFunction?.symbolInfo,
        ...this.symbols,
      },
      definitions: definingLines(this.subject.definitions),
      parse: (text, extraSymbols = []) => this.parse(text, extraSymbols),
      where: conditions,
      ...(spec.points && { isLemma: true as const }),
      statement: this.numbers.statement,
      proposals,
      ...(spec.ofConstants?.length && { constantFormulas: this.constantFormulas(spec.ofConstants) }),
      measures,
      claims: engineClaims.map((claim) => ({
        ...claim,
        ...(runs && { notation: runs.notation }),
        nonNegative: nonNegative.has(soleSymbol(claim.left) ?? '') && averagedIn(claim).length === 1,
      })),
      worstCaseClaims,
      asymptoticClaims,
      tight,
      mutants,
      ablations,
      demo: spec.demo,
    };
  }

  private horizonFields(
    isIterated: boolean,
  ): Pick<Theorem, 'horizon' | 'horizonHypothesis' | 'steps' | 'hasOpenHorizon'> {
    const { spec } = this;
    return {
      horizon: this.horizon(),
      ...(this.hypotheses.T !== undefined && {
        horizonHypothesis: parseHorizons(this.hypotheses.T, this.at('parameters.T')),
      }),
      steps: isIterated || (spec.parameters?.T ?? this.hypotheses.T) !== undefined,
      hasOpenHorizon: isIterated && spec.parameters?.T === undefined,
    };
  }

  /** Collects the mutants, the named test cases and the ablations of all claims. */
  private allEvidence(claims: readonly NamedClaim[]): {
    mutants: Mutant[];
    tight: DeclaredCase[];
    ablations: Ablation[];
  } {
    const { spec } = this;
    const evidence = claims.map((claim, index) => this.evidenceOf(claim, index));
    // With several claims, the theorem's own `attainedAt` is about any one of them.
    const shared = spec.claims
      ? this.tightMutants(spec.attainedAt, ATTAINED, this.at('attainedAt'), { anyClaim: true })
      : [];
    const mutants = [...evidence.flatMap((one) => one.mutants), ...shared];
    const tight = [
      ...evidence.flatMap((one) => one.tight),
      ...shared.map(({ on }) => on as DeclaredCase),
      ...this.declaredCases(spec.examples, this.at('examples')),
    ];
    const ablations = [
      ...claims.flatMap((claim, index) => this.ablations(claim, claim.spec, claim.where, tight, { claim: index })),
      ...(spec.claims && claims.length > 0
        ? this.ablations(claims[0], spec, this.at(''), tight, { anyClaim: true })
        : []),
    ];
    return { mutants, tight, ablations };
  }

  /** Returns the key of a name in the engines' tables, where a declared name must not hide a built-in one. */
  private symbolOf(name: string): string {
    const { method, parameters = {} } = this.spec;
    const isParameter = method !== undefined && !this.ownFunction && Object.hasOwn(parameters, name);
    const isSequenceName =
      method !== undefined &&
      Object.hasOwn(this.definitions, name) &&
      isSequence({ text: this.definitions[name], where: this.at('where') });
    return isParameter || isSequenceName || this.assumedConstants.includes(symbolFor(name)) ? symbolFor(name) : name;
  }

  private parse(text: string, extraSymbols: readonly string[]): Expr {
    const { scope, prepare, formula } = this.subject;
    const extended = scope.with(extraSymbols.map((name) => symbolic(name).variable));
    return formula(checkScalar({ scope: extended, prepare }, { text, where: 'formula' }));
  }

  private checkedFormulas(): CheckedFormulas {
    const { runs, reader, subject } = this;
    return {
      isAboutData: this.data !== undefined,
      isClosedForm: this.data?.isClosedForm ?? false,
      expressionOf: (formula) => reader.sides.get(formula) ?? runs?.withoutFamilies.get(formula),
      abbreviated: (formula) =>
        (reader.sides.has(formula) && subject.abbreviated?.(reader.sides.get(formula)!)) || formula,
      methodParameter: (name) => runs!.methodParameter(name),
      meaningOf: (measure) => runs?.meaningOf(measure),
      recurrenceOf: (measure) => runs?.recurrenceOf(measure),
      withFamilies: (expr) => runs?.withFamilies(expr) ?? expr,
      withConstants: (expr) => runs?.withConstants(expr) ?? expr,
      check: (node, variables = []) => subject.prepare(subject.scope.with(variables).check(node)),
    };
  }

  /** Returns the method, the hypotheses, the definitions and the claims, as they were understood. */
  private reading(claims: readonly NamedClaim[]): string[] {
    const { runs, spec } = this;
    const { points, stated = [], ofConstants = [] } = spec;
    const hidden = [...ofConstants, ...this.freeSequences];
    const { lines, printer } = runs?.describeMethod(hidden) ?? {
      lines: [],
      printer: new TextPrinter(DEFAULT_NOTATION),
    };
    const { counter, first, horizon } = runs?.notation ?? DEFAULT_NOTATION;
    const method = lines.length > 0 ? [`${lines.join('; ')}, for ${counter} = ${first}, ${first + 1}, ...`] : [];
    const ranges = Object.entries(this.numbers.declared).flatMap(([name, range]) =>
      name === 'T' && points
        ? []
        : `${name === 'T' ? horizon : name} ${this.rules[name]?.kind === 'formula' ? '=' : 'in'} ${range}`,
    );
    const hypotheses = [...stated, ...ranges, ...this.numbers.describe(printer)];
    const assuming = hypotheses.length > 0 ? [`assuming ${hypotheses.join(', ')}`] : [];
    if (!runs) return [...assuming, ...claims.map(({ checked }) => printer.claim(checked))];
    const named = claims.map((claim) => {
      const checked = checkClaim({ text: claim.spec.claim, where: claim.where }, runs.scope, runs.prepareForReading);
      return { ...checked, when: claim.checked.when };
    });
    const definitions = runs.describeDefinitions(
      named.flatMap(({ left, right }) => [left, right]),
      hidden,
      printer,
    );
    definitions.unshift(...(this.ownFunction?.describe() ?? []));
    return [
      ...(points ? [`for all ${points.join(', ')}`] : method),
      ...assuming,
      ...(definitions.length > 0 ? [`where ${definitions.join('; ')}`] : []),
      ...named.map((claim) => printer.claim(claim)),
    ];
  }

  /** Returns the assumptions whose constants occur in no formula. */
  private unusedAssumptions(inClaims: readonly Variable[], conditions: readonly Expr[], method: BoundMethod): string[] {
    const ranges = Object.values(this.rules).flatMap((rule) =>
      rule.kind === 'formula' ? rule.formula : rule.kind === 'range' ? [rule.low, rule.high] : [],
    );
    const formulas = [
      ...conditions,
      ...ranges,
      ...Object.keys(method.method.parameters).map((name) => parameterFormula(method, name)),
    ];
    const used = new Set([...inClaims.map(({ symbol }) => symbol), ...formulas.flatMap(freeSymbols)]);
    return standardNames(this.spec.assumes).filter((one) => {
      const { symbols } = requirement(one);
      return symbols.length > 0 && !symbols.some((symbol) => used.has(symbol));
    });
  }

  private constantFormulas(names: readonly string[]): ConstantFormulas {
    const defined = names.filter((name) => this.subject.definitions.names.includes(name));
    return {
      definitions: () => Object.fromEntries(defined.map((name) => [name, this.parse(name, [])])),
      conditions: this.numbers.ofConstants.map(this.subject.constantFormula),
    };
  }

  /**
   * Returns the constants that are estimated numerically for the theorem's own function. One that the theorem gives as
   * a number is left out, since it is only compared with its estimate.
   */
  private estimatedConstants(): string[] {
    return this.assumedConstants.filter(
      (name) => !this.numbers.ofConstants.some((expr) => freeSymbols(expr).includes(name)),
    );
  }

  private expectSubjectAndClaim(): void {
    const { claim, claims, falseClaims, method, experiment } = this.spec;
    const reject = (field: string, problem: string, advice: string): never => {
      throw new DefinitionError({ where: this.at(field), problem, advice });
    };
    if (claim !== undefined && claims !== undefined)
      reject('claims', 'the theorem has both `claim` and `claims`', 'Give the one claim a name among the others.');
    if (claim === undefined && Object.keys({ ...claims, ...falseClaims }).length === 0)
      reject('', 'the theorem has no claim', "Write claim: 'gap <= ...'.");
    if (method && experiment) reject('', 'the theorem has both a method and an experiment', 'Remove one of them.');
  }

  private runSubject(assumed: readonly string[]): RunSubject {
    const { spec } = this;
    const requirements = assumed.map(requirement);
    const isComposite = requirements.some(({ property }) => property === 'composite' || property === 'splittable');
    return new RunSubject(
      {
        method: spec.method!,
        notation: spec.notation,
        problem: { hasNoise: spec.hasNoise, isOnline: spec.isOnline, points: spec.points },
        freeSequences: this.freeSequences,
        constantUnits: Object.fromEntries(requirements.flatMap(constantUnitsOf)),
        parameters: Object.keys(spec.parameters ?? {}),
        where: this.definitions,
        constants: requirements.flatMap(({ symbols }) => symbols),
        functions: [...new Set([...requirements.map(({ target }) => target), ...Object.keys(this.functions)])].filter(
          (name) => !['', 'each', 'set', 'f'].includes(name),
        ),
        symbols: this.symbols,
        measures: spec.measures,
        ownFunction: this.ownFunction,
        isComposite,
        hasRegularizer: isComposite || requirements.some(({ property }) => property === 'proximable'),
      },
      this.at,
    );
  }

  private get freeSequences(): string[] {
    return (this.definition.freeSymbols ?? []).filter(({ isSequence }) => isSequence).map(({ name }) => name);
  }

  private runLimits(): RunLimits {
    const { spec } = this;
    const own = standardNames(spec.assumes);
    const positive = new Set([
      ...own.flatMap((one) => requirement(one).symbols).map(userName),
      ...Object.keys(this.hypotheses).filter(
        (name) => name !== 'T' && isPositive(this.hypotheses[name], this.at(`parameters.${name}`)),
      ),
    ]);
    const [least, most] = parseHorizons(this.hypotheses.T ?? '1..inf', this.at('parameters.T'));
    return {
      hasFixedHorizon: least > 1 || most < Infinity || this.numbers.usesHorizon,
      leastHorizon: least,
      signs: { convex: convexFunctions(own, this.functions, positive), positive },
      families: this.numbers.families,
    };
  }

  private constantFormula(text: string, where: string, subject = this.subject): Expr {
    return subject.constantFormula(checkScalar(subject, { text, where }));
  }

  private print(formula: Expr): string {
    return formulaText(formula, this.runs?.notation);
  }

  private readRule(range: string | number, where: string, subject = this.subject): ParameterRule {
    return checkRule(ruleOf(range, where), (text) => this.constantFormula(text, where, subject));
  }

  private parameterRule(name: string, range: string | number): ParameterRule {
    const rule = this.readRule(range, this.at(`parameters.${name}`));
    return this.spec.testRanges?.[name] === undefined
      ? rule
      : { ...rule, hypothesis: this.readRule(this.hypotheses[name], this.at(`parameters.${name}`)) };
  }

  private get parameterNames(): string[] {
    return [...Object.keys(this.rules), 'T'];
  }

  private horizon(): [number, number] {
    const [low, high] = parseHorizons(
      this.spec.parameters?.T ?? this.hypotheses.T ?? '1..inf',
      this.at('parameters.T'),
    );
    return [low, Number.isFinite(high) ? high : Math.max(DEFAULT_HORIZON, 2 * low)];
  }

  private testRanges(): Theorem['testRanges'] {
    return Object.fromEntries(
      Object.entries(this.spec.testRanges ?? {}).map(([name, range]) => [
        name,
        { range: String(range), hypothesis: String(this.hypotheses[name] ?? '1..inf') },
      ]),
    );
  }

  /** Replaces the test range by the hypothesis in a line about data, such as 'n in 1..4'. */
  private withHypothesis(line: string): string {
    const [name] =
      Object.entries(this.spec.testRanges ?? {}).find(([key, range]) => line === `${key} in ${range}`) ?? [];
    return name === undefined ? line : `${name} in ${this.hypotheses[name]}`;
  }

  /** Tests whether a variable is about the behavior of the method in the long run, such as its rate on a quadratic. */
  private isOfLongRun(of: Variable): boolean {
    const isRate = of.symbol === RATE && !(RATE in { ...this.spec.parameters, ...this.definitions });
    return this.runs !== undefined && (isConvergence(of) || varianceOf(of) !== undefined || isRate);
  }

  /** A criterion for convergence is not tested at its threshold, where rounding decides. */
  private decidable({ left, is, right }: ClaimParts): Expr | undefined {
    const isCriterion = is === '<=>' && [left, right].flatMap(variablesIn).some((one) => this.isOfLongRun(one));
    return isCriterion
      ? operation('>', operation('abs', operation('subtract', symbolic(RATE), 1)), UNDECIDED)
      : undefined;
  }

  private readClaims(): NamedClaim[] {
    const { spec } = this;
    const input =
      spec.claim === undefined ? Object.entries(spec.claims ?? {}) : [[undefined, spec as ClaimSpec<Rules>] as const];
    return input.map(([name, claim]) => {
      const where = this.at(name === undefined ? 'claim' : `claims.${name}`);
      if (typeof claim.claim !== 'string')
        throw new DefinitionError({
          where,
          expected: "a claim such as 'gap <= ...'",
          received: formatValue(claim.claim),
        });
      const read = this.reader.read({ text: claim.claim, where });
      // The theorem's `scale` applies to each equality that has none of its own.
      return { ...read, name, where, spec: { ...(read.parts.is === '=' && { scale: spec.scale }), ...claim } };
    });
  }

  private worstCaseClaim({ name, where, spec, checked, parts: { left, is, right } }: NamedClaim): WorstCaseClaim {
    const best = checked.sense.kind === 'worstCase' ? checked.sense.tuned : undefined;
    const mutants = Object.entries(spec.mutants ?? {}).map(([text, reason]) => {
      if (typeof reason !== 'string')
        throw new DefinitionError({
          where: `${where}.mutants`,
          expected: 'a reason in words',
          received: formatValue(reason),
        });
      return { right: this.constantFormula(text, `${where}.mutants`), why: reason };
    });
    const text = `${best ? `min[${best}] ` : ''}sup[${this.print(left)}] ${is} ${this.print(right)}`;
    return {
      text,
      best,
      left,
      is,
      right,
      name,
      summary: spec.summary,
      standing: spec.standing && parseStanding(spec.standing),
      mutants,
    };
  }

  private asymptoticClaim({ name, where, spec, checked }: NamedClaim): AsymptoticClaim {
    if (!this.runs)
      throw new DefinitionError({
        where,
        problem: 'asymptotic notation can be checked only in a theorem about a method',
        advice: 'Write the constant.',
      });
    const assumes = name === undefined ? [] : standardNames(spec.assumes);
    return asymptoticClaim(checked, spec, { reader: this.reader, assumes, where });
  }

  private engineClaim(claim: NamedClaim): EngineClaim {
    const { name, where, spec } = claim;
    // The summary and the assumptions of a single claim are those of the theorem.
    const own =
      name === undefined ? { assumes: [] } : { name, summary: spec.summary, assumes: standardNames(spec.assumes) };
    const assumed = [...this.assumptions, ...own.assumes].map((one) => requirement(one).property);
    return defined({
      ...this.withAccuracy(claim, spec, where),
      ...own,
      original: claim.isSwapped ? undefined : originalOf(spec.claim, claim.parts),
      expected: 'holds' as const,
      standing: spec.standing && parseStanding(spec.standing),
      proof: spec.proof && readProof(spec.proof, `${where}.proof`),
      proofSketch: spec.proofSketch && reasonedLines(spec.proofSketch, assumed, `${where}.proofSketch`),
    });
  }

  private falseClaims(): EngineClaim[] {
    return Object.entries(this.spec.falseClaims ?? {}).map(([text, one]) => {
      const where = this.at(`falseClaims["${text}"]`);
      const spec: FalseClaimSpec = typeof one === 'string' ? { source: one } : one;
      checkFields(spec, FALSE_CLAIM_FIELDS, where);
      if (!spec.source)
        throw new DefinitionError({ where, problem: 'the false claim has no source', advice: 'Say who published it.' });
      const claim = this.reader.read({ text, where });
      if (claim.checked.asymptotic)
        throw new DefinitionError({
          where,
          problem: 'a known false claim needs a counterexample, which an unspecified constant rules out',
          advice: 'List it under the `mutants` of an asymptotic claim.',
        });
      return {
        ...this.withAccuracy(claim, spec, where),
        original: claim.isSwapped ? undefined : originalOf(text, claim.parts),
        assumes: standardNames(spec.assumes),
        expected: 'violated',
        summary: spec.source.startsWith('folklore') ? spec.source : `published: ${spec.source}`,
      };
    });
  }

  /** Returns the parts of a claim, with the fields that say how it is compared. */
  private withAccuracy(
    claim: ReadClaim,
    spec: Omit<FalseClaimSpec, 'source'>,
    where: string,
  ): ClaimParts & Pick<EngineClaim, 'scale' | 'tolerance'> {
    const { samplingBound, tolerance, finiteHorizonClaim } = spec;
    const { parts } = claim;
    const sampled = samplingBound
      ? this.reader.withSamplingBound(parts.quantifier, { text: samplingBound, where: `${where}.samplingBound` }, claim)
      : parts.quantifier;
    const quantifier =
      finiteHorizonClaim && sampled.kind === 'with-probability'
        ? ({ kind: 'almost-surely', delta: sampled.delta, surrogate: finiteHorizonClaim } as const)
        : sampled;
    if (tolerance !== undefined && parts.is !== '=')
      throw new DefinitionError({
        where: `${where}.tolerance`,
        problem: 'only an equality or a limit can have a tolerance',
        advice: 'An inequality is tested as it is definition: put the room that it needs into its bound.',
      });
    const scale = this.reader.scale(
      claim,
      spec.scale === undefined ? undefined : { text: spec.scale, where: `${where}.scale` },
    );
    return defined({ ...parts, quantifier, scale, tolerance });
  }

  private testCase(input: CaseInput, where: string): DeclaredCase {
    const [least, most] = this.horizon();
    const given = this.spec.parameters?.T !== undefined && least === most ? on({ T: most }, input) : on(input);
    const named = this.ownFunction?.withInstance(given, where) ?? this.data?.withInstance(given) ?? given;
    const values = Object.entries(named.values).map(([name, value]) => [this.symbolOf(name), value] as const);
    const completeCase = { ...named, values: Object.fromEntries(values) };
    const allowedNames = [
      ...new Set([...this.parameterNames, ...(this.ownFunction?.instanceNames ?? []), ...this.constants]),
    ];
    const unknown = Object.keys(completeCase.values).find((name) => !allowedNames.includes(name));
    if (unknown !== undefined)
      throw new DefinitionError({
        where,
        problem: `the test case sets "${unknown}", which the theorem does not have`,
        advice: didYouMean(unknown, allowedNames).trim() || `It has ${allowedNames.join(', ')}.`,
      });
    return caseOf(completeCase, this.parameterNames);
  }

  /**
   * Converts test cases. If they are given as a function of the parameters, that is called with a few values from all
   * over their ranges.
   */
  private declaredCases(input: TestCases<Rules> | undefined, where: string): DeclaredCase[] {
    if (input === undefined) return [];
    if (typeof input !== 'function' || isCaseSpec(input) || 'scenario' in input)
      return [input].flat().map((one) => this.testCase(one as CaseInput, where));
    const ranges = Object.entries({
      ...this.rules,
      T: checkRule(ruleOf(this.spec.parameters?.T ?? this.horizon().join('..'), where)),
    });
    const samples = ranges
      .map(([symbol, rule]) => [userName(symbol), typicalValues(rule)] as const)
      .filter(([, values]) => values.length > 0);
    return Array.from({ length: FAMILY_SIZE }, (_, i) => {
      const values: Values = Object.fromEntries(samples.map(([name, all]) => [name, all[i % all.length]]));
      return this.testCase(on(values, input(values as never)), where);
    });
  }

  /** Returns the mutants that multiply the bound by a factor, each with the test case that must refute it. */
  private tightMutants(
    input: TestCases<Rules> | undefined,
    factor: number,
    where: string,
    target: Partial<Mutant>,
  ): Mutant[] {
    const why =
      factor === ATTAINED
        ? 'the bound is attained on a test case'
        : `measured/bound is at least ${factor} on a test case`;
    return this.declaredCases(input, where).map((on) => ({ ...target, factor, on, why }));
  }

  private evidenceOf(claim: NamedClaim, index: number): { mutants: Mutant[]; tight: DeclaredCase[] } {
    const { where, spec } = claim;
    const nearlyTight = Object.entries(spec.tightness ?? {}).flatMap(([ratio, input]) => {
      if (!(Number(ratio) > 0 && Number(ratio) < 1))
        throw new DefinitionError({
          where: `${where}.tightness`,
          problem: `the ratio ${ratio} is not between 0 and 1`,
          advice: 'For the ratio 1 use `attainedAt`.',
        });
      return this.tightMutants(input, Number(ratio), `${where}.tightness`, { claim: index });
    });
    const tight = [
      ...this.tightMutants(spec.attainedAt, ATTAINED, `${where}.attainedAt`, { claim: index }),
      ...nearlyTight,
    ];
    const input = Object.entries(spec.mutants ?? {}).map(([text, one]): Mutant => {
      if (typeof one !== 'string') checkFields(one, MUTANT_FIELDS, `${where}.mutants`);
      const { reason, counterexample } = typeof one === 'string' ? { reason: one, counterexample: undefined } : one;
      const changes = defined(this.reader.variant({ text, where: `${where}.mutants` }, claim));
      return {
        ...changes,
        claim: index,
        why: reason,
        ...(counterexample && { on: this.testCase(counterexample, `${where}.mutants`) }),
      };
    });
    // An equality has no smaller bound to refute.
    const isBound = claim.parts.is === '<=' || claim.parts.is === '>=';
    return { tight: tight.map(({ on }) => on as DeclaredCase), mutants: [...(isBound ? tight : []), ...input] };
  }

  /** @param tight - The theorem's test cases. One of them must refute an ablation that has no counterexample of its own. */
  private ablations(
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
        const changes = this.changesOf(spec, claim, where);
        if (!spec.counterexample && (Object.keys(changes).length === 0 || tight.length === 0))
          throw new DefinitionError({
            where,
            problem: 'the ablation has no test case on which the claim fails',
            advice: 'Write counterexample: on(...).',
          });
        const relaxed =
          this.data?.claimConditions.has(drops) &&
          this.reader.convert(claim.checked, this.data.claimFormulas(claim.checked, drops));
        return {
          ...target,
          drops: this.droppedText(drops),
          droppedConditions: this.conditionsIn(drops),
          why: spec.reason,
          on: spec.counterexample ? this.testCase(spec.counterexample, where) : tight,
          ...(relaxed && { when: relaxed.parts.when ?? literal(1) }),
          ...(spec.claim && defined(this.reader.variant({ text: spec.claim, where }, claim))),
          ...changes,
        };
      }),
    );
  }

  /** Parses the conditions in a list of dropped hypotheses. The other items are names, or describe a change in words. */
  private conditionsIn(drops: string): Expr[] {
    if (!this.spec.when?.length && !this.spec.conditions?.length) return [];
    return splitList(drops).flatMap((text) => {
      try {
        return this.constantFormula(text, this.at('without'));
      } catch (error) {
        if (error instanceof BoundlabError) return [];
        throw error;
      }
    });
  }

  /** Prints a dropped condition like the theorem's other formulas. */
  private droppedText(drops: string): string {
    const isCondition = [this.spec.when ?? []].flat().includes(drops) && !this.data;
    return isCondition ? this.print(this.constantFormula(drops, this.at('when'))) : drops;
  }

  /** Returns what an ablation changes in the method, the experiment or the parameters. */
  private changesOf(
    { method, variant, where: definitions, experiment, parameters, claim: text }: AblationSpec,
    claim: NamedClaim,
    where: string,
  ): Partial<Ablation> {
    const used = [claim.parts.left, claim.parts.right].flatMap(variablesIn);
    const added = Object.keys(parameters ?? {}).filter((name) => !this.parameterNames.includes(this.symbolOf(name)));
    const tuned = method && this.runs?.tune(method, added);
    const other = variant
      ? this.spec.experiment?.but(variant as never)
      : definitions
        ? this.withDefinitions(definitions, text, claim, where)
        : experiment;
    const subject = {
      ...this.subject,
      scope: this.subject.scope.with(added.map((name) => variable(name, 'parameter'))),
      prepare: this.subject.prepare,
      constantFormula: this.subject.constantFormula,
    };
    return {
      ...(tuned &&
        (used.some((one) => this.isOfLongRun(one)) ? { observe: longRunExperiment(tuned, used).observe } : tuned)),
      ...(other && { observe: other.observe }),
      ...(parameters && {
        parameters: Object.fromEntries(
          Object.entries(parameters).map(([name, range]) => [
            this.symbolOf(name),
            this.readRule(range, where, subject),
          ]),
        ),
      }),
    };
  }

  /** Returns the experiment of a theorem about data in which some definitions are replaced. */
  private withDefinitions(
    changes: Readonly<Record<string, string>>,
    variant: string | undefined,
    claim: NamedClaim,
    where: string,
  ) {
    if (!this.data)
      throw new DefinitionError({
        where: `${where}.where`,
        problem: 'only a theorem about data can change its definitions',
        advice: 'Change its method or its parameters.',
      });
    const other = new TheoremBuilder(
      { ...this.definition, where: { ...this.definition.where, ...changes } },
      (field) => `${where}.${field}`,
    );
    // Reading the claims tells the experiment which quantities to compute.
    for (const own of other.readClaims()) {
      other.withAccuracy(own, own.spec, where);
      if (variant && own.name === claim.name) other.reader.variant({ text: variant, where }, own);
    }
    return other.data!.experiment;
  }

  private measures(used: readonly Variable[], method: BoundMethod | undefined): readonly Measure[] {
    const found = method ? this.runs!.measuresOf(used) : (this.spec.measures ?? []);
    for (const measure of found) dimension(measure.dimension);
    // A claim about constants alone is still tested on runs.
    return method && found.length === 0 ? [this.ownFunction ? gradientNormSquared : gap] : found;
  }

  /** Returns the units of the symbols that are not standard. */
  private units(
    used: readonly Variable[],
    conditions: readonly Expr[],
    measures: readonly Measure[],
    isObserved: boolean,
    isLongRun: boolean,
  ): Record<string, string> {
    const pure = (names: readonly string[]): Record<string, string> =>
      Object.fromEntries(names.map((name) => [name, '1']));
    const declared = Object.entries(this.symbols).flatMap(([name, { unit }]) => {
      const isComputed =
        this.rules[name]?.kind === 'formula' ||
        (!this.data && Object.hasOwn(this.definitions, name) && !this.runs?.sequenceNames.includes(name));
      return unit === undefined && isComputed ? [] : [[name, unit ?? '1']];
    });
    const symbols = used.map(({ symbol }) => symbol);
    const all = [
      ...symbols,
      ...conditions.flatMap(freeSymbols),
      ...this.parameterNames,
      ...this.constants,
      ...measures.map(({ symbol }) => symbol),
    ];
    return {
      ...(isObserved &&
        pure([...this.undescribed([...symbols, ...this.parameterNames], measures), ...(this.data?.sizes ?? [])])),
      ...(isLongRun &&
        Object.fromEntries(Object.entries(longRunSymbols(used)).map(([name, { unit = '1' }]) => [name, unit]))),
      ...Object.fromEntries(declared),
      // The user's own function maps numbers to a number.
      ...(this.ownFunction && pure(all)),
    };
  }

  /** Returns the symbols that are neither standard nor declared with a unit. */
  private undescribed(symbols: readonly string[], measures: readonly Measure[]): string[] {
    const units = Object.values(this.symbols).flatMap(({ unit }) => unit ?? []);
    // An experiment without a problem and without units is about pure numbers, whatever they are called.
    const isPure =
      !this.spec.assumes &&
      (this.data ? units.every((unit) => unit === '1') : this.spec.experiment && units.length === 0);
    const allowedNames = [
      ...Object.keys({ ...(isPure ? {} : standardSymbols), ...this.symbols }),
      ...this.constants,
      ...measures.map(({ symbol }) => symbol),
    ];
    return [...new Set(symbols)].filter(
      (symbol) => !allowedNames.includes(symbol) && !allowedNames.includes(splitIndexSuffix(symbol)?.base ?? ''),
    );
  }
}
