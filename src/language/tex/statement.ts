/** Reads an annotated statement of a paper: its hypotheses come from the comments, and its formulas from the text. */

import { parseMinimal } from '@unified-latex/unified-latex-util-parse';
import { BoundlabError } from '../../common/errors.js';
import { didYouMean } from '../../common/suggestions.js';
import { offsetOf, scriptsOf } from '../check/targets.js';
import { isScalarFunction } from '../ir/functions.js';
import { allNodes, type Node, type StatementNode } from '../syntax/ast.js';
import { isLatex } from '../syntax/lexer.js';
import { spanText } from '../syntax/source.js';
import { parseStatements } from '../syntax/statements.js';
import { type Annotation, type Block, REFERENCE_COMMANDS, type TexDocument } from './document.js';
import { type Formula, formulasIn, mathText, readAlgorithm } from './formulas.js';
import { splitAtCommas, splitHypotheses } from './lists.js';
import type { Macros } from './macros.js';
import { childrenOf, sourceOf } from './nodes.js';

/** The hypotheses and the method of a statement, as the fields of a theorem. */
export interface StatementSetting {
  readonly assumes: readonly string[];
  /** Lines of formulas, or the name of a library method. It is missing for a lemma about functions. */
  readonly method?: string;
  readonly where: readonly string[];
}

export interface StatementText extends StatementSetting {
  readonly claims: readonly string[];
}

const KEYWORDS = ['assume', 'method', 'where', 'claim', 'ignore', 'replace'];
const REFERENCE = new RegExp(String.raw`^\\(?:${REFERENCE_COMMANDS.join('|')})\s*\{([^{}]*)\}$`);

/** Tests whether a statement is to be checked. */
export const isAnnotated = ({ annotations }: Block, { shared }: TexDocument): boolean =>
  (annotations.length > 0 || shared.length > 0) &&
  !annotations.some(({ keyword, text }) => keyword === 'ignore' && !text);

const NO_CLAIM: Annotation = { keyword: 'claim', text: 'none' };

const isNoClaim = ({ keyword, text }: Annotation): boolean => keyword === NO_CLAIM.keyword && text === NO_CLAIM.text;

/** Tests for `claim none`: the comments are the whole setting of the proof, and the printed statement is not read. */
export const isOnlySetting = ({ annotations }: Block): boolean => annotations.some(isNoClaim);

/** @throws {@link BoundlabError} if an annotation is invalid, or a formula cannot be classified. */
export function readStatement(statement: Block, document: TexDocument): StatementText {
  const block = isOnlySetting(statement) ? { ...statement, content: [] } : statement;
  return new StatementReader(block, document).read(document.shared);
}

/**
 * Returns the setting of a statement with the further hypotheses of its proof.
 *
 * @throws {@link BoundlabError} as {@link readStatement} does.
 */
export function readSetting(statement: Block, document: TexDocument, added: readonly Annotation[]): StatementSetting {
  const { claims: _, ...setting } = readStatement(
    { ...statement, annotations: [...statement.annotations, ...added] },
    document,
  );
  return setting;
}

/** Returns the setting that some comments of a proof state, without those of the statement and the preamble. */
export function readOwnSetting(
  proof: Block,
  document: TexDocument,
  annotations: readonly Annotation[],
): StatementSetting {
  const block = { ...proof, content: [], annotations: [NO_CLAIM, ...annotations] };
  const { claims: _, ...setting } = new StatementReader(block, document).read([]);
  return setting;
}

/** Expands the macros in the formula of an annotation. One without a command or dollars is plain text. */
export function annotationFormula(text: string, macros: Macros, where: string): string {
  const [math] = parseMinimal(`$${text.replaceAll('$', '')}$`).content;
  const expanded = mathText(macros.expand(childrenOf(math), where));
  return text.includes('$') || isLatex(text) ? expanded : text;
}

class StatementReader {
  private readonly at: string;
  private readonly assumes: string[] = [];
  private readonly where: string[] = [];
  private readonly claims: string[] = [];
  private readonly ignored: string[] = [];
  /** It is undefined if no annotation gives the method. */
  private method: string[] | undefined;
  /** The names that are defined with a subscript. */
  private readonly quantities = new Set<string>();
  private readonly visited = new Set<Block>();

  constructor(
    private readonly statement: Block,
    private readonly document: TexDocument,
  ) {
    this.at = `${statement.file}:${statement.line}`;
  }

  read(ofPreamble: readonly Annotation[]): StatementText {
    const { statement } = this;
    const hasOwnMethod = statement.annotations.some(({ keyword }) => keyword === 'method');
    const shared = ofPreamble.filter(({ keyword }) => !(hasOwnMethod && keyword === 'method'));
    for (const annotation of [...shared, ...statement.annotations]) this.apply(annotation);
    this.findQuantities();
    const formulas = this.formulasOf(statement).map((formula) => ({ ...formula, pieces: this.piecesOf(formula.text) }));
    // Hypotheses come first, and a claim is displayed if any is. A formula on the run that is neither is rejected later.
    const candidates = formulas.filter(({ pieces }) => pieces.some(({ isBound }) => isBound));
    const main = candidates.findLast(({ isDisplayed }) => isDisplayed) ?? candidates.at(-1);
    const isGiven = this.claims.length > 0;
    for (const formula of formulas)
      for (const { text, isBound } of formula.pieces) {
        if (formula === main && isBound && !isGiven) this.claims.push(text);
        else if (!(isBound && (formula === main || this.claims.includes(text)))) this.where.push(text);
      }
    if (this.claims.length === 0 && !isOnlySetting(statement))
      this.reject('no formula of the statement is a claim', 'Add % boundlab: claim FORMULA.');
    // A statement without assumptions is about sequences of numbers, whose recurrences are definitions.
    const lines = this.method ?? (this.assumes.length > 0 ? findRecurrences(this.where, this.at) : []);
    const where = [...new Set(this.where)].filter((text) => !lines.includes(text));
    return { assumes: this.assumes, method: lines.join('\n') || undefined, where, claims: this.claims };
  }

  private findQuantities(): void {
    for (const text of [...this.where, ...this.formulasOf(this.statement).map((formula) => formula.text)])
      for (const line of parseStatements({ text, where: this.at }))
        if (line.kind === 'assign' && line.target.kind === 'name' && line.target.subscripts.length > 0)
          this.quantities.add(line.target.name);
  }

  private reject(problem: string, advice?: string): never {
    throw new BoundlabError({ where: this.at, problem, advice });
  }

  private formulasOf({ content }: Block): Formula[] {
    const isIgnored = ({ text }: Formula): boolean => this.ignored.includes(text.replaceAll(' ', ''));
    return formulasIn(content, this.document.macros, this.at).filter((formula) => !isIgnored(formula));
  }

  private apply({ keyword, text }: Annotation): void {
    if (!KEYWORDS.includes(keyword))
      this.reject(
        `"${keyword}" is not an annotation`,
        didYouMean(keyword, KEYWORDS).trim() || `Write one of ${KEYWORDS.join(', ')}.`,
      );
    if (keyword === 'replace' || isNoClaim({ keyword, text })) return;
    const items = splitAtCommas(text);
    const blocks = items.every((item) => REFERENCE.test(item)) ? items.flatMap((item) => this.blocksOf(item)) : [];
    const formulas = (): string[] =>
      blocks.length > 0 ? blocks.flatMap((block) => this.equationsOf(block)) : [this.formula(text)];
    if (keyword === 'assume')
      for (const item of splitHypotheses(text, (formula) => this.formula(formula))) this.assume(item);
    else if (keyword === 'where') this.where.push(...formulas());
    else if (keyword === 'ignore')
      this.ignored.push(...(text.startsWith('"') ? [] : formulas()).map((formula) => formula.replaceAll(' ', '')));
    else if (keyword === 'claim') for (const formula of formulas()) this.addClaim(formula);
    else this.setMethod(text, blocks, formulas);
  }

  /** Adds the bounds in a formula as claims, and its other parts as definitions. */
  private addClaim(formula: string): void {
    const pieces = this.piecesOf(formula);
    if (!pieces.some(({ isBound }) => isBound)) this.claims.push(formula);
    else for (const piece of pieces) (piece.isBound ? this.claims : this.where).push(piece.text);
  }

  private setMethod(text: string, blocks: readonly Block[], formulas: () => string[]): void {
    const [, name, values] = /^([a-z]\w{2,})(?:\s+with\s+(.*))?$/.exec(text) ?? [];
    const algorithm = blocks.find(({ environment }) => environment.startsWith('algorithm'));
    const { lines, where } = algorithm
      ? readAlgorithm(algorithm, this.document.macros)
      : name
        ? { lines: name === 'none' ? [] : [name], where: values ? [this.formula(values)] : [] }
        : { lines: formulas(), where: [] };
    this.method = [...(this.method ?? []), ...lines];
    this.where.push(...where);
  }

  private assume(item: string): void {
    if (!REFERENCE.test(item)) {
      // Macros are expanded in a property too, as in smooth(\lips).
      const expanded = sourceOf(this.document.macros.expand(parseMinimal(item).content, this.at)).trim();
      const [formula] = formulasIn(
        parseMinimal(`$${item.replaceAll('$', '')}$`).content,
        this.document.macros,
        this.at,
      );
      this.assumes.push(formula ? this.formula(item) : expanded);
      return;
    }
    for (const block of this.blocksOf(item).filter((block) => !this.visited.has(block))) {
      this.visited.add(block);
      if (block.environment !== 'equation' && block.annotations.length === 0)
        this.reject(
          `the assumption ${block.label} has no annotation`,
          `Add % boundlab: assume ... at ${block.file}:${block.line}, with the hypotheses that it gives in words.`,
        );
      for (const annotation of block.annotations) this.apply(annotation);
      this.where.push(...this.equationsOf(block));
    }
  }

  private blocksOf(reference: string): Block[] {
    const { labelled } = this.document;
    return REFERENCE.exec(reference)![1]
      .split(',')
      .map(
        (label) =>
          labelled.get(label.trim()) ??
          this.reject(`the paper has no label ${label}`, didYouMean(label, [...labelled.keys()]).trim()),
      );
  }

  private equationsOf(block: Block): string[] {
    if (block.environment === 'equation') return [mathText(this.document.macros.expand(block.content, this.at))];
    return this.formulasOf(block).map(({ text }) => text);
  }

  private formula(text: string): string {
    return annotationFormula(text, this.document.macros, this.at);
  }

  /** Splits a formula into its statements, such as a bound and the definition that follows it. */
  private piecesOf(text: string): { text: string; isBound: boolean }[] {
    const statements = parseStatements({ text, where: this.at });
    // `a, b > 0` stays in one piece.
    if (!statements.some((statement) => isBound(statement, this.quantities))) return [{ text, isBound: false }];
    const named = statements.filter(
      (statement) => !(statement.kind === 'suppose' && statement.condition.kind === 'name'),
    );
    return named.map((statement) => ({
      text: text.startsWith('$') ? `$${spanText(statement.span)}$` : spanText(statement.span),
      isBound: isBound(statement, this.quantities),
    }));
  }
}

/**
 * Tests whether a statement can be a claim: it is no definition, and it is about more than the parameters.
 *
 * @param defined - The names of quantities of the run, such as the R of a regret R_T.
 */
function isBound(statement: StatementNode, defined: ReadonlySet<string>): boolean {
  const isAsymptotic = (node: Node): boolean =>
    node.kind === 'call' && ['O', 'Otilde', 'Theta'].includes(node.callee.name);
  if (statement.kind === 'assign') return isAsymptotic(statement.value);
  if (statement.kind !== 'suppose' || statement.condition.kind !== 'binary') return false;
  const { operator, left, right } = statement.condition;
  const isFunctionDefinition =
    operator === '=' &&
    left.kind === 'call' &&
    left.args.every((arg) => arg.kind === 'name' && arg.subscripts.length === 0);
  const isDefined = left.kind === 'name' && operator !== '=' && defined.has(left.name);
  return (!isFunctionDefinition || isAsymptotic(right)) && (allNodes(statement.condition).some(isOfRun) || isDefined);
}

/** Tests for a norm, a sum, an expectation or a function value. `L(1 + c)` is a product of numbers. */
export function isOfRun(node: Node): boolean {
  if (node.kind === 'call')
    return !isScalarFunction(node.callee.name) && node.args.some(({ kind }) => kind !== 'binary');
  return ['bars', 'inner', 'derivative', 'reduce', 'bracket', 'conditionalMean'].includes(node.kind);
}

/** Returns the formulas that define a sequence by its own members, directly or through other sequences. */
function findRecurrences(texts: readonly string[], where: string): string[] {
  const sequenceName = (node: Node): string[] => {
    const use = scriptsOf(node);
    return use?.scripts.some((script) => offsetOf(script)?.symbol) ? [use.head.name] : [];
  };
  const equations = texts.flatMap((text) =>
    parseStatements({ text, where }).flatMap((line) =>
      line.kind === 'assign'
        ? sequenceName(line.target).map((name) => ({ text, name, uses: allNodes(line.value).flatMap(sequenceName) }))
        : [],
    ),
  );
  const recursive = equations.filter(({ name, uses }) => {
    const reached = new Set(uses);
    for (const used of reached)
      for (const next of equations.flatMap((other) => (other.name === used ? other.uses : []))) reached.add(next);
    return reached.has(name);
  });
  return [...new Set(recursive.map(({ text }) => text))];
}
