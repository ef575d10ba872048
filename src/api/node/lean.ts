/** Runs Lean on exported proofs. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { AXIOMS, LEAN } from '../../proofs/lean/file.js';
import { leanDigest } from '../../proofs/lean/table.js';

/** What Lean says of a file that was written for it. */
export type LeanAnswer =
  | { readonly status: 'checked'; readonly version: string; readonly seconds: number }
  | { readonly status: 'not checked'; readonly why: string }
  | { readonly status: 'refused'; readonly version: string; readonly why: string };

const program = (): string => process.env.BOUNDLAB_LEAN || 'lean';

/** Why `lean`, from the PATH or as BOUNDLAB_LEAN says, is not asked; another version than files are for is not. */
export function whyNoLean(): string | undefined {
  const { stdout: about, error } = spawnSync(program(), ['--version'], { encoding: 'utf8' });
  const [, version] = /version (\d+\.\d+)/.exec(about ?? '') ?? [];
  if (error || !version)
    return program() === 'lean' ? 'no lean on the PATH' : `${program()} does not respond like Lean`;
  return version === LEAN ? undefined : `needs Lean ${LEAN}, found ${version}`;
}

/** What Lean prints, and why it does not accept a text, if it does not. */
interface LeanPrinted {
  readonly printed: string;
  readonly why?: string;
}

function printedBy(args: readonly string[], options: { input?: string; env?: NodeJS.ProcessEnv } = {}): LeanPrinted {
  const { status, stdout } = spawnSync(program(), args, { ...options, encoding: 'utf8', maxBuffer: 2 ** 28 });
  const why = status === 0 ? strangeAxioms(stdout) : (/: error.*/.exec(stdout)?.[0].slice(2) ?? 'it did not finish');
  return { printed: stdout, why };
}

/** Has a file checked by Lean. */
export function askLean(path: string): LeanAnswer {
  const absent = whyNoLean();
  if (absent) return { status: 'not checked', why: absent };
  const started = performance.now();
  const { why } = printedBy([resolve(path)]);
  const seconds = (performance.now() - started) / 1000;
  return why ? { status: 'refused', version: LEAN, why } : { status: 'checked', version: LEAN, seconds };
}

/**
 * Lean for many files with one prelude: it takes a minute for that, and seconds for what stands behind it.
 *
 * @param cache  the folder in which what Lean made of the prelude is kept
 */
export function leanBehind(prelude: string, cache: URL): { why: string } | { ask: (file: string) => LeanPrinted } {
  const absent = whyNoLean();
  if (absent) return { why: absent };
  const folder = join(fileURLToPath(cache), `lean-${LEAN}-${leanDigest(prelude)}`);
  const compiled = join(folder, 'Prelude.olean');
  if (!existsSync(compiled)) {
    mkdirSync(folder, { recursive: true });
    const { printed } = printedBy(['--stdin', '-o', `${compiled}.${process.pid}`], { input: prelude });
    if (/: error|sorry/.test(printed) || !existsSync(`${compiled}.${process.pid}`))
      return { why: `Lean refuses the prelude\n${printed.slice(0, 2000)}` };
    renameSync(`${compiled}.${process.pid}`, compiled);
  }
  const options = prelude.match(/^set_option .*\n/gm)?.join('') ?? '';
  const env = { ...process.env, LEAN_PATH: folder };
  return {
    ask: (file) => printedBy(['--stdin'], { input: file.replace(prelude, () => `import Prelude\n${options}`), env }),
  };
}

/** Lean takes a theorem with a gap in it, and says so only where it is asked for the axioms. */
function strangeAxioms(output: string): string | undefined {
  const [, named] = /depends on axioms: \[([^\]]*)\]/.exec(output) ?? [];
  const axioms = named?.split(/,\s*/) ?? [];
  if (axioms.length === 0 && !output.includes('does not depend on any axioms')) return 'it names no axioms';
  const strange = axioms.filter((one) => !AXIOMS.includes(one));
  return strange.length > 0 ? `it depends on ${strange.join(', ')}` : undefined;
}

/** 'checked by Lean 4.33 in 30 s' */
export function leanText(path: string, answer: LeanAnswer): string {
  if (answer.status === 'checked')
    return `${path}: checked by Lean ${answer.version} in ${answer.seconds.toFixed(0)} s`;
  if (answer.status === 'refused')
    return `${path}: REFUSED by Lean ${answer.version}: ${answer.why}. The proof passed boundlab's exact check, so the export is the likely cause`;
  return `${path}: written, not checked: ${answer.why}`;
}
