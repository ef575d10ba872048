/** Loads a LaTeX paper with its included files, and finds its statements, annotations and labels. */

import { parseMinimal } from '@unified-latex/unified-latex-util-parse';
import { BoundlabError } from '../../common/errors.js';
import { Macros } from './macros.js';
import {
  childrenOf,
  environmentOf,
  isFormula,
  isMacro,
  ROW_BREAK,
  sourceOf,
  splitDisplay,
  type TexNode,
  takeArguments,
} from './nodes.js';

/**
 * Returns the text of a file of the paper, or undefined if it does not exist.
 *
 * @param path - Relative to the folder of the main file.
 */
export type ReadFile = (path: string) => string | undefined;

/** A comment `% boundlab: KEYWORD TEXT`. */
export interface Annotation {
  readonly keyword: string;
  readonly text: string;
}

/** An environment, such as a theorem, an equation or an algorithm. */
export interface Block {
  readonly environment: string;
  readonly file: string;
  readonly line: number;
  readonly content: readonly TexNode[];
  /** The annotations inside it and directly above it. */
  readonly annotations: readonly Annotation[];
  readonly label?: string;
}

/** The titles of environments that claim something, and of those that only state or explain. */
const CLAIMING = /theorem|lemma|proposition|corollary|claim|fact/i;
const STATING = /assumption|hypothes|condition|definition/i;

/** Nested inclusions can grow exponentially, so a file counts toward these limits each time it is included. */
const MAX_FILES = 1000;
const MAX_CHARACTERS = 2_000_000;

export class TexDocument {
  readonly macros = new Macros();
  /** The annotations of the preamble, which apply to every statement. */
  readonly shared: Annotation[] = [];
  readonly statements: Block[] = [];
  /** The blocks by their labels. A label in an alignment names its row. */
  readonly labelled = new Map<string, Block>();
  /** The titles of the environments that `\newtheorem` defines. */
  private readonly titles = new Map<string, string>();
  private readonly loading: string[] = [];
  private isInPreamble: boolean;
  private fileCount = 0;
  private characterCount = 0;

  /** @throws {@link BoundlabError} if a file cannot be read as text or includes itself, or if the paper is too large. */
  constructor(
    file: string,
    private readonly read: ReadFile,
  ) {
    this.isInPreamble = read(file)?.includes('\\begin{document}') ?? false;
    this.load(file, file, true);
  }

  private load(file: string, where: string, isRequired: boolean): void {
    if (this.loading.includes(file)) throw new BoundlabError({ where, problem: `${file} includes itself` });
    const text = this.read(file);
    if (text === undefined && isRequired)
      throw new BoundlabError({ where, problem: `the file ${file} does not exist` });
    if (text === undefined) return;
    if (text.includes('\0'))
      throw new BoundlabError({
        where: file,
        problem: 'this is not text',
        advice: 'Give an uncompressed LaTeX file in UTF-8.',
      });
    this.countFile(text, where);
    this.loading.push(file);
    this.visit(parsed(text, file), file);
    this.loading.pop();
  }

  private countFile(text: string, where: string): void {
    this.fileCount++;
    this.characterCount += text.length;
    const advice = 'A file counts each time it is included.';
    if (this.fileCount > MAX_FILES)
      throw new BoundlabError({ where, problem: `the paper has more than ${MAX_FILES} files`, advice });
    if (this.characterCount > MAX_CHARACTERS)
      throw new BoundlabError({ where, problem: `the paper has more than ${MAX_CHARACTERS} characters`, advice });
  }

  private visit(nodes: TexNode[], file: string): void {
    let above: Annotation[] = [];
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[i];
      const annotation = annotationOf(node);
      if (annotation) (this.isInPreamble ? this.shared : above).push(annotation);
      if (node.type === 'comment' || node.type === 'whitespace' || node.type === 'parbreak') continue;
      if (isMacro(node, 'iffalse'))
        i = Math.max(
          i,
          nodes.findIndex((one, j) => j > i && isMacro(one, 'fi', 'else')),
        );
      else if (node.type === 'macro') this.macros.define(nodes, i) || this.command(nodes, i, file);
      else if (environmentOf(node) !== undefined || isFormula(node)) this.block(node, file, above);
      else this.visit(childrenOf(node), file);
      above = [];
    }
  }

  private command(nodes: TexNode[], position: number, file: string): void {
    const node = nodes[position];
    const where = `${file}:${node.position?.start.line}`;
    const take = (signature: string): string[] =>
      takeArguments(nodes, position + 1, signature).map((content) => sourceOf(content).trim());
    if (isMacro(node, 'input', 'include', 'subfile') && nodes[position + 1]?.type === 'group') {
      const [name] = take('m');
      // A missing file in the preamble may belong to the TeX installation.
      this.load(/\.\w+$/.test(name) ? name : `${name}.tex`, where, !this.isInPreamble);
    } else if (isMacro(node, 'usepackage', 'RequirePackage')) {
      for (const name of take('o m')[1].split(',')) this.load(`${name.trim()}.sty`, where, false);
    } else if (isMacro(node, 'newtheorem', 'spnewtheorem')) {
      const [, name, , title] = take('s m o m');
      this.titles.set(name, title);
    } else if (isMacro(node, 'declaretheorem')) {
      const [options, name] = take('o m');
      this.titles.set(name, /\b(?:name|title) ?= ?([^,]*)/.exec(options)?.[1] ?? name);
    }
  }

  private block(node: TexNode, file: string, above: readonly Annotation[]): void {
    const content = isFormula(node) ? splitDisplay(node).math : [...childrenOf(node)];
    const name = environmentOf(node) ?? 'equation';
    if (name === 'comment' || name === 'verbatim') return;
    if (name === 'document') this.isInPreamble = false;
    const environment = name === 'restatable' ? sourceOf(takeArguments(content, 0, 'o m m')[1]) : name;
    const title = this.titles.get(environment) ?? environment;
    const isStatementLike = this.titles.has(environment) || CLAIMING.test(title) || STATING.test(title);
    const annotations = [...above, ...(isStatementLike ? annotationsIn(content) : [])];
    const [label] = labelsIn(content);
    const block = { environment, file, line: node.position?.start.line ?? 1, content, annotations, label };
    if (isFormula(node)) {
      this.labelRows(block);
      return;
    }
    if (label !== undefined && name !== 'document')
      this.labelled.set(
        label,
        name === 'subequations'
          ? {
              ...block,
              environment: 'equation',
              content: content.filter(isFormula).flatMap((one) => [...splitDisplay(one).math, ROW_BREAK]),
            }
          : block,
      );
    if (CLAIMING.test(title) || (isStatementLike && !STATING.test(title) && annotations.length > 0))
      this.statements.push(block);
    this.visit([...content], file);
  }

  private labelRows(block: Block): void {
    const { content } = block;
    // With one label, the label names the whole display.
    const isByRow = labelsIn(content).length > 1;
    for (const row of splitRows(content))
      for (const name of labelsIn(row))
        this.labelled.set(name, { ...block, environment: 'equation', content: isByRow ? row : content });
  }
}

function parsed(text: string, file: string): TexNode[] {
  try {
    return parseMinimal(text).content;
  } catch (error) {
    const { message, location } = error as Error & { location?: { start: { line: number } } };
    throw new BoundlabError({
      where: `${file}:${location?.start.line ?? 1}`,
      problem: `this is not valid LaTeX: ${message}`,
    });
  }
}

function annotationOf(node: TexNode): Annotation | undefined {
  const [, keyword, text] =
    (node.type === 'comment' && /^[%\s]*boundlab:\s*(\w*)(.*)$/.exec(node.content.trimEnd())) || [];
  return keyword === undefined ? undefined : { keyword, text: text.trim() };
}

const annotationsIn = (nodes: readonly TexNode[]): Annotation[] =>
  nodes.flatMap((node) => annotationOf(node) ?? annotationsIn(childrenOf(node)));

/** Returns the labels of an environment, not those of the environments in it. That of an algorithm may be in its caption. */
const labelsIn = (nodes: readonly TexNode[]): string[] =>
  nodes.flatMap((node, i) => {
    if (isMacro(node, 'label')) return sourceOf(childrenOf(nodes[i + 1] ?? node));
    return node.type === 'group' || ['aligned', 'split', 'algorithmic'].includes(environmentOf(node)!)
      ? labelsIn(childrenOf(node))
      : [];
  });

/** Splits a display before each row that starts a new formula. A row that starts with & continues the one before. */
function splitRows(nodes: readonly TexNode[]): TexNode[][] {
  const rows: TexNode[][] = [[]];
  for (const [i, node] of nodes.entries()) {
    const isNew =
      isMacro(node, '\\') &&
      !sourceOf(nodes.slice(i + 1, i + 4))
        .trimStart()
        .startsWith('&');
    if (isNew) rows.push([]);
    else rows.at(-1)!.push(node);
  }
  return rows;
}
