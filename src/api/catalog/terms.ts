/** Splits a query or an indexed text into search terms: word stems, known phrases and formulas. */

import { stemmer } from 'stemmer';
import { maxOf } from '../../common/arrays.ts';
import { boundTerms } from './boundTerms.ts';
import { formulaAt, toAscii } from './formula.ts';
import { plainText } from './plainText.ts';
import { SYNONYMS } from './synonyms.ts';

/** Function words of questions, and words that occur in almost every theorem. */
const STOP_WORDS = new Set(
  `a about abs after al algorithm always am an and any are arxiv as assumption at be been best but by can condition could did do does et explain
  f find for from function functions gap get happen happens has have help how http https i if in inequality into is it its loss losses many me
  much my need o of on one optimizer or org our pdf please problem problems proof prove proved really result results s
  should show so some such t tell than that the their them then theorem theorems there these they this to true use using
  was we what when where whether which who why will with would www x you your`.split(/\s+/),
);

/** Words for which the Porter stemmer conflates unrelated words, or separates related ones. */
const STEM_OVERRIDES: Readonly<Record<string, string>> = {
  stability: 'stabl',
  instability: 'unstabl',
  minima: 'minimum',
  noisy: 'nois',
  // This keeps 'layer normalization' apart from 'normalized gradient'.
  normalization: 'normalization',
};

/** One unit of a text: a word, a phrase from {@link SYNONYMS}, or a formula. */
export interface Phrase {
  readonly stems: readonly string[];
  /** The ids of the groups of synonyms that contain the phrase, or the search terms of the formula. */
  readonly meanings: readonly string[];
}

/**
 * Splits a text into phrases.
 *
 * @param correctSpelling - Returns the intended stem for one that may be mistyped.
 */
export function phrasesIn(text: string, correctSpelling = (stem: string): string => stem): Phrase[] {
  const { prose, formulas } = extractFormulas(text);
  return [...phrasesOf(stemsOf(prose), correctSpelling), ...formulas.map((meanings) => ({ stems: [], meanings }))];
}

/** Joins adjacent stems, so that 'batch size' ranks above a separate 'batch' and 'size'. */
export function pairsOf(phrases: readonly Phrase[]): string[] {
  const stems = phrases.flatMap((phrase) => phrase.stems);
  return stems.slice(1).map((word, i) => `${stems[i]}_${word}`);
}

/**
 * Normalizes the name of a method, and drops a final word such as 'method' or 'optimizer'. Stop words stay, so a
 * question is not a name.
 */
export const methodKey = (name: string): string =>
  wordsOf(name)
    .map(stemOf)
    .join(' ')
    .replace(/ (method|descent|algorithm|optim)$/, '');

/** Separates the formulas of a text from its prose. */
function extractFormulas(text: string): { prose: string; formulas: string[][] } {
  // Most texts have no formula.
  if (!/[/^√²³]|sqrt|frac/.test(text)) return { prose: text, formulas: [] };
  const plain = toAscii(text);
  const formulas: string[][] = [];
  let prose = '';
  for (let at = 0; at < plain.length;) {
    const isInside = /[\p{L}\d]/u.test(plain.charAt(at - 1));
    const formula = isInside ? undefined : formulaAt(plain, at);
    if (formula) formulas.push(boundTerms(formula.value));
    prose += formula ? ' ' : plain.charAt(at);
    at = formula?.to ?? at + 1;
  }
  return formulas.length > 0 ? { prose, formulas } : { prose: text, formulas };
}

/**
 * Tokenizes a text. 'non-convex' stays one word, so that it does not match 'convex'. An arXiv number loses
 * its version.
 */
function wordsOf(text: string): string[] {
  const tokens = plainText(text)
    .replace(/(\d{4}\.\d{4,5})v\d+/g, '$1')
    .replace(/\bnon[- ](?=[a-z])/g, 'non')
    .replace(/'s\b/g, '')
    .match(/\d{4}\.\d{4,5}|[a-z]+\d*|\d+/g);
  return (tokens ?? []).map(americanSpelling);
}

const stemsOf = (text: string): string[] =>
  wordsOf(text)
    .filter((word) => !STOP_WORDS.has(word))
    .map(stemOf);

/**
 * Respells words such as 'normalised', 'analyse', 'neighbour' and 'centred'. Queries and indexed texts are treated
 * alike.
 */
const americanSpelling = (word: string): string =>
  word
    .replace(/(?<=\w{2}[dlmnrt][iy])s(?=(?:e[ds]?|ers?|ing|ations?|able|ability)$)/, 'z')
    .replace(/(?<=\w{3})our(?=(?:s|ed|ing|hoods?|able)?$)/, 'or')
    .replace(/tre(s?)$/, 'ter$1')
    .replace(/tred$/, 'tered');

const stemCache = new Map<string, string>();

function stemOf(word: string): string {
  return stemCache.getOrInsertComputed(word, () =>
    Object.hasOwn(STEM_OVERRIDES, word) ? STEM_OVERRIDES[word] : stemmer(word),
  );
}

/** Maps each stemmed phrase to the ids of its groups in SYNONYMS. */
const synonymGroups = new Map<string, string[]>();
for (const [group, names] of SYNONYMS.entries())
  for (const phrase of new Set(names.map((name) => stemsOf(name).join(' '))))
    synonymGroups.getOrInsert(phrase, []).push(`#${group}`);
const vocabulary = new Set([...synonymGroups.keys()].flatMap((phrase) => phrase.split(' ')));
const MAX_PHRASE_LENGTH = maxOf([...synonymGroups.keys()].map((phrase) => phrase.split(' ').length));

/**
 * Matches the longest known phrases from left to right, so 'stochastic gradient descent' does not count as 'gradient
 * descent'.
 */
function phrasesOf(stems: readonly string[], correctSpelling: (stem: string) => string): Phrase[] {
  const corrected = stems.map((word) => (vocabulary.has(word) ? word : correctSpelling(word)));
  const phrases: Phrase[] = [];
  for (let at = 0; at < stems.length;) {
    let length = vocabulary.has(corrected[at]) ? Math.min(MAX_PHRASE_LENGTH, stems.length - at) : 1;
    while (length > 1 && !synonymGroups.has(corrected.slice(at, at + length).join(' '))) length--;
    const meanings = synonymGroups.get(corrected.slice(at, at + length).join(' ')) ?? [];
    phrases.push({ stems: stems.slice(at, at + length), meanings });
    at += length;
  }
  return phrases;
}
