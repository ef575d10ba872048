/** Parses all formulas of a theorem, and infers the roles of their symbols. */

import { inferNotation } from '../../language/check/notation.js';
import { DEFAULT_NOTATION } from '../../language/check/prelude.js';
import { isSequence } from '../../language/check/sequence.js';
import {
  flattened,
  offsetOf,
  operandNodes,
  readTargets,
  scriptsOf,
  targetNodes,
} from '../../language/check/targets.js';
import { isScalarFunction } from '../../language/ir/functions.js';
import type { Notation } from '../../language/ir/nodes.js';
import { userName } from '../../language/ir/symbols.js';
import { references } from '../../language/ir/traverse.js';
import { allNodes, bareName, type Node, type StatementNode, structureOf } from '../../language/syntax/ast.js';
import { isLatex } from '../../language/syntax/lexer.js';
import { parseClaim, parseExpression } from '../../language/syntax/parser.js';
import { expectWholeSet } from '../../language/syntax/sets.js';
import type { Source, Span } from '../../language/syntax/source.js';
import { parseStatements } from '../../language/syntax/statements.js';
import { tokenize } from '../../language/syntax/tokenStream.js';
import { isCondition, requirement } from '../../problems/assumption.js';
import type { Method } from '../../simulation/method.js';
import { canonicalName } from '../declarations.js';
import { LIBRARY_MEASURES } from '../libraryQuantities.js';
import type { FieldName } from '../subject.js';
import type { Rules, TheoremSpec } from '../theoremSpec.js';
import { type Property, parseProperty } from './assumptions.js';
import { comparatorsOf } from './comparators.js';
import { distinguishSymbols, stochasticGradientName } from './distinctSymbols.js';
import { objectiveStructure } from './functions.js';
import { initialPointOf } from './initialPoint.js';
import { pointsOf, stationaryMethod } from './lemma.js';
import {
  type Equation,
  headOf,
  isEquation,
  isExpectation,
  isPointMembership,
  isSpecialValue,
  linksOf,
  parseRelations,
  type Relation,
  sidesOf,
} from './relations.js';
import { checkNumbers, excerpt, symbolOf } from './scalars.js';

/** An update rule, as text and parsed. */
export interface Lines {
  readonly texts: readonly string[];
  readonly statements: readonly StatementNode[];
  /** All nodes of the right sides. */
  readonly nodes: readonly Node[];
}

export interface ParsedTheorem {
  /** What the theorem is about. The user's own function and a flow have no assumptions to infer. */
  readonly subject: 'method' | 'own function' | 'flow' | 'data';
  readonly lines: Lines;
  readonly libraryMethod?: Method;
  /** The points of a lemma without a method. */
  readonly points?: readonly string[];
  /** The assumptions. A string is a condition in the standard symbols. */
  readonly assumptions: readonly (Property | string)[];
  /** The list `where`, and the assumptions that are formulas in the author's symbols. */
  readonly relations: readonly Relation[];
  /** The name of the field `where` in the spans of these relations. */
  readonly whereField: string;
  /** The entries of `parameters` and `where` that need no sorting. */
  readonly parameters: Rules;
  readonly definitions: Readonly<Record<string, string>>;
  readonly claims: readonly Node[];
  /** The formulas of the relations and definitions. */
  readonly formulas: readonly Node[];
  /** The names of constants, parameters and definitions. */
  readonly declared: readonly string[];
  /** The names of the functions that assumptions are about, other than the objective. */
  readonly functions: readonly string[];
  readonly variables: ReadonlySet<string>;
  /** The variables that are arbitrary points of the claims, such as the u of a regret bound. */
  readonly comparators: readonly string[];
  /** The roles that differ from the defaults, and all roles. */
  readonly notation: Partial<Notation>;
  readonly roles: Notation;
  readonly isFirstGuessed: boolean;
  /** The line that puts the initial point at the origin. */
  readonly origin?: Span;
  /** Renames the symbols of a formula that have two meanings. */
  readonly rename: (source: Source) => string;
}

export function parseLines(texts: readonly string[], where: string): Lines {
  const statements = texts.flatMap((text) => parseStatements({ text, where }));
  return {
    texts,
    statements,
    nodes: flattened(statements)
      .flatMap(operandNodes)
      .flatMap((node) => allNodes(node)),
  };
}

/** @throws {@link FormulaError} for a syntax error, or a role that is ambiguous. */
export function parseTheorem(spec: TheoremSpec<Rules>, at: FieldName): ParsedTheorem {
  const sources = (field: string, texts: readonly unknown[]): Source[] =>
    texts.flatMap((text) => (typeof text === 'string' ? { text, where: at(field) } : []));
  const listed = Array.isArray(spec.where) ? spec.where : [];
  const record = definitionsOf(spec);
  const [method, where] = [sources('method', [spec.method].flat()), sources('where', listed)];
  const assumed = sources('assumes', spec.assumes ?? []);
  const claimSources = [
    ...sources('claim', [spec.claim]),
    ...Object.entries(spec.claims ?? {}).flatMap(([name, { claim }]) => sources(`claims.${name}`, [claim])),
  ];
  const isAsInPaper = where.length > 0 || [...method, ...claimSources].some(({ text }) => isLatex(text));
  const isFlow = method.flatMap(parseStatements).some((one) => one.kind === 'assign' && one.target.kind === 'prime');
  const canHaveComparators = record['f(x)'] === undefined && !isFlow;
  const { start, comparators, withStart, rename } = renamingOf(spec, {
    method,
    where,
    assumed: assumed.filter(isFormula),
    claimSources,
    isAsInPaper,
    canHaveComparators,
  });
  const renamed = (source: Source): Source => ({ ...source, text: rename(source) });

  const ofMethod = [...comparators.lines, ...method.map((source) => withStart(source).text)];
  const written = withCalledFunctions(parseLines(ofMethod, at('method')), where.map(withStart), at('method'));
  const { counter } = isFlow ? DEFAULT_NOTATION : readTargets(flattened(written.statements), spec.notation?.counter);
  const claims = claimSources.map(renamed).flatMap(claimNodes);
  const writtenOut = assumed.filter((source) => isFormula(source) && (isAsInPaper || !isStandardCondition(source)));
  const { parameters, relations: ofParameters } = splitParameters(spec, counter, at, rename);
  const {
    others: relations,
    properties,
    composite,
  } = objectiveStructure(
    [
      ...[...writtenOut.map(withStart), ...where.map(renamed), ...ofParameters].flatMap(parseRelations),
      ...claimSources.map(renamed).flatMap((source) => quantifiedIn(source, counter, written)),
    ],
    written.nodes.flatMap((node) => (node.kind === 'derivative' ? node.callee.name : [])),
  );
  const assumptions = [
    ...assumed.flatMap((one) =>
      writtenOut.includes(one)
        ? []
        : isFormula(one)
          ? one.text
          : parseProperty(one, (source) => withStart(source).text, counter),
    ),
    ...properties,
  ];
  const ofRecord = spec.method || spec.assumes ? recordNodes(record, spec.when, at) : [];
  const formulas = [...relations.flatMap(sidesOf), ...ofRecord];
  const declared = [
    ...Object.keys({ ...parameters, ...record, ...spec.symbols }),
    ...relations.filter(isEquation).flatMap(({ left }) => [headOf(left) ?? [], symbolOf(left) ?? []].flat()),
    ...assumptions.flatMap(constantsOf),
  ];
  const functions = assumptions
    .flatMap((one) => (typeof one === 'string' ? requirement(one) : one).target ?? [])
    .filter((name) => !['', 'each', 'set', 'f'].includes(name));
  const bounded = boundedSymbols(relations);

  const isLemma = !spec.method && !spec.experiment && assumed.length > 0;
  const points = isLemma ? pointsOf(claims, (name) => declared.includes(name) || bounded.includes(name)) : [];
  const lines = points.length > 0 ? parseLines(stationaryMethod(points), at('claim')) : written;
  const libraryMethod = method.length === 0 ? libraryMethodOf(spec) : undefined;
  const definesObjective = relations.some(
    ({ kind, left }) => kind === 'equation' && left.kind === 'call' && left.callee.name === 'f',
  );
  const hasOwnFunction =
    spec.parameters?.x0 !== undefined || (record['f(x)'] !== undefined && functions.length === 0) || definesObjective;
  const subject = subjectOf(Boolean(spec.method) || points.length > 0, isFlow, hasOwnFunction);
  if (subject === 'method')
    [...lines.nodes, ...formulas].filter((node) => node.kind === 'member').forEach(expectWholeSet);
  const ofLibrary = variablesOf(libraryMethod);
  const given = { ...impliedRoles(composite, points), ...spec.notation };
  const definedFunctions = [
    ...Object.keys(record).flatMap((key) => (key.includes('(') ? key.split('(')[0] : [])),
    ...(composite ? [composite.name] : []),
  ];
  const syntax = {
    method: lines.statements,
    variables: ofLibrary,
    claims,
    others: formulas,
    declared,
    bounded,
    hasValueAtZero: hasValueAtZero(relations.filter(isEquation), lines, counter),
    functions: [...functions, ...definedFunctions],
    numbersCoordinates:
      hasOwnFunction &&
      formulas.some((node) =>
        allNodes(node).some((part) => isCoordinate(part) && part.span.source.text === record['f(x)']),
      ),
  };
  const { notation, isFirstGuessed } =
    subject === 'data' || isFlow ? { notation: given, isFirstGuessed: false } : inferNotation(syntax, given);
  const targets = isFlow ? [] : [...readTargets(flattened(lines.statements), notation.counter).targets.values()];
  const names = new Set([...ofLibrary, ...targets.map(({ name }) => name)]);
  return {
    subject,
    lines,
    libraryMethod,
    points: points.length > 0 ? points : undefined,
    assumptions,
    relations,
    whereField: at('where'),
    parameters,
    definitions: {
      ...record,
      ...(composite && { [`${composite.name}(u)`]: `${composite.objective}(u) + ${composite.regularizer}(u)` }),
    },
    claims,
    formulas,
    declared,
    functions: functions.length > 0 ? [...functions, ...definedFunctions.filter((name) => name !== 'f')] : [],
    variables: names,
    comparators: comparators.names,
    notation,
    roles: { ...DEFAULT_NOTATION, counter, ...notation },
    isFirstGuessed,
    origin: start?.origin,
    rename,
  };
}

/** The formulas of a theorem, by field. */
interface TheoremSources {
  readonly method: Source[];
  readonly where: Source[];
  /** The assumptions that are formulas. */
  readonly assumed: Source[];
  readonly claimSources: Source[];
  /** Whether the theorem is in its author's notation, so that symbols may need to be renamed. */
  readonly isAsInPaper: boolean;
  readonly canHaveComparators: boolean;
}

/**
 * Finds the renamings of a theorem's text, which apply in this order: of symbols with two meanings, of the initial
 * point, and of the comparators. `withStart` applies the first two, and `rename` all three.
 */
function renamingOf(
  spec: TheoremSpec<Rules>,
  { method, where, assumed, claimSources, isAsInPaper, canHaveComparators }: TheoremSources,
) {
  const gradient = stochasticGradientName(method, [...assumed, ...where]);
  const distinct =
    isAsInPaper || gradient
      ? distinguishSymbols({ method, where, claims: claimSources }, gradient)
      : ({ text }: Source) => text;
  const distinguished = (source: Source): Source => ({ ...source, text: distinct(source) });
  const start =
    isAsInPaper && spec.parameters?.x0 === undefined
      ? initialPointOf(
          method.map(distinguished),
          where.map(distinguished),
          claimSources.map(distinguished).flatMap(claimNodes),
        )
      : undefined;
  const withStart = (source: Source): Source => ({
    ...source,
    text: start?.rewrite(distinguished(source)) ?? distinct(source),
  });
  const comparators =
    method.length > 0 && spec.parameters?.x0 === undefined && canHaveComparators
      ? comparatorsOf(method.map(withStart), where.map(withStart), claimSources.map(withStart), spec.notation?.counter)
      : { lines: [], names: [], rewrite: ({ text }: Source) => text };
  const rename = (source: Source): string => comparators.rewrite(withStart(source));
  return { start, comparators, withStart, rename };
}

/** Returns `where` if it is a record of definitions, and not a list of formulas. */
const definitionsOf = ({ where = {} }: TheoremSpec<Rules>) =>
  (Array.isArray(where) ? {} : where) as Readonly<Record<string, string>>;

const variablesOf = (method: Method | undefined): string[] =>
  method ? ['x', ...(method.checked?.bindings.keys() ?? Object.keys(method.variables ?? {}))] : [];

/** Returns the roles of symbols that follow from a composite objective, or from the points of a lemma. */
const impliedRoles = (composite: ReturnType<typeof objectiveStructure>['composite'], points: readonly string[]) => ({
  ...(composite && { objective: composite.objective, regularizer: composite.regularizer }),
  ...(points.length > 0 && { iterate: points[0] }),
});

function libraryMethodOf({ method }: TheoremSpec<Rules>): Method | undefined {
  if (!method) return undefined;
  return 'with' in (method as object) ? (method as { method: Method }).method : (method as Method);
}

function subjectOf(hasMethod: boolean, isFlow: boolean, hasOwnFunction: boolean): ParsedTheorem['subject'] {
  if (!hasMethod) return 'data';
  if (isFlow) return 'flow';
  return hasOwnFunction ? 'own function' : 'method';
}

/** Adds the definitions of the functions that a method calls to its lines. The objective stays a definition. */
function withCalledFunctions(lines: Lines, where: readonly Source[], field: string): Lines {
  const calls = lines.nodes.flatMap((node) => (node.kind === 'call' ? structureOf(node.callee) : []));
  const differentiated = lines.nodes.flatMap((node) => (node.kind === 'derivative' ? node.callee.name : []));
  const added = where.flatMap(parseRelations).flatMap(({ kind, left, span }) => {
    const isCalled = kind === 'equation' && left.kind === 'call' && calls.includes(structureOf(left.callee));
    const isObjective = isCalled && ['f', ...differentiated].includes(left.callee.name);
    return isCalled && !isObjective && !lines.texts.includes(excerpt(span)) ? excerpt(span) : [];
  });
  return added.length > 0 ? withCalledFunctions(parseLines([...lines.texts, ...added], field), where, field) : lines;
}

/** Returns the symbols in the constants of an assumption. */
export const constantsOf = (assumption: Property | string): readonly string[] =>
  typeof assumption === 'string'
    ? requirement(assumption).symbols.map(userName)
    : assumption.constants.flatMap(references).map((use) => use.variable.name);

function claimNodes(source: Source): Node[] {
  const { statement, after, when } = parseClaim(source);
  return [statement, after, when].filter((node) => node !== undefined);
}

/** Returns the hypotheses that follow a claim, as in `..., ∀ α ∈ [0, 1]`. */
function quantifiedIn(source: Source, counter: string, { statements }: Lines): Relation[] {
  const { when } = parseClaim(source);
  if (!when || tokenize(source).some(({ text }) => text === 'when')) return [];
  const variables = flattened(statements).flatMap(targetNodes).map(headOf);
  const isMeasureName = (name: string): boolean => name.length > 1 && LIBRARY_MEASURES.has(name);
  const isOfRun = (node: Node): boolean =>
    node.kind === 'call'
      ? !isScalarFunction(node.callee.name) && node.args.some((arg) => arg.kind === 'name')
      : node.kind === 'name' && (node.name === counter || variables.includes(node.name) || isMeasureName(node.name));
  return linksOf(when).filter(
    (one) =>
      one.kind === 'inequality' && sidesOf(one).every((side) => checkNumbers(side) && !allNodes(side).some(isOfRun)),
  );
}

function recordNodes(
  record: Readonly<Record<string, string>>,
  when: TheoremSpec<Rules>['when'],
  at: FieldName,
): Node[] {
  const sources = [
    ...Object.entries(record).map(([key, text]) => ({ text, where: at(`where.${key}`) })),
    ...[when ?? []].flat().map((text) => ({ text, where: at('when') })),
  ];
  return sources.flatMap((source) =>
    isSequence(source) || source.text.trimStart().startsWith('~') ? [] : claimNodes(source),
  );
}

const isFormula = (source: Source): boolean =>
  isCondition(source.text) ||
  (/[\\∈]/.test(source.text) &&
    !source.text.includes('@') &&
    tokenize(source).some(({ text }) => ['in', '=', '<=', '>='].includes(text)));

/** Tests for a condition on the points x and y without an expectation, which the library reads itself. */
function isStandardCondition(source: Source): boolean {
  const nodes = claimNodes(source).flatMap((node) => allNodes(node));
  const hasDomain = tokenize(source).some(({ text }) => text === 'in');
  // Without a function or a linear map, a condition such as `|x - y| <= D` is about the feasible set.
  if (!nodes.some((node) => 'callee' in node || node.kind === 'product')) return false;
  return (
    !hasDomain &&
    !isLatex(source.text) &&
    !nodes.some(isExpectation) &&
    nodes.some((node) => ['x', 'y'].includes(bareName(node)!))
  );
}

function hasValueAtZero(equations: readonly Equation[], { statements }: Lines, counter: string): boolean {
  const ofMethod = statements.flatMap((one) =>
    one.kind === 'assign' ? ({ kind: 'equation', left: one.target, right: one.value, span: one.span } as const) : [],
  );
  const all = [...equations, ...ofMethod];
  return all.some(
    (one) => isSpecialValue(one, all, { counter }) && offsetOf(scriptsOf(one.left)!.scripts[0])!.offset === 0,
  );
}

/** Tests for x_1 and x1. */
const isCoordinate = (node: Node): boolean => /^x[1-9]\d*$/.test(symbolOf(node) ?? '');

/** Returns the numbers that conditions are about. A member of a space or of the feasible set is a point. */
function boundedSymbols(relations: readonly Relation[]): string[] {
  return relations
    .filter((one) => !isEquation(one) && !isPointMembership(one))
    .flatMap((one) => [one.left, ...('right' in one ? [one.right] : [])])
    .flatMap((side) => symbolOf(side) ?? []);
}

/** Keeps the entries of `parameters`, apart from those in LaTeX and those that change with the iteration. They become relations. */
function splitParameters(spec: TheoremSpec<Rules>, counter: string, at: FieldName, rename: (source: Source) => string) {
  const [parameters, relations] = [{} as Record<string, string | number>, [] as Source[]];
  for (const [key, rule] of Object.entries(spec.parameters ?? {})) {
    const source = { text: String(rule), where: at(`parameters.${key}`) };
    const isRange = source.text.includes('..') || (/^\s*(\\left)?[([{]/.test(source.text) && source.text.includes(','));
    const mayChange =
      spec.method && !isRange && key !== 'x0' && !(counter in spec.parameters!) && source.text.includes(counter);
    const nodes = mayChange ? allNodes(parseExpression(source)) : [];
    const changes =
      nodes.some((node) => bareName(node) === counter) && !nodes.some(({ kind }) => kind === 'placeholder');
    if (!changes && !isLatex(source.text)) parameters[key] = rule;
    else {
      const [name, index] = [canonicalName(key, source.where), changes ? `_${counter}` : ''];
      const text = isLatex(source.text)
        ? `$\\mathrm{${name}}${index} ${isRange ? '\\in' : '='} ${rename(source)}$`
        : `${name}${index} = ${rule}`;
      relations.push({ ...source, text });
    }
  }
  return { parameters, relations };
}
