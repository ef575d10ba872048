/** Reads the links of the displayed chains in a proof, each with the hypotheses and the definitions in force there. */

import { BoundlabError } from '../../common/errors.js';
import { didYouMean } from '../../common/suggestions.js';
import { scriptsOf } from '../check/targets.js';
import { allNodes, bareName, type Node } from '../syntax/ast.js';
import { parseExpression } from '../syntax/parser.js';
import { type Chain, type ChainStep, chainsOf } from './chains.js';
import { type Annotation, annotationOf, type Block, endOfHidden, type TexDocument } from './document.js';
import { mathText } from './formulas.js';
import { childrenOf, environmentOf, isFormula, isMacro, type TexNode } from './nodes.js';
import { parseReplacement } from './replacements.js';
import { rowsOf } from './rows.js';
import { annotationFormula, readOwnSetting, readSetting, type StatementSetting } from './statement.js';
import { hasSymbol, statementsIn, unlessInvalid } from './symbols.js';

/** One relation of a chain with its two sides. */
export type LinkText = { readonly line: number; readonly text: string; readonly replacements: readonly string[] } & (
  | { readonly status: 'skipped' }
  | { readonly status: 'unread'; readonly error: BoundlabError }
  | {
      readonly status: 'read';
      readonly setting: StatementSetting;
      /** The definitions of the proof that the link uses. */
      readonly definitions: readonly Definition[];
      readonly conditions: readonly Condition[];
      /** The relation of the first side of the chain to the right side, if that is another claim. */
      readonly claimFromStart?: string;
    }
);

interface Definition {
  readonly name: string;
  readonly text: string;
}

interface Condition {
  readonly text: string;
  /** The η of `η = 1/L`. */
  readonly assigned?: string;
}

const OF_SETTING = ['assume', 'method', 'where', 'replace'];
const KEYWORDS = [...OF_SETTING, 'alone', 'when', 'ignore'];

const DIRECTIONS: Readonly<Record<string, readonly string[]>> = {
  '\\le': ['\\le', '\\leq', '\\leqslant', '\\leqq', '≤'],
  '\\ge': ['\\ge', '\\geq', '\\geqslant', '\\geqq', '≥'],
};

/** Returns the links of a proof in the order of the text. */
export function readProof(proof: Block, statement: Block, document: TexDocument): LinkText[] {
  return new ProofReader(proof, statement, document).read();
}

class ProofReader {
  private readonly links: LinkText[] = [];
  /** The hypotheses that comments have added so far. */
  private readonly hypotheses: Annotation[] = [];
  private readonly definitions: Definition[] = [];
  /** The annotations for the next display. */
  private pending: Annotation[] = [];
  /** The comments after `alone`, which are the whole setting of the next display. */
  private own?: Annotation[];
  private cached?: { readonly count: number; readonly setting: StatementSetting };

  constructor(
    private readonly proof: Block,
    private readonly statement: Block,
    private readonly document: TexDocument,
  ) {}

  read(): LinkText[] {
    for (const annotation of this.proof.annotations) this.annotate(annotation);
    this.visit(this.proof.content);
    return this.links;
  }

  private annotate(annotation: Annotation): void {
    const { keyword, text } = annotation;
    if (keyword === 'alone' && !text) this.own = [];
    else if (!OF_SETTING.includes(keyword) || (keyword === 'method' && !this.own)) this.pending.push(annotation);
    else (this.own ?? this.hypotheses).push(annotation);
  }

  /** The replacements in force, with the latest first. */
  private get replacements(): string[] {
    const all = [...this.document.shared, ...this.statement.annotations, ...this.hypotheses, ...(this.own ?? [])];
    return all.flatMap(({ keyword, text }) => (keyword === 'replace' ? text : [])).toReversed();
  }

  private visit(nodes: readonly TexNode[]): void {
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[i];
      const annotation = annotationOf(node);
      if (annotation) this.annotate(annotation);
      else if (isMacro(node, 'iffalse')) i = endOfHidden(nodes, i);
      else if (isFormula(node)) this.formula(node);
      else if (this.isPartOfProof(node)) this.visit(childrenOf(node));
    }
  }

  /** A claim inside a proof has its own hypotheses. */
  private isPartOfProof(node: TexNode): boolean {
    const name = environmentOf(node) ?? '';
    return !['proof', 'comment', 'verbatim'].includes(name) && !this.document.isStatementLike(name);
  }

  /** Of a formula in the prose, only a definition is read. */
  private formula(node: TexNode): void {
    const line = node.position?.start.line ?? this.proof.line;
    const isDisplayed = node.type !== 'inlinemath';
    const annotations = isDisplayed ? this.pending.splice(0) : [];
    const { replacements } = this;
    const { macros } = this.document;
    try {
      const rules = replacements.map((text) => parseReplacement(text, macros, this.at(line)));
      for (const chain of chainsOf(rowsOf(node, macros, rules, this.at(line))))
        for (const position of chain.steps.keys()) {
          const isDefinition = this.define(chain, position);
          if (isDisplayed && !isDefinition) this.links.push(this.link(chain, position, annotations));
        }
    } catch (error) {
      if (!(error instanceof BoundlabError)) throw error;
      if (isDisplayed)
        this.links.push({ line, text: mathText(childrenOf(node)), replacements, status: 'unread', error });
    }
    if (isDisplayed) this.own = undefined;
  }

  private at = (line: number): string => `${this.proof.file}:${line}`;

  /** Records a step such as `V_k := ...` or `... =: V_k`. Returns whether it is one. */
  private define(chain: Chain, position: number): boolean {
    const step = chain.steps[position];
    if (!step.isDefinition || chain.problem) return false;
    const left = sideBefore(chain, position);
    const right = step.side;
    for (const [target, value] of position === 0
      ? [
          [left, right],
          [right, left],
        ]
      : [[right, left]]) {
      const name = definedName(parsed(target));
      if (!name) continue;
      const text = relationText(target, '=', value);
      if (this.own) this.own.push({ keyword: 'where', text });
      // A value for a symbol of the statement, such as the step size, affects every later link.
      else if (this.isOfStatement(name)) this.hypotheses.push({ keyword: 'where', text });
      else this.definitions.push({ name, text });
      return true;
    }
    return false;
  }

  private isOfStatement(name: string): boolean {
    const { assumes, method = '', where } = this.setting();
    return [...assumes, method, ...where].some((text) => hasSymbol(text, name));
  }

  private link(chain: Chain, position: number, ofDisplay: readonly Annotation[]): LinkText {
    const step = chain.steps[position];
    const left = sideBefore(chain, position);
    const base = {
      line: step.line,
      text: relationText(left, step.relation, step.side),
      replacements: this.replacements,
    };
    const annotations = [...ofDisplay, ...step.annotations];
    if (annotations.some(({ keyword }) => keyword === 'ignore')) return { ...base, status: 'skipped' };
    try {
      this.expectConditions(annotations, step);
      const setting = this.setting();
      this.expectClaim(chain, position, setting);
      const conditions = annotations.map(({ text }) =>
        annotationFormula(`$${text}$`, this.document.macros, this.at(step.line)),
      );
      const texts = [...conditions, ...[chain.start, left, step.side].map(mathText)];
      return {
        ...base,
        status: 'read',
        setting,
        definitions: this.own ? [] : this.definitionsFor(texts),
        conditions: conditions.map(parseCondition),
        claimFromStart: position > 0 ? relationFromStart(chain, position) : undefined,
      };
    } catch (error) {
      if (!(error instanceof BoundlabError)) throw error;
      return { ...base, status: 'unread', error };
    }
  }

  private expectConditions(annotations: readonly Annotation[], { line }: ChainStep): void {
    const other = annotations.find(({ keyword }) => keyword !== 'when');
    if (other?.keyword === 'method' || other?.keyword === 'alone')
      throw new BoundlabError({
        where: this.at(line),
        problem: `"${other.keyword}" cannot be used in this way`,
        advice: 'Above the display, write % boundlab: alone, and then each part of its setting on a line of its own.',
      });
    if (other)
      throw new BoundlabError({
        where: this.at(line),
        problem: `"${other.keyword}" is not an annotation of a ${KEYWORDS.includes(other.keyword) ? 'row' : 'proof'}`,
        advice: KEYWORDS.includes(other.keyword)
          ? 'Put it above the display.'
          : didYouMean(other.keyword, KEYWORDS).trim() || `Write one of ${KEYWORDS.join(', ')}.`,
      });
  }

  /** A display such as `η = 1/√T` chooses a value, and claims nothing. */
  private expectClaim(chain: Chain, position: number, { method = '', where }: StatementSetting): void {
    const { line, relation, isDefinition } = chain.steps[position];
    const reject = (problem: string, advice: string): never => {
      throw new BoundlabError({ where: this.at(line), problem, advice });
    };
    if (chain.problem)
      reject(
        chain.problem,
        'Give each chain its own rows. State a condition with % boundlab: when FORMULA, and remove a remark with % boundlab: replace REMARK =>',
      );
    if (isDefinition) reject('neither side of this definition is a name', 'Write NAME := FORMULA.');
    const left = position === 0 && relation === '=' ? parsed(chain.start) : undefined;
    const name = left?.kind === 'name' ? left.name : undefined;
    const defined = [
      ...[...method.split('\n'), ...where].flatMap(assignedNames),
      ...this.definitions.map((definition) => definition.name),
    ];
    if (name !== undefined && !defined.includes(name))
      reject(
        `it is not clear whether this defines ${name}, chooses its value, or is a claim`,
        'Write := for a definition, and % boundlab: where FORMULA for a choice.',
      );
  }

  private setting(): StatementSetting {
    if (this.own) return readOwnSetting(this.proof, this.document, this.own);
    const count = this.hypotheses.length;
    if (this.cached?.count !== count)
      this.cached = { count, setting: readSetting(this.statement, this.document, this.hypotheses) };
    return this.cached.setting;
  }

  /** Returns the latest definitions of the names in some formulas, and of the names in those. */
  private definitionsFor(texts: readonly string[]): Definition[] {
    const needed = new Set(texts);
    for (const text of needed)
      for (const name of namesIn(text)) {
        const definition = this.definitions.findLast((other) => other.name === name);
        if (definition) needed.add(definition.text);
      }
    return this.definitions.filter(({ text }) => needed.has(text));
  }
}

const sideBefore = ({ start, steps }: Chain, position: number): TexNode[] => steps[position - 1]?.side ?? start;

const relationText = (left: readonly TexNode[], relation: string, right: readonly TexNode[]): string =>
  `$${[mathText(left).slice(1, -1), relation, mathText(right).slice(1, -1)].join(' ')}$`;

function parseCondition(text: string): Condition {
  const node = unlessInvalid(() => parseExpression({ text, where: 'proof' }));
  const isEquation = node?.kind === 'binary' && node.operator === '=';
  return { text, assigned: isEquation ? bareName(node.left) : undefined };
}

/** @param count - The number of this condition, from 1. */
export const withCondition = (claim: string, condition: string, count: number): string =>
  `${claim.slice(0, -1)} \\text{ ${count === 1 ? 'when' : 'and'} } (${condition.slice(1, -1)})$`;

/** Returns `a <= c` for `a = b <= c`, unless the chain changes its direction. */
function relationFromStart({ start, steps }: Chain, position: number): string | undefined {
  const relations = steps.slice(0, position + 1).flatMap(({ relation }) => (relation === '=' ? [] : relation));
  const direction = Object.keys(DIRECTIONS).find((sign) =>
    relations.every((relation) => DIRECTIONS[sign].includes(relation)),
  );
  return direction && relationText(start, relations.length === 0 ? '=' : direction, steps[position].side);
}

const parsed = (side: readonly TexNode[]): Node | undefined =>
  unlessInvalid(() => parseExpression({ text: mathText(side), where: 'proof' }));

/** Returns the V of `V`, `V_k` and `V(x)`. */
function definedName(node: Node | undefined): string | undefined {
  if (node?.kind === 'call') return node.args.every(bareName) ? node.callee.name : undefined;
  return node && scriptsOf(node)?.head.name;
}

const assignedNames = (text: string): string[] =>
  statementsIn(text).flatMap((line) => (line.kind === 'assign' ? (definedName(line.target) ?? []) : []));

function namesIn(text: string): string[] {
  const root = unlessInvalid(() => parseExpression({ text, where: 'proof' }));
  return (root ? allNodes(root) : []).flatMap((node) =>
    node.kind === 'name' ? node.name : 'callee' in node ? node.callee.name : [],
  );
}
