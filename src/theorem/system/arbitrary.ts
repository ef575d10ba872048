/** Reads the values that a theorem only limits, such as delays `0 <= τ_k <= τ` and points `u_t ∈ X`. A claim is about all of them. */

import { GRADIENT_NAMES } from '../../language/check/shorthands.js';
import { offsetOf } from '../../language/check/targets.js';
import {
  bareName,
  type DistributionNode,
  type Limit,
  type NameNode,
  type Node,
  nameNode,
  structureOf,
} from '../../language/syntax/ast.js';
import { fail, type Span, spanText } from '../../language/syntax/source.js';
import { FEASIBLE_SETS } from '../complete/domains.js';
import { comparison, NUMBER_SETS, numeral } from '../complete/relations.js';
import { DIMENSION_NAME } from './check.js';
import { subjectsOf } from './indices.js';
import { type Entry, fixedIndex, indexSymbol, type Line, type SystemText, targetOf } from './text.js';
import { callNode, indexNode, substituteName } from './trees.js';

/** A family, or one of its members, with the relations that limit it. */
export interface Arbitrary {
  readonly target: NameNode;
  readonly relations: readonly Entry[];
}

const insideBars = (node: Node): Node => (node.kind === 'bars' && !node.subscript ? node.operand : node);

const shapeOf = ({ name, subscripts }: NameNode): string =>
  `${name} ${subscripts.map(fixedIndex).join()} ${subscripts.length}`;

const latestOffset = ({ subscripts }: NameNode): number =>
  subscripts.reduce((sum, script) => sum + (offsetOf(script)?.offset ?? 0), 0);

/** Removes the relations that limit a value without an equation, and groups them by that value. */
export function takeArbitrary(text: SystemText, indices: ReadonlySet<string>): Arbitrary[] {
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
        node.subscripts.some((script) => fixedIndex(script) !== undefined) &&
        !own.some((one) => shapeOf(one) === shapeOf(node))
      );
    if (GRADIENT_NAMES.includes(node.name) || entry.isQuantifier) return false;
    const isOfFamily = node.subscripts.length > 0 && families.some(({ name }) => name === node.name);
    const isPoint = (other: Entry): boolean =>
      other.kind === 'member' && structureOf(other.left) === structureOf(node) && isOfArrays(other.set);
    return isOfFamily || (text.entries.some(isPoint) && text.uses(node.name));
  };
  const groups = new Map<string, { target: NameNode; relations: Entry[] }>();
  for (const entry of text.entries.filter(({ kind }) => kind === 'member' || kind === 'inequality')) {
    const open = subjectsOf(entry)
      .map(insideBars)
      .filter((side) => isOpen(side, entry));
    // `α_{t+1} <= α_t` limits the later term.
    const [target] = open.toSorted((a, b) => latestOffset(b) - latestOffset(a));
    if (!target) continue;
    const quantifier = text.entries.find(
      (other) => other.isQuantifier && other.span.source.text === entry.span.source.text,
    );
    if (quantifier)
      fail(
        quantifier.span,
        `a limit on only some terms of ${target.name} is not supported`,
        'State it for all of them.',
      );
    const group = groups.get(shapeOf(target)) ?? { target, relations: [] };
    groups.set(shapeOf(target), {
      target: entry.kind === 'member' ? target : group.target,
      relations: [...group.relations, entry],
    });
  }
  text.remove([...groups.values()].flatMap(({ relations }) => relations));
  return [...groups.values()];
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
  const subscripts = target.subscripts.map((script) =>
    offsetOf(script)?.symbol ? nameNode(indexSymbol(script)!, script.span) : script,
  );
  const left = { ...target, subscripts };
  const [member, another] = relations.filter((relation) => relation.kind === 'member');
  if (another) fail(another.span, `${target.name} is in two sets`, 'Give one set, and further limits as inequalities.');
  const limits = relations.flatMap((relation) =>
    relation.kind === 'inequality' ? limitIn(relation, left, counter, first) : [],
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
  const indices = subscripts.map((script) => indexSymbol(script) ?? fixedIndex(script)).join(', ');
  return {
    line: { kind: 'draw', left, distribution, isOfMethod: true, span },
    sign: isPositiveByDefault(set, limits)
      ? `${target.name}_${indices.length === 1 ? indices : `{${indices}}`} > 0`
      : undefined,
  };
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

function numbersWithin(
  set: MemberSet | undefined,
  limits: readonly SidedLimit[],
  span: Span,
): DistributionNode | undefined {
  if (limits.some(({ side }) => side === 'norm')) return undefined;
  const [lower, upper] = (['lower', 'upper'] as const).map((side): Limit[] =>
    limits.filter((limit) => limit.side === side),
  );
  const infinity = nameNode('Infinity', span);
  if (set?.kind === 'integers' || set?.name === 'Naturals') {
    const [from, to] = set.kind === 'integers' ? [set.first, set.last] : [numeral(1, span)];
    const first = tightest('max', [from, ...lower.map((limit) => inward(limit, '+'))])!;
    const last = tightest('min', [to ?? [], upper.map((limit) => inward(limit, '-'))].flat()) ?? infinity;
    return { kind: 'integers', first, last, sizes: [], arbitrary: {}, span };
  }
  if (isPositiveByDefault(set, limits) || (set && set.name !== 'Reals'))
    lower.unshift({ value: numeral(0, span), isStrict: set?.name !== 'NonNegativeReals' });
  const [lows, highs] = [lower, upper].map((some) => some.map(({ value }) => value));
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

interface SidedLimit extends Limit {
  readonly side: 'lower' | 'upper' | 'norm';
  /** Whether the limit is an earlier term of the same sequence. */
  readonly isOfTerm: boolean;
}

/** Returns the limit that an inequality gives, in the indices of `target`. */
function limitIn(
  relation: Extract<Entry, { kind: 'inequality' }>,
  target: NameNode,
  counter: string,
  first: number,
): SidedLimit {
  const { isStrict, span } = relation;
  const sides = [relation.left, relation.right];
  const own = sides
    .map(insideBars)
    .filter((side): side is NameNode => side.kind === 'name' && shapeOf(side) === shapeOf(target));
  const [subject] = own.toSorted((a, b) => latestOffset(b) - latestOffset(a));
  const position = sides.map(insideBars).indexOf(subject);
  const isNorm = sides[position] !== subject;
  if (isNorm && position === 1) fail(span, `a lower limit on ${spanText(sides[1].span)} is not supported`);
  let value = sides[1 - position];
  for (const [axis, script] of subject.subscripts.entries()) {
    const { symbol, offset = 0 } = offsetOf(script) ?? {};
    const name = indexSymbol(target.subscripts[axis]);
    if (symbol && (symbol !== name || offset !== 0))
      value = substituteName(value, symbol, indexNode(name, -offset, span));
  }
  const side = isNorm ? 'norm' : position === 0 ? 'upper' : 'lower';
  if (own.length < 2) return { side, value, isStrict, isOfTerm: false };
  if (
    latestOffset(subject) - latestOffset(own.find((other) => other !== subject)!) !== 1 ||
    subject.subscripts.map(indexSymbol).join() !== counter
  )
    fail(
      span,
      'only successive terms of a sequence can be compared',
      `Write ${target.name}_{${counter}+1} <= ${target.name}_${counter}.`,
    );
  const infinity = nameNode('Infinity', span);
  const no: Node = side === 'lower' ? { kind: 'negate', operand: infinity, span } : infinity;
  const test = comparison('>', nameNode(counter, span), indexNode(undefined, first, span), span);
  return { side, value: { kind: 'if', test, yes: value, no, span }, isStrict, isOfTerm: true };
}

/** Replaces the sequence of `η_t = η` by its constant, unless some of its terms have another equation or lie outside a range. */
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
  const whole = lines.filter(isWhole);
  const names = whole.map((line) => targetOf(line)!.name);
  text.remove(whole);
  text.rewrite((node) => (node.kind === 'name' && names.includes(node.name) ? { ...node, subscripts: [] } : undefined));
}
