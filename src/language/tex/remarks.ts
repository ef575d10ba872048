/** Tells the reason or the label beside a row from a remark that may restrict the row. */

import { REFERENCE_COMMANDS } from './document.js';
import { childrenOf, isMacro, sourceOf, type TexNode } from './nodes.js';

export const TEXT_COMMANDS = ['text', 'mbox', 'textrm', 'textnormal', 'textit', 'textup'];

const REASONS = ['by', 'since', 'because', 'using', 'from'];
const CONDITIONS = 'if for when whenever where with provided assuming unless choosing setting taking'.split(' ');
const REFERENCES = ['lemma', 'theorem', 'proposition', 'corollary', 'assumption', 'definition', 'eq', 'equation'];
const MARKS = ['star', 'ast', 'dagger', 'theequation', 'quad', 'qquad'];

/** A word of a label such as (2.1a), (b), (iv), (SGD) or (*). */
const LABEL = /^(?:[A-Z\d*']+[a-z]?|[a-z]|[ivx]+)$/;

/** Tests for a label, a reference, or a text such as "by convexity". */
export function isReason(remark: readonly TexNode[]): boolean {
  const words: string[] = proseOf(remark).match(/[^\s()[\].,;:&~]+/g) ?? [];
  const isIn = (list: readonly string[], word = ''): boolean => list.includes(word.toLowerCase());
  if (isIn(REASONS, words[0])) return !words.some((word) => isIn(CONDITIONS, word));
  return words.every((word) => LABEL.test(word) || isIn(REFERENCES, word));
}

function proseOf(nodes: readonly TexNode[]): string {
  const pieces = nodes.map((node, i) => {
    if (isMacro(node, ...TEXT_COMMANDS, ...REFERENCE_COMMANDS, ...MARKS)) return ' ';
    if (isMacro(nodes[i - 1], ...REFERENCE_COMMANDS)) return ' ';
    return childrenOf(node).length > 0 ? ` ${proseOf(childrenOf(node))} ` : sourceOf([node]);
  });
  return pieces.join('');
}
