/** Filters and ranks the claims for the page's search. */

import type { Finder } from '../../../api/catalog/finder.ts';
import { type Phrase, phrasesIn } from '../../../api/catalog/terms.ts';
import { COLUMNS, type GridRow } from '../../../output/plots/cell.ts';
import {
  CLASS_OF_COLUMN,
  type ClaimRecord,
  type FunctionClass,
  type SurveyGrid,
  type TheoremSummary,
} from '../../data/data.ts';

/** The query and the filters. An empty string matches everything. */
export interface SearchFilter {
  readonly q: string;
  readonly f: string;
  readonly noise: string;
  readonly method: string;
}

/** A value that a filter does not offer is ignored. */
export function filterOf({ q = '', f, noise, method }: Partial<SearchFilter>): SearchFilter {
  const known = (options: readonly SelectOption[], given?: string): string =>
    options.find(({ value }) => value === given)?.value ?? '';
  return { q, f: known(FUNCTIONS, f), noise: known(GRADIENTS, noise), method: known(METHOD_CHOICES, method) };
}

const isAnything = ({ q, f, noise, method }: SearchFilter): boolean => !(q.trim() || f || noise || method);

/** An option of a filter. */
interface SelectOption {
  readonly value: string;
  readonly label: string;
}

const FUNCTIONS: readonly (SelectOption & { readonly value: '' | FunctionClass })[] = [
  { value: '', label: 'anything' },
  { value: 'convex', label: 'convex' },
  { value: 'strong', label: 'strongly convex or PL' },
  { value: 'kinks', label: 'convex, nonsmooth' },
  { value: 'nonconvex', label: 'not convex' },
];

const GRADIENTS: readonly SelectOption[] = [
  { value: '', label: 'anything' },
  { value: 'exact', label: 'exact' },
  { value: 'noisy', label: 'noisy' },
];

/** The folders of each family of methods, and its names in the titles of other folders, such as that on stability. */
const METHODS: Readonly<Record<string, { readonly areas: readonly string[]; readonly names: RegExp }>> = {
  gd: { areas: ['gd', 'composite'], names: /(?<!stochastic )gradient descent|\bGD\b/i },
  momentum: { areas: ['momentum'], names: /momentum|heavy.ball|Nesterov|accelerated/i },
  sgd: { areas: ['sgd', 'variance-reduction'], names: /SGD|SVRG|SAGA|stochastic gradient/i },
  adaptive: { areas: ['adaptive', 'adam'], names: /Adam|AdaGrad|RMSProp|AMSGrad/i },
  distributed: {
    areas: ['distributed', 'decentralized', 'compression'],
    names: /distributed|decentralized|asynchronous|local SGD|EASGD|leader SGD|GRAWA|D-PSGD|MATCHA|AL-DSGD/i,
  },
};

const METHOD_CHOICES: readonly SelectOption[] = [
  { value: '', label: 'any' },
  { value: 'gd', label: 'gradient descent' },
  { value: 'momentum', label: 'momentum' },
  { value: 'sgd', label: 'SGD' },
  { value: 'adaptive', label: 'adaptive' },
  { value: 'distributed', label: 'distributed' },
];

export const FILTERS = [
  ['f', 'What do you know about f?', FUNCTIONS],
  ['noise', 'The gradients?', GRADIENTS],
  ['method', 'The method?', METHOD_CHOICES],
] as const;

const wordsOf = (text: string): string[] => phrasesIn(text).flatMap(({ stems }) => stems);

/** Tests whether a text has all phrases of another, or their synonyms. */
function includes(text: string, part: string): boolean {
  const words = wordsOf(text);
  const meanings = phrasesIn(text).flatMap((phrase) => phrase.meanings);
  const isFound = (phrase: Phrase): boolean =>
    phrase.meanings.some((meaning) => meanings.includes(meaning)) ||
    (phrase.stems.length > 0 && phrase.stems.every((word) => words.includes(word)));
  const phrases = phrasesIn(part);
  return phrases.length > 0 && phrases.every(isFound);
}

const isSame = (a: string, b: string): boolean => includes(a, b) && includes(b, a);

const namesOf = ({ key, name, alsoCalled = [] }: GridRow): string[] => [key, name, ...alsoCalled];

/** Lists the methods and topics of the survey that a query names, wholly or by some of their words. */
export const rowsNamed = (survey: SurveyGrid | undefined, query: string): GridRow[] =>
  [...(survey?.methods ?? []), ...(survey?.topics ?? [])].filter((row) =>
    namesOf(row).some((name) => includes(name, query) || includes(query, name)),
  );

/** Lists the theorems that the page lacks, and whose ids have all words of a query. */
export const absentMatches = (absent: readonly string[], query: string): string[] =>
  absent.filter((id) => includes(id.replaceAll('/', ' '), query));

export interface Result {
  readonly theorem: TheoremSummary;
  readonly claim: ClaimRecord;
  /** The cell whose measured rate is shown. */
  readonly place?: string;
}

export interface Found {
  readonly results: readonly Result[];
  /** Whether nothing matched, so that these are only the nearest claims. */
  readonly isNear?: boolean;
  /** The number of claims that match the query, but not the filters. */
  readonly hidden?: number;
}

/** Selects the claims that stand for a theorem: those that the survey has tested or lists, or else the first. */
export function leadingClaims(claims: readonly ClaimRecord[]): readonly ClaimRecord[] {
  const placed = claims.filter(({ places }) => places.length > 0);
  const first = claims.filter(({ expected }) => expected === 'holds').slice(0, 1);
  return [placed.filter(({ verdict }) => verdict), placed, first].find((some) => some.length > 0) ?? claims;
}

function resultsOf(theorem: TheoremSummary, { f, noise, method }: Partial<SearchFilter>): Result[] {
  if (method && !METHODS[method].areas.includes(theorem.area) && !METHODS[method].names.test(theorem.title)) return [];
  const fits = ({ classes, gradients }: ClaimRecord): boolean =>
    (!f || classes.some((name) => name === f)) && (!noise || gradients.some((name) => name === noise));
  return leadingClaims(theorem.claims.filter(fits)).map((claim) => {
    const cells = claim.places.filter((place) => place.includes(':'));
    return { theorem, claim, place: cells.find((cell) => f && CLASS_OF_COLUMN[cell.split(':')[1]] === f) ?? cells[0] };
  });
}

const NEAREST = 3;

/**
 * Returns the matching claims, best first. Without a query, the textbook results come first, then the other theorems
 * of the handbook's core, and then its supplement. Without a filter either, only the textbook results are returned.
 *
 * @param finder - The search index. A query finds nothing until it has been built.
 */
export function found(
  theorems: readonly TheoremSummary[],
  filter: SearchFilter,
  finder: Finder | undefined,
  survey?: SurveyGrid,
): Found {
  const fitting = (some: readonly TheoremSummary[]): Result[] => some.flatMap((theorem) => resultsOf(theorem, filter));
  if (!filter.q.trim()) {
    const rank = ({ textbook, tier }: TheoremSummary): number => textbook ?? theorems.length + Number(tier !== 'core');
    const textbook = theorems.filter((theorem) => isAnything(filter) && theorem.textbook !== undefined);
    return { results: fitting((textbook.length > 0 ? textbook : theorems).toSorted((a, b) => rank(a) - rank(b))) };
  }
  if (!finder) return { results: [] };
  const byId = new Map(theorems.map((theorem) => [theorem.id, theorem]));
  const of = (ids: readonly string[]): TheoremSummary[] => [...new Set(ids)].flatMap((id) => byId.get(id) ?? []);
  // The theorems of a topic that the query names come first, and those of such a column last.
  const ids = finder.find(filter.q);
  const topics = survey?.topics.filter((row) => namesOf(row).some((name) => isSame(name, filter.q))) ?? [];
  const ofTopics = topics.flatMap(({ cells }) => cells.flat()).map(({ id }) => id);
  const column = Object.values(COLUMNS).findIndex(({ name }) => isSame(name, filter.q));
  const ofColumn = survey?.methods.flatMap(({ cells }) => cells[column] ?? []).map(({ id }) => id) ?? [];
  const answers = of([...ids.filter((id) => ofTopics.includes(id)), ...ofTopics, ...ids, ...ofColumn]);
  if (answers.length === 0)
    return { results: fitting(of(finder.nearest(filter.q, theorems.length))).slice(0, NEAREST), isNear: true };
  const results = fitting(answers);
  const unfiltered = answers.flatMap((theorem) => resultsOf(theorem, {}));
  return { results, hidden: unfiltered.filter(({ claim }) => !results.some((shown) => shown.claim === claim)).length };
}
