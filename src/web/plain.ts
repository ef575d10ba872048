/** Renders theorems as static HTML for readers without JavaScript, search engines and link previews. */

import { escaped } from '../common/escaped.ts';
import {
  falseClaimOf,
  headClaimOf,
  inlineMath,
  type ReportData,
  type StatementEntry,
  type TheoremEntry,
  type TheoremSummary,
} from './data/data.ts';

const TRUTH: Readonly<Partial<Record<TheoremSummary['state'], string>>> = {
  holds: 'No counterexample found.',
  refuted: 'It corrects a known false claim.',
};

/** Ends a text with a period, unless it already has punctuation. */
const sentence = (text: string): string => text.replace(/[.?!]?$/, (end) => end || '.');

/** A theorem in a line or two, without formulas. */
export function summaryOf(theorem: TheoremSummary): string {
  const { summary, title, state, isProved } = theorem;
  const breaks = headClaimOf(theorem).breaks[0]?.label;
  return [
    sentence(summary ?? title),
    isProved ? 'Proved.' : TRUTH[state],
    breaks && sentence(`What breaks it: ${breaks}`),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Renders a list item for the static site, with typeset formulas and a link to the theorem's page. */
export function linkedItem(theorem: TheoremSummary): string {
  const { id, title, summary } = theorem;
  const refuted = falseClaimOf(theorem);
  const link = `<a href="theorem/${id}.html">${escaped(summary ?? title)}</a>`;
  return `${link} ${escaped(title)}: ${inlineMath(headClaimOf(theorem))}${refuted ? ` Known false claim: <s>${inlineMath(refuted)}</s>` : ''}`;
}

/**
 * Renders a list item for the single-file report. That list cannot be compressed, so it uses plain text: MathML would
 * add 300 kB.
 */
export function textItem({ title, summary, statement, falseStatement }: TheoremSummary): string {
  const refuted = falseStatement ? ` Known false claim: <s>${escaped(falseStatement)}</s>` : '';
  return `<b>${escaped(title)}</b> ${escaped(summary ?? '')}: <code>${escaped(statement)}</code>${refuted}`;
}

/** Lists all theorems by area. */
export function plainList({ areas, theorems }: ReportData, item: (theorem: TheoremSummary) => string): string {
  return areas
    .map(({ key, title }) => {
      const items = theorems.filter(({ area }) => area === key).map((theorem) => `<li>${item(theorem)}</li>`);
      return `<h2>${escaped(title)}</h2><ul>${items.join('')}</ul>`;
    })
    .join('');
}

function plainStatement(statement: StatementEntry, isRefuted: boolean): string {
  const { opening, rule, premise, terms, closing, where, remarks, limits } = statement;
  const formula = terms.map(({ math }) => math).join(' ');
  return [
    opening.map(({ html }) => html).join(''),
    rule.join('<br>'),
    premise.map(({ html }) => html).join(''),
    isRefuted ? `<s>${formula}</s>` : formula,
    closing,
    where.map(({ math, description }) => math + (description && `: ${description}`)).join('<br>'),
    `${remarks} ${limits}`.trim(),
  ]
    .map((html) => html && `<p>${html}</p>`)
    .join('');
}

/** Renders the claims, symbols, assumptions, counterexamples and sources of a theorem. */
export function plainTheorem(entry: TheoremEntry): string {
  const { title, summary = '', about, claims, assumptions, counterexamples, sources, state } = entry;
  const list = (items: readonly string[]): string => `<ul>${items.map((item) => `<li>${item}</li>`).join('')}</ul>`;
  const part = (heading: string, items: readonly string[]): string =>
    items.length === 0 ? '' : `<h2>${heading}</h2>${list(items)}`;
  return [
    `<h1>${escaped(title)}</h1><p class="summary">${entry.summaryHtml ?? escaped(summary)}</p>`,
    ...claims.map((claim, i) => {
      const { expected, summary: description, standing } = claim;
      const isRepeated = claims.slice(0, i).some((earlier) => earlier.derivation === claim.derivation);
      const derivation = isRepeated ? '' : (claim.derivation ?? '');
      const credit = escaped([description, standing].filter(Boolean).join(', '));
      return `${plainStatement(claim, expected === 'violated')}<p><small>${credit}</small></p>${derivation}`;
    }),
    `<p>${TRUTH[state] ?? ''} ${escaped(about ?? '')}</p>`,
    part(
      'What is assumed',
      assumptions.map(({ property, definition }) => `${property.replaceAll('-', ' ')}: ${escaped(definition)}`),
    ),
    part(
      'What breaks it',
      counterexamples.map(({ breaks, why }) => `${escaped(breaks)}: ${escaped(why)}`),
    ),
    part(
      'Sources',
      sources.map(({ text, link }) => (link ? `<a href="${escaped(link)}">${escaped(text)}</a>` : escaped(text))),
    ),
  ].join('');
}
