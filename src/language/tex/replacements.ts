/** Applies the comments `% boundlab: replace OLD => NEW` to the formulas of a proof. */

import { parseMathMinimal, parseMinimal } from '@unified-latex/unified-latex-util-parse';
import { BoundlabError } from '../../common/errors.js';
import type { Macros } from './macros.js';
import { childrenOf, isBlank, isMacro, sourceOf, type TexNode } from './nodes.js';

export interface Replacement {
  readonly from: readonly TexNode[];
  readonly to: readonly TexNode[];
}

/** @throws {@link BoundlabError} if the text does not have the form `OLD => NEW`. */
export function parseReplacement(text: string, macros: Macros, where: string): Replacement {
  const sides = text.split('=>').map((side) => sourceOf(macros.expand(parseMinimal(side).content, where)));
  if (sides.length !== 2 || sides[0].trim() === '')
    throw new BoundlabError({
      where,
      problem: `"${text}" is not a replacement`,
      advice: "Write OLD => NEW, as in % boundlab: replace w'_t => y_t.",
    });
  const [from, to] = sides.map((side) => parseMathMinimal(side).filter((node) => !isBlank(node)));
  return { from, to };
}

const keyOf = (nodes: readonly TexNode[]): string => sourceOf(nodes).replaceAll(' ', '');

/**
 * Replaces whole symbols in one pass, so that `g` does not match in `\log`. The first replacement that matches is used.
 *
 * @param protectedCommands - Nothing inside the argument of such a command is replaced.
 */
export function applyReplacements(
  original: readonly TexNode[],
  replacements: readonly Replacement[],
  protectedCommands: readonly string[],
): TexNode[] {
  if (replacements.length === 0) return [...original];
  const nodes = original.filter((node) => !isBlank(node));
  const result: TexNode[] = [];
  for (let i = 0; i < nodes.length; ) {
    const node = nodes[i];
    const isProtected = isMacro(nodes[i - 1], ...protectedCommands);
    const match = isProtected
      ? undefined
      : replacements.find(({ from }) => keyOf(from) === keyOf(nodes.slice(i, i + from.length)));
    if (match) result.push(...structuredClone(match.to));
    else if (isProtected || node.type !== 'group') result.push(node);
    else {
      // A group is parsed as prose, in which one string may have several symbols.
      const content = parseMathMinimal(sourceOf(childrenOf(node)));
      result.push({ ...node, content: applyReplacements(content, replacements, protectedCommands) });
    }
    i += match?.from.length ?? 1;
  }
  return result;
}
