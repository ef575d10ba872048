/**
 * Writes a theorem as Markdown with LaTeX, for the notebooks of both languages. Jupyter typesets Markdown even in a
 * notebook that it does not trust.
 */

import { escaped } from '../../common/escaped.js';
import type { Claim } from '../../model/definitions/claim.js';
import { citation } from '../../model/definitions/reference.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { Typesetter } from '../../model/simulation/claimLatex.js';
import type { LoadedTheorem } from '../../model/simulation/registry.js';
import { prose } from './prose.js';
import type { SentencePart } from './sentence.js';
import { parameterHypotheses, type StatedClaim, standingText, statedClaim } from './statedClaim.js';
import { explainSymbols } from './symbols.js';

/** A theorem with the library that defines its assumptions and sources. */
export type Stated = Pick<LoadedTheorem, 'theorem' | 'library'>;

/** Escapes the signs that Markdown would read. */
export const plain = (text: string): string =>
  escaped(text)
    .replace(/[\\`*_[\]|~]/g, (sign) => `&#${sign.charCodeAt(0)};`)
    // MathJax finds a dollar sign even in an entity, but needs both of a pair in one element.
    .replaceAll('$', '<span>&#36;</span>');

export const paragraphs = (all: readonly (string | false | null | undefined)[]): string =>
  all.filter(Boolean).join('\n\n');

export const folded = (title: string, markdown: string): string =>
  `<details><summary>${plain(title)}</summary>\n\n${markdown}\n\n</details>`;

export const codeBlock = (text: string): string => `\`\`\`text\n${text}\n\`\`\``;

/** Escapes the words of a text, and keeps its formulas between dollar signs. */
const withFormulas = (text: string): string =>
  text
    .split(/(\$[^$]*\$)/)
    .map((part, i) => (i % 2 === 0 ? plain(part) : part))
    .join('');

const textOf = (parts: readonly SentencePart[]): string => withFormulas(parts.map(({ text }) => text).join('')).trim();

/** Returns '$a$, $b$ and $c$'. */
const listed = (formulas: readonly string[]): string =>
  formulas.map((latex, i) => `${i === 0 ? '' : i === formulas.length - 1 ? ' and ' : ', '}$${latex}$`).join('');

function ruleOf({ sentence }: StatedClaim): string | undefined {
  const lines = sentence.flatMap(({ ruleLine }) => ruleLine || []);
  return lines.length > 0 ? `$$\\begin{gathered}${lines.join(' \\\\ ')}\\end{gathered}$$` : undefined;
}

/** Writes the sentence before the formula, with the update rule as a displayed equation or as 'the method'. */
function sentenceMarkdown({ method }: Theorem, { sentence }: StatedClaim, rule: string | undefined): string {
  const first = sentence.findIndex(({ ruleLine }) => ruleLine);
  if (first < 0) return textOf(sentence);
  const before = textOf(sentence.slice(0, first));
  const after = textOf(sentence.slice(sentence.findLastIndex(({ ruleLine }) => ruleLine) + 1));
  if (method?.external) return `${before} ${textOf([sentence[first]])} ${after}`;
  return rule ? paragraphs([`${before} the method`, rule, after]) : `${before} the method ${after}`.replace(' ,', ',');
}

function sourceMarkdown({ theorem, library }: Stated, claim: Claim): string {
  const standing = standingText(claim, library);
  const sources = theorem.sources.map((source) => prose(citation(source, library.works).short));
  const others = claim.standing?.kind !== 'published' && sources.length > 0 && `See ${sources.join('; ')}.`;
  return plain([standing && `This claim is ${standing}.`, others].filter(Boolean).join(' '));
}

function claimMarkdown(stated: Stated, claim: Claim, showsRule: (rule: string) => boolean): string {
  const { theorem, library } = stated;
  const parts = statedClaim(theorem, claim, library);
  const { sentence, displayed, explained } = parts;
  const rule = ruleOf(parts);
  // An asymptotic claim has a constant that its author did not write.
  const order = theorem.asymptoticClaims.find((other) => other.claim === claim);
  const typesetter = new Typesetter(theorem);
  const symbols = explainSymbols(explained, theorem, claim, displayed).flatMap(({ symbol, description, meaning }) => {
    const name = typesetter.symbol(symbol);
    // The equations of a sequence have their own left sides, as in h_1 = ...
    const latex = meaning?.startsWith(`${name}_`) ? meaning : [name, meaning?.trim()].filter(Boolean).join(' ');
    return description || meaning ? { latex, description } : [];
  });
  const introduced = [...sentence.map(({ text }) => text), ...symbols.map(({ latex }) => `$${latex}$`)];
  const hypotheses = parameterHypotheses(theorem).filter((latex) => !introduced.includes(`$${latex}$`));
  const conditions = [...new Set([...displayed.when, ...hypotheses])];
  const glossary = symbols.map(({ latex, description }) => `$${latex}$${description && ` (${plain(description)})`}`);
  return paragraphs([
    claim.expected === 'violated' && '**This claim is known to be false.**',
    sentenceMarkdown(theorem, parts, rule && showsRule(rule) ? rule : undefined),
    order ? codeBlock(order.text) : `$$${displayed.latex}$$`,
    conditions.length > 0 && `for ${listed(conditions)}.`,
    !order && glossary.length > 0 && `Symbols: ${glossary.join('; ')}.`,
    sourceMarkdown(stated, claim),
  ]);
}

interface StatementOptions {
  /** Default: the first true claim, and the others in a folded section. */
  readonly claim?: Claim;
  /** Puts the update rule into a folded section, for a reader who has already seen the method. */
  readonly foldsRule?: boolean;
}

/** States the assumptions in words, the update rule, the bound with its conditions and symbols, and the source. */
export function statementMarkdown(stated: Stated, { claim, foldsRule = false }: StatementOptions = {}): string {
  const { asymptoticClaims, method } = stated.theorem;
  const claims = [...stated.theorem.claims, ...asymptoticClaims.map((order) => order.claim)];
  const first = claim ?? claims.find(({ expected }) => expected === 'holds') ?? claims.at(0);
  const others = claim ? [] : claims.filter((other) => other !== first);
  const rules: string[] = [];
  // A later claim repeats the rule only if it needs further variables of the method.
  const showsRule = (rule: string): boolean => !rules.includes(rule) && rules.push(rule) > Number(foldsRule);
  const further = (): string => others.map((other) => claimMarkdown(stated, other, showsRule)).join('\n\n---\n\n');
  return paragraphs([
    first && claimMarkdown(stated, first, showsRule),
    foldsRule && !method?.external && rules.length > 0 && folded('Update rule', rules[0]),
    others.length > 0 && folded(others.length > 1 ? `${others.length} further claims` : 'A further claim', further()),
  ]);
}

/** States a theorem under its title and its summary. */
export function theoremMarkdown(stated: Stated, options?: StatementOptions): string {
  const { title, summary } = stated.theorem;
  const heading = `**${plain(title)}.**${summary ? ` ${withFormulas(summary.replace(/\.?$/, '.'))}` : ''}`;
  return paragraphs([heading, statementMarkdown(stated, options)]);
}
