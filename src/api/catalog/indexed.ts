/** Converts the searchable texts of a theorem into the terms of the search index. */

import type { Findable } from './findable.ts';
import { methodKey, pairsOf, phrasesIn } from './terms.ts';

/** The weight of a match in each field, in descending order. */
export const WEIGHTS = {
  title: 4,
  method: 4,
  kinds: 3,
  name: 2,
  assumes: 2,
  by: 2,
  after: 1,
  bounds: 2,
  area: 1,
  summary: 1,
  about: 0.5,
} as const;
type TextField = keyof typeof WEIGHTS;

/** In these fields, pairs of adjacent words are indexed too. */
const FIELDS_WITH_PAIRS: readonly TextField[] = ['title', 'assumes'];
/** In these fields, a term is indexed only if no earlier field has it. */
const SECONDARY_FIELDS: readonly TextField[] = ['summary', 'about'];

/**
 * The terms of each field, separated by spaces. The build stores them, so that a search need not tokenize the handbook.
 */
export type Indexed = Readonly<Partial<Record<TextField, string>>> &
  Pick<Findable, 'rarity'> &
  Required<Pick<Findable, 'id' | 'analyzes' | 'surveyMethods'>> & {
    /** The whole name of its method, which tells a method from its variants. */
    readonly methodName?: string;
  };

/**
 * Almost every theorem mentions convergence, so the terms for "converge" are indexed only in the field `kinds`. There
 * they mean that the bound decreases with k.
 */
const COMMON = new Set(phrasesIn('converge').flatMap(({ stems, meanings }) => [...stems, ...meanings]));

export function toIndexEntry({ id, rarity, analyzes = [], surveyMethods = [], ...texts }: Findable): Indexed {
  const seenTerms = new Set<string>();
  const fields = Object.keys(WEIGHTS).flatMap((name) => {
    const field = name as TextField;
    const text = field === 'name' ? id.replace(/[/-]/g, ' ') : texts[field];
    if (!text) return [];
    const all = field === 'bounds' ? text.split(' ') : termsOf(text, { pairs: FIELDS_WITH_PAIRS.includes(field) });
    const terms = [...new Set(all)].filter(
      (term) => (field === 'kinds' || !COMMON.has(term)) && !(SECONDARY_FIELDS.includes(field) && seenTerms.has(term)),
    );
    for (const term of terms) seenTerms.add(term);
    return [[field, terms.join(' ')] as const];
  });
  return {
    id,
    rarity,
    analyzes: analyzes.map(methodKey),
    surveyMethods: surveyMethods.map(methodKey),
    methodName: texts.method && methodKey(texts.method),
    ...Object.fromEntries(fields),
  };
}

function termsOf(text: string, { pairs }: { readonly pairs: boolean }): string[] {
  const phrases = phrasesIn(text);
  return [...phrases.flatMap(({ stems, meanings }) => [...stems, ...meanings]), ...(pairs ? pairsOf(phrases) : [])];
}
