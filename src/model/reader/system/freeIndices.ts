/**
 * Lets a claim be about every worker and every inner step. An index that no sum of the claim binds becomes an integer
 * parameter, whose hypothesis is its range.
 */

import { SAMPLE_ORACLE } from '../../../language/check/samples.ts';
import { allNodes, bareName, childNodes, type Node, nameNode, structureOf } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import { claimNodes } from '../formulas/fieldTexts.ts';
import { nodesIn } from '../formulas/nodes.ts';
import { isExpectation, numeral, sidesOf } from '../formulas/relations.ts';
import { subjectsOf } from './indices.ts';
import { type Entry, indexSymbol, type SystemText, targetOf } from './text.ts';

export interface FreeIndexSetting {
  readonly counter: string;
  readonly horizon: string;
  /** The name of the number of components. */
  readonly count: string;
  /** The ranges that were removed from the equations and the hypotheses. */
  readonly ranges: readonly Entry[];
}

/**
 * Adds the range of each free index to the hypotheses, and returns their names.
 *
 * @throws {@link FormulaError} if one has no range, or more than one.
 */
export function rangeFreeIndices(text: SystemText, { counter, horizon, count, ranges }: FreeIndexSetting): string[] {
  const indices = new Set(
    text.lines.flatMap((line) => targetOf(line)!.subscripts.flatMap((subscript) => indexSymbol(subscript) ?? [])),
  );
  const components = componentIndices(nodesIn(text.lines));
  const roots = text.claims.flatMap(({ tree }) => claimNodes(tree));
  const free = [...indices].flatMap((index) => {
    const isOfTime = index === counter || index === horizon;
    const use = isOfTime ? undefined : roots.map((root) => findFreeUse(index, root)).find(Boolean);
    return use ? { index, span: use.span } : [];
  });
  for (const { index, span } of free) {
    const isOfIndex = (entry: Entry): boolean => subjectsOf(entry).some((side) => bareName(side) === index);
    const declared = ranges.filter(isOfIndex);
    const hypotheses = declared.filter(({ isOfMethod }) => !isOfMethod);
    const isLimited = text.entries.some((entry) => !text.isLine(entry) && isOfIndex(entry));
    const [range, another] = hypotheses.length > 0 || isLimited ? hypotheses : distinctRanges(declared);
    if (another || (!range && !isLimited && !components.includes(index)))
      fail(
        span,
        `it is not clear for which ${index} the claim should hold`,
        `Give ${index} one range under \`where\`, as in ${index} ∈ {0, ..., H - 1}.`,
      );
    const set = { kind: 'integers', first: numeral(1, span), last: nameNode(count, span) } as const;
    const implied: Entry[] = isLimited ? [] : [{ kind: 'member', left: nameNode(index, span), set, span }];
    text.entries = [...text.entries, ...(range ? [{ ...range, isOfMethod: false }] : implied)];
  }
  return free.map(({ index }) => index);
}

function distinctRanges(ranges: readonly Entry[]): Entry[] {
  const ends = (range: Entry): string => sidesOf(range).map(structureOf).join();
  return ranges.filter((range, i) => ranges.findIndex((other) => ends(other) === ends(range)) === i);
}

/** Returns the i of each `∇f_i(x)` and `∇f_i(x; ξ)`. */
const componentIndices = (nodes: readonly Node[]): (string | undefined)[] =>
  nodes.flatMap((node) => {
    if (node.kind === 'derivative') return node.callee.subscripts.map(bareName);
    return node.kind === 'call' && node.callee.name === SAMPLE_ORACLE ? bareName(node.args[1]) : [];
  });

/** The index of `E[f_i(x)]` and of `E_i[...]` belongs to the expectation, which is a mean over the components. */
function findFreeUse(index: string, node: Node): Node | undefined {
  if (bareName(node) === index) return node;
  const isMeanOverIndex =
    node.kind === 'conditionalMean'
      ? bareName(node.over) === index
      : isExpectation(node) && allNodes(node).some((part) => part !== node && isComponentCall(part, index));
  if (isMeanOverIndex) return undefined;
  const isBound = node.kind === 'reduce' && node.binder.variable.name === index;
  const children = [...(node.kind === 'conditionalMean' ? node.times : []), ...childNodes(node)];
  return children
    .map((child) => (isBound && child === node.body ? undefined : findFreeUse(index, child)))
    .find(Boolean);
}

const isComponentCall = (node: Node, index: string): boolean =>
  (node.kind === 'derivative' || (node.kind === 'call' && node.callee.name !== SAMPLE_ORACLE)) &&
  node.callee.subscripts.some((script) => bareName(script) === index);
