/**
 * Formats the overview of the survey for a terminal of 100 columns: one line for each method, and then a list of the
 * bounds on generalization. It omits the column on scaling, where the summary reports a failure as in any cell.
 *
 * A cell has the leading term of its order, and a word only if the reader would otherwise conclude something false:
 *
 *     (1 − ημ)^k + floor (iid)             ✓ linear+floor, iid
 *     1/√T + floor (γ ≥ 3L)                ✓ 1/√T+floor          every bound restricts its parameters
 *     log k/k, average regret (variant)    ✓ log T/T, variant    a bound for each k holds at the last step T
 */

import { type GridCell, isInFirstLook, listCells, surveyRows } from '../../api/survey/rows.ts';
import type { SurveyLine } from '../../api/survey/survey.ts';
import { COLUMNS } from '../../common/layout.ts';
import type { Restriction, SurveySetting } from '../../model/definitions/surveyPosition.ts';
import type { MethodRow } from '../../model/reader/fields/surveyRow.ts';
import { align, type CellResult, judgeCell, PAINTS, plain } from './surveyRowText.ts';
import { abridgeOrder, SEE_PL } from './surveyTable.ts';
import { bold, dim, type Painted } from './table.ts';

export interface Overview {
  /** The rows, as `overviewOrder` returns them. */
  readonly methods: readonly string[];
  /** Whether the run is the first look, which omits some cells. */
  readonly quick: boolean;
}

const TITLE = 'Upper bounds on f − f* (|∇f|² if non-convex) after T steps with suitable parameters; not a ranking';

const HEADINGS: Partial<Record<SurveySetting, string>> = {
  'strongly-convex': 'strongly convex',
  convex: 'convex',
  pl: 'Polyak-Łojasiewicz (PL)',
  'non-convex': 'non-convex',
};

/** Each heading defines the words that first occur below it. */
const SECTIONS = {
  exact: 'With exact gradients (linear: the error shrinks by a constant factor in each step)',
  noisy: 'With stochastic gradients of N examples (floor: the error stalls; no noise: full batches only)',
  workers: 'With stochastic gradients on n workers (iid: only if all have the same data)',
};

const GENERALIZATION = 'Test loss − training loss after T steps of size η on N examples, for convex losses';

const MARKS: Readonly<Record<CellResult, string>> = {
  ok: '✓',
  'no curve': '✓',
  counterexample: ' ',
  loose: '~',
  vacuous: '~',
  'not run': '…',
  INCONCLUSIVE: '?',
  FAIL: '✗',
};

const KEY = '✓ tests passed  ~ passed, but loose  can fail: on our example  blank: none  Many bounds are ours.';

/** The restrictions that the overview spells otherwise. An empty text is for one that changes no conclusion. */
const WORDS: Partial<Record<Restriction, string>> = {
  'γ ≥ 3L': '',
  'non-convex': '',
  'strongly convex': 'if μ-strongly convex',
  distance: 'by instability',
  'any method': 'as for any method',
  quadratics: 'quadratic f',
};

/** A bound on generalization explains its own letters. */
const LETTERS: Readonly<Record<string, string>> = { q: 'q < 1', τ: 'delay τ', d: 'd weights' };

const LONGEST_NAME = 15;

function sectionOf(row: string): keyof typeof SECTIONS {
  const { noise, group } = surveyRows[row] as MethodRow;
  if (noise === 'no') return 'exact';
  return group === 'Distributed' || group === 'Decentralized' ? 'workers' : 'noisy';
}

/** Sorts methods by their gradients, since only the orders within one section can be compared. */
export const overviewOrder = (methods: readonly string[]): string[] =>
  Object.keys(SECTIONS).flatMap((section) => methods.filter((row) => sectionOf(row) === section));

const shownCells = (row: string, quick: boolean): GridCell[] =>
  listCells([row]).filter((cell) => !cell.implied && (!quick || isInFirstLook(cell)));

/**
 * Returns the order with one letter for each quantity: T for the steps, n for the workers and N for the examples. The
 * batch size is a constant. With exact gradients, a floor that comes from noise is 0.
 */
function orderText(cell: GridCell): string {
  const section = sectionOf(cell.method);
  const hasWorkers = section === 'workers' && cell.setting !== 'generalization';
  const order = abridgeOrder(cell)
    .replace(/\bk\b|\(bT\)/g, 'T')
    .replace(' + floor', section === 'exact' ? '' : '+floor');
  // Under generalization, n workers with m examples each have N = nm.
  return hasWorkers ? order : order.replace(/\(nm\)|(?<![a-z])n(?![a-z])/g, 'N');
}

function paintCell(cell: GridCell, results: readonly SurveyLine[], hasWord = true): Painted {
  const { result } = judgeCell(cell, results);
  const word = hasWord && cell.restriction && (WORDS[cell.restriction] ?? cell.restriction);
  const order = orderText(cell);
  const letters = Object.keys(LETTERS).filter((letter) => order.match(/\p{L}+/gu)?.includes(letter));
  const text = [order, ...letters.map((letter) => LETTERS[letter]), word].filter(Boolean).join(', ');
  return { text: `${MARKS[result]} ${text}`, paint: PAINTS[result] };
}

function paintRow(row: string, results: readonly SurveyLine[], quick: boolean): Painted[] {
  const { name, cells: declared, emptyCells = {} } = surveyRows[row] as MethodRow;
  const cells = shownCells(row, quick);
  const asVariant = `${name} variant`;
  const isVariant = asVariant.length <= LONGEST_NAME && cells.every(({ restriction }) => restriction === 'variant');
  const texts = (Object.keys(HEADINGS) as SurveySetting[]).map((setting): Painted => {
    const cell = cells.find((other) => other.setting === setting);
    if (cell) return paintCell(cell, results, !isVariant);
    const reason = declared[setting]?.implied ? SEE_PL : (emptyCells[setting]?.reason ?? '');
    return plain(reason.startsWith('see ') ? `  ${reason}` : '');
  });
  const shortName = name.length > LONGEST_NAME ? name.replace(/(\w{4})\w+$/, '$1.') : name;
  return [plain(isVariant ? asVariant : shortName), ...texts];
}

/** Formats the line of a method, after the headings that precede it. The widths do not depend on the results. */
export function formatOverviewRow({ methods, quick }: Overview, row: string, results: readonly SurveyLine[]): string {
  const headings = ['', ...Object.values(HEADINGS)].map((text) => ({ text: `  ${text}`, paint: bold }));
  const [header, ...lines] = align([headings, ...methods.map((other) => paintRow(other, results, quick))], 1);
  const position = methods.indexOf(row);
  const section = sectionOf(row);
  const startsSection = position === 0 || sectionOf(methods[position - 1]) !== section;
  const above = [...(position === 0 ? [bold(TITLE), header] : []), ...(startsSection ? [bold(SECTIONS[section])] : [])];
  return [...above, lines[position]].join('\n');
}

/** Lists the methods by their bound on generalization, as in '✓ ηT/N: GD, SGD'. Short lists share a line. */
function generalizationLines({ methods, quick }: Overview, results: readonly SurveyLine[]): string[] {
  const cells = methods.flatMap((row) => shownCells(row, quick)).filter(({ setting }) => setting === 'generalization');
  const groups = Map.groupBy(cells, (cell) => paintCell(cell, results).text);
  const gap = ' '.repeat(4);
  const lines: { text: string; width: number }[] = [];
  for (const [bound, members] of groups) {
    const names = members.map(({ method }) => surveyRows[method].name.split(',')[0]).join(', ');
    const text = `${paintCell(members[0], results).paint(bound)}: ${names}`;
    const width = `${bound}: ${names}`.length;
    const line = lines.find((other) => other.width + gap.length + width <= COLUMNS);
    if (line) {
      line.text += gap + text;
      line.width += gap.length + width;
    } else lines.push({ text, width });
  }
  return lines.map(({ text }) => text);
}

/** Formats what follows the last method: the bounds on generalization, and the key to the marks. */
export const formatOverviewEnd = (overview: Overview, results: readonly SurveyLine[]): string =>
  [bold(GENERALIZATION), ...generalizationLines(overview, results), dim(KEY)].join('\n');
