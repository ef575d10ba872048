/** Typesets a theorem and an update rule for the survey's report, in the same words as the handbook's page. */

import { escaped } from '../../common/escaped.js';
import { mathml } from '../../common/mathml.js';
import type { Claim, Theorem } from '../../definitions/theorem.js';
import { Typesetter } from '../../simulation/claimLatex.js';
import { isOfFamily } from '../../simulation/hypotheses.js';
import type { Library } from '../../simulation/registry.js';
import type { ClaimEntry, SourceEntry, SymbolEntry } from './data.js';
import { methodTextOf } from './methodText.js';
import { prose } from './prose.js';
import { descriptionOf } from './symbols.js';
import { claimEntries, regionOf, sourceEntries } from './theoremEntry.js';

/** Returns the lines of a theorem's method, or nothing if it has none. */
export function updateRuleHtml(theorem: Theorem): string | undefined {
  const { method, claims } = theorem;
  if (!method) return undefined;
  const { lines } = methodTextOf({ method, with: theorem.with }, theorem, claims[0].left);
  return `<div class="rule">${lines.map((line) => `<span class="term">${mathml(line, { display: true })}</span>`).join('')}</div>`;
}

/** Returns the hypotheses, the bound with its symbols, the source and the notes of one claim. */
export function claimHtml(id: string, claim: Claim, library: Library): string {
  const theorem = library.theorems[id];
  // On the handbook's page, the sentence also names each ablation, so that the reader can switch it on.
  const entry = claimEntries(id, { ...theorem, ablations: [] }, undefined, { library })[theorem.claims.indexOf(claim)];
  const terms = entry.terms.map(({ math }) => `<span class="term">${math}</span>`);
  const symbols = [...entry.symbols, ...parameterSymbols(theorem, entry.symbols)];
  const facts = {
    Conditions: regionOf(theorem).join(', &nbsp;'),
    Standing: entry.standing && escaped(entry.standing),
    Source: sourceEntries(theorem, library).map(sourceHtml).join('<br>'),
    Notes: theorem.notes && escaped(prose(theorem.notes)),
  };
  return [
    `<p>${entry.sentence.map(({ html }) => html).join('')}</p>`,
    `<div class="formula">${terms.join('')}</div>`,
    qualificationHtml(entry),
    `<ul class="symbols">${symbols.map(symbolHtml).join('')}</ul>`,
    factsHtml(facts),
  ].join('\n');
}

/** Lists the facts that have a text, which is HTML. */
export function factsHtml(facts: Readonly<Record<string, string | false | undefined>>): string {
  const items = Object.entries(facts).flatMap(([name, html]) => (html ? `<dt>${name}</dt><dd>${html}</dd>` : []));
  return `<dl class="facts">${items.join('')}</dl>`;
}

function qualificationHtml({ quantifier, when }: ClaimEntry): string {
  const parts = [
    quantifier.kind === 'almost-surely' && escaped(quantifier.text),
    when.length > 0 && `for ${when.join(' and ')}`,
  ];
  return parts.some(Boolean) ? `<p>${parts.filter(Boolean).join(', ')}.</p>` : '';
}

/** The handbook's page does not describe the parameters that its sentence introduces. */
function parameterSymbols(theorem: Theorem, listed: readonly SymbolEntry[]): SymbolEntry[] {
  const typesetter = new Typesetter(theorem);
  return Object.keys(theorem.parameters)
    .filter((name) => !isOfFamily(theorem, name) && !listed.some(({ symbol }) => symbol === name))
    .map((name) => ({ symbol: name, math: mathml(typesetter.symbol(name)), description: descriptionOf(name, theorem) }))
    .filter(({ symbol, description }) => description !== '' && description !== symbol);
}

function symbolHtml({ math, description, meaning }: SymbolEntry): string {
  const explanation = [escaped(description), meaning].filter(Boolean).join(', ');
  return `<li>${math}${description ? ':' : ''} ${explanation}</li>`;
}

const sourceHtml = ({ text, link }: SourceEntry): string =>
  link ? `<a href="${escaped(link)}">${escaped(text)}</a>` : escaped(text);
