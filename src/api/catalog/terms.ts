import { stemmer } from 'stemmer';
import { boundTerms } from './boundTerms.js';
import { formulaAt, inPlainSigns } from './formula.js';
import { plainText } from './plainText.js';
import { SYNONYMS } from './synonyms.js';

/** Words that questions are made of, and those that all theorems have in common. */
const SILENT = new Set(
  `a about abs after al algorithm always am an and any are arxiv as assumption at be been best but by can condition could did do does et explain
  f find for from function functions gap get happen happens has have help how http https i if in inequality into is it its loss losses many me
  much my need o of on one optimizer or org our pdf please problem problems proof prove proved really result results s
  should show so some such t tell than that the their them then theorem theorems there these they this to true use using
  was we what when where whether which who why will with would www x you your`.split(/\s+/),
);

/** Words whose stem would be that of another, or not that of their kin. */
const STEMS: Readonly<Record<string, string>> = {
  ...{ stability: 'stabl', instability: 'unstabl', minima: 'minimum', noisy: 'nois' },
  // A normalized gradient has little to do with it.
  normalization: 'normalization',
};

/** One thing that a text speaks of: a word, a phrase with a meaning, or a formula. */
export interface Phrase {
  /** Stems. */
  readonly words: readonly string[];
  /** Lines of SYNONYMS that have the phrase, or what `boundTerms` says of the formula. */
  readonly meanings: readonly string[];
}

/** @param meant  the word that a mistyped one stands for */
export function phrasesIn(text: string, meant = (stem: string): string => stem): Phrase[] {
  const { words, formulas } = apart(text);
  return [...phrasesOf(stemsOf(words), meant), ...formulas.map((meanings) => ({ words: [], meanings }))];
}

/** Neighbouring words, joined: a batch size is more than a batch and a size. */
export function pairsOf(parts: readonly Phrase[]): string[] {
  const words = parts.flatMap((part) => part.words);
  return words.slice(1).map((word, i) => `${words[i]}_${word}`);
}

/** Formulas in a text, and the words around them. */
function apart(text: string): { words: string; formulas: string[][] } {
  // Most texts have none.
  if (!/[/^√²³]|sqrt|frac/.test(text)) return { words: text, formulas: [] };
  const plain = inPlainSigns(text);
  const formulas: string[][] = [];
  let words = '';
  for (let at = 0; at < plain.length; ) {
    const isInside = /[\p{L}\d]/u.test(plain.charAt(at - 1));
    const formula = isInside ? undefined : formulaAt(plain, at);
    if (formula) formulas.push(boundTerms(formula.value));
    words += formula ? ' ' : plain.charAt(at);
    at = formula?.to ?? at + 1;
  }
  return formulas.length > 0 ? { words, formulas } : { words: text, formulas };
}

/** 'non-convex' is one word, since convex it is not; so is an arXiv number, whatever its version. */
function stemsOf(text: string): string[] {
  const words = plainText(text)
    .replace(/(\d{4}\.\d{4,5})v\d+/g, '$1')
    .replace(/\bnon[- ](?=[a-z])/g, 'non')
    .replace(/'s\b/g, '')
    .match(/\d{4}\.\d{4,5}|[a-z]+\d*|\d+/g);
  return (words ?? []).filter((word) => !SILENT.has(word)).map(stemOf);
}

const stems = new Map<string, string>();

function stemOf(word: string): string {
  let stem = stems.get(word);
  if (stem === undefined) {
    stem = Object.hasOwn(STEMS, word) ? STEMS[word] : stemmer(word);
    stems.set(word, stem);
  }
  return stem;
}

/** Lines of SYNONYMS by their phrases. */
const phrases = new Map<string, string[]>();
for (const [line, names] of SYNONYMS.entries())
  for (const phrase of new Set(names.map((name) => stemsOf(name).join(' '))))
    phrases.set(phrase, [...(phrases.get(phrase) ?? []), `#${line}`]);
const vocabulary = new Set([...phrases.keys()].flatMap((phrase) => phrase.split(' ')));
const LONGEST = Math.max(...[...phrases.keys()].map((phrase) => phrase.split(' ').length));

/** The longest phrases with a meaning, from left to right: 'stochastic gradient descent' does not mean gradient descent. */
function phrasesOf(words: readonly string[], meant: (stem: string) => string): Phrase[] {
  const spelled = words.map((word) => (vocabulary.has(word) ? word : meant(word)));
  const parts: Phrase[] = [];
  for (let at = 0; at < words.length; ) {
    let length = vocabulary.has(spelled[at]) ? Math.min(LONGEST, words.length - at) : 1;
    while (length > 1 && !phrases.has(spelled.slice(at, at + length).join(' '))) length--;
    const meanings = phrases.get(spelled.slice(at, at + length).join(' ')) ?? [];
    parts.push({ words: words.slice(at, at + length), meanings });
    at += length;
  }
  return parts;
}
