/** The `schedule` command: reads a learning-rate schedule and prints how it compares with linear decay. */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { COLUMNS } from '../../api/format/layout.js';
import { scheduleFigure } from '../../api/format/plots/schedule.js';
import { isPythonExpression, type PythonOptions, schedulerRates } from '../../api/node/python.js';
import {
  compareSchedules,
  DEFAULT_STEPS,
  isEventFile,
  SCHEDULE_MODEL,
  SCHEDULE_NAMES,
  type ScheduleInput,
  type ScheduleOptions,
  type ScheduleResult,
  scheduleWithRates,
} from '../../api/schedule.js';
import { steps as stepsText } from '../../common/pluralize.js';
import { didYouMean } from '../../common/suggestions.js';
import { decodeText } from '../dataFile.js';
import { plotFormat, writeFigures } from '../plot.js';
import { stderr, stdout } from '../streams.js';
import { bold, columns, shortNumber, wrapped } from '../table.js';
import { FileError, systemReason, UsageError } from '../usage.js';

interface Options extends ScheduleOptions, PythonOptions {
  readonly plot?: string;
  readonly json?: boolean;
}

export async function schedule([argument]: string[], options: Options): Promise<number> {
  const { plot, json } = options;
  if (argument === undefined) {
    if (plot !== undefined)
      throw new UsageError({
        where: '--plot',
        problem: 'there is no schedule to plot',
        advice: 'Name a schedule, or a file with learning rates.',
      });
    const results = compareSchedules(options);
    stdout().write(`${json ? results.map((result) => JSON.stringify(result)).join('\n') : comparison(results)}\n`);
    return 0;
  }
  const format = plot === undefined ? undefined : plotFormat(plot);
  const { result, rates } = scheduleWithRates(await readInput(argument, options), options);
  const name = existsSync(argument) ? basename(argument) : argument;
  const title = `${name}: ${factorText(result.factor)}`;
  if (plot && format)
    await writeFigures(plot, format, name, (theme) => [
      scheduleFigure(name, rates, result.bestPeak, { theme, title, subtitle: MODEL_LINE }),
    ]);
  stdout().write(`${json ? JSON.stringify({ ...result, name }) : scheduleText({ ...result, name })}\n`);
  if (plot) stderr().write(`Wrote ${plot}.\n`);
  return 0;
}

async function readInput(name: string, options: Options): Promise<ScheduleInput> {
  if (SCHEDULE_NAMES.includes(name)) return name;
  if (isPythonExpression(name) && !existsSync(name))
    return { name, rates: await schedulerRates(name, options.steps ?? DEFAULT_STEPS, options) };
  const files = readFiles(name);
  if (files.length === 0)
    throw new FileError({
      where: name,
      problem: 'this folder has no TensorBoard event files',
      advice: 'Give a log file, or the folder of one run that has the files events.out.tfevents.*.',
    });
  return files.length > 1 || isEventFile(files[0]) ? { name, events: files } : { name, log: decodeText(files[0]) };
}

/** Reads a file, or the event files of a folder. Their names begin with the time, so a resumed run comes last. */
function readFiles(name: string): Uint8Array[] {
  try {
    if (!statSync(name).isDirectory()) return [readFileSync(name)];
    const events = readdirSync(name).filter((file) => file.includes('tfevents'));
    return events.sort().map((file) => readFileSync(join(name, file)));
  } catch (error) {
    throw new FileError({
      where: `boundlab schedule ${name}`,
      problem: `"${name}" is neither a built-in schedule nor a readable file (${systemReason(error)})`,
      advice: didYouMean(name, SCHEDULE_NAMES).trim() || `The schedules are ${SCHEDULE_NAMES.join(', ')}.`,
    });
  }
}

const MODEL_LINE = `Model: ${SCHEDULE_MODEL}.`;

const factorText = (factor: number): string => `${factor.toFixed(3)} times the worst case of the best schedule`;

function scheduleText(result: ScheduleResult): string {
  const { name, description, steps, factor, bestPeak, mistuningFactor, notes = [], theorem } = result;
  return [
    [
      `${bold(name)}, ${stepsText(steps)}${description ? `: ${description}` : ''}`,
      ...notes.map((note) => wrapped(note, COLUMNS, '  ')),
    ].join('\n'),
    [
      `${factorText(factor)}, linear decay${result.partial ? ' (under the assumption above)' : ''}`,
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

function improvementsText({ improvements, partial }: ScheduleResult): string {
  if (partial) return 'No changes are suggested, because the log covers only a part of the run.';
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

function comparison(results: readonly ScheduleResult[]): string {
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
