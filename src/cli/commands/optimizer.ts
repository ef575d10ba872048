import { appendFileSync, readFileSync } from 'node:fs';
import { shown } from '../../common/errors.js';
import { askOptimizer } from '../../diagnostics/optimizers/ask.js';
import {
  examineRecording,
  type OptimizerRecording,
  type OptimizerVerdict,
} from '../../diagnostics/optimizers/examine.js';
import { canBeSet, handbookMethods, OPTIMIZERS } from '../../diagnostics/optimizers/optimizers.js';
import { optimizerPage } from '../../diagnostics/optimizers/page.js';
import type { OptimizerSource } from '../../diagnostics/optimizers/program.js';
import { unwritable, writeWhole } from '../files.js';
import { handbook } from '../handbook.js';
import { type JUnitCase, junitFile } from '../junit.js';
import { stdout } from '../streams.js';
import { wrapped } from '../table.js';
import { EXIT, FileError, systemReason, UsageError } from '../usage.js';

interface Options {
  readonly as?: string;
  readonly set?: Readonly<Record<string, number>>;
  readonly program?: string;
  readonly python?: string;
  readonly timeout: number;
  readonly record?: string;
  readonly fromRecording?: string;
  readonly schedule?: string;
  readonly steps?: number;
  readonly json?: boolean;
  readonly junit?: string;
}

const WIDTH = 116;
const STATUS = { same: EXIT.asExpected, differs: EXIT.wrong, unknown: EXIT.inconclusive } as const;

/** What an optimizer is, with what the handbook has on it. */
export interface OptimizerOutput extends OptimizerVerdict {
  /** Theorems on the method whose steps it makes; each says for which functions and settings. */
  readonly theorems: readonly string[];
}

/** Tells which optimizer a program is, or where it parts from the one that it should be. */
export async function optimizer([expression]: string[], options: Options): Promise<number> {
  const { program, fromRecording: recorded, schedule } = options;
  const sources = { expression, '--program': program, '--from-recording': recorded };
  const given = Object.entries(sources).flatMap(([name, value]) => (value === undefined ? [] : name));
  if (given.length !== 1)
    throw new UsageError({
      where: 'boundlab optimizer',
      expected: 'an expression such as "torch.optim.Adam(params, lr=lr)", or --program or --from-recording',
      received: given.join(' and ') || 'none of them',
      advice: schedule === undefined ? '' : `What a scheduler by itself costs: boundlab schedule "${schedule}"`,
    });
  const verdicts =
    recorded === undefined
      ? [await asked(program === undefined ? expression : { program }, options)]
      : replayed(recorded);
  const outputs = verdicts.map((verdict): OptimizerOutput => ({ ...verdict, theorems: theoremsOn(verdict) }));
  for (const [i, verdict] of outputs.entries())
    stdout().write(
      options.json
        ? `${JSON.stringify(verdict)}\n`
        : `${i > 0 ? '\n\n' : ''}${optimizerPage(verdict)}${theoremsText(verdict)}\n`,
    );
  if (options.junit) writeWhole(options.junit, junitFile(verdicts.map(caseOf)));
  return Math.max(...verdicts.map(statusOf));
}

const statusOf = ({ verdict, complaints }: OptimizerVerdict): number =>
  Math.max(STATUS[verdict], complaints.length > 0 ? EXIT.wrong : 0);

function caseOf(verdict: OptimizerVerdict): JUnitCase {
  const named = { family: 'optimizer', name: verdict.optimizer, seconds: 0 };
  if (statusOf(verdict) === EXIT.asExpected) return named;
  const text = optimizerPage(verdict);
  return { ...named, reason: { is: 'failure', message: text.split('\n')[0], text } };
}

async function asked(
  source: OptimizerSource,
  { as, set, steps, schedule, python, timeout: seconds, record }: Options,
): Promise<OptimizerVerdict> {
  const settings = { ...(steps !== undefined && { T: steps }), ...set };
  const { verdict, recording } = await askOptimizer(source, { as, settings, schedule, python, seconds });
  if (record !== undefined) append(record, recording);
  return verdict;
}

function append(path: string, recording: OptimizerRecording): void {
  try {
    appendFileSync(path, `${JSON.stringify(recording)}\n`);
  } catch (error) {
    throw unwritable(path, error);
  }
}

function replayed(path: string): OptimizerVerdict[] {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    throw new FileError({ where: path, expected: 'a file that --record wrote', received: systemReason(error) });
  }
  const lines = text.split('\n').filter(Boolean);
  return lines.map((line) => examineRecording(recordingOf(line, path)));
}

function recordingOf(line: string, path: string): OptimizerRecording {
  try {
    const recording = JSON.parse(line) as OptimizerRecording;
    if (recording.schema === 'boundlab/recording@1') return recording;
  } catch {
    // The same sentence for what is no JSON.
  }
  throw new FileError({ where: path, expected: 'lines that --record wrote', received: shown(line) });
}

/** Ids of theorems on the method that an optimizer is, those that are known best first. */
function theoremsOn({ is, changes, lines, complaints }: OptimizerVerdict): string[] {
  if (is === undefined || lines.length === 0 || changes.length + complaints.length > 0) return [];
  const methods = handbookMethods(OPTIMIZERS[is]);
  return handbook()
    .theorems.filter(({ expected }) => expected === 'holds')
    .filter((theorem) => methods.some((one) => one.method.title === theorem.method && canBeSet(one, theorem.with)))
    .toSorted((a, b) => b.stages.length - a.stages.length)
    .map(({ id }) => id);
}

function theoremsText({ theorems, is }: OptimizerOutput): string {
  if (theorems.length === 0) return '';
  const [{ at }] = handbookMethods(OPTIMIZERS[is!]);
  const point = at ? ` They are about its x, and the weights are its ${at}.` : '';
  const heading = `These theorems hold for such steps, with the functions and settings that boundlab show ID tells.${point}`;
  return `\n\n${wrapped(heading, WIDTH, '')}\n${wrapped(theorems.join(', '), WIDTH, '  ')}`;
}
