/**
 * Finds the objective of a system, its components and its population. An example of a data set is the index of a
 * component.
 */

import { isOptimalValue } from '../../../language/check/references.ts';
import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { distributionNamed } from '../../../language/ir/distributions.ts';
import { bareName, inclusiveLimit, type Node, nameNode, ungrouped } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { mapChildren, nodesIn, rewriteNodes } from '../formulas/nodes.ts';
import { headOf, NUMBER_SETS, numeral, type Relation } from '../formulas/relations.ts';
import { type Entry, indexSymbol, type SystemText, sourceOf, targetOf } from './text.ts';

/** Tests whether a relation takes its value from a distribution or a set that only has a name, as `z ~ D` does. */
function hasUnknownSource(entry: Entry, text: SystemText): boolean {
  const source = sourceOf(entry);
  if (source?.kind !== 'named' || source.name === 'values' || source.args?.length) return false;
  const isDefined = text.entries.some((other) => targetOf(other)?.name === source.name);
  return !isDefined && !distributionNamed(source.name) && !NUMBER_SETS.includes(source.name);
}

/** Returns the second arguments of the functions that no equation defines. */
function secondArguments(text: SystemText): (string | undefined)[] {
  const defined = text.lines.map((line) => targetOf(line)!.name);
  const isOracle = (name: string): boolean => !defined.includes(name) && differentiatedNames(text).includes(name);
  return text.nodes.flatMap((node) =>
    'callee' in node && isOracle(node.callee.name) ? node.args.slice(1).map(headOf) : [],
  );
}

export const differentiatedNames = ({ nodes }: SystemText): string[] => [
  ...new Set(nodes.flatMap((node) => (node.kind === 'derivative' ? node.callee.name : []))),
];

/** Removes `ξ_t ~ D`. A new sample in each iteration is what the assumptions on the noise are about. */
export function dropSampleSpaces(text: SystemText, counter: string): void {
  const samples = secondArguments(text);
  const isFresh = (entry: Entry): boolean =>
    targetOf(entry)!.subscripts.some((script) => indexSymbol(script) === counter) ||
    (entry.isOfMethod === true && bareName(entry.left) !== undefined);
  text.remove(
    text.entries.filter(
      (entry) =>
        samples.includes(targetOf(entry)?.name) &&
        hasUnknownSource(entry, text) &&
        isFresh(entry) &&
        (entry.kind === 'draw' || !entry.isOfMethod),
    ),
  );
}

/**
 * Draws the examples of a data set from the components 1 to `count`, and makes a supremum around the left side of a
 * claim an arbitrary value. Returns whether there is a population.
 */
export function drawExamples(text: SystemText, count: string): boolean {
  const examples = new Set(secondArguments(text));
  for (const line of text.lines)
    if (line.kind === 'equation' && examples.has(targetOf(line)!.name)) examples.add(headOf(line.right));
  let hasPopulation = false;
  const population = (span: Node['span']) => {
    hasPopulation = true;
    return { kind: 'integers', first: numeral(1, span), last: nameNode(count, span) } as const;
  };
  const sources = new Set<string>();
  const expectOneSource = (name: string, kind: string, span: Node['span']): void => {
    if (kind === 'draw' && sources.add(name).size > 1)
      fail(span, `there are two distributions of examples, ${[...sources].join(' and ')}`, 'Only one is supported.');
  };
  text.entries = text.entries.map((entry): Entry => {
    if (!examples.has(targetOf(entry)?.name) || !hasUnknownSource(entry, text)) return entry;
    if (entry.kind === 'member') return { ...entry, set: population(entry.span) };
    if (entry.kind !== 'draw' || entry.distribution.kind !== 'named') return entry;
    expectOneSource(entry.distribution.name, entry.kind, entry.span);
    return { ...entry, distribution: { ...entry.distribution, ...population(entry.span) } };
  });
  const overPopulation = (node: Node): Node | undefined => {
    if (node.kind !== 'reduce' || node.binder.upper || !examples.has(node.binder.variable.name)) return undefined;
    const { variable, domain } = node.binder;
    if (!domain && node.operator !== 'max') return undefined;
    if (node.operator === 'mean') expectOneSource(domain!, 'draw', node.span);
    const { first, last } = population(node.span);
    return {
      ...node,
      binder: { variable, lower: inclusiveLimit(first), upper: inclusiveLimit(last) },
    };
  };
  const suprema = text.claims
    .flatMap(({ tree: { statement } }) => supremumOf(statement) ?? [])
    .filter(({ binder }) => examples.has(binder.variable.name));
  for (const { binder, span } of suprema)
    text.entries = [...text.entries, { kind: 'member', left: binder.variable, set: population(span), span }];
  const names = suprema.map(({ binder }) => binder.variable.name);
  text.apply((node, entry) => {
    const supremum = entry ? undefined : supremumOf(node);
    const isArbitrary = supremum && node.kind === 'binary' && names.includes(supremum.binder.variable.name);
    return rewriteNodes(isArbitrary ? { ...node, left: supremum.body } : node, overPopulation);
  });
  return hasPopulation;
}

/** Returns the supremum of `sup_z E[...] <= c`. */
function supremumOf(statement: Node | undefined) {
  const left = statement?.kind === 'binary' && statement.operator === '<=' ? ungrouped(statement.left) : undefined;
  return left?.kind === 'reduce' && left.operator === 'max' && !left.binder.upper ? left : undefined;
}

/** Writes `f_i(w)` for `f(w; i)`, if i is an index or has a value. Otherwise it is a sample. */
export function withComponents(
  node: Node,
  isFunction: (name: string) => boolean,
  isIndex: (name: string) => boolean,
): Node {
  const inner = node.kind === 'reduce' ? node.binder.variable.name : undefined;
  const updated = mapChildren(node, (child) =>
    withComponents(child, isFunction, (name) => name === inner || isIndex(name)),
  );
  if ((updated.kind !== 'call' && updated.kind !== 'derivative') || updated.args.length !== 2) return updated;
  const {
    callee,
    args: [point, second],
  } = updated;
  const isComponent = second.kind !== 'name' || isIndex(second.name);
  if (!isFunction(callee.name) || callee.subscripts.length > 0 || !isComponent) return updated;
  return {
    ...updated,
    callee: { ...callee, subscripts: [second] },
    args: [point],
    ...(updated.kind === 'call' && { isTight: true }),
  };
}

/** Removes the definitions of the mean of all components, such as `R(w) = E_{z~D} f(w; z)`, and returns their names. */
export function dropPopulationRisks(text: SystemText, count: string, isFunction: (name: string) => boolean): string[] {
  const risks = text.lines.filter((line) => {
    const mean = line.kind === 'equation' ? ungrouped(line.right) : undefined;
    if (line.left.kind !== 'call' || mean?.kind !== 'reduce' || mean.operator !== 'mean') return false;
    const { variable, lower, upper } = mean.binder;
    const term = ungrouped(mean.body);
    const isOverAll =
      !upper || (bareName(upper.value) === count && !upper.isStrict && lower && offsetOf(lower.value)?.offset === 1);
    return (
      isOverAll &&
      term.kind === 'call' &&
      isFunction(term.callee.name) &&
      term.callee.subscripts.map(bareName).join() === variable.name &&
      term.args.map(bareName).join() === line.left.args.map(bareName).join()
    );
  });
  text.remove(risks);
  return risks.map((line) => targetOf(line)!.name);
}

export interface FunctionNames {
  /** The names of the objective and of its components. The first is the standard one. */
  readonly objective: readonly string[];
  readonly regularizer?: string;
}

/**
 * @param declared - The names that definitions have given to the objective.
 * @throws {@link FormulaError} if two functions could be the objective.
 */
export function findFunctions(
  text: SystemText,
  declared: readonly string[],
  assumed: readonly Relation[],
  given: Partial<{ objective: string; regularizer: string }>,
): FunctionNames {
  const { nodes, entries } = text;
  const isValue = (name: string): boolean =>
    text.numbers.has(name) ||
    entries.some((entry) =>
      text.isLine(entry) ? targetOf(entry)!.name === name : nodesIn([entry]).some((node) => bareName(node) === name),
    );
  const all = [...nodes, ...nodesIn(assumed)];
  const gradients = all.flatMap((node) => (node.kind === 'derivative' && !isValue(node.callee.name) ? node : []));
  const optimal = nodes.flatMap((node) =>
    node.kind === 'name' && isOptimalValue(node) && !isValue(node.name) ? node.name : [],
  );
  const called = nodes.flatMap((node) => (node.kind === 'call' ? node.callee.name : []));
  const { regularizer } = given;
  const isIndexed = ({ callee, args }: (typeof gradients)[number]): boolean =>
    callee.subscripts.length + args.length > 1;
  const ofComponents = [...new Set(gradients.filter(isIndexed).map(({ callee }) => callee.name))];
  const evaluated = ['f', 'F', ...optimal].filter(
    (name) => called.includes(name) && !isValue(name) && name !== regularizer,
  );
  const whole = [
    ...new Set([
      ...gradients.filter((gradient) => !isIndexed(gradient)).map(({ callee }) => callee.name),
      ...evaluated,
    ]),
  ].filter((name) => !declared.includes(name) && !ofComponents.includes(name));
  // The mean of the components has a name of its own only if the theorem is about its value.
  const names = [...ofComponents, ...whole.filter((name) => !['f', 'F', ...evaluated].includes(name))];
  const others = [names, whole].find(({ length }) => length > 1) ?? [];
  if (others.length > 0)
    fail(
      all.find((node) => 'callee' in node && node.callee.name === others[1])!.span,
      `it is not clear whether ${others[0]} or ${others[1]} is the objective`,
      'A method with several indices can use the gradients of one objective and of its components.',
    );
  return {
    objective: [...new Set([given.objective ?? [], ...ofComponents, ...whole, ...declared].flat())],
    regularizer,
  };
}

/** Returns the largest value of the index of some components or nodes, if the text has a symbol for it. */
export function limitsOfIndices(text: SystemText, scripts: readonly Node[]): string[] {
  const { nodes, entries } = text;
  const limitOf = (name: string): Node[] => [
    ...nodes.flatMap((node) =>
      node.kind === 'reduce' && node.binder.variable.name === name ? (node.binder.upper?.value ?? []) : [],
    ),
    ...entries.flatMap((entry) => {
      const source = sourceOf(entry);
      if (targetOf(entry)?.name !== name || !source) return [];
      return (
        (source.kind === 'integers'
          ? source.last
          : distributionNamed(source.name) && (source.args?.[0] ?? source.sizes[0])) ?? []
      );
    }),
  ];
  const names = scripts.flatMap((script) =>
    script.kind === 'bracket' ? script.callee.name : (scriptsOf(script)?.head.name ?? []),
  );
  return [...new Set(names.flatMap(limitOf).flatMap((limit) => bareName(limit) ?? []))];
}
