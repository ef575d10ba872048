/**
 * Reads the values that a theorem only limits, such as delays `0 <= τ_k <= τ` and points `u_t ∈ X`. A claim is about
 * all of them.
 */

import { GRADIENT_NAMES } from '../../../language/check/samples.ts';
import { offsetOf } from '../../../language/check/targets.ts';
import {
  bareName,
  childNodes,
  type DistributionNode,
  type Limit,
  type NameNode,
  type Node,
  nameNode,
  structureOf,
} from '../../../language/syntax/ast.ts';
import { isFreeIn } from '../../../language/syntax/extent.ts';
import { adding, fail, isSameLine, type Span, spanText } from '../../../language/syntax/source.ts';
import { FEASIBLE_SETS } from '../assumptions/qualifiers.ts';
import { callNode, fixedIndex, indexNode, namesIn } from '../formulas/nodes.ts';
import { comparison, headOf, NUMBER_SETS, numeral, sidesOf } from '../formulas/relations.ts';
import { isInReals } from '../methodLines/initialParameters.ts';
import { DIMENSION_NAME } from './check.ts';
import { subjectsOf } from './indices.ts';
import type { Loop } from './ranges.ts';
import { type Entry, indexSymbol, type Line, type SystemText, targetOf } from './text.ts';

/** A family, or one of its members, with the relations that limit it. */
export interface Arbitrary {
  readonly target: NameNode;
  readonly relations: readonly Entry[];
}

const insideBars = (node: Node): Node => (node.kind === 'bars' && !node.subscript ? node.operand : node);

const shapeOf = ({ name, subscripts }: NameNode): string =>
  `${name} ${subscripts.map(fixedIndex).join()} ${subscripts.length}`;

/**
 * Removes the relations that limit a value without an equation, and groups them by that value.
 *
 * @param isAboutNumbers - Whether the theorem is a lemma about sequences, in which `a_0 ∈ ℝ` is a parameter.
 * @throws {@link FormulaError} unless all limits of a family are about its one general term. A monotone sequence may
 *   also have limits on its first term.
 */
export function takeArbitrary(
  text: SystemText,
  indices: ReadonlySet<string>,
  counter: string,
  loop: Loop,
  isAboutNumbers: boolean,
): Arbitrary[] {
  const targets = text.lines.map((line) => targetOf(line)!);
  const isIndexed = ({ subscripts }: NameNode): boolean =>
    subscripts.some((script) => indices.has(indexSymbol(script) ?? ''));
  const families = [...targets, ...text.entries.flatMap(subjectsOf).filter((side) => side.kind === 'name')].filter(
    isIndexed,
  );
  const isOpen = (node: Node, entry: Entry): node is NameNode => {
    if (node.kind !== 'name' || node.mark || text.numbers.has(node.name)) return false;
    const own = targets.filter(({ name }) => name === node.name);
    const isMember = entry.kind === 'member' && entry.left === node;
    if (own.length > 0)
      return (
        isMember &&
        !(isAboutNumbers && isInReals(entry)) &&
        node.subscripts.some((script) => fixedIndex(script) !== undefined) &&
        !own.some((ownNode) => shapeOf(ownNode) === shapeOf(node))
      );
    if (GRADIENT_NAMES.includes(node.name) || entry.isQuantifier) return false;
    const isOfFamily = node.subscripts.length > 0 && families.some(({ name }) => name === node.name);
    const isPoint = (other: Entry): boolean =>
      other.kind === 'member' && structureOf(other.left) === structureOf(node) && isOfArrays(other.set);
    return isOfFamily || (text.entries.some(isPoint) && text.uses(node.name));
  };
  const limits = text.entries
    .filter(({ kind }) => kind === 'member' || kind === 'inequality')
    .flatMap((entry): TermLimit[] => {
      const [term] = subjectsOf(entry)
        .map(insideBars)
        .filter((side) => isOpen(side, entry));
      if (!term) return [];
      const isOrder = orderOf(entry, counter) !== undefined;
      return [{ entry, isOrder, term: isOrder ? { ...term, subscripts: [nameNode(counter, term.span)] } : term }];
    });
  const isOfFirstTerm = ({ entry, term }: TermLimit): boolean =>
    entry.kind === 'inequality' &&
    term.subscripts.length === 1 &&
    fixedIndex(term.subscripts[0]) !== undefined &&
    limits.some((other) => other.isOrder && other.term.name === term.name);
  const general = limits.filter((limit) => !isOfFirstTerm(limit));
  for (const [i, limit] of general.entries()) expectGeneralTerm(limit, general.slice(0, i), indices);
  text.remove(limits.map(({ entry }) => entry));
  for (const limit of limits) expectNoOwnRange(limit, text, loop, counter);

  const shapes = new Set(general.map(({ term }) => shapeOf(term)));
  return [...shapes].map((shape) => {
    const own = general.filter(({ term }) => shapeOf(term) === shape);
    // Only the left side of a membership has the range of its index.
    const { term: target } = own.find(({ entry }) => entry.kind === 'member') ?? own[0];
    const ofFirstTerm = limits.filter((limit) => isOfFirstTerm(limit) && limit.term.name === target.name);
    return { target, relations: [...own, ...ofFirstTerm].map(({ entry }) => entry) };
  });
}

/** A relation, and the term that it limits. */
interface TermLimit {
  readonly entry: Entry;
  readonly term: NameNode;
  /** Whether it compares successive terms. `term` then has the index k. */
  readonly isOrder: boolean;
}

/** For `a_{k+1} <= a_k` and `a_k >= a_{k-1}`, returns the side on which the earlier term limits the later one. */
function orderOf(entry: Entry, counter: string): 'lower' | 'upper' | undefined {
  if (entry.kind !== 'inequality' || headOf(entry.left) !== headOf(entry.right)) return undefined;
  const offsets = [entry.left, entry.right].map((side) => {
    const index = side.kind === 'name' && side.subscripts.length === 1 ? offsetOf(side.subscripts[0]) : undefined;
    return index?.symbol === counter ? index.offset : Number.NaN;
  });
  const [lesser, greater] = offsets;
  if (Math.abs(lesser - greater) !== 1 || !offsets.includes(0)) return undefined;
  return lesser > greater ? 'upper' : 'lower';
}

const rejectSomeTerms = ({ name }: NameNode, span: Span, hint: string): never =>
  fail(span, `a limit on only some terms of ${name} is not supported`, hint);

/** Requires distinct plain indices or numerals, which are the same in every limit that may be about the same term. */
function expectGeneralTerm({ term }: TermLimit, earlier: readonly TermLimit[], indices: ReadonlySet<string>): void {
  const keysOf = ({ subscripts }: NameNode) => subscripts.map((script) => fixedIndex(script) ?? indexSymbol(script));
  const keys = keysOf(term);
  const isPlain = (script: Node, axis: number): boolean =>
    fixedIndex(script) !== undefined ||
    (indices.has(indexSymbol(script) ?? '') && !offsetOf(script)?.offset && keys.indexOf(keys[axis]) === axis);
  const isDisjoint = (other: NameNode): boolean =>
    other.name !== term.name ||
    other.subscripts.length !== keys.length ||
    keysOf(other).some((key, axis) => typeof key === 'number' && typeof keys[axis] === 'number' && key !== keys[axis]);
  const isConsistent = earlier.every((other) => isDisjoint(other.term) || keysOf(other.term).join() === keys.join());
  if (!term.subscripts.every(isPlain) || !isConsistent)
    rejectSomeTerms(term, term.span, 'State it for all of them, with the same plain indices in every limit.');
}

/** Next to a limit, an index can only have all its values. A membership gives the family the range as its size. */
function expectNoOwnRange({ entry, term }: TermLimit, text: SystemText, loop: Loop, counter: string): void {
  const symbols = term.subscripts.flatMap((script) => indexSymbol(script) ?? []);
  const isSize = (range: Entry): boolean => entry.kind === 'member' && bareName(range.left) !== counter;
  const ranges = loop.ranges.filter((range) => !loop.wholeRanges.includes(range) && !isSize(range));
  const isOfIndex = (other: Entry): boolean =>
    subjectsOf(other).every((side) => side.kind !== 'name' || side.subscripts.length === 0) &&
    sidesOf(other).some((side) => symbols.some((symbol) => isFreeIn(symbol, side)));
  const restriction = [...ranges, ...text.entries.filter((other) => !text.isLine(other))].find(
    (other) => isSameLine(other.span, entry.span) && (other.isQuantifier || isOfIndex(other)),
  );
  if (restriction) rejectSomeTerms(term, restriction.span, 'State it for all of them, without a range.');
}

type MemberSet = Extract<Entry, { kind: 'member' }>['set'];
type NamedSet = Extract<MemberSet, { kind: 'named' }>;

const isOfArrays = (set: MemberSet): boolean =>
  set.kind === 'named' &&
  !set.isDomain &&
  (set.sizes.length > 0 || set.args !== undefined || FEASIBLE_SETS.includes(set.name));

export interface ArbitraryLine {
  readonly line: Line;
  /** Set if the value is positive by default. */
  readonly sign?: string;
}

/**
 * Returns the line that chooses an arbitrary value.
 *
 * @param first - The first value of the counter.
 * @throws {@link FormulaError} if the limits do not describe an interval, a range of integers or a ball.
 */
export function arbitraryLine({ target, relations }: Arbitrary, counter: string, first: number): ArbitraryLine {
  const { span } = relations[0];
  const [member, another] = relations.filter((relation) => relation.kind === 'member');
  if (another) fail(another.span, `${target.name} is in two sets`, 'Give one set, and further limits as inequalities.');
  const limits = relations.flatMap((relation) =>
    relation.kind === 'inequality' ? limitIn(relation, target, counter, first) : [],
  );
  const set = member?.set;
  const isOfNumbers = !set || set.kind === 'integers' || (NUMBER_SETS.includes(set.name) && !isOfArrays(set));
  const distribution = isOfNumbers ? numbersWithin(set, limits, span) : arraysWithin(set as NamedSet, limits, span);
  if (!distribution)
    fail(
      span,
      `these conditions on ${target.name} are not supported`,
      'A number can have limits, and a vector in ℝ^d a bound on its norm.',
    );
  const indices = target.subscripts.map((script) => indexSymbol(script) ?? fixedIndex(script)).join(', ');
  return {
    line: { kind: 'draw', left: target, distribution, isOfMethod: true, span },
    sign: isPositiveByDefault(set, limits)
      ? `${target.name}_${indices.length === 1 ? indices : `{${indices}}`} > 0`
      : undefined,
  };
}

/** Rejects a delay that is only limited, as in `0 <= τ_k <= τ`. It would be any real number. */
export function expectIntegerIndex(line: Line, { nodes }: SystemText): void {
  if (line.kind !== 'draw' || line.distribution.kind !== 'named' || line.distribution.name !== 'interval') return;
  const isTerm = (index: Node): boolean =>
    index.kind === 'binary' ? childNodes(index).some(isTerm) : headOf(index) === headOf(line.left);
  if (namesIn(nodes).some(({ subscripts }) => subscripts.some(isTerm)))
    fail(line.span, 'an index must be an integer', adding('where', `${spanText(line.left.span)} ∈ ℕ_0`));
}

const isPositiveByDefault = (set: MemberSet | undefined, limits: readonly SidedLimit[]): boolean =>
  !set && !limits.some(({ side, isOfTerm }) => side === 'lower' && !isOfTerm);

function arraysWithin(
  { name, sizes, args }: NamedSet,
  limits: readonly SidedLimit[],
  span: Span,
): DistributionNode | undefined {
  const named = (domain: string, parameters: readonly Node[], of: readonly Node[]): DistributionNode => ({
    kind: 'named',
    name: domain,
    args: parameters,
    sizes: of,
    arbitrary: {},
    span,
  });
  const [radius, another] = limits;
  if (radius)
    return name === 'Reals' && radius.side === 'norm' && !radius.isStrict && !another
      ? named('ball', [radius.value], sizes)
      : undefined;
  if (name === 'Reals') return named('space', [], sizes);
  if (FEASIBLE_SETS.includes(name)) return named('feasible', [], [nameNode(DIMENSION_NAME, span)]);
  return args && named(name, args, []);
}

export function numbersWithin(
  set: MemberSet | undefined,
  limits: readonly SidedLimit[],
  span: Span,
): DistributionNode | undefined {
  if (limits.some(({ side }) => side === 'norm')) return undefined;
  const lower: Limit[] = limits.filter(({ side }) => side === 'lower');
  const upper: Limit[] = limits.filter(({ side }) => side === 'upper');
  const infinity = nameNode('Infinity', span);
  if (set?.kind === 'integers' || set?.name === 'Naturals') {
    const [from, to] = set.kind === 'integers' ? [set.first, set.last] : [numeral(1, span)];
    const first = tightest('max', [from, ...lower.map((limit) => inward(limit, '+'))])!;
    const last = tightest('min', [to ?? [], upper.map((limit) => inward(limit, '-'))].flat()) ?? infinity;
    return { kind: 'integers', first, last, sizes: [], arbitrary: {}, span };
  }
  if (isPositiveByDefault(set, limits) || (set && set.name !== 'Reals'))
    lower.unshift({ value: numeral(0, span), isStrict: set?.name !== 'NonNegativeReals' });
  const lows = lower.map(({ value }) => value);
  const highs = upper.map(({ value }) => value);
  const args: Node[] = [
    tightest('max', lows) ?? { kind: 'negate', operand: infinity, span },
    tightest('min', highs) ?? infinity,
  ];
  const isOpen = (some: readonly Limit[]): boolean => some.length === 0 || some.some(({ isStrict }) => isStrict);
  return {
    kind: 'named',
    name: 'interval',
    args,
    sizes: [],
    arbitrary: { isOpen: [isOpen(lower), isOpen(upper)] },
    span,
  };
}

const tightest = (by: 'min' | 'max', values: readonly Node[]): Node | undefined =>
  values.length > 1 ? callNode(by, values, values[0].span) : values[0];

/** Returns the nearest integer that a strict limit allows. */
function inward({ value, isStrict }: Limit, operator: '+' | '-'): Node {
  const { span } = value;
  const left = callNode(operator === '+' ? 'floor' : 'ceil', [value], span);
  return isStrict ? { kind: 'binary', operator, left, right: numeral(1, span), span } : value;
}

export interface SidedLimit extends Limit {
  readonly side: 'lower' | 'upper' | 'norm';
  /** Whether the limit is an earlier term of the same sequence. */
  readonly isOfTerm: boolean;
}

/** Returns the limit that an inequality gives the general term. */
function limitIn(
  relation: Extract<Entry, { kind: 'inequality' }>,
  target: NameNode,
  counter: string,
  first: number,
): SidedLimit {
  const { isStrict, span } = relation;
  const afterFirst = (side: SidedLimit['side'], later: Node | undefined, initial: Node | undefined): Node => {
    const infinity = nameNode('Infinity', span);
    const none: Node = side === 'lower' ? { kind: 'negate', operand: infinity, span } : infinity;
    const test = comparison('>', nameNode(counter, span), indexNode(undefined, first, span), span);
    return { kind: 'if', test, yes: later ?? none, no: initial ?? none, span };
  };
  const order = orderOf(relation, counter);
  if (order) {
    const previous = { ...target, subscripts: [indexNode(counter, -1, span)] };
    return { side: order, value: afterFirst(order, previous, undefined), isStrict, isOfTerm: true };
  }

  const sides = [relation.left, relation.right];
  const [term, another] = sides.map(insideBars).filter((side) => side.kind === 'name' && side.name === target.name);
  if (another)
    fail(
      span,
      'only successive terms of a sequence can be compared',
      `Write ${target.name}_{${counter}+1} <= ${target.name}_${counter}.`,
    );
  const position = sides.map(insideBars).indexOf(term);
  const isNorm = sides[position] !== term;
  if (isNorm && position === 1) fail(span, `a lower limit on ${spanText(sides[1].span)} is not supported`);
  const side = isNorm ? 'norm' : position === 0 ? 'upper' : 'lower';
  const value = sides[1 - position];
  if (term.kind !== 'name' || shapeOf(term) === shapeOf(target)) return { side, value, isStrict, isOfTerm: false };
  if (fixedIndex(term.subscripts[0]) !== first)
    rejectSomeTerms(term, span, `Limit all of them, or the first term ${target.name}_${first}.`);
  return { side, value: afterFirst(side, undefined, value), isStrict, isOfTerm: false };
}

/**
 * Replaces the sequence of `η_t = η` by its constant, unless some of its terms have another equation or lie outside a
 * range.
 */
export function dropConstantSequences(text: SystemText): void {
  const lines = text.lines.filter(
    ({ left, ...line }) =>
      left.kind === 'name' &&
      left.subscripts.length > 0 &&
      left.subscripts.every(bareName) &&
      'right' in line &&
      bareName(line.right) === left.name,
  );
  const isWhole = (line: Line): boolean => {
    const { name, subscripts } = targetOf(line)!;
    const isRange = (entry: Entry): boolean =>
      entry.span.source.text === line.span.source.text &&
      subjectsOf(entry).some((side) => subscripts.map(bareName).includes(bareName(side) ?? ''));
    const isOtherTerm = (other: Line): boolean =>
      other !== line && targetOf(other)!.name === name && targetOf(other)!.subscripts.length > 0;
    return !text.entries.some(isRange) && !text.lines.some(isOtherTerm);
  };
  const constant = lines.filter(isWhole);
  const names = constant.map((line) => targetOf(line)!.name);
  text.remove(constant);
  text.rewrite((node) => (node.kind === 'name' && names.includes(node.name) ? { ...node, subscripts: [] } : undefined));
}
