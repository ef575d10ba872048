/** Writes output files safely, and turns failures of the file system into readable errors. */

import { AsyncLocalStorage } from 'node:async_hooks';
import { isUtf8 } from 'node:buffer';
import { randomBytes } from 'node:crypto';
import {
  accessSync,
  appendFileSync,
  chmodSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, normalize, resolve, sep } from 'node:path';
import { FileError, systemReason } from '../../common/fileError.ts';
import { withChecksumLine } from './checksums.ts';
import { FILE_FORMATS, type FileFormat, hasFormat } from './fileFormats.ts';

const STDOUT = 1;
const STDERR = 2;

/** Creates a folder and its parents. Node's `recursive` option is avoided because it loops forever in /proc. */
export function makeFolder(path: string): void {
  if (existsSync(path)) return;
  makeFolder(dirname(path));
  try {
    mkdirSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}

/** Returns a suffix for a temporary file. A process id would not be unique when several machines share a folder. */
const randomSuffix = (): string => randomBytes(6).toString('hex');

/**
 * Returns the path of an output whose name the user did not give. Such a path must not lead through a symbolic link,
 * because a cloned repository can contain a link to any of the user's files.
 *
 * @param folder - The working directory, or a folder that the user gave. It may be a link.
 * @param name - The rest of the path, which may include subfolders.
 * @throws FileError if any part of `name` is a symbolic link
 */
export function defaultOutputPath(folder: string, name: string): string {
  let path = folder;
  for (const part of normalize(name).split(sep)) {
    path = join(path, part);
    if (isLink(path))
      throw new FileError({
        where: path,
        problem: 'this is a symbolic link, and a default output never follows a link',
        advice: 'Remove the link, or choose another path.',
      });
  }
  return path;
}

function isLink(path: string): boolean {
  try {
    return lstatSync(path).isSymbolicLink();
  } catch {
    // The path is missing or inaccessible. Writing to it reports the reason.
    return false;
  }
}

/** The files that a command line names. */
export interface CommandFiles {
  /** The arguments and option values that may name a file to read. */
  readonly inputs: readonly string[];
  readonly outputs: readonly {
    readonly flag: string;
    readonly path: string;
    readonly formats: readonly FileFormat[];
  }[];
}

const commandFiles = new AsyncLocalStorage<CommandFiles>();

/**
 * Runs a command so that {@link writeOutput} knows its files.
 *
 * @throws FileError before the command starts, if one of its outputs would destroy a file
 */
export function withCommandFiles<T>(files: CommandFiles, command: () => T): T {
  return commandFiles.run(files, () => {
    for (const { path } of files.outputs) expectReplaceable(path);
    return command();
  });
}

/**
 * Ensures that an output replaces neither an input of the command nor the user's work.
 *
 * @param format - Recognizes an earlier output at a name that boundlab chose. An option declares its own formats.
 */
export function expectReplaceable(path: string, format?: FileFormat): void {
  const existing = statIfAccessible(path);
  if (!existing?.isFile() || existing.size === 0) return;
  const { inputs = [], outputs = [] } = commandFiles.getStore() ?? {};
  const output = outputs.find((candidate) => candidate.path === path);
  const reject = (file: string, advice: string): never => {
    const problem = `${output?.flag ?? 'an output'} would overwrite ${file}`;
    throw new FileError({ where: path, problem, advice: `The file was kept. ${advice}` });
  };
  const otherPath = output ? `another name directly after ${output.flag}` : 'another path';
  if (inputs.some((input) => isSameFile(statIfAccessible(input), existing)))
    reject('an input of the command', `Give ${otherPath}.`);
  const formats = output?.formats ?? (format && [format]);
  if (!formats || isStream(existing) || formats.some((candidate) => hasFormat(path, candidate))) return;
  reject('a file that was changed, or that this command did not write', `Move it, or give ${otherPath}.`);
}

function statIfAccessible(path: string): Stats | undefined {
  return existsSync(path) ? statSync(path) : undefined;
}

const isSameFile = (a: Stats | undefined, b: Stats): boolean => a?.dev === b.dev && a.ino === b.ino;

/**
 * Writes an output file. The path must come from the user or from {@link defaultOutputPath}.
 *
 * A regular file is replaced atomically and keeps its permissions. A symbolic link is followed and stays a link. A FIFO
 * or a device, such as /dev/null or /dev/stdout, is written to and never replaced.
 *
 * @throws FileError if {@link expectReplaceable} or the writing fails; no temporary file is left behind
 */
export function writeOutput(path: string, content: string | Uint8Array, format?: FileFormat): void {
  expectReplaceable(path, format);
  overwrite(path, content);
}

/** Writes an HTML page or an SVG image with its checksum, and returns its size in bytes. */
export function writeMarkup(path: string, text: string): number {
  const content = withChecksumLine(text, 'markup');
  writeOutput(path, content, FILE_FORMATS.markup);
  return Buffer.byteLength(content);
}

/**
 * Changes the text of an input file, as `--write` requests. Its byte order mark and its line ends stay.
 *
 * @throws FileError if the file is not UTF-8, since its encoding cannot be known
 */
export function editSource(path: string, edit: (source: string) => string): void {
  const bytes = readFileSync(path);
  if (!isUtf8(bytes))
    throw new FileError({
      where: path,
      problem: '--write cannot keep the encoding of this file',
      advice: 'The file was kept. Save it as UTF-8, and repeat the command.',
    });
  const [, mark, source] = /^(\uFEFF?)(.*)$/s.exec(bytes.toString())!;
  const isWindows = source.includes('\r\n') && !/(?<!\r)\n/.test(source);
  overwrite(path, mark + (isWindows ? edit(source.replaceAll('\r\n', '\n')).replaceAll('\n', '\r\n') : edit(source)));
}

function overwrite(path: string, content: string | Uint8Array): void {
  try {
    const existing = statSync(path, { throwIfNoEntry: false });
    if (existing && isStream(existing)) appendFileSync(path, content);
    else replaceFile(followLinks(path), content, existing?.mode);
  } catch (error) {
    throw unwritable(path, error);
  }
}

/** Tests for a FIFO, a device, or the file that standard output or standard error is redirected to. */
function isStream(file: Stats): boolean {
  if (!file.isFile()) return !file.isDirectory();
  return [STDOUT, STDERR].some((fd) => isSameFile(statOfStream(fd), file));
}

function statOfStream(fd: number): Stats | undefined {
  try {
    return fstatSync(fd);
  } catch {
    // On Windows a process can inherit a stream that it cannot inspect.
    return undefined;
  }
}

/** Returns the end of a chain of symbolic links, which need not exist. `statSync` must have ruled out a cycle. */
function followLinks(path: string): string {
  if (!isLink(path)) return path;
  return followLinks(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}

function replaceFile(path: string, content: string | Uint8Array, mode: number | undefined): void {
  const temporary = join(dirname(path), `.${basename(path)}.${randomSuffix()}.tmp`);
  try {
    makeFolder(dirname(path));
    writeFileSync(temporary, content, { flag: 'wx' });
    if (mode !== undefined) chmodSync(temporary, mode);
    renameSync(temporary, path);
  } finally {
    removeIfExists(temporary);
  }
}

/** Creates a file. It fails if the file already exists. */
export function writeNew(path: string, text: string): void {
  try {
    makeFolder(dirname(path));
    writeFileSync(path, text, { flag: 'wx' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw unwritable(path, error);
    throw new FileError({
      where: path,
      problem: 'the file already exists',
      advice: 'Nothing was overwritten. Choose another name or path.',
    });
  }
}

/** Removes a file. Unlike `rmSync` with `force`, it also accepts a path whose parent is not a folder. */
function removeIfExists(path: string): void {
  if (existsSync(path)) rmSync(path);
}

export function unwritable(path: string, error: unknown): FileError {
  return new FileError({
    where: path,
    problem: `cannot write the file: ${systemReason(error)}`,
    advice: 'Choose another path, or free some disk space.',
  });
}

/** Fails before a long computation if its output could not be written afterwards. */
export function expectWritable(path: string, format?: FileFormat): void {
  expectReplaceable(path, format);
  if (existsSync(path) && statSync(path).isDirectory()) throw unwritable(path, 'a folder');
  try {
    const existing = statSync(path, { throwIfNoEntry: false });
    if (existing && isStream(existing)) accessSync(path, constants.W_OK);
    else {
      const probe = `${followLinks(path)}.${randomSuffix()}.probe`;
      replaceFile(probe, '', undefined);
      removeIfExists(probe);
    }
  } catch (error) {
    throw unwritable(path, error);
  }
}
