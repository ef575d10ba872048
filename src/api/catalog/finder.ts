import MiniSearch from 'minisearch';
import { type Indexed, WEIGHTS } from './indexed.js';
import { type Phrase, pairsOf, phrasesIn } from './terms.js';

/** Bits more that halve a score: little, so that they decide between theorems that fit alike. */
const HALVING = 40;
/** Weight of a word that stands in a phrase with a meaning, which counts itself. */
const SPELLED = 0.2;
/** Weight of the value of a formula: one that is equal is what was looked for. */
const EQUAL = 8;
/** Phrase of the best score below which a theorem speaks of something else. */
const LEAST = 0.1;
/** Letters that may differ, as a part of a word. */
const MISTYPED = 0.25;
const HARDLY = 0.5;
/** Characters of a question that are read. */
const LONGEST = 300;

const isWord = (term: string): boolean => /^[a-z]{3,}$/.test(term);

/** Finds theorems by names, authors, arXiv numbers, assumptions, formulas or questions in words, also mistyped ones. */
export class Finder {
  private readonly terms = new Set<string>();
  private readonly index = new MiniSearch<Indexed>({
    fields: Object.keys(WEIGHTS),
    storeFields: ['bits'],
    tokenize: (text) => text.split(' '),
    processTerm: (term) => {
      this.terms.add(term);
      return term;
    },
    searchOptions: {
      processTerm: (term) => term,
      boost: WEIGHTS,
      // Titles are short, and longer ones no worse.
      bm25: { k: 0.7, b: 0, d: 0.5 },
      fuzzy: (term) => this.isStrange(term) && MISTYPED,
      prefix: (term) => this.isStrange(term),
    },
  });

  constructor(theorems: readonly Indexed[]) {
    this.index.addAll(theorems);
  }

  /**
   * Ids of theorems that answer a query, the best first; of those that fit alike, the more basic one.
   *
   * @param whole  only those that answer every part of it
   */
  find(query: string, { whole = false } = {}): string[] {
    const parts = phrasesIn(query.slice(0, LONGEST), (word) => this.meant(word));
    const weights = weightsOf(parts);
    const found = this.index
      .search(query, {
        tokenize: () => [...weights.keys()],
        boostTerm: (term) => weights.get(term)!,
        boostDocument: (_id, _term, stored) => 2 ** (-(stored!.bits as number) / HALVING),
      })
      .flatMap(({ id, score, queryTerms }) => {
        const answered = parts.filter(({ words, meanings }) => {
          const has = (term: string): boolean => queryTerms.includes(term);
          return meanings.some(has) || (words.length > 0 && words.every(has));
        });
        // MiniSearch multiplies by the number of terms, of which a phrase has many: what counts is the part of the question.
        const share = answered.length / parts.length;
        return whole && share < 1 ? [] : [{ id: id as string, score: (score / queryTerms.length) * share ** 3 }];
      })
      .sort((a, b) => b.score - a.score);
    return found.filter(({ score }) => score > LEAST * found[0].score).map(({ id }) => id);
  }

  /** What comes nearest to a query that finds nothing: words a few letters apart, then the most basic theorems. */
  nearest(query: string, most = 3): string[] {
    const words = phrasesIn(query.slice(0, LONGEST)).flatMap((part) => part.words.filter(isWord));
    const close = this.index.search(query, { tokenize: () => words, fuzzy: HARDLY });
    const basic = this.index.search(MiniSearch.wildcard).sort((a, b) => a.bits - b.bits);
    return [...new Set([...close, ...basic].map(({ id }) => id as string))].slice(0, most);
  }

  /** A word that no theorem has: mistyped, or not yet typed to its end. */
  private isStrange(term: string): boolean {
    return isWord(term) && !this.terms.has(term);
  }

  /** The word of the theorems that is most like a strange one. */
  private meant(word: string): string {
    if (!this.isStrange(word)) return word;
    const [nearest] = this.index.search(word, { tokenize: () => [word] });
    return nearest?.terms[0] ?? word;
  }
}

function weightsOf(parts: readonly Phrase[]): ReadonlyMap<string, number> {
  const weights = new Map<string, number>(pairsOf(parts).map((pair) => [pair, 1]));
  for (const part of parts) {
    const { words, meanings } = part;
    for (const term of [...words, ...pairsOf([part])])
      if (meanings.length > 0) weights.set(term, SPELLED);
      else if (!weights.has(term)) weights.set(term, 1);
    for (const meaning of meanings) weights.set(meaning, meaning.startsWith('=') ? EQUAL : 1);
  }
  return weights;
}
