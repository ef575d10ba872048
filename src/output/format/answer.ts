/**
 * Formats a result of `ask` as text: the inferred formula, then the evidence for it.
 *
 * The formula is fitted to exact worst cases, which are the values of performance estimation problems (PEPs). The field
 * `published` compares it with the bound that the theorem itself claims.
 */

import type { AskResult } from '../../api/ask.ts';
import {
  formatNumber,
  formatRatio,
  formatRows,
  formatValues,
  joinSections,
  type LabeledRow,
  plural,
} from '../../common/layout.ts';
import type { BestSchedule } from '../../engines/inference/bestSchedule.ts';
import { rangeText } from '../../engines/inference/validity.ts';
import { DEFAULT_NOTATION } from '../../language/check/prelude.ts';
import type { Notation } from '../../language/ir/nodes.ts';
import { inUserSymbols, iterationText } from '../../language/print/notation.ts';
import { type ExplanationOptions, type Headline, headlineLines } from './explain.ts';
import { regionText } from './proof.ts';

/** Formats an answer as `boundlab ask` prints it. */
export function explainAnswer(answer: AskResult, { name, highlight }: ExplanationOptions = {}): string {
  const { result, where, symbols = {}, sampledRanges, values, notation } = answer;
  const formula =
    result === undefined ? [] : [`  ${result}${where ? `   for ${rangeText(inUserSymbols(where, notation))}` : ''}`];
  const rows: LabeledRow[] = [
    [
      'Notation',
      ...counterLines(answer),
      ...Object.entries(symbols).map(([symbol, definition]) => `${symbol}: ${definition}`),
    ],
    ['Claimed bound', ...publishedLines(answer)],
    result === undefined ? ['Reason', answer.why ?? ''] : ['Numerical fit', ...fitLines(answer)],
    ['Relaxation', ...(answer.relaxationReason ? [`the values are upper bounds: ${answer.relaxationReason}`] : [])],
    ['Sampled at', ...(values.length > 0 ? [rangeText(inUserSymbols(sampledRanges, notation))] : [])],
    answer.schedules
      ? ['Best found', ...answer.schedules.map((schedule) => scheduleText(schedule, notation))]
      : ['Values', ...valueLines(answer)],
    ...certificateRows(answer),
    ['Proof', ...proofLines(answer)],
  ];
  const heading = headlineLines(answerHeadline(answer), name ?? answer.id, highlight);
  return joinSections([[...heading, ...formula], formatRows(rows, 2)]);
}

function answerHeadline({ status, published, result }: AskResult): Headline {
  if (published?.verdict === 'violated')
    return {
      label: published.expected === 'violated' ? 'REFUTED AS EXPECTED' : 'VIOLATED',
      remark: `the claimed bound is false${result === undefined ? '' : '; the inferred bound follows'}`,
    };
  if (status === 'none') return { label: 'NO FORMULA FOUND' };
  if (status === 'proved') return { label: 'FOUND AND PROVED' };
  return { label: 'FOUND', remark: 'matches the computed values; not proved' };
}

function counterLines({ lead, notation: { counter } = DEFAULT_NOTATION }: AskResult): string[] {
  return lead ? [`${counter}: the index of the last iterate, which is ${counter} + ${lead} in your claim`] : [];
}

function publishedLines({ published, notation }: AskResult): string[] {
  if (!published) return [];
  const { bound, verdict, tight, slack, counterexample } = published;
  if (counterexample) {
    const { k, at, measured } = counterexample;
    const sides = `a run reaches ${formatNumber(measured)}, and the bound is ${formatNumber(counterexample.bound)}`;
    return [bound, `violated at ${formatValues(inUserSymbols({ k, ...at }, notation))}: ${sides}`];
  }
  if (verdict === 'inconclusive')
    return [bound, 'inconclusive: a PEP value violates it, but no run was found that does'];
  return [bound, tight ? 'equals every PEP value' : `not tight: bound/worst is up to ${formatRatio(slack)}`];
}

function fitLines({ bound, schedules, points = 0, tests = 0, eachStep, simpler }: AskResult): string[] {
  const data = schedules
    ? `the best choices found for 1 to ${plural(schedules.length, 'iteration')}`
    : plural(points, bound === undefined ? 'numerically optimal value' : 'PEP value');
  const counts = schedules ? `${tests} held out` : `${points - tests} fitted, ${tests} held out`;
  const setting = simpler?.map((symbol) => `${symbol}=2`).join(' ');
  return [
    `matches ${data} (${counts})`,
    ...(eachStep ? [`? is the smallest constant for all k; for a single k, ${eachStep} suffices`] : []),
    ...(setting ? [`the method degenerates for these values of ${simpler!.join(', ')}; try --set ${setting}`] : []),
  ];
}

function valueLines({ numbers = [], above, notation }: AskResult): string[] {
  if (numbers.length === 0) return [];
  const range = `for ${iterationText(numbers.at(-1)!.k, notation).replace('=', '<=')}`;
  return [
    numbers.map(({ k, value }) => `${formatNumber(value)} (${iterationText(k, notation)})`).join(', '),
    `at ${formatValues(inUserSymbols(numbers[0].at, notation))}`,
    ...(above ? [`at most ${above.formula} ${range}, which is within a factor of ${formatRatio(above.slack)}`] : []),
  ];
}

function scheduleText({ steps, value, symbols }: BestSchedule, notation?: Notation): string {
  const list = (numbers: readonly number[]): string => numbers.map((x) => formatNumber(x, 5)).join(', ');
  const choice = symbols ? Object.entries(symbols).map(([name, all]) => `${name} = ${list(all)}`) : [list(steps)];
  return `${notation?.horizon ?? 'T'} = ${steps.length}: worst case ${formatNumber(value)} with ${choice.join('; ')}`;
}

function certificateRows({ checked, notation }: AskResult): LabeledRow[] {
  if (!checked) return [];
  const { k, at, attained, bounded } = checked;
  const point = formatValues(inUserSymbols({ k, ...at }, notation));
  return [
    ['Certificate', `${bounded ? 'bound verified in exact arithmetic' : 'none found'} at ${point}`],
    [
      'Attained by',
      attained ? `a function in dimension ${attained.dimension}, at that point` : 'no function was found',
    ],
  ];
}

function proofLines({ region, unproved }: AskResult): string[] {
  if (region) return [`checked in exact arithmetic ${regionText(region)}`];
  return unproved ? [`not found: ${unproved}`] : [];
}
