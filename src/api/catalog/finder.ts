/**
 * Full-text search over the handbook, built on MiniSearch.
 *
 * A query is split into phrases (terms.ts), each with its word `stems` and its `meanings`, which identify a group of
 * synonyms or the form of a formula. Each theorem has a rarity score in `bits` (rarityScore.ts), which is low for basic
 * results and high for specialized ones.
 */

import MiniSearch from 'minisearch';
import { type Indexed, WEIGHTS } from './indexed.ts';
import { rarityScores } from './rarityScore.ts';
import { methodKey, type Phrase, pairsOf, phrasesIn } from './terms.ts';

/**
 * A rarity score that is higher by this much halves the score of a match. The effect is small, so it mainly breaks
 * ties.
 */
const BITS_PER_HALVING = 40;
/** The weight of a word within a known phrase. It is low because the phrase's group of synonyms already counts. */
const SYNONYM_WORD_WEIGHT = 0.2;
/** The weight of a formula's value. A bound with the same value is almost certainly the one that the user wants. */
const FORMULA_WEIGHT = 8;
/** Results below this fraction of the best score are dropped. */
const MIN_RELATIVE_SCORE = 0.1;
/** The edit distance that is allowed for an unknown word, as a fraction of its length. */
const FUZZINESS = 0.25;
const FALLBACK_FUZZINESS = 0.5;
const MAX_QUERY_LENGTH = 300;

const isWord = (term: string): boolean => /^[a-z]{3,}$/.test(term);

/**
 * Finds theorems by name, author, arXiv number, assumption, formula or a question in plain words. It tolerates typos.
 */
export class Finder {
  private readonly terms = new Set<string>();
  private readonly index;
  private readonly theorems: readonly Indexed[];

  constructor(theorems: readonly Indexed[]) {
    this.theorems = theorems;
    this.index = new MiniSearch<Indexed & { readonly bits: number }>({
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
        // b = 0 turns off the length normalization of BM25, so a long title ranks as well as a short one.
        bm25: { k: 0.7, b: 0, d: 0.5 },
        fuzzy: (term) => this.isUnknownWord(term) && FUZZINESS,
        prefix: (term) => this.isUnknownWord(term),
      },
    });
    const score = rarityScores(theorems.flatMap(({ rarity }) => rarity ?? []));
    this.index.addAll(theorems.map((theorem) => ({ ...theorem, bits: theorem.rarity ? score(theorem.rarity) : 0 })));
  }

  /**
   * Returns the ids of the matching theorems, best first. Among equally good matches, the more basic theorem comes
   * first.
   *
   * @param matchAll - Returns only theorems that match every phrase of the query.
   */
  find(query: string, { matchAll = false } = {}): string[] {
    const phrases = phrasesIn(query.slice(0, MAX_QUERY_LENGTH), (word) => this.correctSpelling(word));
    const weights = weightsOf(phrases);
    const found = this.index
      .search(query, {
        tokenize: () => [...weights.keys()],
        boostTerm: (term) => weights.get(term)!,
        boostDocument: (_id, _term, stored) => 2 ** (-(stored!.bits as number) / BITS_PER_HALVING),
      })
      .flatMap(({ id, score, queryTerms }) => {
        const matched = phrases.filter(({ stems, meanings }) => {
          const has = (term: string): boolean => queryTerms.includes(term);
          return meanings.some(has) || (stems.length > 0 && stems.every(has));
        });
        // MiniSearch multiplies the score by the number of matched terms, and one phrase has many terms. This uses the
        // fraction of matched phrases instead.
        const coverage = matched.length / phrases.length;
        return matchAll && coverage < 1
          ? []
          : [{ id: id as string, score: (score / queryTerms.length) * coverage ** 3 }];
      })
      .sort((a, b) => b.score - a.score);
    const ids = found.filter(({ score }) => score > MIN_RELATIVE_SCORE * found[0].score).map(({ id }) => id);
    return this.convergenceFirst(ids, methodKey(query.slice(0, MAX_QUERY_LENGTH)));
  }

  /**
   * If the query is the name of a method, moves its convergence theorems to the front. Those on the method itself come
   * before those on its variants, and within each group those of the survey come first.
   */
  private convergenceFirst(ids: string[], method: string): string[] {
    const inSurvey = this.theorems.filter(({ surveyMethods }) => surveyMethods.includes(method));
    const isMethod = inSurvey.length > 0 || this.theorems.some(({ analyzes }) => analyzes.includes(method));
    if (!isMethod) return ids;
    const isVariant = (name: string): boolean => ` ${name} `.includes(` ${method} `);
    const converging = this.theorems.filter(({ analyzes }) => analyzes.some(isVariant));
    const foundAmong = (theorems: readonly Indexed[]): string[] =>
      ids.filter((id) => theorems.some((theorem) => theorem.id === id));
    const groups = [inSurvey, converging];
    const onItself = groups.map((group) => group.filter(({ methodName }) => methodName === method));
    return [...new Set([...[...onItself, ...groups].flatMap(foundAmong), ...ids])];
  }

  /** Returns suggestions for a query without results: loose spelling matches, and then the most basic theorems. */
  nearest(query: string, limit = 3): string[] {
    const stems = phrasesIn(query.slice(0, MAX_QUERY_LENGTH)).flatMap((phrase) => phrase.stems.filter(isWord));
    const close = this.index.search(query, { tokenize: () => stems, fuzzy: FALLBACK_FUZZINESS });
    const basic = this.index.search(MiniSearch.wildcard).sort((a, b) => a.bits - b.bits);
    return [...new Set([...close, ...basic].map(({ id }) => id as string))].slice(0, limit);
  }

  /** Tests whether no theorem contains a word, which suggests that it is mistyped or incomplete. */
  private isUnknownWord(term: string): boolean {
    return isWord(term) && !this.terms.has(term);
  }

  /** Replaces an unknown word by the most similar indexed one. */
  private correctSpelling(word: string): string {
    if (!this.isUnknownWord(word)) return word;
    const [nearest] = this.index.search(word, { tokenize: () => [word] });
    return nearest?.terms[0] ?? word;
  }
}

function weightsOf(phrases: readonly Phrase[]): ReadonlyMap<string, number> {
  const weights = new Map<string, number>(pairsOf(phrases).map((pair) => [pair, 1]));
  for (const phrase of phrases) {
    const { stems, meanings } = phrase;
    for (const term of [...stems, ...pairsOf([phrase])])
      if (meanings.length > 0) weights.set(term, SYNONYM_WORD_WEIGHT);
      else if (!weights.has(term)) weights.set(term, 1);
    for (const meaning of meanings) weights.set(meaning, meaning.startsWith('=') ? FORMULA_WEIGHT : 1);
  }
  return weights;
}
