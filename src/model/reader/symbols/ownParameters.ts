/**
 * Refuses a parameter of the method that has the name of a symbol of the problem.
 *
 *     x+ = x - ∇f(x)/(kappa*L)                     kappa is the condition number
 *     the same, with kappa >= 2                    refused: it may be a damping factor
 *     the same, with kappa >= 2, kappa = L/mu      the condition number, which is restricted
 *     x_{k+1} = x_k - eta*∇f(x_{k-d})              refused: d is used as a count, and may be a delay
 */

import { ownValue } from '../../../common/records.ts';
import { counterRange } from '../../../language/check/start.ts';
import { nodesOfStatement, operandNodes, scriptsOf, targetNodes } from '../../../language/check/targets.ts';
import { standardSymbol } from '../../../language/ir/symbolTable.ts';
import { isQuery } from '../../../language/ir/traverse.ts';
import type { Node, StatementNode } from '../../../language/syntax/ast.ts';
import { allNodes, bareName, childNodes, isCondition } from '../../../language/syntax/ast.ts';
import { adding, fail } from '../../../language/syntax/source.ts';
import { partsOf } from '../assumptions/implied.ts';
import { nodesIn } from '../formulas/nodes.ts';
import { headOf, isPointMembership, type Relation, sidesOf } from '../formulas/relations.ts';
import { symbolsIn } from '../formulas/scalars.ts';
import { averagesIn } from '../methodLines/averages.ts';
import type { SortedTheorem } from '../sorting/sort.ts';
import { subjectsOf } from '../system/indices.ts';
import { isDefined } from './openSymbols.ts';
import { symbolsBehind, type WrittenText, writtenText } from './uniqueMeaning.ts';

const findName = (name: string, formulas: readonly Node[]): Node | undefined =>
  formulas.flatMap((formula) => allNodes(formula)).find((node) => bareName(node) === name);

/** Returns the subscripts and superscripts of some nodes, and the ends of their sums. */
const indicesIn = (nodes: readonly Node[]): Node[] =>
  nodes.flatMap((node) =>
    node.kind === 'reduce' ? (node.binder.upper?.value ?? []) : (scriptsOf(node)?.scripts ?? []),
  );

/** Returns the formulas that count steps, workers or delays. */
function countsIn({ statements, method, relations }: WrittenText): Node[] {
  const isCounted = ({ kind }: StatementNode): boolean => kind === 'repeat' || kind === 'range';
  const ofSequences = nodesIn(relations).flatMap((node) =>
    node.kind === 'member' && node.set.kind === 'integers' && !bareName(node.element) ? (node.set.last ?? []) : [],
  );
  const indexed = method.filter((node) => node.kind !== 'power' && headOf(node) !== 'I');
  return [...statements.filter(isCounted).flatMap(operandNodes), ...indicesIn(indexed), ...ofSequences];
}

/**
 * @param suppliedAmong - Returns the symbols of the problem that `where` limits, and those among some further names.
 * @throws {@link FormulaError} if the method has one of them, unless the text shows that it has its usual meaning.
 */
export function expectNoOwnParameter(
  sorted: SortedTheorem,
  suppliedAmong: (names: readonly string[]) => string[],
): void {
  const { counter, horizon } = sorted.parsed.roles;
  const text = writtenText(sorted);
  const isOfTime = (relation: Relation): boolean => subjectsOf(relation).map(bareName).includes(counter);
  const used = symbolsBehind(
    [...text.method, ...text.ofLibrary],
    text.relations.filter((relation) => !isOfTime(relation) && !isPointMembership(relation)),
    (node) => node.name,
  );
  const counts = countsIn(text);
  const circle = counts
    .flatMap((count) => (count.kind === 'binary' ? childNodes(count) : count))
    .find((node) => bareName(node) === 'pi');
  if (circle && !isDefined(sorted, 'pi'))
    fail(circle.span, 'the number π is no index', 'Give a parameter another name.');
  for (const name of suppliedAmong(counts.flatMap(symbolsIn))) {
    const definition = used.has(name) && missingDefinition(name, sorted, text);
    if (definition)
      fail(
        (findName(name, [...text.relations.flatMap(sidesOf), ...counts]) ?? sorted.parsed.lines).span,
        `it is not clear whether ${name} is a parameter of the method or the ${standardSymbol(name, {})?.description ?? 'constant of the problem'}`,
        `Give a parameter another name. For the usual meaning, state "${definition}".`,
        adding(name === 'n' || name === 'diam' ? 'assumes' : 'where', definition, 'for the usual meaning'),
      );
  }
  if (used.has(horizon) && !sorted.spec.notation?.horizon) expectHorizon(sorted, text, counts);
}

/** Returns the hypothesis that says what a symbol is. Coordinates show what d is, and components show what n is. */
function missingDefinition(
  name: string,
  { parsed, rule, system }: SortedTheorem,
  { method, relations }: WrittenText,
): string | undefined {
  const { objective, first } = parsed.roles;
  const iterate = rule?.iterate.name ?? parsed.roles.iterate;
  const start = `${iterate}_${system?.start ?? first}`;
  const parts = rule ? partsOf(rule) : [];
  const spaces = [...method, ...nodesIn(relations)].flatMap((node) =>
    node.kind === 'member' && node.set.kind === 'named' ? node.set.sizes : [],
  );
  const hasCoordinates = findName('d', spaces) || parts.some((part) => part.op === 'entry' || isQuery(part, 'partial'));
  const hasComponents =
    !rule || parts.some((part) => part.op === 'oracle' && (part.indexCount > 0 || !part.of || part.query === 'sample'));
  const definitions = {
    kappa: 'kappa = L/mu',
    D: `D = |${start} - ${iterate}*|`,
    Delta: `Delta = ${objective}(${start}) - ${objective}*`,
    diam: 'bounded-set(diam)',
    d: hasCoordinates ? undefined : `${objective}: ℝ^d -> ℝ`,
    n: hasComponents ? undefined : 'finite-sum(n)',
  };
  return ownValue(definitions, name);
}

/** The horizon shows as an iteration outside the steps of the method, or as the end of the counter's range. */
function expectHorizon(
  { parsed, rule }: SortedTheorem,
  { statements, method, relations, claims }: WrittenText,
  counts: readonly Node[],
): void {
  const { counter, horizon, iterate } = parsed.roles;
  const outside = [...claims, ...nodesIn(relations)];
  const isRange = (node: Node): boolean =>
    node.kind === 'member'
      ? ![horizon, undefined].includes(bareName(node.element))
      : isCondition(node) && childNodes(node).map(bareName).includes(counter);
  const ends = [
    ...indicesIn([...outside, ...statements.flatMap(targetNodes), ...averagesIn(statements).flatMap(nodesOfStatement)]),
    ...indicesIn(method.filter((node) => node.kind === 'reduce' && node.binder.variable.name === counter)),
    ...outside.filter(isRange),
    ...statements.flatMap((line) => counterRange(line, counter)?.last ?? []),
  ];
  if (findName(horizon, ends)) return;
  // "Read as" prints T >= 1 for a claim with the horizon.
  const isDefault = (relation: Relation): boolean =>
    relation.kind === 'inequality' &&
    !relation.isStrict &&
    relation.left.kind === 'number' &&
    findName(horizon, claims) !== undefined;
  // `m <= T` is the range of m, as for the length of a warmup.
  const isOfOther = ({ kind, left }: Relation): boolean =>
    kind === 'inequality' && (bareName(left) ?? horizon) !== horizon;
  const limited = relations
    .filter((relation) => !isDefault(relation) && !isOfOther(relation))
    .flatMap(subjectsOf)
    .filter(bareName);
  const own = findName(horizon, [...limited, ...counts]);
  if (own)
    fail(
      own.span,
      `it is not clear whether ${horizon} is a parameter of the method or the number of iterations`,
      `Give a parameter another name, such as H. For the number of iterations, write ${rule?.iterate.name ?? iterate}_${horizon} in the claim, or end it with "when ${counter} <= ${horizon}".`,
    );
}
