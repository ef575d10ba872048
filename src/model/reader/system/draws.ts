/** Rewrites coin flips, batches and permutations in a system of equations in terms of explicit draws. */

import { distributionNamed, signatureOf } from '../../../language/ir/distributions.ts';
import {
  COIN,
  inclusiveLimit,
  type NameNode,
  type Node,
  type NodeOf,
  nameNode,
  type SetNode,
  ungrouped,
} from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { mapChildren, nodesIn, substituteName, unusedName } from '../formulas/nodes.ts';
import { comparison, headOf, numeral, parseRelations } from '../formulas/relations.ts';
import { componentIndices } from '../methodLines/componentCount.ts';
import { subjectsOf } from './indices.ts';
import { type Entry, indexSymbol, type SystemText, sourceOf, targetOf } from './text.ts';

const coinOf = (node: Node): Node | undefined =>
  node.kind === 'if' && node.test.kind === 'call' && node.test.callee.name === COIN ? node.test.args[0] : undefined;

/** Replaces cases "with probability p" by a draw that selects one of them. */
export function drawCoins(text: SystemText, counter: string): void {
  const [line, another] = text.entries.filter((entry) => nodesIn([entry]).some(coinOf));
  if (!line) return;
  const nodes = nodesIn([line]);
  const [first, second] = nodes.filter(
    (node) => coinOf(node) && !nodes.some((outer) => outer.kind === 'if' && outer.no === node),
  );
  const isOfIteration =
    line.isOfMethod && targetOf(line)?.subscripts.every((script) => indexSymbol(script) === counter);
  if (another || second || !isOfIteration)
    fail(
      first.span,
      'it is not clear which equations or indices share this coin',
      `Name the coin, as in c_${counter} ~ bernoulli(p), and write the cases with "if c_${counter} = 1".`,
    );
  const { span } = first;
  const cases: NodeOf<'if'>[] = [];
  for (let rest: Node = first; rest.kind === 'if' && coinOf(rest); rest = rest.no) cases.push(rest);
  const last = cases.at(-1)!;
  const isComplete = last.no.kind === 'product' && last.no.span.from === last.span.from;
  const probabilities = cases.map((branch) => coinOf(branch)!);
  const rest = probabilities.reduce<Node>(
    (left, right) => ({ kind: 'binary', operator: '-', left, right, span }),
    numeral(1, span),
  );
  const coin = nameNode(unusedName(['c', 'coin'], text.nodes), span, [nameNode(counter, span)]);
  const selected = (isComplete ? cases.slice(0, -1) : cases).reduceRight<Node>(
    (no, branch, i) => ({ ...branch, test: comparison('=', coin, numeral(i + 1, span), span), no }),
    isComplete ? last.yes : last.no,
  );
  const items = isComplete ? probabilities : [...probabilities, rest];
  const distribution = {
    kind: 'named',
    name: 'categorical',
    args: [{ kind: 'list', items, span }],
    sizes: [],
    span,
  } as const;
  const replace = (node: Node): Node => (node === first ? selected : mapChildren(node, replace));
  text.entries = text.entries.flatMap((entry): Entry[] =>
    entry === line && entry.kind === 'equation'
      ? [
          { kind: 'draw', left: coin, distribution, isOfMethod: true, span },
          { ...entry, right: replace(entry.right) },
        ]
      : [entry],
  );
}

/** Adds the line `i_k ~ 1..n` for each `∇f_{i_k}` whose index nothing chooses. Returns the texts of these lines. */
export function drawComponents(
  text: SystemText,
  objectives: readonly string[],
  counter: string,
  count: string,
): string[] {
  const chosen = text.entries.flatMap(subjectsOf).map(headOf);
  const lines = new Map<string, string>();
  for (const index of componentIndices(nodesIn(text.lines.filter(({ isOfMethod }) => isOfMethod)), objectives)) {
    if (index.kind !== 'name' || chosen.includes(index.name) || text.numbers.has(index.name)) continue;
    const symbols = index.subscripts.map(indexSymbol);
    if (symbols.includes(counter) && !symbols.includes(undefined))
      lines.set(index.name, `${index.name}_${symbols.length > 1 ? `{${symbols.join(', ')}}` : counter} ~ 1..${count}`);
  }
  const { where } = text.entries[0].span.source;
  const draws = [...lines.values()].flatMap((line) => parseRelations({ text: line, where }));
  text.entries = [...draws.map((draw) => ({ ...draw, isOfMethod: true })), ...text.entries];
  return [...lines.values()];
}

/** Returns the length of the list of indices that a relation draws or chooses. */
function lengthOf(entry: Entry): Node | undefined {
  const source = sourceOf(entry);
  if (source?.kind === 'integers') return entry.kind === 'draw' ? entry.distribution.sizes[0] : undefined;
  const name = source && distributionNamed(source.name);
  if (!source || !name || !signatureOf(name).isInteger) return undefined;
  return source.args?.[signatureOf(name).lengthAt ?? -1] ?? source.sizes[0];
}

/** Writes sums over a batch, `i ∈ S`, `|S|` and `π(i)` with the entries of the list. */
export function useEntriesOfLists(text: SystemText): void {
  const lengths = new Map(
    text.entries.flatMap((entry) => (lengthOf(entry) ? [[targetOf(entry)?.name, lengthOf(entry)!] as const] : [])),
  );
  if (lengths.size === 0) return;
  const index = unusedName([...'jlmqr'], text.nodes);
  const listOf = (set: SetNode | undefined, span: Node['span']): NameNode | undefined =>
    set?.kind === 'named' && lengths.has(set.name)
      ? nameNode(set.name, span, [...(set.subscripts ?? []), ...set.sizes].map(ungrouped))
      : undefined;
  const entryOf = (list: NameNode, at: Node): Node => ({ kind: 'bracket', callee: list, args: [at], span: list.span });
  const over = (list: NameNode, variable: NameNode, operator: NodeOf<'reduce'>['operator'], body: Node): Node => {
    const lower = inclusiveLimit(numeral(1, list.span));
    const upper = inclusiveLimit(lengths.get(list.name)!);
    return { kind: 'reduce', operator, binder: { variable, lower, upper }, body, span: list.span };
  };
  const isList = (node: Node | undefined): node is NameNode => node?.kind === 'name' && lengths.has(node.name);
  /** Rewrites the `S_t (i)` that `S^{(t)}(i)` is parsed as. */
  const inProduct = (node: NodeOf<'product'>): Node | undefined => {
    const position = node.factors.findIndex(
      ({ operand }, i) => isList(operand) && node.factors[i + 1]?.operand.kind === 'group',
    );
    if (position < 0) return undefined;
    const [{ operator, operand }, next] = node.factors.slice(position);
    const factors = node.factors.toSpliced(position, 2, {
      operator,
      operand: entryOf(operand as NameNode, ungrouped(next.operand)),
    });
    return factors.length === 1 ? factors[0].operand : { ...node, factors };
  };
  const hasEntry = ({ element, set, span }: NodeOf<'member'>): Node | undefined => {
    const list = listOf(set, span);
    const position = nameNode(index, span);
    const operand = list && comparison('=', entryOf(list, position), element, span);
    return (
      operand && comparison('=', over(list, position, 'max', { kind: 'group', operand, span }), numeral(1, span), span)
    );
  };
  const overEntries = ({ operator, binder, body, span }: NodeOf<'reduce'>): Node | undefined => {
    const { variable, set, lower, upper, except } = binder;
    const list = listOf(set, span);
    if (list && (lower ?? upper ?? except))
      fail(
        span,
        'an index in a batch cannot have a further condition',
        'Put it in the term, as in (a_i if i != 1 else 0).',
      );
    if (list && operator.startsWith('arg'))
      fail(span, `${operator} over a batch is not supported`, 'Write it over its positions.');
    return list && over(list, variable, operator, substituteName(body, variable.name, entryOf(list, variable)));
  };
  text.rewrite((node) => {
    if (node.kind === 'bars' && isList(node.operand) && !node.subscript)
      return { ...lengths.get(node.operand.name)!, span: node.span };
    if (node.kind === 'call' && isList(node.callee)) return { ...node, kind: 'bracket' };
    if (node.kind === 'product') return inProduct(node);
    return node.kind === 'member' ? hasEntry(node) : node.kind === 'reduce' ? overEntries(node) : undefined;
  });
}
