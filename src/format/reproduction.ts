/**
 * Formats the result of `reproduce` as text. That command measures a theorem's rate: it sweeps one variable, and fits
 * an exponent on log-log axes, to all points and to each half of them. As a control, it also runs the method with its
 * step reversed, which must fail to show the rate.
 */

import type { Reproduction } from '../api/reproduce.js';
import { formatNumber, formatRows, type LabeledRow, plural } from '../common/layout.js';

export const STATUS_LABELS: Readonly<Record<Reproduction['status'], string>> = {
  reproduced: 'reproduced',
  'not-reproduced': 'not reproduced',
  'bound-exceeded': 'bound exceeded',
  'not-tested': 'measured',
};

const short = (value: number | null): string =>
  value === null ? 'undefined' : formatNumber(value, Number.isInteger(value) ? undefined : 3);
export const formatExponent = (value: number | null): string =>
  value === null ? 'none' : (Math.abs(value) < 5e-4 ? 0 : value).toFixed(3);

/** The range of bound/measured, as in '1.3 to 1.6'. */
export function formatSlack({ points }: Reproduction): string {
  const ratios = points.flatMap(({ measured, bound }) => (measured && bound ? [bound / measured] : []));
  if (ratios.length === 0) return 'undefined';
  return [...new Set([Math.min(...ratios), Math.max(...ratios)].map((ratio) => formatNumber(ratio, 2)))].join(' to ');
}

/** The verdict, followed by the evidence. */
export function explainReproduction(result: Reproduction): string {
  const { id, demoIndex, demoCount, variable, points, failures, reversed, note } = result;
  const name = demoCount > 1 && !result.data ? `${id}  (demonstration ${demoIndex + 1} of ${demoCount})` : id;
  const examples = [points[0], points.at(-1)!].map(({ x, measured, bound }) => ({
    verbatim: `${variable} = ${short(x)}: measured ${short(measured)}, bound ${short(bound)}`,
  }));
  const rows: LabeledRow[] = [
    ['Failed', ...failures.map(({ message }) => message)],
    ['Rate', `${result.yLabel} against ${variable}`, rateText(result), fitText(result)],
    ['Bound', boundText(result), ...examples],
    ['Vacuous', ...(result.vacuous ? [vacuityText(result)] : [])],
    ['Problem', ...problemText(result)],
    ['Real data', ...dataText(result)],
    ['Reversed step', ...(reversed ? [`${REVERSED[reversed.outcome]}: ${reversed.reason}`] : [])],
    ['Note', ...(note ? [note] : [])],
  ];
  const head = `${STATUS_LABELS[result.status].toUpperCase()}  ${name}`;
  return [head, `  ${result.claim}`, '', ...formatRows(rows, 2)].join('\n');
}

const REVERSED = { fails: 'fails, as it must', passes: 'passes', skipped: 'not tried' };

function rateText({ fitted, interval, predicted, boundSlope }: Reproduction): string {
  const error = interval === null ? '' : ` +- ${interval.toFixed(3)}`;
  return `fitted exponent ${formatExponent(fitted)}${error}, predicted ${short(predicted)}, slope of the bound ${formatExponent(boundSlope)}`;
}

function fitText({ points, decades, halves, runs, seed }: Reproduction): string {
  const sampling = runs > 1 ? `, ${plural(runs, 'run')} each, seed ${seed}` : '';
  return `${points.length} points over ${decades?.toFixed(1)} decades${sampling}; halves ${halves.map(formatExponent).join(' and ')}`;
}

function boundText(result: Reproduction): string {
  const above = result.points.filter(
    ({ measured, bound }) => measured !== null && bound !== null && measured > bound * (1 + 1e-9),
  );
  const slack = `${formatSlack(result)} times the measured value`;
  if (result.status === 'bound-exceeded') return `${slack}; confirm this with boundlab check`;
  if (above.length === 0) return slack;
  const reason = result.data ? 'is not a violation, because estimates are involved' : 'is within the sampling error';
  return `${slack}; the excess at ${plural(above.length, 'point')} ${reason}`;
}

const vacuityText = ({ initial }: Reproduction): string =>
  `The bound is above the initial value ${short(initial)} at every point, so it guarantees no progress on this problem.`;

function dataText({ data }: Reproduction): string[] {
  if (!data) return [];
  return [
    'The exponent is reported but not tested, because real data follow no single power law.',
    data.constants === 'certified'
      ? `The constants are certified${data.hasMinimizer ? '' : ', with the lower bound 0 instead of f*'}.`
      : 'The constants are ESTIMATED from a pilot run, so the bound is not a guarantee here.',
    ...(data.approximate
      ? ['The measured values are approximate: they use full gradients at log-spaced iterations.']
      : []),
  ];
}

/** Describes each part of the problem with its sizes. A size that the sweep changes is shown with its last value. */
export function problemParts({ problem }: Reproduction): string[] {
  return problem.map(({ title, instance }) => {
    const sizes = Object.entries(Object(instance)).flatMap(([name, value]) =>
      typeof value === 'number' ? `${name} = ${short(value)}` : [],
    );
    return sizes.length > 0 ? `${title} (${sizes.join(', ')})` : title;
  });
}

function problemText(result: Reproduction): string[] {
  const { constants, variable, points } = result;
  const values = Object.entries(constants).flatMap(([name, value]) =>
    name === variable ? [] : `${name} = ${short(value)}`,
  );
  const last = `at ${variable} = ${short(points.at(-1)!.x)}: ${values.join(', ')}`;
  return [...problemParts(result), ...(values.length > 0 ? [last] : [])];
}
