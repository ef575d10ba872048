/** Writes and reads NAME.counterexample.json, which holds everything that `boundlab replay` needs. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { testedReading } from '../../api/handbook.ts';
import { isLevel, LEVEL_NAMES } from '../../api/levels.ts';
import { readText } from '../../api/node/text.ts';
import { type ReplayInputs, savedFields } from '../../api/replay.ts';
import { taskFileName } from '../../api/tasks.ts';
import type { InlineJson } from '../../api/theoremJson.ts';
import { BoundlabError } from '../../common/errors.ts';
import { FileError, systemReason } from '../../common/fileError.ts';
import { type Check, flag, listOf, number, record, recordOf, text } from '../../common/validateFields.ts';
import type { Counterexample, Verdict } from '../../engines/testing/verdict/verdict.ts';
import { replayCommand } from '../../output/format/explain.ts';
import { type Checksummed, checksum, withChecksumField } from '../files/checksums.ts';
import { FILE_FORMATS } from '../files/fileFormats.ts';
import { defaultOutputPath, writeOutput } from '../files/files.ts';
import type { Report } from '../files/junit.ts';
import { withSlashes } from '../terminal/paths.ts';
import { stderr } from '../terminal/streams.ts';
import { isTheoremFile, UsageError } from '../terminal/usage.ts';
import { fileOf, loadedTheorem, type Workspace } from './loadTheoremFiles.ts';

const SCHEMA = 'boundlab/counterexample@1';

/** A source file by two paths, so that it is found after the project or the counterexample alone has moved. */
export interface SourcePath {
  /** From the folder of the counterexample file; preferred if it exists. */
  readonly relative: string;
  readonly absolute: string;
}

/** A saved counterexample. */
export interface CounterexampleFile extends ReplayInputs, Checksummed {
  readonly schema: typeof SCHEMA;
  /** The theorem's id in the handbook, or its name in one of `files`. */
  readonly id: string;
  /** The source text of a theorem from the command line. */
  readonly inline?: InlineJson;
  /** The files that define the theorem, or scenarios and assumptions that it uses. */
  readonly files: readonly SourcePath[];
  /** The lines after "Read as" at the time of saving. */
  readonly reading?: readonly string[];
  /** The claim and its two sides at the time of saving. A replay uses the theorem as it is now. */
  readonly recorded: { readonly statement: string; readonly measured: string; readonly bound: string };
}

const SUFFIX = '.counterexample.json';

/** Identifies a claim by all that was saved about it. */
const claimKey = ({ inline, files, reading, recorded }: CounterexampleFile): string =>
  checksum(JSON.stringify([inline, files.map((file) => file.relative), reading, recorded.statement])).slice(0, 8);

function readIfValid(path: string): CounterexampleFile | undefined {
  try {
    return readCounterexample(path);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

/** The first claim gets NAME.counterexample.json, and each other one NAME.KEY.counterexample.json. */
function choosePath(folder: string, content: CounterexampleFile): string {
  const pathWith = (infix: string): string =>
    withSlashes(join(folder, taskFileName({ id: content.id }) + infix + SUFFIX));
  const other = existsSync(pathWith('')) && statSync(pathWith('')).isFile() && readIfValid(pathWith(''));
  return pathWith(other && claimKey(other) !== claimKey(content) ? `.${claimKey(content)}` : '');
}

/** Returns the file in which a run has saved a counterexample, or else another counterexample to the same claim. */
export function findCounterexample(
  folders: readonly string[],
  counterexample: Counterexample,
  { id, statement }: ViolatedClaim,
): string | undefined {
  const saved = folders.flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => name.startsWith(`${taskFileName({ id })}.`) && name.endsWith(SUFFIX))
      .map((name) => ({ path: withSlashes(join(folder, name)), content: readIfValid(join(folder, name)) }))
      .filter(({ content }) => content?.id === id && content.recorded.statement === statement),
  );
  const isSame = ({ content }: (typeof saved)[number]): boolean =>
    content!.recorded.measured === counterexample.measured && content!.recorded.bound === counterexample.bound;
  return (saved.find(isSame) ?? saved[0])?.path;
}

export interface ViolatedClaim {
  readonly id: string;
  readonly statement: string;
}

/** Points a counterexample to the file that it is saved in. */
export const withFile = (counterexample: Counterexample, file: string): Counterexample => ({
  ...counterexample,
  file,
  replay: replayCommand({ file })!,
});

/** Saves the counterexample of each report in a folder, and returns the reports with the names of the files. */
export const saveCounterexamples = (reports: readonly Report[], workspace: Workspace, folder = '.'): Report[] =>
  reports.map((report) =>
    mapViolation(report, (counterexample, { id, claims }) =>
      saveCounterexample(counterexample, { id, statement: claims[counterexample.claim].statement }, workspace, folder),
    ),
  );

/**
 * Saves a counterexample in a folder. If that fails, it prints a warning and returns the counterexample unchanged.
 */
export function saveCounterexample(
  counterexample: Counterexample,
  { id, statement }: ViolatedClaim,
  workspace: Workspace,
  folder = '.',
): Counterexample {
  const source = fileOf(workspace, id);
  const sources = new Set([...(source ? [source] : []), ...workspace.definitionFiles]);
  const { measured, bound } = counterexample;
  const content: CounterexampleFile = {
    schema: SCHEMA,
    id,
    inline: workspace.inputs.inline.find((stated) => stated.id === id)?.json,
    files: [...sources].map((file) => ({ relative: withSlashes(relative(folder, file)), absolute: resolve(file) })),
    reading: testedReading(loadedTheorem(workspace, id)),
    recorded: { statement, measured, bound },
    ...savedFields(counterexample),
  };
  const path = choosePath(folder, content);
  try {
    const json = JSON.stringify(withChecksumField(content), null, 2);
    writeOutput(defaultOutputPath(folder, basename(path)), `${json}\n`, FILE_FORMATS.json);
  } catch (error) {
    if (!(error instanceof BoundlabError)) throw error;
    stderr().write(`warning: the counterexample was not saved to ${path}: ${error.problem}.\n`);
    return counterexample;
  }
  return withFile(counterexample, path);
}

const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined ? undefined : check(value);
const integer =
  (minimum: number): Check =>
  (value) =>
    Number.isSafeInteger(value) && (value as number) >= minimum ? undefined : `an integer >= ${minimum}`;
const object =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value) =>
    record(value) || Object.entries(fields).some(([name, check]) => check((value as Record<string, unknown>)[name]))
      ? `an object with ${Object.keys(fields).join(', ')}`
      : undefined;
const texts = listOf(text, 'a list');
const sourceFile: Check = (value) =>
  typeof value === 'string' && isTheoremFile(value) ? undefined : 'a .ts, .js or .json file';

const INPUT_FIELDS: Readonly<Record<keyof ReplayInputs, Check>> = {
  claim: integer(0),
  instance: record,
  params: recordOf(number, 'a number'),
  at: recordOf(number, 'a number'),
  run: integer(0),
  seed: integer(0),
  level: (value) => (isLevel(value) ? undefined : LEVEL_NAMES.join(' or ')),
  runs: optional(integer(1)),
  outside: optional(flag),
  constant: optional(number),
};

const FIELDS: Readonly<Record<keyof CounterexampleFile, Check>> = {
  schema: (value) => (value === SCHEMA ? undefined : `"${SCHEMA}"`),
  id: text,
  inline: optional(record),
  files: listOf(
    object({ relative: sourceFile, absolute: sourceFile }),
    'a list of .ts, .js or .json files, each with a relative and an absolute path',
  ),
  reading: optional(texts),
  recorded: object({ statement: text, measured: text, bound: text }),
  ...INPUT_FIELDS,
  sum: optional(text),
};

const ADVICE = '`boundlab check` saves NAME.counterexample.json when it finds a violation.';

/** @throws FileError if the file cannot be read or is not a saved counterexample */
export function readCounterexample(path: string): CounterexampleFile {
  const invalid = (problem: string): FileError => new FileError({ where: path, problem, advice: ADVICE });
  let content: Record<string, unknown>;
  try {
    content = JSON.parse(readText(path));
  } catch (error) {
    throw invalid(
      error instanceof SyntaxError ? 'the file is not valid JSON' : `cannot read the file: ${systemReason(error)}`,
    );
  }
  if (record(content)) throw invalid('the file is not a saved counterexample');
  const problem = findInvalidField(content, FIELDS);
  if (problem) throw invalid(problem);
  return content as unknown as CounterexampleFile;
}

/**
 * Validates the value of `--counterexample`.
 *
 * @throws UsageError if a field is missing, invalid or unknown
 */
export function parseCounterexample(value: unknown): ReplayInputs {
  const advice = 'Copy the command from the field `replay` of a counterexample.';
  const invalid = (problem: string): UsageError => new UsageError({ where: '--counterexample', problem, advice });
  if (record(value)) throw invalid('the value must be a JSON object');
  const content = value as Record<string, unknown>;
  const unknown = Object.keys(content).find((name) => !Object.hasOwn(INPUT_FIELDS, name));
  const problem = unknown === undefined ? findInvalidField(content, INPUT_FIELDS) : `the field "${unknown}" is unknown`;
  if (problem) throw invalid(problem);
  return value as ReplayInputs;
}

function findInvalidField(content: Record<string, unknown>, fields: Readonly<Record<string, Check>>) {
  for (const [name, check] of Object.entries(fields)) {
    const expected = check(content[name]);
    if (expected) return `the field "${name}" ${name in content ? `must be ${expected}` : 'is missing'}`;
  }
  return undefined;
}

/**
 * Finds a source file of the counterexample at `path`.
 *
 * @throws FileError if it is at neither of its paths
 */
export function locateSource(path: string, source: SourcePath): string {
  const found = [join(dirname(path), source.relative), source.absolute].find((file) => existsSync(file));
  if (found !== undefined) return found;
  throw new FileError({
    where: path,
    problem: `the source file ${source.relative} does not exist`,

    advice: 'If it has moved, correct its path in the field "files".',
  });
}

/** Replaces the counterexample of a report, if it violates a claim that was expected to hold. */
export function mapViolation(
  report: Report,
  change: (counterexample: Counterexample, verdict: Verdict) => Counterexample,
): Report {
  if (!('verdict' in report)) return report;
  const { id, verdict } = report;
  const { counterexample, claims } = verdict;
  if (!counterexample || claims[counterexample.claim].expected !== 'holds') return report;
  return { id, verdict: { ...verdict, counterexample: change(counterexample, verdict) } };
}
