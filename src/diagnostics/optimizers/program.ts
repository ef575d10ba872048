import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { shown } from '../../common/errors.js';
import { OutsideError } from './error.js';
import type { OpenRun, RunWeights } from './openRun.js';
import { AnsweringProcess, type ProcessOptions } from './process.js';

/** What the adapter of an optimizer in Python is sent: a run that begins or goes on, and what else is done to it. */
export interface AdapterRequest {
  readonly run: number;
  readonly start?: readonly number[];
  readonly shapes?: readonly (readonly number[])[];
  readonly precision?: 'float64' | 'float32';
  readonly settings?: Readonly<Record<string, number>>;
  /** Another run, of which this one is a copy: saved and loaded. */
  readonly saved?: number;
  readonly gradients?: OpenRun['gradients'];
  /** A rate that a schedule has changed. */
  readonly lr?: number;
}

/** A piece of a run whose next gradients depend on the answer. */
export interface RunPiece extends Partial<OpenRun> {
  /** With a start all settings, later a rate that has changed. */
  readonly settings: Readonly<Record<string, number>>;
  readonly gradients: OpenRun['gradients'];
}

/** An optimizer that is somebody else's program. */
export interface OutsideProgram {
  /** Open runs, side by side. */
  run(runs: readonly OpenRun[]): Promise<readonly RunWeights[]>;
  /** Goes on with the run that it is in, or with another one from its start. */
  follow(pieces: readonly RunPiece[]): Promise<readonly RunWeights[]>;
  /** More than whole runs, where the adapter can be asked for it. */
  readonly adapter?: {
    ask(requests: readonly AdapterRequest[]): Promise<readonly RunWeights[]>;
    /** A number that no run has yet. */
    next(): number;
    /** The library that it is from, with its version: 'torch 2.10.0'. */
    library(): Promise<string>;
  };
  close(): void;
}

type StartOptions = Pick<ProcessOptions, 'seconds'>;

/**
 * Returns the path of a file in `dist/outside`.
 * The path is resolved through the package, because the bundler may put the caller in `dist` or in `dist/chunks`.
 */
export function builtFile(name: 'thread.js' | 'adapter.py'): string {
  return join(dirname(createRequire(import.meta.url).resolve('boundlab/external')), 'outside', name);
}

/** The Python that is asked where no other is named. */
const usualPython = (): string => process.env.BOUNDLAB_PYTHON || 'python3';

/** The number of the run that is followed piece by piece. */
const FOLLOWED = -1;

/** What Python says of an expression. */
function refused(where: string, received: string): OutsideError {
  const [, name] = /name '(\w+)' is not defined/.exec(received) ?? [];
  const isMissing = received.includes('No module named') || where.includes(`${name}.`);
  const advice = isMissing
    ? 'Is it installed there? BOUNDLAB_PYTHON=PATH names another Python.'
    : name && `Give it a number: --set ${name}=0.1, or in a theorem program(..., { ${name}: '0.1' }).`;
  return new OutsideError({ where, problem: `Python could not run the optimizer: ${received}`, advice });
}

export type PythonOptions = StartOptions & { readonly python?: string };

/** JSON has no words for the numbers of a run that diverges; Python reads these. */
function lineOf(request: object): string {
  const line = JSON.stringify(request);
  if (!line.includes('null')) return line;
  const named = (_: string, value: unknown) =>
    typeof value === 'number' && !Number.isFinite(value) ? `${value}` : value;
  return JSON.stringify(request, named).replace(/"(-?Infinity|NaN)"/g, '$1');
}

/** The adapter with an expression, and how it is asked. */
function startAdapter(expression: string, { python = usualPython(), ...options }: PythonOptions) {
  const started = new AnsweringProcess({
    command: [python, builtFile('adapter.py'), expression],
    where: expression,
    isAnswer: (line) => /^[[{]/.test(line),
    ...options,
  });
  const ask = async (requests: readonly object[]): Promise<readonly RunWeights[]> => {
    const answers = await started.ask(requests.map(lineOf));
    return answers.map((answer) => {
      const said = JSON.parse(answer.replace(/-?\b(?:NaN|Infinity)\b/g, '"$&"'));
      if ('error' in said) throw refused(expression, said.error);
      return (said as (number | string)[][]).map((x) => x.map(Number));
    });
  };
  return { started, ask };
}

/**
 * An optimizer of PyTorch, Optax, or a function of one's own.
 *
 * @param expression  'torch.optim.Adam(params, lr=lr)'
 * @param settings    the numbers that it speaks of
 */
function pythonProgram(
  expression: string,
  settings: Readonly<Record<string, number>>,
  options: PythonOptions,
): OutsideProgram {
  const { started, ask: send } = startAdapter(expression, options);
  let runs = 0;
  const next = (): number => runs++;
  const ask = (requests: readonly AdapterRequest[]): Promise<readonly RunWeights[]> =>
    send(requests.map((request) => (request.start ? { settings, ...request } : request)));
  return {
    run: (all) => ask(all.map(({ start, gradients }) => ({ run: next(), start, gradients }))),
    follow: (pieces) =>
      send(
        pieces.map(({ start, settings, gradients }) =>
          start
            ? { run: FOLLOWED, start, settings, gradients, brief: true }
            : { run: FOLLOWED, gradients, ...settings },
        ),
      ),
    adapter: {
      ask,
      next,
      library: async () => JSON.parse((await started.ask(['{}']))[0]).library,
    },
    close: started.close,
  };
}

/**
 * The learning rates of a scheduler, one for each step, as an optimizer takes them.
 *
 * @param lr          the optimizer's; without it, how far each step of SGD goes on a slope of 1, with any momentum that the scheduler sets
 * @param expression  'torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, T)', 'optax.cosine_decay_schedule(1, T)'
 */
export async function pythonRates(
  expression: string,
  steps: number,
  options: PythonOptions,
  lr?: number,
): Promise<Float64Array> {
  const { started, ask } = startAdapter(expression, options);
  try {
    const [[rates]] = await ask([{ steps, lr }]);
    return Float64Array.from(rates);
  } finally {
    started.close();
  }
}

/**
 * A program in any language: it reads `start 1 -2` and `step 0.3 0.1`, a gradient, and answers each with its weights.
 * Where a theorem has settings for it, also `set lr 0.1`.
 *
 * @param command  as a shell takes it
 */
export function plainProgram(command: string, options: StartOptions): OutsideProgram {
  const started = new AnsweringProcess({
    command: process.platform === 'win32' ? ['cmd', '/c', command] : ['sh', '-c', command],
    where: command,
    isAnswer: (line) => /^[-+\d.eEnaifNIty ]+$/i.test(line) && /\d|nan|inf/i.test(line),
    ...options,
  });
  let size = 0;
  const follow = async (pieces: readonly RunPiece[]): Promise<readonly RunWeights[]> => {
    const asked = pieces.map(({ start, settings, gradients }) => {
      size = start?.length ?? size;
      const lines = [
        ...(start ? [`start ${start.join(' ')}`] : []),
        ...Object.entries(settings).map(([name, value]) => `set ${name} ${value}`),
        ...gradients.map((gradient) => `step ${gradient.join(' ')}`),
      ];
      return { lines, size, steps: gradients.length };
    });
    const answers = await started.ask(asked.flatMap(({ lines }) => lines));
    let at = 0;
    return asked.map(({ lines, size, steps }) =>
      lines.map((line) => weightsOf(answers[at++], size, line, command)).slice(lines.length - steps),
    );
  };
  let isKnown = false;
  const run = async (all: readonly OpenRun[]): Promise<readonly RunWeights[]> => {
    const pieces = all.map((one) => ({ ...one, settings: {} }));
    // One run alone first: who speaks another language is told so.
    if (!isKnown) await follow(pieces.slice(0, 1));
    isKnown = true;
    return follow(pieces);
  };
  return { run, follow, close: started.close };
}

function weightsOf(answer: string, size: number, line: string, where: string): number[] {
  const weights = answer
    .trim()
    .split(/[\s,]+/)
    .map(numberOf);
  if (weights.length === size) return weights;
  throw new OutsideError({
    where,
    problem: `the program must answer ${shown(line)} with ${size} weights, but it printed "${weights.join(' ').slice(0, 200)}"`,
  });
}

/** An optimizer as an expression in Python, or as a program that a command starts. */
export type OptimizerSource = string | { readonly program: string };

/** Whether a text is Python, and no command or path. */
export const isExpression = (text: string): boolean => /^\s*([\w.]+\(|lambda )/.test(text);

export const nameOf = (source: OptimizerSource): string => (typeof source === 'string' ? source : source.program);

/** Starts either kind. */
export const startedProgram = (
  source: OptimizerSource,
  settings: Readonly<Record<string, number>>,
  options: PythonOptions,
): OutsideProgram =>
  typeof source === 'string' ? pythonProgram(source, settings, options) : plainProgram(source.program, options);

/** Languages write inf and nan in their own ways. */
const numberOf = (text: string): number =>
  /inf/i.test(text) ? (text.startsWith('-') ? -Infinity : Infinity) : Number(text);
