/**
 * Typesets the derivation of a bound of ours. It is the text of the claim's `provenance.derived`, followed by each
 * section of theorems/derivations to which that text, or one of those sections, refers. The sections keep their order.
 */

import { escaped } from '../../common/escaped.ts';
import { mathml } from '../../common/mathml.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import { prose } from '../../output/statement/prose.ts';
import { DERIVATIONS } from './derivations.generated.ts';
import { typesetText } from './typesetText.ts';

const REFERENCE = /(theorems\/derivations\/[\w-]+\.md)#([\w-]*)/g;
const LINK = /\[([^\]]*)\]\(#([\w-]*)\)/g;

const SECTIONS = Object.entries(DERIVATIONS).flatMap(([page, markdown]) => {
  const [[, conventions], ...sections] = markdown.split(/^## /m).map((text) => text.trim().split(/\n\n|\n(?=- )/));
  return sections.map(([title, ...paragraphs]) => {
    const anchor = title.toLowerCase().replace(/\W+/g, '-');
    return { page, conventions, anchor, title, paragraphs };
  });
});

function sectionAt(page: string, anchor: string) {
  const section = SECTIONS.find((candidate) => candidate.page === page && candidate.anchor === anchor);
  if (!section) throw new Error(`${page} has no section "${anchor}"`);
  return section;
}

/** Converts the Markdown that the derivations use: formulas, bold text, code, and links to sections. */
function paragraphHtml(markdown: string): string {
  if (markdown.startsWith('$$')) return `<p class="line">${mathml(markdown.slice(2, -2), { display: true })}</p>`;
  const html = typesetText(markdown.replace(/^- /, '• '))
    .replace(/\*\*(.*?)\*\*/g, '<b>$1</b>')
    .replace(/`(.*?)`/g, '<code>$1</code>')
    .replace(LINK, '<i>$1</i>');
  return `<p>${html}</p>`;
}

/** Returns the derivation of a claim as HTML, if its standing is `derived`. */
export function derivationHtml({ standing }: Pick<Claim, 'standing'>): string | undefined {
  if (standing?.kind !== 'derived') return undefined;
  const { derivation } = standing;
  const sections = new Set([...derivation.matchAll(REFERENCE)].map(([, page, anchor]) => sectionAt(page, anchor)));
  for (const { page, paragraphs } of sections)
    for (const [, , anchor] of paragraphs.join().matchAll(LINK)) sections.add(sectionAt(page, anchor));
  const isReference = derivation.replace(REFERENCE, '') === '';
  const own = derivation.replace(REFERENCE, (_, page, anchor) => `the section “${sectionAt(page, anchor).title}”`);
  return [
    ...(isReference ? [] : [`<p>${escaped(prose(own))}</p>`]),
    ...new Set([...sections].map(({ conventions }) => paragraphHtml(conventions))),
    ...SECTIONS.filter((section) => sections.has(section)).flatMap(({ title, paragraphs }) => [
      `<h3>${escaped(title)}</h3>`,
      ...paragraphs.map(paragraphHtml),
    ]),
  ].join('');
}
