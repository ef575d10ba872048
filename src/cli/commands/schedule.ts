import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { scheduleFigure } from '../../api/format/plots/schedule.js';
import { steps as counted } from '../../common/pluralize.js';
import { didYouMean } from '../../common/suggestions.js';
import { isExpression, pythonRates } from '../../diagnostics/optimizers/program.js';
import { mistuningCost, type ScheduleCost, scheduleCost } from '../../diagnostics/schedules/cost.js';
import { type LoggedSchedule, parseScheduleLog } from '../../diagnostics/schedules/log.js';
import { learningRates, SHAPES, type ShapeOptions } from '../../diagnostics/schedules/shapes.js';
import { plotFormat, writeFigures } from '../plot.js';
import { stderr, stdout } from '../streams.js';
import { bold, columns, shortNumber, wrapped } from '../table.js';
import { FileError, systemReason, UsageError } from '../usage.js';

interface Options extends ShapeOptions {
  readonly steps?: number;
  readonly column?: string;
  readonly python?: string;
  readonly timeout: number;
  readonly finalLrFraction?: number;
  readonly plot?: string;
  readonly json?: boolean;
}

const THEOREM = 'schedule/any-schedule-last-iterate-exact';
const SHOWN_PARTS = 3;
const WIDTH = 116;
/** Steps of a named schedule. */
const STEPS = 1000;
const flagName = (option: string): string => (option === 'floor' ? '--final-lr-fraction' : `--${option}`);
const SHAPE_OPTIONS = ['warmup', 'cooldown', 'floor', 'power'] as const;

/** What a schedule costs against the best one; without a name, all shapes in a table. */
export async function schedule([name]: string[], given: Options): Promise<number> {
  const options = { ...given, floor: given.finalLrFraction };
  if (name === undefined) {
    const one = (['plot', 'column', ...SHAPE_OPTIONS] as const).find((option) => options[option] !== undefined);
    if (one)
      throw new UsageError({
        where: flagName(one),
        expected: `the name of a schedule before it: ${Object.keys(SHAPES).join(', ')}, or a file`,
        received: 'none',
      });
    return table(options);
  }
  if (isExpression(name) && !existsSync(name)) return tellCost(name, await ofScheduler(name, options), options);
  const found = Object.hasOwn(SHAPES, name) ? shaped(name, options) : logged(name, options);
  return tellCost(Object.hasOwn(SHAPES, name) ? name : basename(name), found, options);
}

/** The rates of a scheduler of PyTorch, or a schedule of Optax. */
async function ofScheduler(expression: string, options: Options): Promise<Pick<LoggedSchedule, 'rates'>> {
  const wrong = (['column', ...SHAPE_OPTIONS] as const).find((option) => options[option] !== undefined);
  if (wrong)
    throw new UsageError({ where: expression, expected: 'only --steps with a scheduler', received: flagName(wrong) });
  return { rates: await pythonRates(expression, options.steps ?? STEPS, { ...options, seconds: options.timeout }) };
}

/** Prints what rates cost, and draws them. */
async function tellCost(
  title: string,
  { rates, column, notes }: Partial<LoggedSchedule> & Pick<LoggedSchedule, 'rates'>,
  options: Pick<Options, 'plot' | 'json'>,
): Promise<number> {
  const format = options.plot === undefined ? undefined : plotFormat(options.plot);
  const cost = scheduleCost(rates);
  if (format)
    await writeFigures(options.plot!, format, title, (theme) => [
      scheduleFigure(title, rates, cost.bestPeak, { theme, title: `${title}: ${factorText(cost.factor)} of the best` }),
    ]);
  const log = column === undefined ? {} : { column, notes };
  stdout().write(
    options.json ? `${JSON.stringify({ ...record(title, cost), ...log })}\n` : `${page(title, cost, notes)}\n`,
  );
  if (format) stderr().write(`${options.plot} is written.\n`);
  return 0;
}

function shaped(name: string, options: Options): Partial<LoggedSchedule> & Pick<LoggedSchedule, 'rates'> {
  if (options.column !== undefined)
    throw new UsageError({ where: '--column', expected: 'the log of a run', received: `the schedule ${name}` });
  return { rates: named(name, { ...options, steps: options.steps ?? STEPS }) };
}

/** The rates of a shape, with the options that it takes and no others. */
export function named(name: string, options: ShapeOptions & { readonly steps: number }): Float64Array {
  const { takes } = SHAPES[name];
  const wrong = SHAPE_OPTIONS.find((option) => options[option] !== undefined && !takes.includes(option));
  if (wrong)
    throw new UsageError({
      where: `boundlab schedule ${name}`,
      expected: takes.length > 0 ? `only ${takes.map(flagName).join(', ')}` : 'no options of shape',
      received: flagName(wrong),
    });
  const { warmup = 0, cooldown = 0.2 } = options;
  if (name === 'wsd' && warmup + cooldown > 1)
    throw new UsageError({
      where: `boundlab schedule ${name}`,
      expected: 'warmup and cooldown of at most the whole run together',
      received: `${warmup} + ${cooldown}`,
    });
  return learningRates(name, options.steps, Object.fromEntries(takes.map((option) => [option, options[option]])));
}

function logged(path: string, options: Options): LoggedSchedule {
  const wrong = SHAPE_OPTIONS.find((option) => options[option] !== undefined);
  if (wrong)
    throw new UsageError({
      where: `boundlab schedule ${path}`,
      expected: 'only --steps and --column with the log of a run',
      received: flagName(wrong),
    });
  let text: string;
  try {
    const bytes = readFileSync(path);
    // PowerShell writes what a program prints as UTF-16.
    text = new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes);
  } catch (error) {
    const names = Object.keys(SHAPES);
    throw new FileError({
      where: `boundlab schedule ${path}`,
      expected: `one of ${names.join(', ')}, or a file with learning rates`,
      received: systemReason(error),
      advice: didYouMean(path, names).trim(),
    });
  }
  return parseScheduleLog(text, path, options);
}

const factorText = (factor: number): string => `${factor.toFixed(3)} times the worst case`;

function page(title: string, { steps, factor, bestPeak, parts }: ScheduleCost, notes: readonly string[] = []): string {
  const shape = SHAPES[title];
  const better = parts.filter((part) => part.factor < factor * (1 - 1e-3)).sort((a, b) => a.factor - b.factor);
  return [
    [
      `${bold(title)}, ${counted(steps)}${shape ? `: ${shape.says}` : ''}`,
      ...notes.map((note) => wrapped(note, WIDTH, '  ')),
    ].join('\n'),
    [
      `${factorText(factor)} of the best schedule, linear decay`,
      `  best peak: ${shortNumber(bestPeak, 3)} times that of linear decay`,
      `  a peak twice as high or half as high costs at most ${shortNumber(mistuningCost(2), 3)} times as much`,
    ].join('\n'),
    better.length === 0
      ? 'No tenth of the run could be much better by itself.'
      : `${bold('where most is lost')}\n${columns(
          ['steps', 'better rates there', 'the whole then'],
          better
            .slice(0, SHOWN_PARTS)
            .map((part) => [
              `${part.from + 1} to ${part.to}`,
              `${shortNumber(part.scale, 2)} times as high`,
              part.factor.toFixed(3),
            ]),
          ['right', 'left', 'left'],
        )}`,
    wrapped(
      `Exact for the last iterate of (stochastic) subgradient steps, over all convex functions with bounded gradients: boundlab show ${THEOREM}.`,
      WIDTH,
      '',
    ),
  ].join('\n\n');
}

function table({ steps = STEPS, json }: Options): number {
  const all = Object.keys(SHAPES).map((name) => ({ name, cost: scheduleCost(learningRates(name, steps)) }));
  all.sort((a, b) => a.cost.factor - b.cost.factor);
  if (json) stdout().write(`${all.map(({ name, cost }) => JSON.stringify(record(name, cost))).join('\n')}\n`);
  else
    stdout().write(
      `${columns(
        ['schedule', 'cost', 'best peak', 'what it is'],
        all.map(({ name, cost }) => [name, cost.factor.toFixed(3), shortNumber(cost.bestPeak, 3), SHAPES[name].says]),
        ['left', 'right', 'right', 'left'],
      )}\n\ncost: the exact worst case after ${steps} steps over that of linear decay, each at its best peak\n`,
    );
  return 0;
}

/** What a schedule costs, by its name or that of the log. */
export interface ScheduleOutput extends ScheduleCost {
  readonly schema: 'boundlab/schedule@1';
  readonly name: string;
  /** The theorem that says so. */
  readonly theorem: string;
  /** Of a log: what it calls the rates. */
  readonly column?: string;
  /** Of a log: what was read, and what was assumed. */
  readonly notes?: readonly string[];
}

function record(name: string, { steps, factor, bestPeak, parts }: ScheduleCost): ScheduleOutput {
  return { schema: 'boundlab/schedule@1', name, steps, factor, bestPeak, parts, theorem: THEOREM };
}
