/**
 * Starts an optimizer in another process, and exchanges gradients and weights with it. A Python expression is run by
 * `adapter.py`, which reads requests in JSON. A program in any other language reads plain lines of numbers. A run is a
 * sequence of steps from some initial weights, and its settings are the hyperparameters.
 */

import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { formatValue } from '../../common/errors.js';
import { ExternalError, UnsupportedRequest } from './error.js';
import type { OpenRun, RunWeights } from './openRun.js';
import { AnsweringProcess, type ProcessOptions } from './process.js';

/** Options of a PyTorch parameter group, such as `{ lr: 0.01, betas: [0.9, 0.999] }`. */
export type GroupOptions = Readonly<Record<string, number | readonly number[]>>;

/** Starts or continues a run. Weights and gradients list the entries of all tensors, row by row. */
export interface AdapterRequest {
  readonly run: number;
  readonly start?: readonly number[];
  /** The shapes of the tensors. Default: one vector. */
  readonly shapes?: readonly (readonly number[])[];
  /** Puts each tensor in a parameter group of its own, with these options. */
  readonly groups?: readonly GroupOptions[];
  readonly precision?: 'float64' | 'float32';
  readonly settings?: Readonly<Record<string, number>>;
  /** Starts from the saved and reloaded state of this other run. */
  readonly saved?: number;
  readonly gradients?: OpenRun['gradients'];
  /** The index of a tensor that has no gradient in these steps. */
  readonly frozen?: number;
  /** A new learning rate, as a scheduler would set it. */
  readonly lr?: number;
}

/** Finer control over an optimizer than complete runs. Methods throw UnsupportedRequest if a request does not apply. */
export interface Adapter {
  ask(requests: readonly AdapterRequest[]): Promise<readonly RunWeights[]>;
  /** Returns an unused number for a run. */
  next(): number;
  /** Returns the default options of a run's parameter groups, if it is a PyTorch optimizer. */
  groupOptions(run: number): Promise<GroupOptions>;
  /** Returns the library and its version, such as 'torch 2.10.0'. */
  library(): Promise<string | undefined>;
}

/** An optimizer under test. */
export interface Implementation {
  /** Returns the weights after each step of each run. */
  run(runs: readonly OpenRun[]): Promise<readonly RunWeights[]>;
  readonly adapter?: Adapter;
}

/** Some steps of a run whose later gradients depend on the weights. */
export interface RunSegment extends Partial<OpenRun> {
  /** All hyperparameters at the start, and later a changed learning rate. */
  readonly settings: Readonly<Record<string, number>>;
  readonly gradients: OpenRun['gradients'];
}

/** An optimizer in another process. */
export interface ExternalProgram extends Implementation {
  /** Continues the current run, or starts a new one. */
  follow(segments: readonly RunSegment[]): Promise<readonly RunWeights[]>;
  close(): void;
}

/** Performs complete runs through an adapter. */
export const adapterImplementation = (adapter: Adapter): Implementation => ({
  adapter,
  run: (runs) =>
    adapter.ask(
      runs.map(({ start, gradients, shape }) => ({ run: adapter.next(), start, gradients, shapes: shape && [shape] })),
    ),
});

type StartOptions = Pick<ProcessOptions, 'seconds'>;

/**
 * Returns the path of a file in `dist/optimizers`.
 * The path is resolved through the package, because the bundler may put the caller in `dist` or in `dist/chunks`.
 */
export function builtFile(name: 'thread.js' | 'adapter.py'): string {
  return join(dirname(createRequire(import.meta.url).resolve('boundlab/plots')), 'optimizers', name);
}

const defaultPython = (): string => process.env.BOUNDLAB_PYTHON || 'python3';

/** The number of the run that `follow` continues. */
const FOLLOWED = -1;

/** Adds a hint to a Python exception. */
function pythonError(where: string, received: string): ExternalError {
  const [, name] = /name '(\w+)' is not defined/.exec(received) ?? [];
  const isMissing = received.includes('No module named') || where.includes(`${name}.`);
  const advice = isMissing
    ? 'Is it installed there? BOUNDLAB_PYTHON=PATH names another Python.'
    : name && `Give it a number: --set ${name}=0.1, or in a theorem program(..., { ${name}: '0.1' }).`;
  return new ExternalError({ where, problem: `Python could not run the optimizer: ${received}`, advice });
}

export type PythonOptions = StartOptions & { readonly python?: string };

/** Serializes a request. JSON has no NaN or Infinity, but Python's parser accepts them. */
function serialize(request: object): string {
  const line = JSON.stringify(request);
  if (!line.includes('null')) return line;
  const named = (_: string, value: unknown) =>
    typeof value === 'number' && !Number.isFinite(value) ? `${value}` : value;
  return JSON.stringify(request, named).replace(/"(-?Infinity|NaN)"/g, '$1');
}

function startAdapter(expression: string, { python = defaultPython(), ...options }: PythonOptions) {
  const started = new AnsweringProcess({
    command: [python, builtFile('adapter.py'), expression],
    where: expression,
    isAnswer: (line) => /^[[{]/.test(line),
    ...options,
  });
  const exchange = async <Answer>(requests: readonly object[]): Promise<Answer[]> =>
    (await started.ask(requests.map(serialize))).map((line) => {
      const answer = JSON.parse(
        line.replace(/(?<=[[,:] ?)-?(?:NaN|Infinity)(?=[,\]}])/g, (word) =>
          line.startsWith('[') ? `"${word}"` : 'null',
        ),
      );
      if ('error' in answer) throw pythonError(expression, answer.error);
      if ('unsupported' in answer) throw new UnsupportedRequest(expression);
      return answer;
    });
  const ask = async (requests: readonly object[]): Promise<readonly RunWeights[]> =>
    (await exchange<(number | string)[][]>(requests)).map((run) => run.map((x) => x.map(Number)));
  return { started, exchange, ask };
}

/**
 * Starts a PyTorch optimizer, an Optax optimizer or a Python function.
 *
 * @param expression  'torch.optim.Adam(params, lr=lr)'
 * @param settings    the values of the names in the expression
 */
function pythonProgram(
  expression: string,
  settings: Readonly<Record<string, number>>,
  options: PythonOptions,
): ExternalProgram {
  const { started, exchange, ask: send } = startAdapter(expression, options);
  let runs = 0;
  const adapter: Adapter = {
    ask: (requests) => send(requests.map((request) => (request.start ? { settings, ...request } : request))),
    next: () => runs++,
    groupOptions: async (run) => (await exchange<{ options: GroupOptions }>([{ optionsOf: run }]))[0].options,
    library: async () => (await exchange<{ library: string }>([{}]))[0].library,
  };
  return {
    ...adapterImplementation(adapter),
    follow: (segments) =>
      send(
        segments.map(({ start, settings, gradients }) =>
          start
            ? { run: FOLLOWED, start, settings, gradients, brief: true }
            : { run: FOLLOWED, gradients, ...settings },
        ),
      ),
    close: started.close,
  };
}

/**
 * Returns the learning rate of a scheduler at each step.
 *
 * @param lr          the base rate. Without it, returns the steps of SGD on a slope of 1, which include any momentum that the scheduler sets.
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
 * Starts a program in any language. It reads lines such as `start 1 -2`, `set lr 0.1` and `step 0.3 0.1` (a gradient), and answers
 * each with its weights.
 *
 * @param command  a shell command
 */
export function plainProgram(command: string, options: StartOptions): ExternalProgram {
  const started = new AnsweringProcess({
    command: process.platform === 'win32' ? ['cmd', '/c', command] : ['sh', '-c', command],
    where: command,
    isAnswer: (line) => /^[-+\d.eEnaifNIty ]+$/i.test(line) && /\d|nan|inf/i.test(line),
    ...options,
  });
  let size = 0;
  const follow = async (segments: readonly RunSegment[]): Promise<readonly RunWeights[]> => {
    const requests = segments.map(({ start, settings, gradients }) => {
      size = start?.length ?? size;
      const lines = [
        ...(start ? [`start ${start.join(' ')}`] : []),
        ...Object.entries(settings).map(([name, value]) => `set ${name} ${value}`),
        ...gradients.map((gradient) => `step ${gradient.join(' ')}`),
      ];
      return { lines, size, steps: gradients.length };
    });
    const answers = await started.ask(requests.flatMap(({ lines }) => lines));
    let at = 0;
    return requests.map(({ lines, size, steps }) =>
      lines.map((line) => parseWeights(answers[at++], size, line, command)).slice(lines.length - steps),
    );
  };
  let hasAnswered = false;
  const run = async (all: readonly OpenRun[]): Promise<readonly RunWeights[]> => {
    const segments = all.map(
      (one): RunSegment => ({ ...one, settings: one.shape ? { rows: one.shape[0], columns: one.shape[1] } : {} }),
    );
    // Send one run first, so that a program with another protocol fails at once.
    if (!hasAnswered) await follow(segments.slice(0, 1));
    hasAnswered = true;
    return follow(segments);
  };
  return { run, follow, close: started.close };
}

function parseWeights(answer: string, size: number, line: string, where: string): number[] {
  const weights = answer
    .trim()
    .split(/[\s,]+/)
    .map(parseNumber);
  if (weights.length === size) return weights;
  throw new ExternalError({
    where,
    problem: `the program must answer ${formatValue(line)} with ${size} weights, but it printed "${weights.join(' ').slice(0, 200)}"`,
  });
}

/** A Python expression, or the shell command of a program. */
export type OptimizerSource = string | { readonly program: string };

/** Returns whether a text is a Python expression rather than a command or a path. */
export const isExpression = (text: string): boolean => /^\s*([\w.]+\(|lambda )/.test(text);

export const nameOf = (source: OptimizerSource): string => (typeof source === 'string' ? source : source.program);

export const startProgram = (
  source: OptimizerSource,
  settings: Readonly<Record<string, number>>,
  options: PythonOptions,
): ExternalProgram =>
  typeof source === 'string' ? pythonProgram(source, settings, options) : plainProgram(source.program, options);

/** Languages spell infinity in different ways. */
const parseNumber = (text: string): number =>
  /inf/i.test(text) ? (text.startsWith('-') ? -Infinity : Infinity) : Number(text);
