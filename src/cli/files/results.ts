/** Stores one result file per task in the folder of `--out`, so that runs can resume and shards can be merged. */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { listTasks, type Task, taskFileName, type WorkPlan } from '../../api/tasks.ts';
import { formatValue } from '../../common/errors.ts';
import { FileError, systemReason } from '../../common/fileError.ts';
import { type Check, checkDefinition, flag, listOf, number, text } from '../../common/validateFields.ts';
import { VERSION } from '../../common/version.generated.ts';
import { stderr } from '../terminal/streams.ts';
import { UsageError } from '../terminal/usage.ts';
import type { UserInputs } from '../theorems/loadTheoremFiles.ts';
import { type Checksummed, checksum, withChecksumField } from './checksums.ts';
import { FILE_FORMATS, type FileFormat } from './fileFormats.ts';
import { defaultOutputPath, expectReplaceable, expectWritable, writeOutput } from './files.ts';

/** The fields that every result file has. */
export interface StoredResult {
  readonly schema: string;
  readonly id: string;
}

/**
 * `source` is the fingerprint of the program and the user's files. A result with another fingerprint is out of date.
 * Results have had the `version` of boundlab since 1.2.
 */
type Fingerprinted<T> = T & { readonly source: string; readonly version?: string };

interface Fingerprint {
  readonly hash: string;
  /** Whether the hash covers every input. Otherwise results are saved for `report` and `merge`, but never reused. */
  readonly isComplete: boolean;
}

/** A result may be replaced if it is unchanged, or if a crash has cut it off before the end of its only line. */
const isOwnResult: FileFormat = (content) => {
  const line = content.toString();
  const start = '{"schema":"boundlab/';
  const isTruncated = start.startsWith(line.slice(0, start.length)) && !line.includes('\n') && !line.includes('"sum"');
  return isTruncated || FILE_FORMATS.json(content);
};

const texts = listOf(text, 'a list of theorems');
const PLAN_FIELDS: Readonly<Record<keyof WorkPlan, Check>> = {
  work: text,
  seed: number,
  seeds: number,
  level: text,
  runs: number,
  alpha: number,
  quick: flag,
  maxConstant: number,
  theorems: texts,
  claims: listOf(listOf(number, ''), 'the numbers of the claims of each theorem'),
  experiments: listOf(listOf(number, ''), 'the numbers of the experiments of each theorem'),
  rows: listOf(text, 'a list of rows'),
};

export const PLAN_FILE = '.boundlab';
const SCHEMA = 'boundlab/results@1';

/** A folder with one file per finished task. Several shards may write to the same folder. */
export class ResultFolder<T extends StoredResult> {
  readonly folder: string;
  readonly source: Fingerprint;

  private constructor(folder: string, source: Fingerprint) {
    this.folder = folder;
    this.source = source;
  }

  /**
   * Opens or creates a folder.
   *
   * @param source - The value of {@link fingerprintOf} for this run.
   * @throws UsageError if the folder has results for other theorems or options
   */
  static open<T extends StoredResult>(folder: string, plan: WorkPlan, source: Fingerprint): ResultFolder<T> {
    const planFile = defaultOutputPath(folder, PLAN_FILE);
    const content = `${JSON.stringify({ schema: SCHEMA, ...plan })}\n`;
    if (existsSync(folder) ? !statSync(folder).isDirectory() : extname(folder) === '.json')
      throw new UsageError({ where: `--out ${folder}`, problem: 'this is a file, not a folder' });
    if (existsSync(planFile)) expectSamePlan(folder, readPlan(folder), plan);
    else if (existsSync(folder) && readdirSync(folder).some((name) => name.endsWith('.json')))
      throw new UsageError({
        where: `--out ${folder}`,
        problem: 'the folder contains .json files that boundlab did not write',
        advice: 'Choose a new folder.',
      });
    else writeOutput(planFile, content);
    expectWritable(defaultOutputPath(folder, 'verdict.json'));
    return new ResultFolder(folder, source);
  }

  /**
   * Returns the result of an earlier run, unless it is missing, truncated or possibly out of date.
   *
   * @throws FileError if the user wrote or changed its file
   */
  find(task: Task): T | undefined {
    const saved = this.read(task);
    if (this.source.isComplete) return saved;
    // If this run is interrupted, a merge could not tell the old result from the new ones.
    rmSync(this.path(task), { force: true });
    return undefined;
  }

  /** Like `find`, but also returns a result with unknown inputs. It serves to count the finished tasks. */
  read(task: Task): T | undefined {
    expectReplaceable(this.path(task), isOwnResult);
    try {
      const { source, version: _, ...stored } = readResult<Fingerprinted<T>>(this.path(task))!;
      return source === this.source.hash && stored.id === task.id ? (stored as unknown as T) : undefined;
    } catch {
      return undefined;
    }
  }

  save(task: Task, result: T): void {
    const stored: Fingerprinted<T> = { ...result, source: this.source.hash, version: VERSION };
    writeOutput(this.path(task), `${JSON.stringify(withChecksumField(stored))}\n`, isOwnResult);
  }

  private path(task: Task): string {
    return defaultOutputPath(this.folder, `${taskFileName(task)}.json`);
  }
}

/** Returns the tasks that have no saved result, and passes each saved result to `onFinished`. */
export function unfinished<T extends StoredResult>(
  tasks: readonly Task[],
  results: ResultFolder<T> | undefined,
  onFinished: (task: Task, result: T) => void,
): Task[] {
  return tasks.filter((task) => {
    const saved = results?.find(task);
    if (saved) onFinished(task, saved);
    return !saved;
  });
}

/**
 * Hashes the program and the user's files. Two entry points stand for the program, because their imports contain
 * content hashes.
 *
 * @param options - The options that affect the results, and are not in the plan.
 */
export function fingerprintOf({ files, inline }: UserInputs, options: object = {}): Fingerprint {
  const hash = createHash('sha256').update(JSON.stringify(options));
  for (const entry of ['main', 'worker']) hash.update(readFileSync(new URL(`../cli/${entry}.js`, import.meta.url)));
  for (const { fingerprint } of files) hash.update(fingerprint);
  for (const { json } of inline) hash.update(JSON.stringify(json));
  return { hash: hash.digest('hex').slice(0, 16), isComplete: !files.some((file) => file.hasUnknownInputs) };
}

/** The combined results of several folders. */
export interface ShardResults<T> {
  readonly plan: WorkPlan;
  /** The version of boundlab that wrote the results, once one of them has been read. */
  version(): string | undefined;
  /** Yields each task of the plan with its result, or with undefined if it is not finished. */
  results(): Generator<readonly [Task, T | undefined]>;
}

/**
 * Reads the folders of several shards as one.
 *
 * @throws UsageError if they come from different commands or different versions of the program
 */
export function readShards<T extends StoredResult>(folders: readonly string[]): ShardResults<T> {
  const all = folders.map((folder) => ({ folder, plan: readPlan(folder) }));
  const [{ plan }] = all;
  for (const { folder, plan: other } of all) expectSamePlan(folder, other, plan);
  let first: { folder: string; source: string; version: string } | undefined;
  return {
    plan,
    version: () => first?.version,
    *results() {
      for (const task of listTasks(plan)) {
        let result: T | undefined;
        for (const folder of folders) {
          const stored = readResult<Fingerprinted<T>>(join(folder, `${taskFileName(task)}.json`));
          if (!stored) continue;
          const { source, version = '1.1.0 or earlier', ...candidate } = stored;
          if (!first && version !== VERSION) stderr().write(versionWarning(folder, version));
          first ??= { folder, source, version };
          result ??= candidate as unknown as T;
          if (source !== first.source || withoutTiming(candidate) !== withoutTiming(result))
            throw new UsageError({
              where: folder,
              problem: `the result for ${task.id} comes from another version of the program or of the files than the results in ${first.folder}`,
              advice: 'Run that shard again; outdated results are recomputed.',
            });
        }
        yield [task, result];
      }
    },
  };
}

const versionWarning = (folder: string, version: string): string =>
  `warning: boundlab ${version} wrote the results in ${folder}, and this is ${VERSION}. CHANGELOG.md says which results to check again.\n`;

const withoutTiming = (stored: object): string => JSON.stringify({ ...stored, seconds: 0 });

/** Throws an error that names the first field in which two plans differ. */
function expectSamePlan(where: string, found: WorkPlan, wanted: WorkPlan): void {
  const describe = (name: keyof WorkPlan, { [name]: value }: WorkPlan): string =>
    Array.isArray(value)
      ? `${value.length} theorems (${value.slice(0, 3).join(', ')}...)`
      : `${name} ${value ?? 'default'}`;
  if (found.work === 'survey' && wanted.work === 'survey' && found.quick !== wanted.quick)
    throw new UsageError({
      where,
      problem: `the folder has the results of ${found.quick ? 'a first look' : '--full or of named rows'}`,
      advice: 'Repeat the original options, or choose another folder.',
    });
  for (const name of Object.keys(PLAN_FIELDS) as (keyof WorkPlan)[])
    if (JSON.stringify(found[name]) !== JSON.stringify(wanted[name]))
      throw new UsageError({
        where,
        problem: `the folder has results for ${describe(name, found)}, not for ${describe(name, wanted)}`,
        advice: 'Repeat the original options, or choose another folder.',
      });
}

function readPlan(folder: string): WorkPlan {
  if (!existsSync(join(folder, PLAN_FILE)))
    throw new FileError({
      where: folder,
      problem: !existsSync(folder)
        ? 'the folder does not exist'
        : statSync(folder).isDirectory()
          ? 'the folder has no results'
          : 'this is a file, not a folder',
      advice: 'Name a folder that `boundlab check --out` wrote.',
    });
  const where = join(folder, PLAN_FILE);
  const { schema, ...plan } = readJson(where) as WorkPlan & { schema: string };
  if (schema !== SCHEMA)
    throw new FileError({
      where,
      problem: `the results have the format ${formatValue(schema)}, but this version reads ${SCHEMA}`,
      advice: 'Run the command again with another folder.',
    });
  checkDefinition(plan, PLAN_FIELDS, ['seed', 'level', 'theorems'], where);
  return plan;
}

function readResult<T extends StoredResult>(path: string): T | undefined {
  if (!existsSync(path)) return undefined;
  const { sum, ...stored } = readJson(path) as T & Checksummed;
  if (!/^boundlab\/\w+@\d+$/.test(stored.schema))
    throw new FileError({
      where: path,
      problem: `the file is not a boundlab result: its schema is ${formatValue(stored.schema)}`,
      advice: 'Remove it from the folder.',
    });
  if (sum === checksum(JSON.stringify(stored))) return stored as unknown as T;
  throw new FileError({
    where: path,
    problem: 'the result was changed after boundlab wrote it',
    advice: 'Delete the file, and it will be recomputed.',
  });
}

function readJson(path: string): object {
  try {
    const found: unknown = JSON.parse(readFileSync(path, 'utf8'));
    if (typeof found === 'object' && found !== null) return found;
    throw new Error(`${formatValue(found)}, which has no fields`);
  } catch (error) {
    throw new FileError({
      where: path,
      problem: `cannot read the result: ${systemReason(error)}`,
      advice: 'Delete the file, and it will be recomputed.',
    });
  }
}
