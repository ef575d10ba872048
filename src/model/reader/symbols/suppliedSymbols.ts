/**
 * A relation under `where` restricts a symbol that the problem supplies, and never declares another of the same name.
 *
 * Take gradient descent with the claim `gap <= L*D^2/(4*k + 2)`, and one of these hypotheses:
 *
 *     c <= 1               declares the parameter c
 *     D <= 1, D = 1        restrict the initial distance
 *     |x_0 - x*| <= D      names D: it is now any bound on that distance
 *     D = 2/L              defines a D of the theorem's own, which hides the initial distance
 *
 * If the method itself uses D, each limit reads like the range of a parameter, so the text must say what D is:
 * see ownParameters.ts.
 *
 * If `D <= 1` declared a parameter too, the tests would refute the claim with D = 0.001 and |x_0 - x*| = 1.
 * The supplied symbols depend on the assumptions, and some of those follow only from the sorted theorem. So a theorem
 * whose relations declare a supplied symbol is sorted a second time, with that symbol as known.
 */

import { splitIndexSuffix } from '../../../language/check/references.ts';
import { COUNT, DIMENSION, sampledComponent } from '../../../language/ir/build.ts';
import { constantValue } from '../../../language/ir/intervals.ts';
import { isReserved } from '../../../language/ir/symbols.ts';
import { standardSymbol } from '../../../language/ir/symbolTable.ts';
import { allNodes, bareName, childNodes, type Node } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { ConfiguredMethod } from '../../definitions/method.ts';
import { consequencesOf } from '../assumptions/assumptions.ts';
import { partsOf, trainingKindsIn } from '../assumptions/implied.ts';
import { headOf, type Relation, sidesOf } from '../formulas/relations.ts';
import { checkNumbers, printed, symbolOf, symbolsIn } from '../formulas/scalars.ts';
import { constantsOf } from '../sorting/parse.ts';
import type { SortedTheorem } from '../sorting/sort.ts';
import type { Statement } from '../statement/statement.ts';
import { LIBRARY_MEASURES } from '../subjects/libraryQuantities.ts';
import { isOfNetwork } from '../system/needsSystem.ts';
import { inexactConstants, isDefined } from './openSymbols.ts';
import { expectNoOwnParameter } from './ownParameters.ts';

/**
 * @param sort - Sorts a theorem, given the symbols that its relations must not declare.
 * @throws {@link FormulaError} if a relation on a supplied symbol reads like a declaration.
 */
export function withSuppliedSymbols(
  first: SortedTheorem,
  sort: (statement: Statement, supplied: readonly string[]) => SortedTheorem,
): SortedTheorem {
  if (first.parsed.subject === 'data') return first;
  expectDimensionKept(first);
  const sizes = trainingSizes(first);
  const isOfProblem = (name: string): boolean => isSupplied(first, name) && !isRedefined(first, name);
  const limited = limitedSymbols(first).filter((name) => sizes.includes(name) || isOfProblem(name));
  for (const name of limited) expectNoDeclaration(first, name, [DIMENSION.name, COUNT.name, ...sizes]);
  expectNoOwnParameter(first, (also) =>
    limitedSymbols(first, also).filter((name) => !sizes.includes(name) && isOfProblem(name)),
  );
  const restricted = limited.filter((name) => !(sizes.includes(name) && first.conditions.symbols.has(name)));
  const sorted = restricted.length > 0 ? sort(withListedRelations(first), restricted) : first;
  // The tests draw the size of a training set like a parameter.
  for (const name of sizes) sorted.conditions.declare(name, { isInteger: true });
  return sorted;
}

/** Tests for a standard abbreviation that the theorem defines by a formula of its own, as in `Delta = eta*V/mu`. */
const isRedefined = (sorted: SortedTheorem, name: string): boolean =>
  ['D', 'Delta', 'kappa'].includes(name) && relationsOf(sorted).some((relation) => abbreviates(relation, name));

/** Unlike D, the dimension cannot be named again by a formula such as `|x_0 - x*| <= d`. */
function expectDimensionKept(sorted: SortedTheorem): void {
  const { name } = DIMENSION;
  const { parsed, given, conditions } = sorted;
  const limit = conditions.formulas.find(({ node }) => childNodes(node).map(withoutPower).map(bareName).includes(name));
  const isOwn = [
    ...Object.keys(parsed.parameters),
    ...parsed.variables,
    ...given.flatMap(constantsOf),
    ...conditions.symbols.keys(),
  ].includes(name);
  if (limit && !isOwn && namedSymbols(relationsOf(sorted), sorted).includes(name))
    fail(
      limit.node.span,
      `${name} is the dimension, and cannot be declared again`,
      'Give a symbol of your own another name.',
    );
}

/** Rejects `D ∈ ℝ` and `gap = 2/L`, and `d > 0` or `d = 1/2` for a count. They were hardly meant as restrictions. */
function expectNoDeclaration(sorted: SortedTheorem, name: string, counts: readonly string[]): void {
  const isInteger = (symbol: string) => counts.includes(symbol) || sorted.conditions.symbols.get(symbol)?.isInteger;
  const numberOf = (side: Node): number => {
    const formula = symbolsIn(side).length === 0 ? checkNumbers(side) : undefined;
    return (formula && constantValue(formula)) ?? Number.NaN;
  };
  const isNoCount = (side: Node): boolean => numberOf(side) < 1 || numberOf(side) % 1 > 0;
  // `kappa > 0` and `kappa >= L/mu` hold for every condition number, so they are about another number.
  const isIdleLimit = (side: Node): boolean => numberOf(side) < 1 || isConditionNumber(side);
  const isDeclaration = (relation: Relation): boolean => {
    if (relation.kind === 'member') return relation.set.kind === 'named' && relation.set.name !== 'Naturals';
    if (name === 'kappa' && sidesOf(relation).some(isIdleLimit)) return true;
    if (!counts.includes(name)) return abbreviates(relation, name);
    const sides = sidesOf(relation);
    return sides.some(isNoCount) || (abbreviates(relation, name) && !sides.flatMap(symbolsIn).every(isInteger));
  };
  const found = relationsOf(sorted).find((other) => subjectsOf(other, sorted).includes(name) && isDeclaration(other));
  if (!found) return;
  const meaning = standardSymbol(name, {})?.description;
  fail(
    found.span,
    `${name} ${meaning ? `is the ${meaning}` : 'already has a value'}, and cannot be declared again`,
    'Give a symbol of your own another name. To restrict the problem, write "|x_0 - x*| <= 1" or "n = 200".',
  );
}

/**
 * Returns the symbols that `where` compares with numbers, and that no formula about the problem names. `also` has
 * further candidates.
 */
export function limitedSymbols(sorted: SortedTheorem, also: readonly string[] = []): string[] {
  const { parsed, given, equations, conditions, constants } = sorted;
  const relations = relationsOf(sorted);
  const subjects = relations.flatMap((relation) => subjectsOf(relation, sorted));
  const declared = [
    ...Object.keys(parsed.parameters),
    ...parsed.variables,
    ...constants.names,
    ...given.flatMap(constantsOf),
    ...namedSymbols(relations, sorted),
    parsed.roles.counter,
    parsed.roles.horizon,
  ];
  const numbers = [...conditions.symbols.values()].flatMap(({ name, isSequence }) => (isSequence ? [] : name));
  return [...new Set([...also, ...subjects, ...numbers, ...Object.keys(equations.definitions)])].filter(
    (name) => !declared.includes(name),
  );
}

/** Tests for an equation such as `D = 2/L`. */
export const abbreviates = (relation: Relation, name: string): boolean =>
  relation.kind === 'equation' && symbolOf(relation.left) === name && symbolsIn(relation.right).length > 0;

/** Returns the relations, including the definitions that the sorting has set apart. */
export const relationsOf = ({ statement, spec, parsed, system }: SortedTheorem): readonly Relation[] =>
  system || !Array.isArray(spec.where) ? [...parsed.relations, ...statement.written.whereRelations] : parsed.relations;

/** Returns the symbols that stand alone on a side. x_0 and t_k are terms of sequences, but x0 would be a new symbol. */
function subjectsOf(relation: Relation, { parsed, equations }: SortedTheorem): string[] {
  const isTerm = (side: Node): boolean =>
    side.kind === 'name' &&
    (parsed.variables.has(side.name) || side.subscripts.some((index) => equations.isTime(index)));
  const sides = [relation.left, ...sidesOf(relation)].map(withoutPower);
  return sides.filter((side) => !isTerm(side)).flatMap((side) => symbolOf(side) ?? []);
}

const withoutPower = (node: Node): Node => (node.kind === 'power' ? node.base : node);

/** Returns the symbols that equal or bound a quantity with points or functions, directly or through definitions. */
function namedSymbols(relations: readonly Relation[], { parsed, system }: SortedTheorem): string[] {
  const named: string[] = [];
  // A limit of an arbitrary value of a system says nothing about the problem.
  const isComputed = (name: string): boolean =>
    system?.definitions.some(({ key, value }) => headOf(key) === name && value.kind !== 'draw') ?? true;
  const quantities = new Set([...[...parsed.variables].filter(isComputed), parsed.roles.objective]);
  const isOfProblem = (side: Node): boolean =>
    allNodes(side).some((node) => {
      const name = headOf(node) ?? '';
      return quantities.has(name) || quantities.has(splitIndexSuffix(name)?.base ?? name);
    });
  for (let size = 0; size < quantities.size;) {
    size = quantities.size;
    for (const relation of relations) {
      if (!('right' in relation)) continue;
      const { kind, left, right } = relation;
      const bound = symbolOf(withoutPower(right));
      if (bound && isOfProblem(left) && !isOfProblem(right)) named.push(bound);
      if (kind !== 'equation' || isOfProblem(left)) continue;
      if (isOfProblem(right)) quantities.add(symbolOf(withoutPower(left)) ?? headOf(left) ?? '?');
      else if (isConditionNumber(right)) named.push(bareName(left)!);
    }
  }
  return [...named, ...quantities];
}

function isConditionNumber(node: Node): boolean {
  const formula = symbolsIn(node).join() === 'L,mu' ? checkNumbers(node) : undefined;
  return formula !== undefined && printed(formula) === 'L/mu';
}

/** Tests whether a symbol would have a value without any relation. */
function isSupplied(sorted: SortedTheorem, name: string): boolean {
  const { spec, parsed, assumptions, constants, rule } = sorted;
  const base = splitIndexSuffix(name)?.base ?? name;
  const isTerm = parsed.variables.has(base) && !rule?.parameters.some((parameter) => parameter.name === name);
  if (isTerm)
    return (
      name.slice(base.length) === '0' && !(parsed.subject === 'own function' && sorted.conditions.symbols.has(name))
    );
  const properties = assumptions.filter((assumption) => typeof assumption !== 'string');
  const ofClaims = Object.values(spec.claims ?? {}).flatMap(({ assumes = [] }) => assumes.flatMap(constantsOf));
  const assumed = [...constants.names, ...assumptions.flatMap(constantsOf), ...ofClaims];
  const facts = consequencesOf(properties);
  const isCountNamed = properties.some((sum) => sum.name === 'finite-sum' && sum.constants.length > 0);
  const hasCount = facts.has('finite-sum') || properties.some(({ target }) => target === 'each');
  const hasOptimum = parsed.subject === 'method' && sorted.system?.hasObjective !== false;
  const defined = relationsOf(sorted).map(({ left }) => symbolOf(left));
  const supplied = [
    ...assumed,
    ...(rule ? inexactConstants(rule) : []),
    ...configuredParameters(sorted),
    ...(hasOptimum ? [DIMENSION.name] : []),
    ...(hasOptimum || defined.includes('x*') ? ['D', 'Delta'] : []),
    ...(defined.includes('f*') ? ['Delta'] : []),
    ...(['L', 'mu'].every((symbol) => assumed.includes(symbol) && !constants.definitions[symbol]) ? ['kappa'] : []),
    ...((hasCount || assumptions.some(isOfNetwork)) && !isCountNamed ? [COUNT.name] : []),
    ...(facts.has('constrained') ? ['diam'] : []),
  ];
  const measure = LIBRARY_MEASURES.get(base);
  return supplied.includes(name) || (measure !== undefined && (isReserved(base) || measure.training !== undefined));
}

/** Returns the eta of `gradientDescent({ eta: '1/L' })`, unless a formula needs another eta, or `where` repeats it. */
function configuredParameters({ spec, at, parsed, equations }: SortedTheorem): string[] {
  const formulas = (spec.method as Partial<ConfiguredMethod> | undefined)?.with ?? {};
  const defaults = Object.entries(parsed.libraryMethod?.parameters ?? {}).map(([name, [, text]]) => [name, text]);
  const texts = Object.values<string>({ ...Object.fromEntries(defaults), ...formulas });
  const used = texts.flatMap((text) => symbolsIn(parseExpression({ text, where: at('method') })));
  const isRepeated = (name: string): boolean =>
    (parsed.definitions[name] ?? equations.definitions[name])?.text === formulas[name];
  return Object.keys(formulas).filter((name) => !equations.isNeededBy(new Set(used), name) && !isRepeated(name));
}

/** In a claim about generalization, n counts the examples or the workers, and m the examples of each worker. */
function trainingSizes(sorted: SortedTheorem): string[] {
  const { spec, parsed, rule, given } = sorted;
  const nodes = parsed.claims.flatMap((claim) => allNodes(claim));
  if (!spec.method || trainingKindsIn(nodes, (name) => isDefined(sorted, name)).length === 0) return [];
  const hasWorkers = rule
    ? partsOf(rule).some((part) => sampledComponent(part) !== undefined)
    : given.some(isOfNetwork);
  const declared = [...Object.keys(parsed.parameters), ...parsed.variables, ...given.flatMap(constantsOf)];
  const sizes = [...(given.some(isOfNetwork) ? [] : [COUNT.name]), ...(hasWorkers ? ['m'] : [])];
  return sizes.filter((name) => !declared.includes(name));
}

/** A record has only definitions, so `where: { D: '1' }` becomes the list ['D = 1']. */
export function withListedRelations({ statement, parsed: { definitions } }: SortedTheorem): Statement {
  const where = Object.entries(definitions).map(([key, { kind, text }]) =>
    kind === 'recurrence' ? text : `${key} ${kind === 'draw' ? '' : '= '}${text}`,
  );
  return Array.isArray(statement.spec.where) || where.length === 0 ? statement : statement.with({ where });
}
