/** Splits a display of a proof into its rows, each with its line and the annotations that belong to it. */

import { parseMathMinimal } from '@unified-latex/unified-latex-util-parse';
import { WITH_IGNORED_ARGUMENT } from '../syntax/commands.js';
import { type Annotation, annotationOf } from './document.js';
import { RELATIONS } from './formulas.js';
import type { Macros } from './macros.js';
import {
  childrenOf,
  displayContent,
  environmentOf,
  isBlank,
  isMacro,
  sourceOf,
  type TexNode,
  takeArguments,
} from './nodes.js';
import { isReason, TEXT_COMMANDS } from './remarks.js';
import { applyReplacements, type Replacement } from './replacements.js';

export interface Row {
  readonly line: number;
  /** Its mathematics, without the paper's macros, labels and spaces. */
  readonly nodes: readonly TexNode[];
  /** The line of each of these nodes that is a relation in the text, since a row may have several lines. */
  readonly lines: ReadonlyMap<TexNode, number>;
  readonly annotations: readonly Annotation[];
}

/** The environments that only break a formula into rows. */
const INNER_ALIGNMENTS = ['aligned', 'split', 'gathered', 'multlined'];

const WITHOUT_MEANING = ['nonumber', 'notag', 'qedhere', 'displaybreak', 'MoveEqLeft', 'displaystyle', ...',;:!> \n'];

const lineOf = (node: TexNode): number => node.position?.start.line ?? 0;

/** A comment on the line of a row belongs to that row, and one on a line of its own to the next row. */
export function rowsOf(display: TexNode, macros: Macros, replacements: readonly Replacement[], where: string): Row[] {
  const nodes = displayContent(display).flatMap((node) =>
    INNER_ALIGNMENTS.includes(environmentOf(node) ?? '') ? childrenOf(node) : node,
  );
  const rows = splitAtBreaks(nodes)
    .map((content) => ({
      content: content.filter((node) => !isBlank(node)),
      mathematics: mathematicsOf(content, macros, replacements, where),
    }))
    .filter(({ mathematics }) => mathematics.nodes.length > 0);
  const comments = nodes.flatMap((node) => {
    const annotation = annotationOf(node);
    // A comment starts at the line break before it, if it has a line of its own.
    const line = node.position!.end.line - 1;
    return annotation ? { annotation, row: rows.find(({ content }) => lineOf(content.at(-1)!) >= line) } : [];
  });
  return rows.map((row) => ({
    line: lineOf(withoutLabels(row.content)[0] ?? row.content[0]),
    ...row.mathematics,
    annotations: comments.flatMap(({ annotation, row: own = rows.at(-1) }) => (own === row ? annotation : [])),
  }));
}

function splitAtBreaks(original: readonly TexNode[]): TexNode[][] {
  const nodes = [...original];
  const rows: TexNode[][] = [[]];
  for (let i = 0; i < nodes.length; i++) {
    const isProse = isMacro(nodes[i], 'intertext', 'shortintertext');
    if (isProse) takeArguments(nodes, i + 1, 'm');
    // The space of `\\[2pt]` follows the break directly.
    else if (isMacro(nodes[i], '\\') && sourceOf(nodes.slice(i + 1, i + 2)) === '[') takeArguments(nodes, i + 1, 'o');
    if (isProse || isMacro(nodes[i], '\\')) rows.push([]);
    else rows.at(-1)!.push(nodes[i]);
  }
  return rows;
}

/** A tag that may state a condition stays. */
function withoutLabels(original: readonly TexNode[]): TexNode[] {
  const nodes = [...original];
  const remaining: TexNode[] = [];
  for (let i = 0; i < nodes.length; i++) {
    const node = nodes[i];
    if (node.type === 'macro' && WITH_IGNORED_ARGUMENT.has(node.content)) {
      const [, content] = takeArguments(nodes, i + 1, 's m');
      if (node.content === 'tag' && !isReason(content)) remaining.push(node, { type: 'group', content });
    } else if (!isMacro(node, ...WITHOUT_MEANING)) remaining.push(node);
  }
  return remaining;
}

/** Marks the line of the next node while a row is expanded and parsed again. No paper defines it. */
const LINE = 'boundlabline';

/** The text of a macro and of some displays is parsed as prose, in which a string may have several signs. */
function mathematicsOf(
  content: readonly TexNode[],
  macros: Macros,
  replacements: readonly Replacement[],
  where: string,
): Pick<Row, 'nodes' | 'lines'> {
  const marked = content.flatMap((node, i) => {
    const isRelation = isMacro(node, ...RELATIONS, 'overset', 'stackrel') || ['=', '<', '>'].includes(sourceOf([node]));
    const isMarked = isRelation && sourceOf(content.slice(i - 1, i)) !== ':';
    return isMarked ? [...parseMathMinimal(`\\${LINE}{${lineOf(node)}}`), node] : node;
  });
  const expanded = parseMathMinimal(sourceOf(macros.expand(marked, where)));
  const replaced = applyReplacements(expanded, replacements, [LINE, 'tag', 'operatorname', 'mathrm', ...TEXT_COMMANDS]);
  const all = withoutLabels(replaced.filter((node) => !isBlank(node)));
  const marks = [...all.keys()].filter((i) => isMacro(all[i], LINE));
  return {
    nodes: all.filter((_, i) => !marks.includes(i) && !marks.includes(i - 1)),
    lines: new Map(marks.map((i) => [all[i + 2], Number(sourceOf(childrenOf(all[i + 1])))])),
  };
}
