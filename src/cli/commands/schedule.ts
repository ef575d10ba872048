/** The `schedule` command: reads a learning-rate schedule and prints how it compares with linear decay. */

import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { PythonOptions } from '../../api/node/python.js';
import { compareSchedules, type ScheduleOptions, scheduleWithRates } from '../../api/schedule.js';
import { comparisonText, factorText, MODEL_LINE, scheduleText } from '../../format/schedule.js';
import { scheduleFigure } from '../../plots/schedule.js';
import { plotFormat, writeFigures } from '../plot.js';
import { readSchedule } from '../scheduleInput.js';
import { stderr, stdout } from '../streams.js';
import { UsageError } from '../usage.js';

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
    stdout().write(`${json ? results.map((result) => JSON.stringify(result)).join('\n') : comparisonText(results)}\n`);
    return 0;
  }
  const format = plot === undefined ? undefined : plotFormat(plot);
  const { result, rates } = scheduleWithRates(await readSchedule(argument, options), options);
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
