/** Filters and ranks the theorems for the page's search. */

import type { Finder } from '../../../api/catalog/finder.ts';
import { COLUMNS, type GridRow } from '../../../output/plots/cell.ts';
import type { FunctionSetting, SurveyGrid, TheoremSummary } from '../../data/data.ts';
import type { Query } from '../route.ts';

/** The query and the filters. An empty string matches everything. */
export interface SearchFilter {
  readonly q: string;
  readonly f: string;
  readonly noise: string;
  readonly method: string;
}

/** A value that a filter does not offer is ignored. */
export function filterOf({ q = '', f, noise, method }: Query): SearchFilter {
  const known = (options: readonly SelectOption[], given?: string): string =>
    options.find(({ value }) => value === given)?.value ?? '';
  return { q, f: known(FUNCTIONS, f), noise: known(GRADIENTS, noise), method: known(METHOD_CHOICES, method) };
}

export const isAnything = ({ q, f, noise, method }: SearchFilter): boolean => !(q.trim() || f || noise || method);

/** An option of a filter. */
export interface SelectOption {
  readonly value: string;
  readonly label: string;
}

export const FUNCTIONS: readonly (SelectOption & { readonly value: '' | FunctionSetting })[] = [
  { value: '', label: 'anything' },
  { value: 'convex', label: 'smooth convex' },
  { value: 'strong', label: 'strongly convex or PL' },
  { value: 'kinks', label: 'convex, nonsmooth' },
  { value: 'nonconvex', label: 'not convex' },
];

export const GRADIENTS: readonly SelectOption[] = [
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

export const METHOD_CHOICES: readonly SelectOption[] = [
  { value: '', label: 'any' },
  { value: 'gd', label: 'gradient descent' },
  { value: 'momentum', label: 'momentum' },
  { value: 'sgd', label: 'SGD' },
  { value: 'adaptive', label: 'adaptive' },
  { value: 'distributed', label: 'distributed' },
];

const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .replace('non-', 'non')
    .match(/[\p{L}\d]+/gu) ?? [];

/** Lists the methods and topics of the survey that a query names, wholly or by some of their words. */
export function rowsNamed(survey: SurveyGrid | undefined, query: string): GridRow[] {
  const asked = wordsOf(query);
  const includes = (all: readonly string[], some: readonly string[]): boolean =>
    some.length > 0 && some.every((word) => all.includes(word));
  return [...(survey?.methods ?? []), ...(survey?.topics ?? [])].filter(({ key, name }) =>
    [key, name].map(wordsOf).some((words) => includes(words, asked) || includes(asked, words)),
  );
}

/** Lists the theorems of the survey's column whose heading is the query. */
function inColumn(survey: SurveyGrid | undefined, query: string): string[] {
  const column = Object.values(COLUMNS).findIndex(({ name }) => String(wordsOf(name)) === String(wordsOf(query)));
  return survey?.methods.flatMap(({ cells }) => cells[column] ?? []).map(({ id }) => id) ?? [];
}

/** Lists the theorems that the page lacks, and whose ids have all words of a query. */
export function absentMatches(absent: readonly string[], query: string): string[] {
  const asked = wordsOf(query);
  return asked.length > 0 ? absent.filter((id) => asked.every((word) => wordsOf(id).includes(word))) : [];
}

export interface FoundTheorems {
  readonly theorems: readonly TheoremSummary[];
  /** Whether nothing matched, so that these are only the nearest theorems. */
  readonly isNear: boolean;
  /** The number of theorems that match the query, but not the filters. */
  readonly hidden?: number;
}

/**
 * Returns the matching theorems, best first. Without a query, the textbook results come first, then the other theorems
 * of the handbook's core, and then its supplement.
 *
 * @param finder - The search index. A query finds nothing until it has been built.
 */
export function found(
  theorems: readonly TheoremSummary[],
  filter: SearchFilter,
  finder: Finder | undefined,
  survey?: SurveyGrid,
): FoundTheorems {
  const fits = ({ setting, isNoisy, area, title }: TheoremSummary): boolean =>
    (!filter.f || setting === filter.f) &&
    (!filter.noise || isNoisy === (filter.noise === 'noisy')) &&
    (!filter.method || METHODS[filter.method].areas.includes(area) || METHODS[filter.method].names.test(title));
  if (!filter.q.trim()) {
    const rank = ({ textbook, tier }: TheoremSummary): number =>
      Number(textbook === undefined) + Number(tier !== 'core');
    return { theorems: theorems.filter(fits).sort((a, b) => rank(a) - rank(b)), isNear: false };
  }
  if (!finder) return { theorems: [], isNear: false };
  const byId = new Map(theorems.map((theorem) => [theorem.id, theorem]));
  const of = (ids: readonly string[]): TheoremSummary[] => ids.flatMap((id) => byId.get(id) ?? []);
  const answers = of([...new Set([...finder.find(filter.q), ...inColumn(survey, filter.q)])]);
  return answers.length > 0
    ? { theorems: answers.filter(fits), isNear: false, hidden: answers.filter((theorem) => !fits(theorem)).length }
    : { theorems: of(finder.nearest(filter.q)), isNear: true };
}
