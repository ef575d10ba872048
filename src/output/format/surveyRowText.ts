/** Formats the survey's methods for a terminal: one line for each in the overview, or a table for one row. */

import { type GridCell, listCells, rowOf, surveyRows } from '../../api/survey/rows.js';
import { outcomeOfStatuses, type SurveyLine } from '../../api/survey/survey.js';
import type { SurveyEntry } from '../../api/survey/theorems.js';
import { formatNumber, wrap } from '../../common/layout.js';
import { formatDecay } from '../../engines/reproduce/rateText.js';
import type { Reproduction } from '../../engines/reproduce/reproduction.js';
import { type MethodPosition, SETTINGS, type SurveySetting } from '../../model/definitions/surveyPosition.js';
import type { MethodRow } from '../../model/reader/surveyRow.js';
import { withMark } from './surveyTable.js';
import { bold, dim, green, type Painted, red, yellow } from './table.js';

const COLUMNS = Object.keys(SETTINGS) as SurveySetting[];

const RESULTS = {
  ok: { mark: '✓', paint: green },
  loose: { mark: '~', paint: yellow },
  'no curve': { mark: '·', paint: green },
  'not run': { mark: '…', paint: dim },
  INCONCLUSIVE: { mark: '?', paint: yellow },
  FAIL: { mark: '✗', paint: red },
};

/** Judges a cell by its rate and by the tests of all its claims. */
function judgeCell(
  cell: GridCell,
  results: readonly SurveyLine[],
): { result: keyof typeof RESULTS; rate?: Reproduction } {
  const entries = results.filter(
    (line): line is SurveyEntry => 'setting' in line && rowOf(line) === cell.method && line.setting === cell.setting,
  );
  const { rate, verdict } = entries.find((entry) => 'principal' in entry) ?? {};
  const outcome = outcomeOfStatuses(entries.flatMap((entry) => [entry.verdict, entry.rate?.status]));
  if (outcome !== 'holds') return { result: outcome === 'violated' ? 'FAIL' : 'INCONCLUSIVE', rate };
  if (!verdict || (cell.rate && !rate)) return { result: 'not run', rate };
  return { result: rate ? (rate.loose ? 'loose' : 'ok') : 'no curve', rate };
}

const plain = (text: string): Painted => ({ text, paint: String });

/** Pads each column to its longest text. */
function align(rows: readonly (readonly Painted[])[], gap: number): string[] {
  const widths = rows[0].map((_, j) => Math.max(...rows.map((cells) => cells[j].text.length)) + gap);
  return rows.map((cells) =>
    cells
      .map(({ text, paint }, j) => paint(text) + ' '.repeat(widths[j] - text.length))
      .join('')
      .trimEnd(),
  );
}

const HEADINGS = ['str.conv.', 'convex', 'PL', 'non-convex', 'gen. gap', 'scaling'];
const LONGEST_NAME = 15;

const LEGEND = [
  '✓ tests passed   ~ passed, loose bound   · passed, no curve   ✗ failed   blank: not in boundlab',
  '* only for a variant or under other assumptions (see the details)   † only down to a floor',
  'Upper bounds for smooth losses and suitable parameters, at iteration k or after T steps. Most are on',
  'f − f*, or on |∇f|² if non-convex. They do not rank the methods: a larger bound may just be weaker.',
  'gen. gap: test minus training loss, for n convex losses. Elsewhere n counts workers or terms.',
  'scaling: steps needed, or the floor, against κ = L/μ, batch b, workers p or M, or what the row names',
];

/** Formats one line for each method, with the leading term of each order. */
export function formatOverview(methods: readonly string[], results: readonly SurveyLine[]): string {
  const rows = methods.map((row) => {
    const cells = COLUMNS.map((setting): Painted => {
      const cell = listCells([row]).find((other) => other.setting === setting);
      if (!cell) return plain('');
      const { mark, paint } = RESULTS[judgeCell(cell, results).result];
      return { text: `${mark} ${withMark(abridgeOrder(cell), cell)}`, paint };
    });
    const { name, noise } = surveyRows[row] as MethodRow;
    const shortName = name.length > LONGEST_NAME ? name.replace(/(\w{4})\w+$/, '$1.') : name;
    return [plain(`${shortName.padEnd(LONGEST_NAME)} ${noise}`), ...cells];
  });
  const header = ['noise'.padStart(LONGEST_NAME + 4), ...HEADINGS].map((text) => ({ text, paint: bold }));
  return [...align([header, ...rows], 1), '', ...LEGEND.map((line) => dim(line))].join('\n');
}

/** Shortens '(1 − ημ)^k + floor' to 'linear†', '1/√T + τ/T' to '1/√T', and an inherited order to 'as SGD'. */
export function abridgeOrder({ order, setting, baseline }: Pick<GridCell, 'order' | 'setting' | 'baseline'>): string {
  const floor = order.includes(' + floor') ? '†' : '';
  if (/\^\(?2?k|^exp/.test(order)) return baseline ? `as ${baseline}` : `linear${floor}`;
  if (baseline) return `as ${baseline}${floor}`;
  const formula = order.replace(/, .*| steps$| \+ floor/g, '');
  const hasLeadingTerm = setting !== 'generalization' && setting !== 'scaling';
  return (hasLeadingTerm ? formula.split(' + ')[0] : formula.replaceAll(' + ', '+')) + floor;
}

/** Says what a cell runs and shows, where that is not obvious. */
export function describeCell({ variant, withoutCurve, setting }: Partial<MethodPosition>, rate?: Reproduction): string {
  const isPlainError = rate && ['k', 'T'].includes(rate.variable);
  const hasOwnAxes = rate?.xLabel && !isPlainError && setting !== 'generalization';
  const kappa = rate?.constants?.kappa;
  const parts = [
    variant,
    withoutCurve,
    hasOwnAxes && `${rate.yLabel} against ${rate.xLabel}`,
    rate?.factors && `bound ${formatDecay(rate, rate.boundSlope)}${kappa ? ` at κ = ${formatNumber(kappa, 3)}` : ''}`,
    rate?.status === 'separated' && rate.reason,
    rate?.loose,
  ];
  return parts.filter(Boolean).join('; ');
}

export function formatMeasured(rate: Reproduction): string {
  if (rate.boundLabel === 'lower bound') return rate.status === 'measured' ? 'stays high' : '';
  return (formatDecay(rate, rate.fitted) || 'no fit') + (rate.floor ? ` + ${formatNumber(rate.floor, 1)}` : '');
}

/** Formats the order, the measured rate and the result of each cell of a row, with its description below. */
export function formatRowDetails(row: string, results: readonly SurveyLine[], width: number): string {
  const cells = listCells([row]).map((cell) => ({ cell, ...judgeCell(cell, results) }));
  const [header, ...lines] = align(
    [
      [surveyRows[row].name, 'order of the bound', 'measured', 'result'].map((text) => ({ text, paint: bold })),
      ...cells.map(({ cell, rate, result }) => [
        ...[`  ${cell.setting}`, withMark(cell.order, cell), rate ? formatMeasured(rate) : ''].map(plain),
        { text: result, paint: RESULTS[result].paint },
      ]),
    ],
    2,
  );
  const indent = ' '.repeat(6);
  const described = cells.flatMap(({ cell, rate }, i) => {
    const description = describeCell(cell, rate);
    const below = description ? wrap(description, width - indent.length) : [];
    return [lines[i], ...below.map((line) => indent + dim(line))];
  });
  return [header, ...described].join('\n');
}
