/** Formats the results of `schedule` as text. */

import { SCHEDULE_MODEL, type ScheduleResult } from '../api/schedule.js';
import { COLUMNS } from '../common/layout.js';
import { steps as stepsText } from '../common/pluralize.js';
import { bold, columns, shortNumber, wrapped } from './table.js';

export const MODEL_LINE = `Model: ${SCHEDULE_MODEL}.`;

export const factorText = (factor: number): string => `${factor.toFixed(3)} times the worst case of the best schedule`;

export function scheduleText(result: ScheduleResult): string {
  const { name, description, steps, factor, bestPeak, mistuningFactor, notes = [], theorem } = result;
  return [
    [
      `${bold(name)}, ${stepsText(steps)}${description ? `: ${description}` : ''}`,
      ...notes.map((note) => wrapped(note, COLUMNS, '  ')),
    ].join('\n'),
    [
      `${factorText(factor)}, linear decay${result.partial ? ' (under the assumption above)' : ''}${result.roundedTo ? ' (as logged)' : ''}`,
      `  ${MODEL_LINE}`,
      `  The best peak learning rate is ${shortNumber(bestPeak, 3)} times the best peak for linear decay.`,
      `  Doubling or halving the peak multiplies the worst case by at most ${shortNumber(mistuningFactor, 3)}.`,
    ].join('\n'),
    improvementsText(result),
    wrapped(
      `These values are exact in that model. They do not predict the loss of a neural network. See: boundlab show ${theorem}`,
      COLUMNS,
      '',
    ),
  ].join('\n\n');
}

function improvementsText({ improvements, partial, roundedTo, lengthGuessed }: ScheduleResult): string {
  if (partial) return 'No changes are suggested, because the log covers only a part of the run.';
  if (roundedTo) return 'No changes are suggested, because the logged rates seem to be rounded.';
  if (lengthGuessed) return 'No changes are suggested, because the planned length is unknown. Give it with --steps.';
  if (improvements.length === 0) return 'Rescaling any one tenth of the run improves the worst case by at most 0.1%.';
  const table = columns(
    ['steps', 'multiply learning rate by', 'resulting ratio to linear decay'],
    improvements.map(({ from, to, scale, factor }) => [
      `${from + 1} to ${to}`,
      shortNumber(scale, 2),
      factor.toFixed(3),
    ]),
    ['right', 'right', 'right'],
  );
  return `${bold('Largest possible improvements')}\n${table}`;
}

export function comparisonText(results: readonly ScheduleResult[]): string {
  const table = columns(
    ['schedule', 'worst case', 'best peak', 'description'],
    results.map(({ name, factor, bestPeak, description = '' }) => [
      name,
      factor.toFixed(3),
      shortNumber(bestPeak, 3),
      description,
    ]),
    ['left', 'right', 'right', 'left'],
  );
  return `${table}\n\nBoth columns are relative to linear decay, for ${stepsText(results[0].steps)} at the best peak learning rate.\n${MODEL_LINE}`;
}
