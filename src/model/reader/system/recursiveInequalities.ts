/**
 * Reads a sequence of numbers that is given by inequalities, as in the lemmas of Chung and of Robbins and Siegmund.
 *
 *     a_{k+1} <= (1 - c)*a_k + b, a_k >= 0    becomes    choose any a_{k+1} in [0, (1 - c)*a_k + b]
 *
 * A bound on the general term, here a_k >= 0, also holds for the initial value. If a_0 has bounds but no value, it
 * becomes a parameter. In the names of this file, a limit is such an upper or lower bound, and never lim.
 */

import { maxOf } from '../../../common/arrays.ts';
import { bareName, type Node, nameNode } from '../../../language/syntax/ast.ts';
import { isFreeIn } from '../../../language/syntax/extent.ts';
import { fail, isSameLine, type Span, spanText } from '../../../language/syntax/source.ts';
import { fixedIndex, indexNode, mapRelation, namesIn, nodesIn, substituteName } from '../formulas/nodes.ts';
import { sidesOf } from '../formulas/relations.ts';
import {
  expectNoLimitedTerm,
  type InitialParameter,
  initialParameter,
  isInReals,
  limitsTerm,
  numberedTerm,
  withInitialParameters,
} from '../methodLines/initialParameters.ts';
import { isRecursiveInequality, latestTerms, type SequenceTerm, sequenceTerm } from '../methodLines/numberSequences.ts';
import { numbersWithin, type SidedLimit } from './arbitrary.ts';
import { missingTerms, positionsOf, type Sequence, sequencesOf } from './starts.ts';
import { type Entry, type Line, type SystemText, targetOf } from './text.ts';

/** A hypothesis such as `a_k >= 0`, which also applies to the initial values. */
export interface GeneralLimit {
  readonly entry: Entry;
  readonly term: SequenceTerm;
}

/**
 * Replaces the recursive inequalities of each sequence, and the limits of its general term, by one line.
 *
 * @throws {@link FormulaError} unless the latest term is alone on one side, and all these limits hold in all
 *   iterations.
 */
export function chooseRecursiveTerms(text: SystemText): GeneralLimit[] {
  const recursion = text.entries.find((entry) => isRecursiveInequality(entry, text.entries));
  if (!recursion) return [];
  const [next] = latestTerms(recursion);
  const { name, span } = next.node;
  const hasTerm = (entry: Entry): boolean => termsIn(entry, name).length > 0;
  const isOfOtherSequence = (entry: Entry): boolean => latestTerms(entry).some(({ node }) => node.name !== name);
  const limits = text.entries
    .filter((entry) => !text.isLine(entry) && hasTerm(entry) && !isOfOtherSequence(entry))
    .map((entry) => ({ entry, term: limitedTerm(entry, next) }));
  const recursive = limits.filter(({ entry }) => latestTerms(entry).length > 0);
  for (const { entry, term } of recursive)
    if (term.offset !== next.offset)
      fail(entry.span, `the recursions of ${name} end at different terms`, `Write each for ${spanText(span)}.`);
  const ranges = limits.flatMap(({ entry }) => rangesAfter(entry, recursion, next.symbol, text));

  const [member, another] = limits.flatMap(({ entry }) => (entry.kind === 'member' ? entry : []));
  if (another) fail(another.span, `${name} is in two sets`, 'Give one set, and further limits as inequalities.');
  const set = member?.set ?? { kind: 'named', name: 'Reals', sizes: [], span };
  const interval = numbersWithin(
    set,
    limits.flatMap((limit) => sidedLimit(limit, next)),
    recursion.span,
  )!;
  const [{ side }] = sidedLimit(recursive[0], next);
  const line: Line = {
    kind: 'draw',
    left: next.node,
    distribution: { ...interval, arbitrary: { ...interval.arbitrary, recursiveEnd: side as 'lower' | 'upper' } },
    isOfMethod: true,
    span: recursion.span,
  };
  const isStart = (entry: Entry): boolean => entry.kind === 'equation' && numberedTerm(entry.left)?.name === name;
  text.entries = text.entries.map((entry) => {
    if (entry === recursion) return line;
    return ranges.includes(entry) || isStart(entry) ? { ...entry, isOfMethod: true } : entry;
  });
  text.remove(limits.map(({ entry }) => entry));
  // The lower limit of `0 <= a_{k+1} <= F(a_k)` is not about a_0.
  const isOnlyOfNext = (limit: GeneralLimit): boolean =>
    limit.term.offset > 0 || recursive.some(({ term }) => isSamePosition(term.node.span, limit.term.node.span));
  return [...limits.filter((limit) => !isOnlyOfNext(limit)), ...chooseRecursiveTerms(text)];
}

const isSamePosition = (a: Span, b: Span): boolean => a.source.text === b.source.text && a.from === b.from;

/** Returns the terms of a sequence whose index no sum binds. */
const termsIn = (entry: Entry, name: string): SequenceTerm[] =>
  namesIn(nodesIn([entry]))
    .flatMap((node) => (node.name === name ? (sequenceTerm(node) ?? []) : []))
    .filter(({ symbol }) => sidesOf(entry).some((side) => isFreeIn(symbol, side)));

/** Returns the term that a hypothesis limits. */
function limitedTerm(entry: Entry, next: SequenceTerm): SequenceTerm {
  const { name } = next.node;
  const terms = termsIn(entry, name);
  const offset = maxOf(terms.map((term) => term.offset));
  const [term, another] = terms.filter((other) => other.offset === offset);
  const isAlone =
    entry.kind === 'member'
      ? entry.left === term.node && isInReals(entry)
      : entry.kind === 'inequality' && sidesOf(entry).includes(term.node);
  if (!isAlone || another)
    fail(
      entry.span,
      `a hypothesis on this sequence must be an inequality with ${spanText(term.node.span)} alone on one side`,
      `Solve it for that term, as in ${spanText(term.node.span)} <= ...`,
    );
  if (terms.some(({ symbol }) => symbol !== next.symbol) || (offset !== 0 && offset !== next.offset))
    fail(entry.span, `a limit on only some terms of ${name} is not supported`, `State it for ${name}_${next.symbol}.`);
  return term;
}

/** Returns the `k >= 1` after a recursion, which says where the sequence starts. */
function rangesAfter(limit: Entry, recursion: Entry, counter: string, text: SystemText): Entry[] {
  const isAboutCounter = (entry: Entry): boolean =>
    namesIn(nodesIn([entry])).every(({ subscripts }) => subscripts.every((script) => !isFreeIn(counter, script))) &&
    sidesOf(entry).some((side) => isFreeIn(counter, side));
  const ranges = text.entries.filter((entry) => isSameLine(entry.span, limit.span) && isAboutCounter(entry));
  const isFromNumeral = (entry: Entry): boolean =>
    entry.kind === 'member'
      ? bareName(entry.left) === counter && entry.set.kind === 'integers'
      : entry.kind === 'inequality' &&
        !entry.isStrict &&
        bareName(entry.right) === counter &&
        fixedIndex(entry.left) !== undefined;
  const other = ranges.find((range) => !isFromNumeral(range) || !isSameLine(range.span, recursion.span));
  if (other)
    fail(
      other.span,
      'a hypothesis on only these terms of a sequence is not supported',
      `Only the recursion can have a range, which starts at a numeral, as in ${counter} >= 1.`,
    );
  return ranges;
}

/** Returns the limit that an inequality gives the next term. */
function sidedLimit({ entry, term }: GeneralLimit, next: SequenceTerm): SidedLimit[] {
  if (entry.kind !== 'inequality') return [];
  const isUpper = entry.left === term.node;
  const bound = isUpper ? entry.right : entry.left;
  const shift = next.offset - term.offset;
  const value = shift === 0 ? bound : atIndex(bound, term.symbol, indexNode(term.symbol, shift, bound.span));
  return [{ side: isUpper ? 'upper' : 'lower', value, isStrict: entry.isStrict, isOfTerm: false }];
}

const atIndex = (node: Node, symbol: string, index: Node): Node =>
  substituteName(node, symbol, index.kind === 'number' ? index : { kind: 'group', operand: index, span: index.span });

/**
 * Gives a parameter to each sequence of numbers whose first term has limits and no value.
 *
 * @param first - The first value of the counter.
 * @throws {@link FormulaError} for a limit on any other single term.
 */
export function addInitialParameters(
  text: SystemText,
  counter: string,
  first: number,
  general: readonly GeneralLimit[],
): InitialParameter[] {
  const positions = positionsOf(text, counter);
  const missing = missingTerms(text, counter, first);
  const states = sequencesOf(text, counter).filter(
    ({ name, isState, rule }) => isState && !positions.has(name) && targetOf(rule)!.subscripts.length === 1,
  );
  const parameters = states.flatMap((state) => {
    const limits = general.filter(({ term }) => term.node.name === state.name);
    limitGivenStarts(text, state, first, limits);
    const [term, another] = missing.filter(({ name }) => name === state.name);
    if (!term || another) return [];
    const isLimited = limits.length > 0 || text.entries.some((entry) => limitsTerm(entry, term));
    return isLimited ? addParameter(text, initialParameter(term, text.nodes), state.rule.span, limits) : [];
  });
  expectNoLimitedTerm(
    text.entries,
    states.map(({ name }) => name),
  );
  return parameters;
}

/** Applies the limits of the general term to the initial values that have an equation. */
function limitGivenStarts(text: SystemText, state: Sequence, first: number, limits: readonly GeneralLimit[]): void {
  const starts = text.lines.flatMap((line) => {
    const term = numberedTerm(line.left);
    return term?.name === state.name && line.kind === 'equation' ? { line, index: term.index } : [];
  });
  // The rule for a_{k+1} with k >= 1 first reads a_1, so the given values must reach that index. A lone a_0 does not.
  const last = first + state.offset - 1;
  const early = starts.find(({ index }) => index <= last - starts.length);
  if (early && state.rule.kind === 'draw')
    fail(
      early.line.span,
      `the recursion does not say what follows ${state.name}_{${early.index}}`,
      `Give ${state.name}_{${last}} instead, or widen the range of the recursion.`,
    );
  const conditions = starts.flatMap(({ line, index }) => limits.map((limit) => limitAt(limit, index, line.right)));
  text.entries = [...text.entries, ...conditions.filter((condition) => !isOrderOfNumerals(condition))];
}

/** Tests for `0 <= 1`, which need not be printed. */
function isOrderOfNumerals(entry: Entry): boolean {
  const [lesser = Number.NaN, greater = Number.NaN] = sidesOf(entry).map(fixedIndex);
  return entry.kind === 'inequality' && (lesser < greater || (lesser === greater && !entry.isStrict));
}

function addParameter(
  text: SystemText,
  initial: InitialParameter,
  span: Span,
  limits: readonly GeneralLimit[],
): InitialParameter {
  const right = nameNode(initial.parameter, span);
  text.entries = [
    ...text.entries.map((entry) => (limitsTerm(entry, initial) ? { ...entry, isOfMethod: false } : entry)),
    ...limits.map((limit) => limitAt(limit, initial.index, right)),
  ];
  text.apply((node) => withInitialParameters(node, [initial]));
  const left = nameNode(initial.name, span, [indexNode(undefined, initial.index, span)]);
  text.entries = [...text.entries, { kind: 'equation', left, right, isOfMethod: true, span }];
  return initial;
}

/** Returns a general limit for the term with an index and a value. */
function limitAt({ entry, term }: GeneralLimit, index: number, value: Node): Entry {
  const numeral = indexNode(undefined, index, entry.span);
  return mapRelation({ ...entry, isOfMethod: false, quantified: [] } as Entry, (side) =>
    side === term.node ? value : atIndex(side, term.symbol, numeral),
  );
}
