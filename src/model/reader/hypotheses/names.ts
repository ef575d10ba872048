/** Declares the names that a theorem's formulas may use, and checks its method and its definitions. */

import { DefinitionError } from '../../../common/errors.ts';
import { ownValue } from '../../../common/records.ts';
import { FUNCTION_FIELDS } from '../../../language/check/objective.ts';
import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import type { Expr, Notation } from '../../../language/ir/nodes.ts';
import { symbolFor, userName } from '../../../language/ir/symbols.ts';
import { type SymbolInfo, symbolInfoOf } from '../../../language/ir/symbolTable.ts';
import { ruleOf } from '../../definitions/parameterRules.ts';
import { BUILT_IN_TARGETS, distinctRequirements, type Requirement, requirement } from '../../problems/assumption.ts';
import { SHAPE_SYMBOLS } from '../../problems/oracles/matrixShapes.ts';
import { constantUnitsOf, namedAssumption } from '../assumptions/namedAssumptions.ts';
import { expectDeclarable } from '../fields/declarations.ts';
import type { CompleteSpec, DefinitionNodes, FalseClaimSpec, ParsedClaim, Rules } from '../fields/theoremSpec.ts';
import { declareRun } from '../runs/declare.ts';
import { type RunFormulas, runFormulas } from '../runs/formulas.ts';
import type { Run, RunSpec } from '../runs/run.ts';
import { testedRules, withDefaultRanges } from '../sorting/testRanges.ts';
import { compositeFunctions } from '../subjects/compositeFunctions.ts';
import { OwnFunction } from '../subjects/customFunction.ts';
import { GivenData } from '../subjects/givenData.ts';
import { computationSubject, type FieldName, parsedDefinitions, type TheoremSubject } from '../subjects/subject.ts';
import { type SystemSpec, symbolIn } from '../system/check.ts';
import { IndexedSystem } from '../system/subject.ts';

export interface DeclaredClaim extends ParsedClaim {
  /** The assumptions of this claim in addition to the theorem's. */
  readonly assumes: readonly Requirement[];
}

interface DeclaredFalseClaim extends Pick<DeclaredClaim, 'assumes'> {
  readonly text: string;
  readonly spec: FalseClaimSpec;
}

export interface Names {
  readonly definition: CompleteSpec;
  readonly at: FieldName;
  readonly subject: TheoremSubject;
  /** These two are set if the theorem is about a method. `runs` is then the subject. */
  readonly run?: Run;
  readonly runs?: RunFormulas;
  /** Set if the theorem has neither a method nor a computation, and is about numbers, vectors or matrices. */
  readonly data?: GivenData;
  /** Set if the method is a system of indexed equations. */
  readonly system?: IndexedSystem;
  /** Set if the theorem gives its objective as a formula. */
  readonly ownFunction?: OwnFunction;
  readonly notation: Notation;
  readonly symbols: Readonly<Record<string, SymbolInfo>>;
  /** The functions that `where` composes of others. */
  readonly functions: Readonly<Record<string, Expr>>;
  /** The entries of `where` other than functions of the problem. */
  readonly definitions: DefinitionNodes;
  /** The entries of the theorem's field `assumes`. */
  readonly assumes: readonly Requirement[];
  /** The same, followed by the assumptions that lines of the method state. */
  readonly assumptions: readonly Requirement[];
  readonly claims: readonly DeclaredClaim[];
  readonly falseClaims: readonly DeclaredFalseClaim[];
  /** The constants of the assumptions, including those of single claims. */
  readonly assumedConstants: readonly string[];
  /** The symbols that a test case can give values to, apart from the parameters. */
  readonly constants: readonly string[];
  /** Returns the key of a name in the engines' tables, where a declared name must not hide a built-in one. */
  readonly symbolOf: (name: string) => string;
}

/** Parses a field `assumes` for all later passes. A formula that defines an assumption of the library gets its name. */
function parseAssumptions(texts: readonly string[] | undefined, where: string): Requirement[] {
  try {
    return (texts ?? []).map(namedAssumption).map(requirement);
  } catch (error) {
    throw error instanceof DefinitionError ? new DefinitionError({ ...error, where }) : error;
  }
}

const constantsIn = (assumptions: readonly Requirement[]): string[] => assumptions.flatMap(({ symbols }) => symbols);

function declareClaim(claim: ParsedClaim): DeclaredClaim {
  // The only claim of a theorem has no name, and its fields are those of the theorem.
  const assumes = claim.name === undefined ? [] : parseAssumptions(claim.spec.assumes, `${claim.where}.assumes`);
  return { ...claim, assumes };
}

function declareFalseClaim(
  text: string,
  entry: FalseClaimSpec | FalseClaimSpec['source'],
  at: FieldName,
): DeclaredFalseClaim {
  const spec = typeof entry === 'string' ? { source: entry } : entry;
  return { text, spec, assumes: parseAssumptions(spec.assumes, at(`falseClaims["${text}"].assumes`)) };
}

/** Replaces the ranges for which the theorem is claimed (`hypotheses`) by those that tests draw from. */
export function withTestedRanges(
  spec: CompleteSpec,
  hypotheses: Rules,
  given: Rules | undefined,
  at: FieldName,
): CompleteSpec {
  const isSimulated = (spec.method ?? spec.system ?? spec.computation) !== undefined;
  const testRanges = withDefaultRanges(hypotheses, given, isSimulated);
  return { ...spec, parameters: testedRules(hypotheses, testRanges ?? {}, at), testRanges };
}

/** @throws {@link BoundlabError} if a name cannot be declared, or the method or a definition has no meaning. */
export function declareNames(definition: CompleteSpec, at: FieldName): Names {
  const hypotheses = definition.parameters ?? {};
  const spec = withTestedRanges(definition, hypotheses, definition.testRanges, at);
  const { method, computation, where = {}, parameters = {} } = spec;
  const assumes = parseAssumptions(spec.assumes, at('assumes'));
  const functions = compositeFunctions(where, assumes, at);
  const { definitions, ownFunction } = splitDefinitions(spec, { functions, hypotheses, assumes }, at);

  const claims = spec.parsedClaims.map(declareClaim);
  const falseClaims = Object.entries(spec.falseClaims ?? {}).map(([text, entry]) => declareFalseClaim(text, entry, at));
  const assumedByClaims = [...claims, ...falseClaims].flatMap((claim) => claim.assumes);
  const assumed = [...assumes, ...assumedByClaims];
  const statedConstants = constantsIn(assumed);
  const symbolOf = (name: string): string => {
    if (spec.system) return symbolIn(spec.system, name, statedConstants);
    const isParameter = !ownFunction && Object.hasOwn(parameters, name);
    const isOfRun = method !== undefined && (isParameter || ownValue(definitions, name)?.kind === 'recurrence');
    return isOfRun || statedConstants.includes(symbolFor(name)) ? symbolFor(name) : name;
  };
  const symbols = Object.fromEntries(
    Object.entries(spec.symbols ?? {}).map(([name, text]) => [symbolOf(name), symbolInfoOf(text)]),
  );
  const names = {
    definition,
    at,
    ownFunction,
    symbols,
    functions,
    definitions,
    symbolOf,
    assumes,
    claims,
    falseClaims,
  };

  const run = method && declareRun(runSpecOf(spec, assumed, names));
  const runs = run && runFormulas(run);
  const system = spec.system && declareSystem(spec.system, spec, statedConstants, at);
  const data = method || system || computation ? undefined : new GivenData({ parameters, where: definitions }, at);
  const subject =
    runs ?? system ?? data ?? computationSubject(definitions, Object.keys(parameters), statedConstants, at);
  const assumptions = distinctRequirements([...assumes, ...(run?.assumptions ?? [])]);
  const assumedConstants = [...new Set(constantsIn([...assumptions, ...assumed]))];
  expectDeclarable({ ...spec, where: definitions }, [...assumptions, ...assumed], ownFunction !== undefined, at);
  const sizes = spec.shape ? SHAPE_SYMBOLS : [];
  const constants = [...(data?.names ?? ownFunction?.constants ?? ['D', 'Delta']), ...assumedConstants, ...sizes];
  const notation = run?.notation ?? spec.system?.notation ?? DEFAULT_NOTATION;
  return { ...names, subject, run, runs, data, system, notation, assumptions, assumedConstants, constants };
}

/** Separates the entries of `where` that give the objective, such as 'f(x)' and 'x*', from the other definitions. */
function splitDefinitions(
  { method, where = {}, parameters = {} }: CompleteSpec,
  { functions, hypotheses, assumes }: Pick<Names, 'functions' | 'assumes'> & { hypotheses: Rules },
  at: FieldName,
): Pick<Names, 'definitions' | 'ownFunction'> {
  // The key of a function is its signature, such as 'p(x)'.
  const entries = Object.entries(where).filter(([name]) => !(name.split('(')[0] in functions));
  const describesObjective = (name: string): boolean =>
    method !== undefined && (FUNCTION_FIELDS as readonly string[]).includes(name);
  const definitions = Object.fromEntries(entries.filter(([name]) => !describesObjective(name)));
  const fields = Object.fromEntries(entries.filter(([name]) => describesObjective(name)));
  const formulas = Object.fromEntries(Object.entries(definitions).filter(([, { kind }]) => kind !== 'recurrence'));
  const hasOwnFunction = method !== undefined && (fields['f(x)'] !== undefined || parameters.x0 !== undefined);
  const ownFunction = hasOwnFunction
    ? new OwnFunction({ fields, where: formulas, parameters, hypotheses, assumes }, at)
    : undefined;
  return { definitions, ownFunction };
}

/** @param constants - The symbols of the constants of the assumptions. */
function declareSystem(system: SystemSpec, spec: CompleteSpec, constants: readonly string[], at: FieldName) {
  const { parameters = {}, where = {} } = spec;
  const numbers = [...constants.map(userName), ...Object.keys(parameters).filter((name) => name !== 'T')];
  const isInteger = (name: string): boolean => {
    const rule = Object.hasOwn(parameters, name) ? ruleOf(parameters[name], at(`parameters.${name}`)) : undefined;
    if (rule?.kind === 'choice') return rule.values.every(Number.isInteger);
    return rule?.kind === 'range' ? rule.isInteger : Number.isInteger(Number(rule?.formula));
  };
  return new IndexedSystem(system, { numbers, constants, isInteger, definitions: parsedDefinitions(where, at) });
}

function runSpecOf(
  spec: CompleteSpec,
  requirements: readonly Requirement[],
  names: Pick<Names, 'definitions' | 'functions' | 'symbols' | 'ownFunction' | 'at'>,
): RunSpec {
  const targets = requirements.map(({ target }) => target);
  const functions = [...new Set([...targets, ...Object.keys(names.functions)])];
  const isComposite = requirements.some(({ property }) => property === 'composite' || property === 'splittable');
  return {
    method: spec.method!,
    notation: spec.notation,
    problem: { hasNoise: spec.hasNoise, isOnline: spec.isOnline, points: spec.points },
    freeSequences: (spec.freeSymbols ?? []).filter(({ isSequence }) => isSequence).map(({ name }) => name),
    constantUnits: Object.fromEntries([
      ...requirements.flatMap(constantUnitsOf),
      ...(spec.shape ? SHAPE_SYMBOLS.map((symbol) => [symbol, '1']) : []),
    ]),
    parameters: Object.keys(spec.parameters ?? {}),
    where: names.definitions,
    constants: constantsIn(requirements),
    functions: functions.filter((name) => !BUILT_IN_TARGETS.includes(name)),
    symbols: names.symbols,
    measures: spec.measures,
    ownFunction: names.ownFunction,
    shape: spec.shape,
    isComposite,
    hasRegularizer: isComposite || requirements.some(({ property }) => property === 'proximable'),
    at: names.at,
  };
}
