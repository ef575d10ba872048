/**
 * Reads the left sides of an update rule: which symbol counts the iterations, and which variables are kept between
 * them.
 */

import {
  allNodes,
  bareName,
  distributionNodes,
  type NameNode,
  type Node,
  type StatementNode,
  ungrouped,
} from '../syntax/ast.ts';
import { fail } from '../syntax/source.ts';
import { spellings } from './references.ts';

/** The left side of a statement. */
export interface Target {
  readonly node: Node;
  readonly name: string;
  /** The subscript i of x_i. */
  readonly index?: Node;
  /** The iteration as an offset from the counter. It is missing if none is written. */
  readonly offset?: number;
  /** The iteration of an initial value. */
  readonly start?: number;
}

/** How a rule counts its iterations. */
export interface Counting {
  readonly counter: string;
  readonly hasSuperscripts: boolean;
  readonly targets: ReadonlyMap<Node, Target>;
}

export const flattened = (statements: readonly StatementNode[]): StatementNode[] =>
  statements.flatMap((statement) =>
    statement.kind === 'repeat' ? [statement, ...flattened(statement.body)] : [statement],
  );

export const targetNodes = (statement: StatementNode): readonly Node[] =>
  statement.kind === 'choose'
    ? statement.targets
    : statement.kind === 'assign' || statement.kind === 'draw'
      ? [statement.target]
      : [];

/** Returns the expressions of a statement other than its targets. */
export function operandNodes(statement: StatementNode): readonly Node[] {
  switch (statement.kind) {
    case 'assign':
      return [statement.value];
    case 'range':
      return statement.last ? [statement.first, statement.last] : [statement.first];
    case 'draw':
      return distributionNodes(statement.distribution);
    case 'choose':
    case 'suppose':
      return statement.condition ? [statement.condition] : [];
    case 'repeat':
      return [statement.count];
  }
}

export const nodesOfStatement = (statement: StatementNode): Node[] =>
  [...targetNodes(statement), ...operandNodes(statement)].flatMap((node) => allNodes(node));

/** Splits `t + 1` into t and 1, and `-1` into no symbol and -1. */
export function offsetOf(original: Node): { symbol?: string; offset: number } | undefined {
  const node = ungrouped(original);
  if (node.kind === 'number') return { offset: Number(node.digits) };
  if (node.kind === 'negate' && node.operand.kind === 'number') return { offset: -Number(node.operand.digits) };
  if (node.kind === 'name') return bareName(node) ? { symbol: node.name, offset: 0 } : undefined;
  if (node.kind !== 'binary' || node.right.kind !== 'number' || !bareName(node.left)) return undefined;
  const sign = node.operator === '+' ? 1 : node.operator === '-' ? -1 : undefined;
  return sign && { symbol: bareName(node.left), offset: sign * Number(node.right.digits) };
}

/** Returns the name of `x_{i,k}` or `x_i^k`, and its subscripts and superscript. */
export function scriptsOf(node: Node): { head: NameNode; scripts: readonly Node[] } | undefined {
  const head = node.kind === 'power' ? node.base : node;
  if (head.kind !== 'name') return undefined;
  return { head, scripts: node.kind === 'power' ? [...head.subscripts, node.exponent] : head.subscripts };
}

/** Returns the offsets from a symbol at which some expressions use a variable. `x-` has the offset -1. */
export function offsetsUsed(name: string, symbol: string, nodes: readonly Node[]): number[] {
  return nodes
    .flatMap((node) => allNodes(node))
    .flatMap((node) => {
      const use = scriptsOf(node);
      if (use?.head.name !== name) return [];
      if (use.head.mark === '-') return [-1];
      return use.scripts.map(offsetOf).flatMap((script) => (script?.symbol === symbol ? script.offset : []));
    });
}

/** Reads the left sides of all statements. */
export function readTargets(statements: readonly StatementNode[], counter: string): Counting {
  const nodes = statements.flatMap(targetNodes);
  const uses = nodes.map((node) => scriptsOf(node) ?? fail(node.span, 'only a variable can be given a value here'));
  // A numeral is an initial iteration only for a variable that has other values as well. Otherwise it is part of the
  // name.
  const changing = new Set(
    uses.flatMap(({ head, scripts }) =>
      scripts.some((script) => offsetOf(script)?.symbol === undefined && offsetOf(script)) ? [] : head.name,
    ),
  );
  // `any z0` chooses an initial value, also if z keeps it forever.
  for (const { head, scripts } of statements.flatMap((statement) =>
    statement.kind === 'choose' ? statement.targets.map((node) => scriptsOf(node)!) : [],
  ))
    if (head.name.endsWith('0') || scripts.some((script) => script.kind === 'number' && script.digits === '0'))
      changing.add(head.name.replace(/0$/, ''));
  const targets = nodes.map((node, i): [Node, Target] => [node, readTarget(node, uses[i], counter, changing)]);
  return { counter, hasSuperscripts: nodes.some(({ kind }) => kind === 'power'), targets: new Map(targets) };
}

function readTarget(
  node: Node,
  { head, scripts }: NonNullable<ReturnType<typeof scriptsOf>>,
  counter: string,
  changing: ReadonlySet<string>,
): Target {
  if (head.mark === '-' || head.mark === '*')
    fail(node.span, 'this value cannot be assigned', `Write ${head.name}+ = ... for the next value.`);
  const offsets = scripts.map(offsetOf);
  let position = offsets.findIndex((script) => script?.symbol === counter);
  if (position < 0 && !head.mark && changing.has(head.name))
    position = offsets.findLastIndex((script) => script && script.symbol === undefined);
  if (node.kind === 'power' && position !== scripts.length - 1)
    fail(
      node.span,
      'on the left side, a superscript other than the iteration is not supported',
      'Powers belong on the right side, as in b_k = sqrt(...) for b_k^2 = ..., and other indices are subscripts.',
    );
  const { name, subscripts } = spellings({ ...head, subscripts: scripts.filter((_, i) => i !== position) })[0];
  const [index, extra] = subscripts;
  if (extra)
    fail(
      extra.span,
      'a variable of a method has at most one subscript besides the iteration',
      'Two letters after _ are two subscripts, so write a name such as local_lr as localLr.',
    );
  const time = offsets[position];
  if (time && head.mark) fail(node.span, 'the iteration is given twice');
  if (time) return { node, name, index, ...(time.symbol ? { offset: time.offset } : { start: time.offset }) };
  if (head.mark) return { node, name, index, offset: 1 };
  const base = name.slice(0, -1);
  return name.endsWith('0') && changing.has(base)
    ? { node, name: base, index, start: Number.NEGATIVE_INFINITY }
    : { node, name, index };
}

/** Returns the names of the values and functions that a statement mentions. */
export const symbolsOfStatement = (statement: StatementNode): string[] =>
  flattened([statement])
    .flatMap((line) => [...targetNodes(line), ...operandNodes(line)])
    .flatMap((node) => allNodes(node))
    .flatMap((node) => (node.kind === 'name' ? node : node.kind === 'call' ? node.callee : []))
    .flatMap((node) => spellings(node).map(({ name }) => name));
