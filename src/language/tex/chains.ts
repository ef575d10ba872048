/**
 * Joins the rows of a display to chains such as `a <= b = c`.
 *
 * A row that starts with a relation continues a chain, one with a left side starts a new chain, and one that starts with
 * an operator continues the last side.
 */

import type { Annotation } from './document.js';
import { RELATIONS } from './formulas.js';
import { childrenOf, isMacro, sourceOf, type TexNode } from './nodes.js';
import { isReason, TEXT_COMMANDS } from './remarks.js';
import type { Row } from './rows.js';

/** A relation of a chain, with the side that follows it. */
export interface ChainStep {
  readonly line: number;
  /** The relation in LaTeX, without a label above it. */
  readonly relation: string;
  /** Set for `:=` and its relatives. */
  readonly isDefinition: boolean;
  readonly side: TexNode[];
  readonly annotations: Annotation[];
}

export interface Chain {
  readonly start: TexNode[];
  readonly steps: ChainStep[];
  /** Why its links cannot be told apart. */
  problem?: string;
}

const DEFINING = [':=', '=:', '\\coloneqq', '\\coloneq', '\\eqqcolon', '\\triangleq'];
const LOGICAL = [
  'forall',
  'exists',
  'implies',
  'iff',
  'Rightarrow',
  'Longrightarrow',
  'Leftrightarrow',
  'Longleftrightarrow',
];
const OPERATORS = ['+', '-', '\\cdot', '\\times'];
const OPENING = ['(', '[', '\\{', '\\lbrace', '\\lbrack', '\\langle'];
const CLOSING = [')', ']', '\\}', '\\rbrace', '\\rbrack', '\\rangle'];

/** A relation, or any other node, with the number of brackets around it. */
interface Token {
  readonly node: TexNode;
  readonly text: string;
  readonly depth: number;
  readonly isRelation: boolean;
}

const isSpace = ({ node, text }: Token): boolean => text === '&' || text === '~' || isMacro(node, 'quad', 'qquad');

const isPunctuation = ({ text }: Token): boolean => [',', '.', ';'].includes(text);

export function chainsOf(rows: readonly Row[]): Chain[] {
  const chains: Chain[] = [];
  let depth = 0;
  let previous: { readonly isClosed: boolean; readonly isOpen: boolean } = { isClosed: true, isOpen: false };
  for (const row of rows) {
    const all = tokensOf(row.nodes, depth);
    const isInBrackets = depth > 0;
    depth +=
      all.filter(({ text }) => OPENING.includes(text)).length - all.filter(({ text }) => CLOSING.includes(text)).length;
    const { tokens, isClosed } = trimmed(withoutRemark(all));
    const visible = tokens.filter((token) => !isSpace(token));
    if (visible.length === 0) continue;
    const role = isInBrackets || previous.isOpen ? 'continues' : roleOf(tokens, chains.at(-1), previous.isClosed);
    if (role === 'unclear') chains.at(-1)!.problem = UNCLEAR_ROW;
    if (role === 'starts' || chains.length === 0) chains.push({ start: [], steps: [] });
    const chain = chains.at(-1)!;
    if (hasSecondPart(tokens)) chain.problem = 'the display has words, a condition or a second formula';
    extend(chain, visible, row);
    const last = visible.at(-1)!;
    previous = { isClosed, isOpen: last.isRelation || OPERATORS.includes(last.text) };
  }
  return chains;
}

const UNCLEAR_ROW = 'it is not clear whether a row continues the one before';

function roleOf(tokens: readonly Token[], chain: Chain | undefined, isAfterPunctuation: boolean) {
  const start = tokens.findIndex((token) => !isSpace(token));
  const first = tokens[start];
  if (first.isRelation) return 'continues';
  const hasRelation = tokens.some(({ isRelation }) => isRelation);
  const isInLeftColumn = tokens.findIndex(({ text }) => text === '&') > start;
  if (!chain || isAfterPunctuation) return 'starts';
  if (!OPERATORS.includes(first.text)) return hasRelation && chain.steps.length > 0 ? 'starts' : 'unclear';
  if (first.text !== '-' || !hasRelation || chain.steps.length === 0) return 'continues';
  return isInLeftColumn ? 'starts' : 'unclear';
}

function extend(chain: Chain, tokens: readonly Token[], { line: first, lines, annotations }: Row): void {
  const count = chain.steps.length;
  for (const { node, text, isRelation } of tokens) {
    const isDefinition = DEFINING.includes(text);
    const line = lines.get(node) ?? first;
    if (isRelation)
      chain.steps.push({ line, relation: isDefinition ? '=' : text, isDefinition, side: [], annotations: [] });
    else (chain.steps.at(-1)?.side ?? chain.start).push(node);
  }
  // A row without a relation belongs to the step that it continues.
  const own = chain.steps.slice(chain.steps.length > count ? count : -1);
  for (const step of own) step.annotations.push(...annotations);
}

function tokensOf(nodes: readonly TexNode[], start: number): Token[] {
  const tokens: Token[] = [];
  let depth = start;
  for (let i = 0; i < nodes.length; i++) {
    const node = nodes[i];
    const relation = depth === 0 ? relationAt(nodes, i) : undefined;
    const text = relation?.text ?? sourceOf([node]);
    depth -= Number(CLOSING.includes(text));
    tokens.push({ node, text, depth, isRelation: relation !== undefined });
    depth += Number(OPENING.includes(text));
    i += (relation?.length ?? 1) - 1;
  }
  return tokens;
}

/** Returns the relation that starts at a position, and its number of nodes. */
function relationAt(nodes: readonly TexNode[], position: number): { text: string; length: number } | undefined {
  const node = nodes[position];
  const pair = sourceOf(nodes.slice(position, position + 2));
  if (DEFINING.includes(pair)) return { text: pair, length: Math.min(2, nodes.length - position) };
  if (isMacro(node, 'overset', 'stackrel') && position + 2 < nodes.length) {
    const [label, below] = nodes.slice(position + 1, position + 3);
    const relation = relationAt(below.type === 'group' ? childrenOf(below) : [below], 0);
    const isDefinition = relation?.text === '=' && /\bdef\b/.test(sourceOf([label]));
    return relation && { text: isDefinition ? ':=' : relation.text, length: 3 };
  }
  const isRelation = node.type === 'string' ? '<=>≤≥∈'.includes(node.content) : isMacro(node, ...RELATIONS);
  return isRelation ? { text: sourceOf([node]), length: 1 } : undefined;
}

/** Drops the reason that follows a row in a column of its own, or as a text after a space. */
function withoutRemark(tokens: readonly Token[]): readonly Token[] {
  const isColumn = (i: number): boolean => tokens[i].text === '&' && tokens[i + 1]?.text === '&';
  const isText = (i: number): boolean =>
    isSpace(tokens[i]) && isMacro(tokens[i + 1]?.node, ...TEXT_COMMANDS) && tokens.slice(i + 3).every(isPunctuation);
  const start = tokens.findIndex((_, i) => i > 0 && (isColumn(i) || isText(i)));
  const isCondition = tokens.slice(start).some(({ node, isRelation }) => isRelation || isMacro(node, ...LOGICAL));
  if (start < 0 || isCondition) return tokens;
  return isReason(tokens.slice(start).map(({ node }) => node)) ? tokens.slice(0, start) : tokens;
}

/** Removes the final punctuation. The dot of `\right.` is none. */
function trimmed(tokens: readonly Token[]): { tokens: readonly Token[]; isClosed: boolean } {
  const isKept = (token: Token, i: number): boolean =>
    !(isSpace(token) || isPunctuation(token)) || isMacro(tokens[i - 1]?.node, 'right');
  const end = tokens.findLastIndex(isKept) + 1;
  return { tokens: tokens.slice(0, end), isClosed: tokens.slice(end).some(isPunctuation) };
}

/** Tests for a comma, a word, a quantifier or an implication, and for a space or a column between two formulas. */
function hasSecondPart(tokens: readonly Token[]): boolean {
  const isOperand = (token?: Token): boolean =>
    token !== undefined && !token.isRelation && !OPERATORS.includes(token.text);
  return tokens.some((token, i) => {
    if (isMacro(token.node, 'tag')) return true;
    if (token.depth > 0) return false;
    const neighbors = [
      tokens.slice(0, i).findLast((other) => !isSpace(other)),
      tokens.slice(i).find((other) => !isSpace(other)),
    ];
    if (isSpace(token)) return token.text !== '~' && neighbors.every(isOperand);
    // `\text{Var}(z)` is a function.
    if (isMacro(token.node, ...TEXT_COMMANDS)) return !['(', '[', '_', '^', '\\left'].includes(tokens[i + 2]?.text);
    return [',', ';'].includes(token.text) || isMacro(token.node, ...LOGICAL);
  });
}
