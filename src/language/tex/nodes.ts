/** Helpers for the syntax trees of unified-latex. */

import type * as Ast from '@unified-latex/unified-latex-types';
import { gobbleArguments } from '@unified-latex/unified-latex-util-arguments';
import { parseMathMinimal, parseMinimal } from '@unified-latex/unified-latex-util-parse';
import { ownValue } from '../../common/suggestions.js';

export type TexNode = Ast.Node;

export const isMacro = (
  node: TexNode | undefined,
  ...names: readonly string[]
): node is Ast.Macro & { readonly matched: never } => node?.type === 'macro' && names.includes(node.content);

export const isBlank = ({ type }: TexNode): boolean =>
  type === 'whitespace' || type === 'parbreak' || type === 'comment';

/** Returns the name of an environment without its star, and undefined for another node. */
export function environmentOf(node: TexNode): string | undefined {
  if (node.type !== 'environment' && node.type !== 'mathenv') return undefined;
  return (typeof node.env === 'string' ? node.env : sourceOf([node.env])).replace('*', '');
}

export const childrenOf = (node: TexNode): TexNode[] =>
  'content' in node && Array.isArray(node.content) ? node.content : [];

/** The displays that unified-latex parses as text, each with the signature of its arguments. */
const DISPLAYS: Readonly<Record<string, string>> = {
  eqnarray: '',
  alignat: 'm',
  xalignat: 'm',
  xxalignat: 'm',
  IEEEeqnarray: 'o m',
  dmath: 'o',
};

const displaySignature = (node: TexNode): string | undefined => ownValue(DISPLAYS, environmentOf(node) ?? '');

export const isFormula = (node: TexNode): boolean =>
  ['inlinemath', 'displaymath', 'mathenv'].includes(node.type) || displaySignature(node) !== undefined;

export const ROW_BREAK: TexNode = { type: 'macro', content: '\\' };

/** Returns the content of a formula or a display, without arguments such as the number of its columns. */
export function displayContent(node: TexNode): TexNode[] {
  const content = [...childrenOf(node)];
  const signature = displaySignature(node);
  if (signature) takeArguments(content, 0, signature);
  return content;
}

/** Splits a formula or a display into its mathematics and the prose between its rows. */
export function splitDisplay(node: TexNode): { math: TexNode[]; prose: TexNode[] } {
  const math = displayContent(node);
  const prose: TexNode[] = [];
  for (let i = 0; i < math.length; i++) {
    if (!isMacro(math[i], 'intertext', 'shortintertext')) continue;
    prose.push(...parseMinimal(sourceOf(takeArguments(math, i + 1, 'm')[0])).content);
    math[i] = ROW_BREAK;
  }
  return { math: displaySignature(node) === undefined ? math : parseMathMinimal(sourceOf(math)), prose };
}

/**
 * Removes the arguments that follow a position from a list of nodes, and returns them.
 *
 * @param signature - As in xparse: 'm' is mandatory, 'o' is optional, and 's' is a star.
 */
export const takeArguments = (nodes: TexNode[], position: number, signature: string): TexNode[][] =>
  gobbleArguments(nodes, signature, position).args.map(({ content }) => content);

/** Returns the LaTeX of some nodes on one line, without comments. */
export function sourceOf(nodes: readonly TexNode[]): string {
  const pieces = nodes.map((node): string => {
    switch (node.type) {
      case 'string':
      case 'verb':
        return node.content;
      case 'macro':
        return `${node.escapeToken ?? '\\'}${node.content}`;
      case 'group':
        return `{${sourceOf(node.content)}}`;
      case 'inlinemath':
        return `$${sourceOf(node.content)}$`;
      case 'environment':
      case 'mathenv':
        return `\\begin{${environmentOf(node)}}${sourceOf(node.content)}\\end{${environmentOf(node)}}`;
      default:
        return ' ';
    }
  });
  // After a macro has been expanded, a letter may follow a command directly.
  const spaced = pieces.map((piece, i) =>
    /^\\[A-Za-z]/.test(piece) && /^[A-Za-z]/.test(pieces[i + 1] ?? '') ? `${piece} ` : piece,
  );
  return spaced.join('').replaceAll(/ +/g, ' ');
}
