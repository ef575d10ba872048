/** Attaches ranges such as `i = 1, ..., n` to the equations of a system. */

import { rejectUncovered } from '../../../language/check/start.ts';
import { offsetOf } from '../../../language/check/targets.ts';
import {
  allNodes,
  bareName,
  COORDINATE,
  inclusiveLimit,
  type NameNode,
  type Node,
  nameNode,
  type StatementNode,
  structureOf,
  ungrouped,
} from '../../../language/syntax/ast.ts';
import { fail, isSameLine, spanText } from '../../../language/syntax/source.ts';
import { fixedIndex, namesIn, pointsOfOracles } from '../formulas/nodes.ts';
import { comparison, numeral } from '../formulas/relations.ts';
import { DIMENSION_NAME } from './check.ts';
import { subjectsOf } from './indices.ts';
import { type Entry, indexSymbol, type SystemText, targetOf } from './text.ts';

interface Range {
  readonly entry: Entry;
  readonly symbol: string;
  readonly first: Node;
  readonly last?: Node;
}

export interface Loop {
  /** The ranges of the counter in the method. */
  readonly ofCounter: readonly StatementNode[];
  /** The ranges that were removed, and those of them that hold for all values of their index. */
  readonly ranges: readonly Entry[];
  readonly wholeRanges: readonly Entry[];
  /** Rejects a range of the counter that leaves out some iterations from a first one on. */
  expectCovered(first: number): void;
}

const isSameText = (a: Entry, b: Entry): boolean => a.span.source.text === b.span.source.text;

/** Tests whether a range follows an equation on its line. */
const follows = ({ entry }: Range, line: Entry): boolean =>
  line.span.to <= entry.span.from && isSameLine(entry.span, line.span);

function rangeOf(entry: Entry, counter: string): Range | undefined {
  if (
    entry.kind === 'inequality' &&
    bareName(entry.right) === counter &&
    !entry.isStrict &&
    fixedIndex(entry.left) !== undefined
  )
    return { entry, symbol: counter, first: entry.left };
  const symbol = bareName(entry.left);
  return symbol && entry.kind === 'member' && entry.set.kind === 'integers'
    ? { entry, symbol, ...entry.set }
    : undefined;
}

const indicesOf = (entry: Entry): readonly Node[] => targetOf(entry)?.subscripts ?? [];

/**
 * Removes the ranges of indices. An index that ends at n becomes `i <= n` on the left side of its equations.
 */
export function attachRanges(text: SystemText, counter: string): Loop {
  const indexed = text.entries.flatMap(subjectsOf);
  const symbols = indexed.flatMap((side) => (side.kind === 'name' ? side.subscripts.map(indexSymbol) : []));
  const hasEquation = (entry: Entry): boolean =>
    text.entries.some((other) => isSameText(entry, other) && indicesOf(other).length > 0);
  const bound = text.nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
  const binders = text.nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder : []));
  const isOfSum = ({ symbol, first, last }: Range): boolean =>
    binders.some(
      ({ variable, lower, upper }) =>
        variable.name === symbol && (!upper || keyOf(lower?.value ?? first, upper.value) === keyOf(first, last)),
    );
  const isIndex = (range: Range): boolean =>
    symbols.includes(range.symbol) || (range.entry.isOfMethod === true && isOfSum(range));
  const ranges = text.entries
    .flatMap((entry) => rangeOf(entry, counter) ?? [])
    // On its own under `where`, `k >= 1` restricts the claims.
    .filter(({ entry, symbol }) => symbol !== counter || entry.isOfMethod || hasEquation(entry))
    .filter(isIndex);
  text.remove(ranges.map(({ entry }) => entry));
  const coordinates = coordinateSymbols(text);

  const rangeFor = (line: Entry, symbol: string): Range | undefined => {
    const all = ranges.filter((range) => range.symbol === symbol);
    const [own, second] = all.filter((range) => follows(range, line));
    if (second && !text.lines.some((other) => follows(second, other) && !follows(own, other)))
      fail(second.entry.span, `${symbol} has two ranges`, 'Keep one of them.');
    const shared = all.filter(({ entry }) => entry.isOfMethod || !hasEquation(entry));
    const other = shared.find(({ first, last }) => keyOf(first, last) !== keyOf(shared[0].first, shared[0].last));
    if (!own && other && symbol !== counter)
      fail(line.left.span, `it is not clear which range of ${symbol} applies`, 'Write it after the equation.');
    return own ?? (symbol === counter ? undefined : shared[0]);
  };
  const loops = ranges.filter(({ symbol }) => symbol === counter);
  for (const { last } of loops)
    if (last && (offsetOf(last)?.offset ?? 0) < -1)
      fail(last.span, 'this range leaves out the last iterations', 'State the formula for all of them.');
  const isWhole = ({ symbol, first, last }: Range): boolean => {
    if (symbol === counter) return !last;
    const isOfEquation = (range: Range): boolean =>
      text.lines.some((line) => ownIndices(line).includes(symbol) && rangeFor(line, symbol) === range);
    const ofEquations = ranges.filter(isOfEquation);
    return (
      ofEquations.length > 0 && ofEquations.every((range) => keyOf(range.first, range.last) === keyOf(first, last))
    );
  };
  const wholeRanges = ranges.filter(isWhole).map(({ entry }) => entry);
  const ranged = text.entries.flatMap((entry) => {
    const sides = subjectsOf(entry).flatMap((side) => (side.kind === 'name' ? side : []));
    return sides.flatMap((target) =>
      target.subscripts.flatMap((script, axis) => {
        const { symbol, offset = 0 } = offsetOf(script) ?? {};
        const range = symbol ? rangeFor(entry, symbol) : undefined;
        return range ? { target, axis, offset, range } : [];
      }),
    );
  });
  const indices = [...bound, ...text.lines.flatMap((line) => [targetOf(line)!.name, ...ownIndices(line)])];
  for (const { target, axis, offset, range } of ranged.filter(({ range }) => range.symbol !== counter)) {
    const uses = namesIn(text.nodes).flatMap(({ name, subscripts }) =>
      name === target.name ? (subscripts[axis] ?? []) : [],
    );
    for (const use of uses) if (!indices.includes(offsetOf(use)?.symbol ?? '')) expectWithinEnd(use, range, offset);
  }
  const given = text.entries.flatMap((entry) => (entry.kind === 'inequality' ? [] : (targetOf(entry) ?? [])));
  const expectCovered = (first: number): void => {
    for (const { target, axis, offset, range } of ranged)
      expectValues(given, target, axis, range.symbol === counter ? first + offset : 1, firstOf(range) + offset);
  };

  const withEnd = (line: Entry, script: Node): Node => {
    const { symbol, offset = 0 } = offsetOf(script) ?? {};
    const range = symbol ? rangeFor(line, symbol) : undefined;
    const last = range?.last ?? (coordinates.includes(symbol) ? nameNode(DIMENSION_NAME, script.span) : undefined);
    const isSize = last && (bareName(last) !== undefined || fixedIndex(last) !== undefined);
    const startsAtOne = !range || firstOf(range) >= 1;
    return isSize && offset === 0 && symbol !== counter && startsAtOne
      ? comparison('<=', script, last, script.span)
      : script;
  };
  text.entries = text.entries.map((entry) => {
    const { left } = entry;
    if (left.kind !== 'name' || !(text.isLine(entry) || entry.kind === 'member')) return entry;
    return {
      ...entry,
      left: { ...left, subscripts: left.subscripts.map((script) => withEnd(entry, script)) },
    };
  });
  text.rewrite((node) => {
    if (node.kind !== 'reduce' || node.binder.lower || node.binder.upper || node.binder.domain) return undefined;
    const [range, another] = ranges.filter(
      ({ symbol, entry }) => symbol === node.binder.variable.name && symbol !== counter && entry.isOfMethod,
    );
    if (!range?.last || another) return undefined;
    const lower = inclusiveLimit(range.first);
    const upper = inclusiveLimit(range.last);
    return { ...node, binder: { ...node.binder, lower, upper } };
  });
  for (const { last } of loops)
    if (last && !offsetOf(last)?.symbol)
      fail(last.span, 'the number of iterations must be a symbol', 'Write T, and state its value under `where`.');
  return {
    ofCounter: loops.flatMap((range): StatementNode[] => {
      const { span, isOfMethod } = range.entry;
      return isOfMethod
        ? [{ kind: 'range', target: nameNode(counter, span), first: numeral(firstOf(range), span), span }]
        : [];
    }),
    ranges: ranges.map(({ entry }) => entry),
    wholeRanges,
    expectCovered,
  };
}

const keyOf = (...nodes: (Node | undefined)[]): string =>
  nodes.map((node) => node && structureOf(ungrouped(node))).join();

const firstOf = ({ first }: Range): number =>
  fixedIndex(first) ?? fail(first.span, 'the range of an index must start at a numeral', 'Write i = 1, ..., n.');

const ownIndices = (line: Entry): string[] => indicesOf(line).flatMap((script) => indexSymbol(script) ?? []);

/** Rejects y_H after a loop over `j = 0..2`. The equation would otherwise go on beyond its range. */
function expectWithinEnd(use: Node, { last }: Range, offset: number): void {
  const index = offsetOf(use);
  const end = last && offsetOf(last);
  // A numeral is compared with a symbol only when the equations run.
  if (!index || !end || (!index.symbol && end.symbol)) return;
  if (index.symbol !== end.symbol || index.offset > end.offset + offset)
    fail(
      use.span,
      `this index may be beyond the range that ends at ${spanText(last!.span)}`,
      'Use the same end in both places.',
    );
}

/** Requires a line for each index from `from` up to the start of a range. */
function expectValues(given: readonly NameNode[], target: NameNode, axis: number, from: number, start: number): void {
  const indices = given.flatMap(({ name, subscripts }) =>
    name === target.name ? (fixedIndex(subscripts[axis]) ?? []) : [],
  );
  for (let index = from; index < start; index++) if (!indices.includes(index)) rejectUncovered(target, index);
}

/** Returns the i of `∇_i f(x)`, and that of x_{k,i} if x_k is a point. */
export function coordinateSymbols({ nodes, lines }: SystemText): (string | undefined)[] {
  const points = namesIn(pointsOfOracles(nodes).flatMap((point) => allNodes(point))).filter(({ mark }) => !mark);
  const isWhole = ({ name, subscripts }: NameNode): boolean =>
    points.some(
      (point) =>
        point.name === name && point.subscripts.length > 0 && point.subscripts.length === subscripts.length - 1,
    );
  return [
    ...nodes.flatMap((node) => (node.kind === 'call' && node.callee.name === COORDINATE ? node.args[1] : [])),
    ...lines.map((line) => targetOf(line)!).flatMap((target) => (isWhole(target) ? target.subscripts.slice(-1) : [])),
  ].flatMap((script) => indexSymbol(script) ?? []);
}
