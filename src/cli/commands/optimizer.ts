/** The `optimizer` command: tests an optimizer's code, or recordings of its updates. */

import { appendFileSync, readFileSync } from 'node:fs';
import {
  type OptimizerOptions,
  type OptimizerRecording,
  type OptimizerResult,
  type OptimizerSource,
  type OptimizerVerdict,
  optimizerStatus,
  optimizer as testOptimizer,
  testRecording,
  withTheorems,
} from '../../api/optimizer.js';
import { formatValue } from '../../common/errors.js';
import { COLUMNS } from '../../common/layout.js';
import { explainOptimizer } from '../../format/optimizer.js';
import { wrapped } from '../../format/table.js';
import { unwritable, writeOutput } from '../files.js';
import { handbook } from '../handbook.js';
import { type JUnitCase, junitFile } from '../junit.js';
import { stdout } from '../streams.js';
import { EXIT, FileError, systemReason, UsageError } from '../usage.js';

interface Options extends OptimizerOptions {
  readonly program?: string;
  readonly record?: string;
  readonly fromRecording?: string;
  readonly json?: boolean;
  readonly junit?: string;
}

export async function optimizer([expression]: string[], options: Options): Promise<number> {
  const { program, fromRecording: recorded, schedule } = options;
  const sources = { expression, '--program': program, '--from-recording': recorded };
  const given = Object.entries(sources).flatMap(([name, value]) => (value === undefined ? [] : name));
  if (given.length !== 1)
    throw new UsageError({
      where: 'boundlab optimizer',
      problem: given.length > 0 ? `${given.join(' and ')} cannot be combined` : 'no optimizer was given',
      advice:
        schedule === undefined
          ? 'Give one expression such as "torch.optim.Adam(params, lr=lr)", or a JavaScript module, or --program, or --from-recording.'
          : `To evaluate a scheduler alone, run: boundlab schedule "${schedule}"`,
    });
  const verdicts =
    recorded === undefined
      ? [await runAndRecord(program === undefined ? expression : { program }, options)]
      : testRecordings(recorded);
  const outputs = verdicts.map((verdict) => withTheorems(verdict, handbook().theorems));
  for (const [i, verdict] of outputs.entries())
    stdout().write(
      options.json
        ? `${JSON.stringify(verdict)}\n`
        : `${i > 0 ? '\n\n' : ''}${explainOptimizer(verdict)}${theoremsText(verdict)}\n`,
    );
  if (options.junit) writeOutput(options.junit, junitFile(verdicts.map(caseOf)));
  return Math.max(...verdicts.map(statusOf));
}

const statusOf = (verdict: OptimizerVerdict): number => EXIT[optimizerStatus(verdict)];

function caseOf(verdict: OptimizerVerdict): JUnitCase {
  const testCase = { family: 'optimizer', name: verdict.optimizer, seconds: 0 };
  if (statusOf(verdict) === EXIT.passed) return testCase;
  const text = explainOptimizer(verdict);
  return { ...testCase, reason: { kind: 'failure', message: text.split('\n')[0], text } };
}

async function runAndRecord(source: OptimizerSource, options: Options): Promise<OptimizerVerdict> {
  const { verdict, recording } = await testOptimizer(source, options);
  if (options.record !== undefined) append(options.record, recording);
  return verdict;
}

function append(path: string, recording: OptimizerRecording): void {
  try {
    appendFileSync(path, `${JSON.stringify(recording)}\n`);
  } catch (error) {
    throw unwritable(path, error);
  }
}

function testRecordings(path: string): OptimizerVerdict[] {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    throw new FileError({
      where: path,
      problem: `cannot read the recording: ${systemReason(error)}`,
      advice: 'Create one with --record FILE.',
    });
  }
  const lines = text.split('\n').filter(Boolean);
  return lines.map((line) => testRecording(parseRecording(line, path)));
}

function parseRecording(line: string, path: string): OptimizerRecording {
  try {
    const recording = JSON.parse(line) as OptimizerRecording;
    if (recording.schema === 'boundlab/recording@1') return recording;
  } catch {
    // Invalid JSON gets the same error as any other wrong content.
  }
  throw new FileError({
    where: path,
    problem: `the line ${formatValue(line)} is not part of a recording`,
    advice: 'Create a recording with --record FILE.',
  });
}

/** A longer list would distract from the verdict. */
const LISTED_THEOREMS = 5;

function theoremsText({ theorems, weightsVariable }: OptimizerResult): string {
  if (theorems.length === 0) return '';
  const note = weightsVariable ? ` They bound the iterate x; the optimizer's weights are ${weightsVariable}.` : '';
  const heading = `These theorems cover this update rule. See \`boundlab show ID\` for their assumptions.${note}`;
  const omitted = theorems.length - LISTED_THEOREMS;
  const list = `${theorems.slice(0, LISTED_THEOREMS).join(', ')}${omitted > 0 ? ` and ${omitted} more (--json lists all)` : ''}`;
  return `\n\n${wrapped(heading, COLUMNS, '')}\n${wrapped(list, COLUMNS, '  ')}`;
}
