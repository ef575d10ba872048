/**
 * Writes a theorem as Markdown with LaTeX, for the notebooks of both languages. Jupyter typesets Markdown even in a
 * notebook that it does not trust.
 */

import { escaped } from '../../common/escaped.ts';
import type { Claim, WorstCaseClaim } from '../../model/definitions/claim.ts';
import { allClaims } from '../../model/definitions/theorem.ts';
import { wholeLatex } from './claimTerms.ts';
import { creditOf } from './credit.ts';
import { mapText, textOf, words } from './pieces.ts';
import { type Stated, typesetTheorem } from './typesetTheorem.ts';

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
const withFormulas = (text: string): string => mapText(text, plain, (latex) => `$${latex}$`);

/** @param showsRule - Tests whether the lines of the method are written here, and not before or after the claim. */
function claimMarkdown(stated: Stated, claim: Claim | WorstCaseClaim, showsRule: (rule: string) => boolean): string {
  const { opening, rule, premise, terms, closing, where, remarks, limits } = typesetTheorem(stated, claim);
  // After a line break, a bracket would start an optional argument.
  const rows = rule.map((line) => (line.startsWith('[') ? `{${line}}` : line));
  const lines = `$$\\begin{gathered} ${rows.join(' \\\\ ')} \\end{gathered}$$`;
  const before = withFormulas(textOf(opening));
  const after = withFormulas(textOf(premise));
  const { kind, text, inFull } = creditOf(stated, claim);
  const entries = where.map(({ latex, description }) =>
    withFormulas(`- $${latex}$${description && `: ${description}`}`),
  );
  const ending = [withFormulas(closing), entries.length > 0 && 'where'].filter(Boolean).join(', ');
  const inline = [
    before,
    rule.length > 0 && (after.startsWith('Then') ? 'the update rule.' : 'the update rule'),
    after,
  ];
  return paragraphs([
    kind === 'False claim' && `**This claim is known to be false** (${plain(text)}).`,
    ...(rule.length > 0 && showsRule(lines)
      ? [before, lines, after]
      : [inline.filter(Boolean).join(' ').replace(' . ', '. ')]),
    `$$${wholeLatex(terms)}$$`,
    ending && (entries.length > 0 ? ending : `${ending}.`),
    entries.join('\n'),
    withFormulas(remarks),
    limits && `*${withFormulas(limits)}*`,
    inFull && plain(`This claim is ${inFull}.`),
  ]);
}

interface StatementOptions {
  /** Default: the first true claim, and the others in a folded section. */
  readonly claim?: Claim | WorstCaseClaim;
  /** Puts the update rule into a folded section, for a reader who has already seen the method. */
  readonly foldsRule?: boolean;
}

/** States the assumptions in words, the update rule, the bound with its conditions and symbols, and the source. */
export function statementMarkdown(stated: Stated, { claim, foldsRule = false }: StatementOptions = {}): string {
  const { claims } = stated.theorem;
  const all = allClaims(stated.theorem);
  const first = claim ?? claims.find(({ expected }) => expected === 'holds') ?? all.at(0);
  const others = claim ? [] : all.filter((other) => other !== first);
  const rules: string[] = [];
  // A later claim repeats the rule only if it has other initial values or letters.
  const showsRule = (rule: string): boolean => !rules.includes(rule) && rules.push(rule) > Number(foldsRule);
  const titled = (other: Claim | WorstCaseClaim): string =>
    paragraphs([
      other.summary && creditOf(stated, other).kind !== 'False claim' && `*${plain(words(other.summary))}*`,
      claimMarkdown(stated, other, showsRule),
    ]);
  const further = (): string => others.map(titled).join('\n\n---\n\n');
  return paragraphs([
    first && claimMarkdown(stated, first, showsRule),
    foldsRule && rules.length > 0 && folded('Update rule', rules[0]),
    others.length > 0 && folded(others.length > 1 ? `${others.length} further claims` : 'A further claim', further()),
  ]);
}

/** States a theorem under its title and its summary. */
export function theoremMarkdown(stated: Stated, options?: StatementOptions): string {
  const { title, summary } = stated.theorem;
  const heading = `**${plain(title)}.**${summary ? ` ${withFormulas(summary.replace(/\.?$/, '.'))}` : ''}`;
  return paragraphs([heading, statementMarkdown(stated, options)]);
}
