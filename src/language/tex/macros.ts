/** Collects the macros that a paper defines, and expands them in its formulas. */

import { gobbleArguments } from '@unified-latex/unified-latex-util-arguments';
import { createMacroExpander } from '@unified-latex/unified-latex-util-macros';
import { parseMinimal } from '@unified-latex/unified-latex-util-parse';
import { BoundlabError } from '../../common/errors.js';
import { childrenOf, isMacro, sourceOf, type TexNode, takeArguments } from './nodes.js';

interface Definition {
  /** The arguments, as in xparse. */
  readonly signature: string;
  readonly body: readonly TexNode[];
}

/** The expansion of one formula stops after it has produced this many nodes. */
const MAX_EXPANSION = 20_000;

const MAX_DEPTH = 100;

const tex = (text: string): TexNode[] => parseMinimal(text).content;

const nameOf = (nodes: readonly TexNode[]): string | undefined => nodes.find((node) => node.type === 'macro')?.content;

const sizeOf = (nodes: readonly TexNode[]): number =>
  nodes.reduce((sum, node) => sum + 1 + sizeOf(childrenOf(node)), 0);

export class Macros {
  private readonly definitions = new Map<string, Definition>();

  /** If the node at a position defines a macro, records it and removes its arguments. Returns whether it did. */
  define(nodes: TexNode[], position: number): boolean {
    const node = nodes[position];
    const take = (signature: string): TexNode[][] => takeArguments(nodes, position + 1, signature);
    const set = (name: readonly TexNode[], signature: string, body: readonly TexNode[]): true => {
      const isKept = isMacro(node, 'providecommand') && this.definitions.has(nameOf(name) ?? '');
      if (!isKept) this.definitions.set(nameOf(name) ?? '', { signature, body });
      return true;
    };
    if (isMacro(node, 'newcommand', 'renewcommand', 'providecommand', 'DeclareRobustCommand')) {
      const { args } = gobbleArguments(nodes, 's m o o m', position + 1);
      const [, name, count, optional, body] = args.map(({ content }) => content);
      const signature = new Array<string>(Math.min(9, Number(sourceOf(count)) || 0)).fill('m');
      if (args[3].openMark) signature[0] = `O{${sourceOf(optional)}}`;
      return set(name, signature.join(' '), body);
    }
    if (isMacro(node, 'DeclareMathOperator')) {
      const [, name, text] = take('s m m');
      return set(name, '', [...tex('\\operatorname'), { type: 'group', content: text }]);
    }
    if (isMacro(node, 'DeclarePairedDelimiter')) {
      const [name, open, close] = take('m m m');
      return set(name, 's o m', [...open, ...tex(' #3 '), ...close]);
    }
    if (isMacro(node, 'let')) {
      const [name] = take('m');
      while (nodes[position + 1] && nodes[position + 1].type !== 'macro') nodes.splice(position + 1, 1);
      const [target] = nodes.splice(position + 1, 1);
      const { signature = '', body = target ? [target] : [] } = this.definitions.get(nameOf([target ?? node])!) ?? {};
      return set(name, signature, body);
    }
    if (!isMacro(node, 'def', 'gdef')) return false;
    const end = nodes.findIndex((node, i) => i > position && node.type === 'group');
    const [name, ...pattern] = nodes.splice(position + 1, Math.max(0, end - position));
    const parameters = sourceOf(pattern.slice(0, -1)).replaceAll(' ', '');
    // A macro with delimited arguments stays undefined, so that a formula with it is reported.
    if (!name || !/^(#\d)*$/.test(parameters)) return true;
    return set([name], new Array(parameters.length / 2).fill('m').join(' '), childrenOf(pattern.at(-1)!));
  }

  /**
   * Returns some nodes without the paper's macros.
   *
   * @param where - Names the formula in an error.
   * @throws {@link BoundlabError} if a macro expands without end.
   */
  expand(nodes: readonly TexNode[], where: string): TexNode[] {
    let produced = 0;
    const expandAll = (original: readonly TexNode[], depth: number): TexNode[] => {
      const list = structuredClone(original) as TexNode[];
      for (let i = 0; i < list.length; ) {
        const node = list[i];
        const definition = node.type === 'macro' ? this.definitions.get(node.content) : undefined;
        if (node.type !== 'macro' || !definition) {
          if (childrenOf(node).length > 0) Object.assign(node, { content: expandAll(childrenOf(node), depth + 1) });
          i++;
          continue;
        }
        const { args } = gobbleArguments(list, definition.signature, i + 1);
        const expansion = createMacroExpander([...definition.body])({ ...node, args });
        produced += 1 + sizeOf(expansion);
        if (produced > MAX_EXPANSION || depth > MAX_DEPTH)
          throw new BoundlabError({
            where,
            problem: `the macro \\${node.content} expands without end`,
            advice: 'Check whether it is defined in terms of itself.',
          });
        list.splice(i, 1, ...expansion);
      }
      return list;
    };
    return expandAll(nodes, 0);
  }
}
