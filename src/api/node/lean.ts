/**
 * Runs Lean on exported proofs. The prelude is the Lean file of shared definitions and lemmas that these proofs import.
 * It is compiled once and kept in the user's cache folder.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { type Control, reporter } from '../../common/control.ts';
import { importsPrelude, LEAN_VERSION, preludeText } from '../../engines/proofs/lean/file.ts';
import { leanDigest } from '../../engines/proofs/lean/records.ts';

/** The result of running Lean on an exported proof. */
export type LeanAnswer =
  | {
      readonly status: 'checked';
      readonly version: string;
      readonly seconds: number;
      /** The value of `LEAN_PATH` with which Lean finds the prelude. A standalone file needs none. */
      readonly leanPath?: string;
    }
  | { readonly status: 'not checked'; readonly why: string }
  | { readonly status: 'refused'; readonly version: string; readonly why: string };

/** Lean's standard axioms. A proof with a gap also depends on `sorryAx`. */
const AXIOMS = ['propext', 'Classical.choice', 'Quot.sound'];

const UNFINISHED = 'Lean did not finish';

const program = (): string => process.env.BOUNDLAB_LEAN || 'lean';

/** The time after which Lean is stopped, in minutes. */
const TIME_LIMIT = 10;

function runLean(args: readonly string[], input = '', leanPath?: string) {
  const env = leanPath ? { ...process.env, LEAN_PATH: leanPath } : process.env;
  const limits = { maxBuffer: 2 ** 28, timeout: TIME_LIMIT * 60_000 };
  const { status, stdout, stderr } = spawnSync(program(), args, { input, env, encoding: 'utf8', ...limits });
  const output = `${stdout ?? ''}${stderr ?? ''}`;
  const [, line, message] = /:(\d+):\d+: error\S*: (.*)/.exec(output) ?? [];
  return { output, error: status === 0 ? undefined : line ? `line ${line}: ${message}` : UNFINISHED };
}

/** Returns the description of the installed Lean, or why it cannot be used. */
export function findLean(): { readonly build: string } | { readonly why: string } {
  const { output } = runLean(['--version']);
  const [, version] = /version (\d+\.\d+)/.exec(output) ?? [];
  if (!version)
    return { why: program() === 'lean' ? 'no lean on the PATH' : `${program()} does not respond like Lean` };
  return version === LEAN_VERSION ? { build: output } : { why: `needs Lean ${LEAN_VERSION}, found ${version}` };
}

/** Compiles the prelude unless it is in the cache. Returns the folder for `LEAN_PATH`, or why that failed. */
export function compilePrelude(control?: Control): { readonly folder: string } | { readonly why: string } {
  const lean = findLean();
  if ('why' in lean) return lean;
  const prelude = preludeText();
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  // Only the same build of Lean can read a compiled module.
  const folder = join(cache, 'boundlab', `lean-${leanDigest(lean.build + prelude)}`);
  const compiled = join(folder, 'Boundlab.olean');
  if (existsSync(compiled)) return { folder };
  try {
    mkdirSync(folder, { recursive: true });
  } catch {
    return { why: `cannot create ${folder}; set XDG_CACHE_HOME to a writable folder` };
  }
  reporter(control)('Compiling the Lean prelude, which takes a minute and is done only once');
  const unfinished = `${compiled}.${process.pid}`;
  const { error } = runLean(['--stdin', '-o', unfinished], prelude);
  if (error) rmSync(unfinished, { force: true });
  else renameSync(unfinished, compiled);
  return error ? { why: `Lean cannot compile the prelude: ${error}` } : { folder };
}

/** Lean accepts a proof with a gap, which then shows in the axioms that the last line of the file prints. */
function axiomError(output: string): string | undefined {
  const [, listed] = /depends on axioms: \[([^\]]*)\]/.exec(output) ?? [];
  if (listed === undefined) return 'Lean printed no axioms';
  const others = listed.split(/,\s*/).filter((axiom) => !AXIOMS.includes(axiom));
  return others.length > 0 ? `the proof depends on ${others.join(', ')}` : undefined;
}

/**
 * Checks an exported proof with `lean` from the PATH, or with the program in `BOUNDLAB_LEAN`.
 *
 * @param file - The text of the file.
 * @example
 * checkWithLean(prove('gd/pl-linear', { lean: true }).files!.lean!).status; // 'checked'
 */
export function checkWithLean(file: string, control?: Control): LeanAnswer {
  const found = importsPrelude(file) ? compilePrelude(control) : findLean();
  if ('why' in found) return { status: 'not checked', why: found.why };
  const leanPath = 'folder' in found ? found.folder : undefined;
  reporter(control)('Checking the proof with Lean');
  const started = performance.now();
  const { output, error } = runLean(['--stdin'], file, leanPath);
  if (error === UNFINISHED) return { status: 'not checked', why: error };
  const why = error ?? axiomError(output);
  const seconds = (performance.now() - started) / 1000;
  return why
    ? { status: 'refused', version: LEAN_VERSION, why }
    : { status: 'checked', version: LEAN_VERSION, seconds, leanPath };
}

/**
 * Formats Lean's answer for a file, as in 'proof.lean: checked by Lean 4.33 in 3 s'.
 *
 * @param restriction - What the file is restricted to. Only a file with the whole claim counts as checked by Lean.
 */
export function explainLeanAnswer(
  path: string,
  answer: LeanAnswer,
  standalone = false,
  restriction?: string,
): string[] {
  if (answer.status === 'refused')
    return [
      `${path}: REFUSED by Lean ${answer.version}: ${answer.why}`,
      "The proof passed boundlab's exact check, so the export is the likely cause.",
    ];
  const verb = restriction ? 'accepted' : 'checked';
  const verdict =
    answer.status === 'checked'
      ? `${verb} by Lean ${answer.version} in ${answer.seconds.toFixed(0)} s`
      : `written, not checked: ${answer.why}`;
  const leanPath = answer.status === 'checked' && answer.leanPath;
  return [
    `${path}: ${verdict}`,
    ...(restriction ? [`The file states the claim ${restriction}.`] : []),
    ...(leanPath ? [`To check it again: LEAN_PATH=${leanPath} lean ${path}`] : []),
    ...(standalone ? [] : ["Hint: the file imports boundlab's prelude. Add --standalone for a file that contains it."]),
  ];
}
