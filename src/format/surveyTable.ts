/** Decides what each cell of the survey's tables says. The terminal, the README and the pages all show these texts. */

import type { Reproduction } from '../api/reproduce.js';
import { rowOf, type SurveyEntry, type SurveyTheorem } from '../api/survey.js';
import { GREEK } from '../common/greek.js';
import { ownValue } from '../common/suggestions.js';
import { METHODS, type MethodPosition, SETTINGS, type SurveySetting, TOPICS } from '../simulation/surveyPosition.js';

/** The fields that a cell shows. A theorem that was not run has no verdict. */
export type TableEntry = SurveyTheorem &
  Partial<Pick<SurveyEntry, 'verdict' | 'proved' | 'maxIterations' | 'maxWorkers' | 'vacuous' | 'stored'>> & {
    readonly rate?: Pick<Reproduction, 'variable' | 'fitted' | 'boundSlope' | 'status' | 'caveat'>;
  };

/** A theorem in a cell, or the reason why there is none. */
export interface CellItem {
  readonly entry?: TableEntry;
  readonly heading: string;
  /** The numbers of its notes, counted from 1. */
  readonly notes: readonly number[];
  /** The measured power law, followed by the exponent of the bound. */
  readonly slope?: { readonly base: string; readonly exponent: string; readonly suffix: string };
  readonly evidence?: string;
  readonly warnings: readonly string[];
}

export interface TableRow {
  readonly name: string;
  /** A method has one cell for each setting, and a topic has one cell. */
  readonly cells: readonly (readonly CellItem[])[];
}

export interface SurveyTable {
  readonly methods: readonly TableRow[];
  readonly topics: readonly TableRow[];
  readonly notes: readonly string[];
}

const BOUNDED: Readonly<Record<SurveySetting, string>> = {
  'strongly-convex': 'gap or distance',
  convex: 'gap',
  pl: 'gap',
  'non-convex': '‖∇f‖²',
  generalization: 'test − train loss',
};

/** The name of each column, with the quantity that its theorems bound. */
export const SETTING_NAMES: readonly string[] = (Object.keys(SETTINGS) as SurveySetting[]).map(
  (setting) => `${SETTINGS[setting]}: ${BOUNDED[setting]}`,
);

export const PROVENANCE =
  'The rows are our reconstruction of the surveys by Wang and Choromanska (arXiv:2501.14458) and Sun ' +
  '(arXiv:1912.08957), whose full text was not available to us.';

export const LEGEND: readonly (readonly [term: string, meaning: string])[] = [
  [
    'A cell',
    'the order of the bound; the measured power law, with the exponent of the bound in the same experiment in parentheses; the origin and the ' +
      'evidence. A linear rate is measured as iterations against the condition number κ, and a floor against a parameter such as the step size.',
  ],
  [
    'gap, n, τ',
    'f(x) − f*; the number of workers; the largest delay. In the last column, each of M workers has n examples.',
  ],
  [
    'paper, after, ours, conjecture',
    'the bound is published, a known result with our constants, derived by us, or stated by us without a derivation.',
  ],
  [
    'proved, tested',
    'a proof was verified in exact arithmetic, or property-based tests found no counterexample. The longest horizon T and the most workers need not occur together.',
  ],
  ['†', 'no control shows that the exponent comes from the method. For example, plain SGD has the same one.'],
  ['faster', 'the method beats the order of its bound on the measured problem.'],
  ['real data', 'measured on Fashion-MNIST, where the exponent is reported but not tested.'],
  ['observation', 'a figure of a real network illustrates the theorem, but does not test it.'],
  ['vacuous', 'a method that does not move also satisfies the bound, in the tests or on the measured problem.'],
  ['none', 'the handbook has no theorem for this cell. The literature may have one.'],
];

/** Returns the numbers of some notes, and appends those that are new. */
type Cite = (...texts: (string | undefined)[]) => number[];

/** Arranges entries in the given rows. Notes are numbered in reading order, so later rows do not change earlier ones. */
export function surveyTable(rows: readonly string[], entries: readonly TableEntry[]): SurveyTable {
  const notes: string[] = [];
  const cite: Cite = (...texts) =>
    texts.flatMap((text) => {
      if (text === undefined) return [];
      if (!notes.includes(text)) notes.push(text);
      return notes.indexOf(text) + 1;
    });
  const inRow = (row: string) => entries.filter((entry) => rowOf(entry) === row);
  const selected = (names: object): [string, string][] => Object.entries(names).filter(([row]) => rows.includes(row));
  const methods = selected(METHODS).map(([row, name]) => ({
    name,
    cells: (Object.keys(SETTINGS) as SurveySetting[]).map((setting) => {
      const inCell = inRow(row).filter((entry) => 'method' in entry && entry.setting === setting);
      return describeCell(inCell, cite);
    }),
  }));
  const topics = selected(TOPICS).map(([row, name]) => ({ name, cells: [describeCell(inRow(row), cite)] }));
  return { methods, topics, notes };
}

function describeCell(entries: readonly TableEntry[], cite: Cite): CellItem[] {
  if (entries.length === 0) return [{ heading: 'none', notes: [], warnings: [] }];
  return entries.map((entry) => describeEntry(entry, cite));
}

function describeEntry(entry: TableEntry, cite: Cite): CellItem {
  const { rate, verdict } = entry;
  if (entry.implied) return { entry, heading: 'follows from PL', notes: [], warnings: [] };
  const outcomes = {
    holds: entry.proved ? 'proved' : describeTests(entry),
    violated: 'FAILED',
    inconclusive: 'INCONCLUSIVE',
  };
  const isObservation = rate?.status === 'measured' && rate.boundSlope === null;
  const { baseline, rateCaveat }: Partial<MethodPosition> = entry;
  const origin = baseline ? `${entry.origin} (${baseline})` : entry.origin;
  const warnings = {
    'special case': 'method' in entry && entry.partial,
    faster: rate?.status === 'faster',
    'real data': rate?.status === 'measured' && !isObservation,
    observation: isObservation,
    'BOUND EXCEEDED': rate?.status === 'bound exceeded',
    'RATE INCONCLUSIVE': rate?.status === 'inconclusive',
    vacuous: entry.vacuous,
    stored: entry.stored,
  };
  return {
    entry,
    heading: 'method' in entry ? entry.order : entry.title,
    notes: cite(entry.note, rate && rateCaveat),
    // An observation need not follow a power law.
    slope: rate && !isObservation ? describeSlope(rate, hasCaveat(entry)) : undefined,
    evidence: `${origin}, ${verdict ? outcomes[verdict] : 'not run'}`,
    warnings: Object.entries(warnings).flatMap(([warning, applies]) => (applies ? warning : [])),
  };
}

function describeTests({ maxIterations, maxWorkers }: TableEntry): string {
  if (maxIterations === undefined) return 'tested';
  const workers = maxWorkers === undefined ? '' : ` and ${maxWorkers} workers`;
  return `tested to T=${maxIterations}${workers}`;
}

/** A rate on real data has no controls. */
const hasCaveat = (entry: TableEntry): boolean =>
  entry.rate?.caveat !== undefined || entry.rate?.status === 'measured' || 'rateCaveat' in entry;

const twoDecimals = (value: number): string => (Math.abs(value) < 0.005 ? 0 : value).toFixed(2);

function describeSlope(
  { variable, fitted, boundSlope }: NonNullable<TableEntry['rate']>,
  isMarked: boolean,
): CellItem['slope'] {
  if (fitted === null) return undefined;
  const ofBound = boundSlope === null ? '' : ` (${twoDecimals(boundSlope)})`;
  return {
    base: ownValue(GREEK, variable) ?? variable,
    exponent: twoDecimals(fitted),
    suffix: ofBound + (isMarked ? '†' : ''),
  };
}
