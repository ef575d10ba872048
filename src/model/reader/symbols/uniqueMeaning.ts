/**
 * Requires each letter of a theorem to have one meaning.
 *
 * A subscript may be a label, which makes a new symbol, as in L_f or beta_1. With the method
 * `x_{k+1} = x_k - eta_k*∇f(x_k)`, that would silently drop each of these hypotheses:
 *
 *     eta_1 = 1/L          would define a number eta1
 *     0 < eta_t <= 1/L     would limit a number etat
 *     0 < eta <= 1/L       would limit a constant, or make the sequence one
 *
 * So a second symbol with the letter of a sequence must be tied to the method, as in `eta_k = eta_1/k` and
 * `eta_k <= eta`. A second symbol with any other letter of the theorem must at least be used.
 */

import type { Suggestion } from '../../../common/edits.ts';
import { proximalFactors, withRegularizer } from '../../../language/check/calls.ts';
import { rejectSuperscript } from '../../../language/check/products.ts';
import { labelledName, spellings, splitIndexSuffix } from '../../../language/check/references.ts';
import { operandNodes, targetNodes } from '../../../language/check/targets.ts';
import { isQuery } from '../../../language/ir/traverse.ts';
import { allNodes, bareName, type NameNode, type Node, nameNode } from '../../../language/syntax/ast.ts';
import { adding, fail, replacing, spanText } from '../../../language/syntax/source.ts';
import type { ConfiguredMethod } from '../../definitions/method.ts';
import { partsOf } from '../assumptions/implied.ts';
import { sourcesOf } from '../formulas/fieldTexts.ts';
import { baseOf } from '../formulas/generatedNames.ts';
import { namesIn, nodesIn } from '../formulas/nodes.ts';
import type { Relation } from '../formulas/relations.ts';
import { headOf, isEquation, sidesOf } from '../formulas/relations.ts';
import { symbolOf, symbolsIn } from '../formulas/scalars.ts';
import { constantsOf } from '../sorting/parse.ts';
import type { SortedTheorem } from '../sorting/sort.ts';
import { linesIn, nodesOf } from '../statement/entries.ts';
import { subjectsOf } from '../system/indices.ts';

export type WrittenText = ReturnType<typeof listFormulas>;

const writtenTexts = new WeakMap<SortedTheorem['parsed'], WrittenText>();

/** The formulas as they were written. The reader of systems has renamed the symbols in its own. */
export const writtenText = (sorted: SortedTheorem): WrittenText =>
  writtenTexts.getOrInsertComputed(sorted.parsed, () => listFormulas(sorted));

function listFormulas({ statement, parsed: { libraryMethod, variables, lines } }: SortedTheorem) {
  const { spec, at, written, parseCondition } = statement;
  const names = libraryMethod ? [...Object.keys(libraryMethod.parameters), ...variables] : [];
  const configured = Object.values((spec.method as Partial<ConfiguredMethod> | undefined)?.with ?? {});
  const nodesOfTexts = (texts: readonly unknown[], field: string): Node[] =>
    sourcesOf(texts, at(field)).flatMap((source) => allNodes(parseCondition(source)));
  return {
    statements: linesIn(written.entries, 'method'),
    method: nodesOf(written.entries, 'method'),
    /** The symbols of a built-in method, and the formulas of `gradientDescent({ eta: '1/L' })`. */
    ofLibrary: [...names.map((name) => nameNode(name, lines.span)), ...nodesOfTexts(configured, 'method')],
    relations: written.whereRelations,
    claims: [...nodesOf(written.entries, 'claims'), ...nodesOfTexts([spec.when].flat(), 'when')],
  };
}

/** Returns the symbols of some nodes, and those of the relations that define or limit them, directly or not. */
export function symbolsBehind(
  nodes: readonly Node[],
  relations: readonly Relation[],
  symbolFor: (node: NameNode) => string,
): Set<string> {
  const reached = new Set(namesIn(nodes).map(symbolFor));
  for (const symbol of reached)
    for (const relation of relations) {
      const subjects = subjectsOf(relation).map((side) => (side.kind === 'power' ? side.base : side));
      if (namesIn(subjects).map(symbolFor).includes(symbol))
        for (const use of namesIn(nodesIn([relation]))) reached.add(symbolFor(use));
    }
  return reached;
}

/** @throws {@link FormulaError} at the second meaning of a letter. */
export function expectOneMeaning(sorted: SortedTheorem): void {
  if (sorted.parsed.subject === 'data') return;
  const text = writtenText(sorted);
  expectRelatedSymbols(sorted, text);
  expectIndexKept(sorted);
  expectNoOracleName(sorted, text.relations);
}

/** Returns the γ of `γ <= 1/L` if no other formula has it, as it has the η that was meant. */
export function unusedSymbols(sorted: SortedTheorem): string[] {
  const { method, ofLibrary, relations, claims } = writtenText(sorted);
  const used = [...method, ...ofLibrary, ...claims].flatMap((node) => [headOf(node), symbolOf(node)]);
  const isOnlyLimited = (name: string): boolean =>
    relations.every((relation) => {
      const sides = sidesOf(relation).filter((side) => symbolsIn(side).includes(name));
      const others = sidesOf(relation).flatMap(symbolsIn);
      return (
        sides.length === 0 ||
        (!isEquation(relation) && !others.some((other) => other !== name && sorted.conditions.symbols.has(other)))
      );
    });
  const written = relations.flatMap(sidesOf).map(symbolOf);
  const constants = sorted.given.flatMap(constantsOf);
  return [...sorted.conditions.symbols.keys()]
    .filter((name) => written.includes(name) && ![...used, ...constants].includes(name) && isOnlyLimited(name))
    .map((name) => `${name}, other than its limits`);
}

function expectRelatedSymbols(
  sorted: SortedTheorem,
  { statements, method, ofLibrary, relations, claims }: WrittenText,
): void {
  const { parsed, equations, conditions, system, given } = sorted;
  const ownSymbols = [
    ...conditions.symbols.keys(),
    ...Object.keys(equations.definitions).map((key) => key.split('_')[0]),
    ...parsed.variables,
    ...(system?.definitions.map(({ key }) => headOf(key)) ?? []),
  ];
  const symbolFor = (node: NameNode): string => {
    const labelled = { ...node, subscripts: node.subscripts.filter((index) => !equations.isTime(index)) };
    const names = bareName(node)
      ? [baseOf(node.name)]
      : [labelledName(labelled), ...spellings(labelled).map(({ name }) => name)];
    return names.find((name) => name && ownSymbols.includes(name)) ?? node.name;
  };
  const read = [
    ...ofLibrary,

    ...statements.flatMap(operandNodes).flatMap((node) => allNodes(node)),
  ];
  const ofMethod = symbolsBehind(read, relations, symbolFor);
  const used = symbolsBehind([...read, ...claims], relations, symbolFor);
  const all = namesIn([...ofLibrary, ...method, ...nodesIn(relations), ...claims]);
  const constants = [...given.flatMap(constantsOf), ...(parsed.subject === 'own function' ? ['x0'] : [])];

  const isRelated = (subject: NameNode, symbol: string, letter: string, isIndexed: boolean): boolean => {
    // In `eta_k <= eta_0`, the limit is also a term.
    if (subject.subscripts[0]?.kind === 'number' && conditions.symbols.get(letter)?.isSequence) return false;
    if (ofMethod.has(symbol) || constants.includes(symbol)) return true;
    const isCompared = relations.some((relation) =>
      [symbol, letter].every((name) =>
        namesIn(nodesIn([relation]))
          .map(symbolFor)
          .includes(name),
      ),
    );
    if (!used.has(symbol)) return isCompared && conditions.symbols.has(symbol);
    // A word, as in x_avg, selects no term. Nor does the a of x_a, if the method defines all terms of x.
    const isLabel = subject.subscripts
      .map(bareName)
      .some((label) => label && (label.length > 1 || parsed.variables.has(letter)));
    return isCompared || !isIndexed || isLabel;
  };

  for (const subject of [...nodesIn(relations), ...statements.flatMap(targetNodes)]) {
    if (subject.kind !== 'name' || subject.mark) continue;
    const symbol = symbolFor(subject);
    const letter =
      (ownSymbols.includes(subject.name) && bareName(subject) && splitIndexSuffix(symbol)?.base) || subject.name;
    const others = all.filter((other) => symbolFor(other) === letter && other.mark !== '*');
    const term = ofMethod.has(letter) ? others.find((other) => !bareName(other)) : undefined;
    const isSecond = symbol !== letter && (others.length > 0 || constants.includes(letter));
    if (isSecond && !isRelated(subject, symbol, letter, term !== undefined))
      rejectUnrelated(subject, term ? spanText(term.span) : letter);
  }
}

const rejectUnrelated = ({ span, subscripts }: NameNode, other: string): never =>
  fail(
    span,
    `${spanText(span)} would be a new symbol that has nothing to do with ${other}`,
    'Write the indices as the method does, or choose another letter. To fix one term of an arbitrary sequence a_k, write "a_1 = 1", "a_k = b_k" and "0 < b_k <= 1".',
    subscripts.every(bareName) ? replacing(span, other) : undefined,
  );

/** Without `eta_k = eta`, a hypothesis on eta is none on eta_k. */
function expectIndexKept({ parsed, equations, conditions }: SortedTheorem): void {
  const limits = conditions.formulas.flatMap(({ node }) => allNodes(node));
  // The method cannot have the α^k of `0 < α^k <= 1/L`.
  for (const node of limits)
    if (node.kind === 'power' && node.exponent.kind !== 'group' && equations.parameterOf(node)?.time)
      rejectSuperscript(node.base, node.exponent, node.span);
  const defined = parsed.relations.filter(isEquation).map(({ left }) => left);
  for (const term of namesIn([...parsed.lines.nodes, ...limits])) {
    const { name, subscripts, span } = term;
    if (
      !subscripts.some((index) => equations.isTime(index)) ||
      equations.constant.has(name) ||
      (!parsed.lines.statements.length && !parsed.libraryMethod)
    )
      continue;
    const isParameter = equations.isNeededBy(new Set(namesIn(parsed.lines.nodes).map((use) => use.name)), name);
    const uses = conditions.symbols.has(name) ? limits : limits.includes(term) && isParameter ? defined : [];
    const constant = uses.find((node) => bareName(node) === name);
    if (constant)
      fail(
        constant.span,
        `it is not clear how ${spanText(constant.span)} is related to ${spanText(span)}`,
        'A sequence has its index in the method and in every hypothesis, as in "0 < a_k <= a" or "a_k = a".',
        replacing(constant.span, spanText(span), 'for a sequence'),
        adding('where', `${name}_${parsed.roles.counter} = ${name}`, 'for a constant'),
      );
  }
}

/**
 * Rejects `h = 0` next to `prox(eta*h, x)`, and any other value for a function or a matrix that the problem provides.
 */
function expectNoOracleName(
  { rule, equations, conditions, system, parsed }: SortedTheorem,
  relations: readonly Relation[],
): void {
  const calls = rule && !parsed.libraryMethod ? partsOf(rule).filter((part) => part.op === 'oracle') : [];
  const differentiated = parsed.lines.nodes.flatMap((node) => (node.kind === 'derivative' ? node.callee.name : []));
  const functions = [...differentiated, ...calls.flatMap(({ of }) => of?.name ?? [])];
  const hasWeights = !system && calls.some((call) => isQuery(call, 'mixingWeight', 'randomMixingWeight'));
  const ofSystem = system?.definitions.map(({ key }) => bareName(key)) ?? [];
  for (const subject of relations.flatMap(subjectsOf)) {
    const name = subject.kind === 'name' && !subject.mark ? subject.name : '';
    const isNumber =
      conditions.symbols.has(name) || Object.hasOwn(equations.definitions, name) || ofSystem.includes(name);
    if ((isNumber && functions.includes(name)) || (hasWeights && name === 'W'))
      fail(
        subject.span,
        `the problem provides the ${name} of this method, so it cannot be given a value`,
        'An assumption can describe it, as convex@h and mixing(rho) do. Otherwise write its formula in the method, or choose another letter.',
        ...parsed.lines.nodes.flatMap((node) => asStepSize(node, name)),
      );
  }
}

/** In `prox_t(v)`, a t that has a value is the step size. */
function asStepSize(node: Node, name: string): Suggestion[] {
  if (node.kind !== 'call') return [];
  const [factor, another] = proximalFactors(node);
  return factor && !another && bareName(factor.operand) === name ? [withRegularizer(node, factor.operand)] : [];
}
