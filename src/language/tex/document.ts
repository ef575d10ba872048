/** Loads a LaTeX paper with its included files, and finds its statements, annotations and labels. */

import { parseMinimal } from '@unified-latex/unified-latex-util-parse';
import { BoundlabError } from '../../common/errors.js';
import { Macros } from './macros.js';
import {
  childrenOf,
  environmentOf,
  isBlank,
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

/** A `proof` environment. Its annotations are only those above it. */
export interface Proof {
  readonly block: Block;
  /** The label in its title, or else the statement that it follows directly. */
  readonly of?: string | Block;
}

/** The titles of environments that claim something, and of those that only state or explain. */
const CLAIMING = /theorem|lemma|proposition|corollary|claim|fact/i;
const STATING = /assumption|hypothes|condition|definition/i;

export const REFERENCE_COMMANDS = ['eqref', 'ref', 'cref', 'Cref', 'autoref'];

/** Nested inclusions can grow exponentially, so a file counts toward these limits each time it is included. */
const MAX_FILES = 1000;
const MAX_CHARACTERS = 2_000_000;

export class TexDocument {
  readonly macros = new Macros();
  /** The annotations of the preamble, which apply to every statement. */
  readonly shared: Annotation[] = [];
  readonly statements: Block[] = [];
  readonly proofs: Proof[] = [];
  /** The blocks by their labels. A label in an alignment names its row. */
  readonly labelled = new Map<string, Block>();
  /** The titles of the environments that `\newtheorem` defines. */
  private readonly titles = new Map<string, string>();
  /** The statements by the commands that print them again. */
  private readonly restatable = new Map<string, Block>();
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
    const nodes = parsed(text, file);
    expectColons(nodes, file);
    this.visit(nodes, file);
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

  /** Tests for an environment that states or claims something. */
  isStatementLike(environment: string): boolean {
    return this.titles.has(environment) || CLAIMING.test(environment) || STATING.test(environment);
  }

  /** @param enclosing - The statement that has these nodes as its content. */
  private visit(nodes: TexNode[], file: string, enclosing?: Block): void {
    let above: Annotation[] = [];
    let previous: Block | undefined;
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[i];
      const annotation = annotationOf(node);
      if (annotation) (this.isInPreamble ? this.shared : above).push(annotation);
      if (isBlank(node)) continue;
      let statement: Block | undefined;
      if (isMacro(node, 'iffalse')) i = endOfHidden(nodes, i);
      else if (node.type === 'macro' && this.restatable.has(node.content)) {
        takeArguments(nodes, i + 1, 's');
        statement = this.restatable.get(node.content);
      } else if (node.type === 'macro') this.macros.define(nodes, i) || this.command(nodes, i, file);
      else if (environmentOf(node) === 'proof') this.proof(node, file, above, previous ?? enclosing);
      else if (environmentOf(node) !== undefined || isFormula(node)) statement = this.block(node, file, above);
      else this.visit(childrenOf(node), file);
      above = [];
      previous = statement;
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

  private proof(node: TexNode, file: string, annotations: readonly Annotation[], previous?: Block): void {
    const content = [...childrenOf(node)];
    const [title] = takeArguments(content, 0, 'o');
    const labels = title.flatMap((part, i) =>
      isMacro(part, ...REFERENCE_COMMANDS) ? sourceOf(childrenOf(title[i + 1] ?? part)) : [],
    );
    const block = { environment: 'proof', file, line: node.position?.start.line ?? 1, content, annotations };
    this.proofs.push({ block, of: labels.length === 0 ? previous : labels.length === 1 ? labels[0] : undefined });
    this.visit([...content], file);
  }

  /** Returns the block if it is a statement. */
  private block(node: TexNode, file: string, above: readonly Annotation[]): Block | undefined {
    const content = isFormula(node) ? splitDisplay(node).math : [...childrenOf(node)];
    const name = environmentOf(node) ?? 'equation';
    if (name === 'comment' || name === 'verbatim') return undefined;
    if (name === 'document') this.isInPreamble = false;
    const [, environment = name, command] =
      name === 'restatable' ? takeArguments(content, 0, 'o m m').map(sourceOf) : [];
    const title = this.titles.get(environment) ?? environment;
    const isStatementLike = this.isStatementLike(environment);
    const annotations = [...above, ...(isStatementLike ? annotationsIn(content) : [])];
    const [label] = labelsIn(content);
    const block = { environment, file, line: node.position?.start.line ?? 1, content, annotations, label };
    if (isFormula(node)) {
      this.labelRows(block);
      return undefined;
    }
    if (label !== undefined && name !== 'document')
      this.labelled.set(
        label,
        name === 'subequations'
          ? {
              ...block,
              environment: 'equation',
              content: content.filter(isFormula).flatMap((formula) => [...splitDisplay(formula).math, ROW_BREAK]),
            }
          : block,
      );
    const isStatement = CLAIMING.test(title) || (isStatementLike && !STATING.test(title) && annotations.length > 0);
    const statement = isStatement ? block : undefined;
    if (statement) this.statements.push(statement);
    if (statement && command) this.restatable.set(command, statement);
    this.visit([...content], file, statement);
    return statement;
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

/** Returns the position of the command that ends an `\iffalse`. */
export const endOfHidden = (nodes: readonly TexNode[], start: number): number =>
  Math.max(
    start,
    nodes.findIndex((node, i) => i > start && isMacro(node, 'fi', 'else')),
  );

export function annotationOf(node: TexNode): Annotation | undefined {
  const [, keyword, text] =
    (node.type === 'comment' && /^[%\s]*boundlab:\s*(\w*)(.*)$/.exec(node.content.trimEnd())) || [];
  return keyword === undefined ? undefined : { keyword, text: text.trim() };
}

/** A comment that only resembles an annotation would leave its statement unchecked without a word. */
function expectColons(nodes: readonly TexNode[], file: string): void {
  for (const node of nodes) {
    expectColons(childrenOf(node), file);
    if (node.type !== 'comment' || annotationOf(node) || !/^[%\s]*boundlab\b/i.test(node.content)) continue;
    // The parser may include the line break before a comment in its position.
    const { line, column } = node.position!.start;
    throw new BoundlabError({
      where: `${file}:${!node.sameline && column > 1 ? line + 1 : line}`,
      problem: `the comment "${node.content.trim()}" does not start with "boundlab:"`,
      advice:
        'Write an annotation with its colon, as in % boundlab: assume convex. Start other comments with another word.',
    });
  }
}

export const annotationsIn = (nodes: readonly TexNode[]): Annotation[] =>
  nodes.flatMap((node) =>
    environmentOf(node) === 'proof' ? [] : (annotationOf(node) ?? annotationsIn(childrenOf(node))),
  );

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
