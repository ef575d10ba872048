/** Tests the terminal output of `survey` on invented results. */

import { expect, it } from 'vitest';
import { isMethodRow, listPositions, selectRows, surveyKey } from '../../../src/api/survey/rows.ts';
import { listSurveyTasks, type SurveyLine, type SurveyResult } from '../../../src/api/survey/survey.ts';
import { SurveyReport } from '../../../src/cli/reports/surveyReport.ts';
import { writingTo } from '../../../src/cli/terminal/streams.ts';
import { formatDecay } from '../../../src/engines/reproduce/result/rateText.ts';
import { storedResults } from '../../../src/web/data/storedSurvey.ts';
import { read } from '../../docs/pages.ts';

const power = (variable: string, xLabel: string, fitted: number, boundSlope: number, yLabel = 'optimality gap') => ({
  status: 'same rate',
  variable,
  xLabel,
  yLabel,
  fitted,
  boundSlope,
});

const linear = (measured: number, bound: number) => ({
  ...power('k', 'iterations', Math.log(measured), Math.log(bound)),
  factors: { measured, bound },
});

const claim = (id: string, fields: object) =>
  ({
    id,
    title: `Title of ${id}`,
    seed: 1,
    verdict: 'holds',
    proved: false,
    randomProblems: 3,
    ...fields,
  }) as SurveyLine;

const cell = (method: string, setting: string, rate: object, fields = {}) =>
  claim(`${method}/${setting}`, {
    method,
    setting,
    principal: true,
    order: '1/k',
    rate: { ...rate, id: `${method}/${setting}` },
    ...fields,
  });

const finding = (method: string, headline: string, fields: object) =>
  ({ method, seed: 1, experiment: { id: `${method}/idea`, headline, ...fields } }) as SurveyLine;

const ROWS = ['barzilai-borwein', 'adam', 'amsgrad', 'local-sgd', 'flatness'];
const sublinear = power('k', 'iterations', -0.98, -1);
const counterexample = { ...sublinear, status: 'measured', boundLabel: 'lower bound' };
const speedup = power('nT', 'steps of all workers', -0.46, -0.5);
const workers = power('M', 'workers', -1.02, -0.95);

const PASSED = [
  cell('barzilai-borwein', 'strongly-convex', counterexample),
  cell('local-sgd', 'pl', linear(0.375, 0.9)),
  cell('adam', 'non-convex', {
    ...sublinear,
    loose: 'the bound ends at 13 times the initial error',
    vacuousInRun: true,
  }),
  cell(
    'adam',
    'strongly-convex',
    { ...sublinear, status: 'measured', fitted: null, boundSlope: null },
    { proved: true },
  ),
  cell('amsgrad', 'pl', { ...linear(0.65, 0.999998), loose: 'the bound needs 200,000 times the measured iterations' }),
  claim('adam/other', { method: 'amsgrad', setting: 'pl', rate: sublinear }),
  cell('local-sgd', 'convex', speedup, { proved: true }),
  cell('local-sgd', 'non-convex', speedup),
  cell('local-sgd', 'generalization', power('m', 'examples per worker', -1.04, -1), {
    proved: true,
    statement: 'E[genGap] <= 1/m',
  }),
  cell('local-sgd', 'scaling', workers),
  claim('flatness/rescaling', { topic: 'flatness' }),
  finding('amsgrad', 'The running maximum repairs Adam with a short memory', {
    status: 'separated',
    retuning: 'survives',
  }),
  finding('adam', 'Momentum removes a bias', { status: 'separated', retuning: 'catches up' }),
  finding('local-sgd', 'Averaging removes the drift', { status: 'separated' }),
  finding('local-sgd', 'The workers drift apart', { status: 'measured' }),
];

const undecided = { ...workers, status: 'inconclusive', reason: 'the exponent is better than predicted' };
const FAILED = [
  cell('local-sgd', 'strongly-convex', sublinear, { verdict: 'proof rejected' }),
  cell('local-sgd', 'convex', { ...speedup, fitted: -0.2, status: 'slower', reason: 'the exponent lags by 0.3' }),
  cell('local-sgd', 'pl', { ...sublinear, status: 'bound exceeded' }, { verdict: 'violated' }),
  cell('local-sgd', 'scaling', undecided),
  claim('local-sgd/other', {
    method: 'local-sgd',
    setting: 'scaling',
    order: '1/M',
    rate: { ...undecided, id: 'local-sgd/other', experiment: 'eta' },
  }),
  finding('local-sgd', 'Averaging removes the drift', { status: 'bound exceeded', reason: 'at k = 8 the gap is 2' }),
];

interface PrintOptions {
  readonly columns?: number;
  readonly left?: number;
  readonly quick?: boolean;
}

function print(rows: string[], lines: SurveyLine[], { columns, left = 0, quick }: PrintOptions = {}) {
  let text = '';
  const stream = { columns, write: (part: string) => (text += part) };
  const status = writingTo({ stdout: stream, stderr: stream }, () => {
    const report = new SurveyReport(rows, false, quick);
    const tasks = listSurveyTasks(rows);
    // Each finding needs a task of its own.
    const groups = [
      lines.filter((line) => !('experiment' in line)),
      ...lines.filter((line) => 'experiment' in line).map((line) => [line]),
    ];
    for (const [i, entries] of groups.entries()) report.add({ id: tasks[i], entries } as unknown as SurveyResult);
    return report.finish(left, 'report/survey.html');
  });
  return { text, status };
}

it.each([
  ['passed', 80, ROWS, PASSED, 0],
  ['passed', 120, ROWS, PASSED, 0],
  ['failed', 80, ['local-sgd'], FAILED, 1],
  ['failed', 120, ['local-sgd'], FAILED, 1],
])('prints a run that %s in %i columns', async (name, columns, rows, lines, expected) => {
  const { text, status } = print(rows, lines, { columns });
  await expect(text).toMatchFileSnapshot(`../commands/snapshots/survey-${name}-${columns}.txt`);
  expect(Math.max(...text.split('\n').map((line) => line.length))).toBeLessThanOrEqual(columns);
  expect(status).toBe(expected);
});

it('prints the whole survey on one screen, of which the README shows a part', () => {
  const rows = selectRows([]);
  const stored = listPositions(rows, true).map((position) => ({
    ...position,
    ...storedResults.cells[surveyKey(position)],
    seed: 1,
  }));
  const lines = print(rows, stored as SurveyLine[], { quick: true }).text.split('\n');
  // A new method adds its own line. Nothing else may grow.
  const ofEveryRun = lines.filter((line) => !line.startsWith('Omitted'));
  expect(ofEveryRun.length - rows.filter(isMethodRow).length).toBeLessThanOrEqual(16);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
  const [, excerpt] = /```text\n(Upper bounds .*?)\n```/s.exec(read('README.md'))!;
  expect(lines).toEqual(expect.arrayContaining(excerpt.split('\n').filter((line) => line !== '...')));
});

it('marks a cell as failed in the overview if only its property test fails', () => {
  const { text } = print(selectRows([]), [cell('sgd', 'pl', sublinear, { verdict: 'violated' })]);
  expect(text).toMatch(/^SGD +see PL +… 1\/√T +✗ linear\+floor /m);
});

it('shows minor rows and cells in the overview only after a full run', () => {
  const overview = (quick: boolean): string => print(selectRows([]), [], { quick }).text;
  expect(overview(false)).toMatch(/^Barzilai/m);
  expect(overview(true)).not.toMatch(/^Barzilai/m);
  expect(overview(false)).toMatch(/^BFGS .*variant/m);
  expect(overview(true)).not.toMatch(/^BFGS .*variant/m);
});

it.each([
  ['barzilai-borwein', 'gd/barzilai-borwein-cycle'],
  ['adam', 'stability/adam-sampling'],
  ['quantization', 'model-compression/quantization-ldl-rounding'],
])('leaves a minor theorem of %s to the full run', (row, id) => {
  expect(listSurveyTasks([row])).toContain(id);
  expect(listSurveyTasks([row], true)).not.toContain(id);
});

it('reports a failure on scaling below the overview, which lacks that column', () => {
  const { text, status } = print(selectRows([]), [cell('sgd', 'scaling', workers, { verdict: 'violated' })]);
  expect(text).toMatch(/^FAIL {2}SGD, scaling$/m);
  expect(status).toBe(1);
});

it('prints a row of the overview when its tasks have ended, and says what a quick run omits', () => {
  let text = '';
  const stream = { write: (part: string) => (text += part) };
  writingTo({ stdout: stream, stderr: stream }, () => {
    const report = new SurveyReport(selectRows([]), false, true);
    report.add({ id: 'rates/gd', entries: [cell('gd', 'convex', sublinear)] } as unknown as SurveyResult);
    report.printRows(new Set(['rates/momentum']));
    expect(text).toMatch(/^Upper bounds.*\n +strongly convex .*\nWith exact.*\nGD .*✓ 1\/T.*\n$/);
    report.finish(0);
  });
  expect(text).toMatch(/^Omitted +comparisons, searches/m);
});

it('prints 80 columns into a file', () => {
  expect(print(ROWS, PASSED)).toEqual(print(ROWS, PASSED, { columns: 80 }));
});

it('is inconclusive if a rate is, although its theorem was not tested', () => {
  const { text, status } = print(['local-sgd'], [cell('local-sgd', 'scaling', undecided, { verdict: undefined })]);
  expect(text).toMatch(/^Rates +1 inconclusive\nResult +INCONCLUSIVE/m);
  expect(status).toBe(3);
});

it('does not pass while tasks are left, but may fail', () => {
  expect(print(ROWS, PASSED, { left: 4 }).text).not.toContain('PASS');
  expect(print(['local-sgd'], FAILED, { left: 4 }).text).toMatch(/^Result +FAIL/m);
});

it('says how many results were not repeated', () => {
  const { text } = print(['local-sgd'], [cell('local-sgd', 'convex', speedup, { stored: true })]);
  expect(text).toMatch(/^Stored +1 result of an earlier run/m);
});

it.each([0.99996, 1 - 1e-9, 1 + 1e-9])('does not round the factor %d to 1', (factor) => {
  expect(formatDecay(linear(factor, 1), Math.log(factor))).toMatch(/^\(1 [-+] \d\.\de-\d\)\^k$/);
});
