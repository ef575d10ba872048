/**
 * Times the PEPs of PEPit's published examples, and compares with PEPit and Clarabel if `$PYTHON` has them. `npm run
 * bench -- worst-case halpern online` selects examples by name, and `--certify` adds their certificates.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { FAMILIES } from '../../test/engines/pep/examples/index.ts';
import { geometricMean } from '../shared/geometricMean.ts';
import { inProcess } from '../shared/inProcess.ts';
import { table } from '../shared/table.ts';
import type { Job, Measured } from './timed.ts';

/** A large example, which runs in its own process. */
const LONG: Job = { name: 'unconstrained_convex_minimization/gradient_descent', steps: 100 };

/** The accuracy to which the examples must match their formulas. */
const ROUGH = 1e-6;
/** The two programs alternate, because single runs differ by a third. */
const TURNS = 3;

interface Theirs {
  readonly value: number | null;
  readonly milliseconds: number;
}

/** Returns undefined if PEPit is not installed. */
function pepit(names: readonly string[]): readonly Theirs[] | undefined {
  const script = fileURLToPath(new URL('pepit.py', import.meta.url));
  const env = { ...process.env, OMP_NUM_THREADS: '1', OPENBLAS_NUM_THREADS: '1', RAYON_NUM_THREADS: '1' };
  const { status, stdout } = spawnSync(process.env.PYTHON ?? 'python3', [script, ...names], { encoding: 'utf8', env });
  return status === 0 ? JSON.parse(stdout.trimEnd().split('\n').at(-1)!) : undefined;
}

/** Selects the fastest run of each example. */
function least<Timed extends { readonly milliseconds: number }>(turns: readonly (readonly Timed[])[]): Timed[] {
  return turns[0].map((_, i) =>
    turns.map((turn) => turn[i]).reduce((a, b) => (b.milliseconds < a.milliseconds ? b : a)),
  );
}

interface Compared {
  readonly name: string;
  /** At the usual accuracy, and at ROUGH. */
  readonly fine: Measured;
  readonly rough: Measured;
  readonly theirs?: Theirs;
  readonly isCertified?: boolean;
}

/** Shortens the family of an example to its first word. */
const shortName = (name: string): string => name.replace(/_[^/]*\//, '/');

function row({ name, fine, rough, theirs, isCertified }: Compared): string[] {
  const { steps, size, value, width, reading } = fine;
  const ratios = (time: number): string[] =>
    [fine, rough].map(({ milliseconds }) => (isAlike(name) ? (milliseconds / time).toFixed(2) : '-'));
  return [
    shortName(name),
    String(steps),
    size,
    value.toPrecision(7),
    Number.isFinite(width) ? width.toExponential(0) : 'open',
    ...[reading, fine.milliseconds, rough.milliseconds].map((time) => time.toFixed(1)),
    ...(theirs
      ? [theirs.value?.toPrecision(7) ?? 'failed', theirs.milliseconds.toFixed(0), ...ratios(theirs.milliseconds)]
      : []),
    ...(isCertified === undefined ? [] : [isCertified ? 'verified' : 'none']),
  ];
}

function isAlike(name: string): boolean {
  const [family, title] = name.split('/');
  return !FAMILIES[family][title].isLargerThere;
}

const seconds = (all: readonly { readonly milliseconds: number }[]): string =>
  (all.reduce((sum, { milliseconds }) => sum + milliseconds, 0) / 1000).toFixed(1);

/** Returns the ratios of our times to PEPit's, for the examples in which both solve the same SDP. */
function timeRatios(all: readonly Compared[]): string[] {
  const alike = all.filter(({ name }) => isAlike(name));
  const summary = (time: (compared: Compared) => number): string => {
    const ratios = alike.map((compared) => time(compared) / compared.theirs!.milliseconds);
    return `${geometricMean(ratios).toFixed(3)}, above 1 for ${ratios.filter((ratio) => ratio > 1).length}`;
  };
  const at = (which: 'fine' | 'rough'): string =>
    `${summary((compared) => compared[which].milliseconds)}; with the reading ${summary((compared) => compared[which].reading + compared[which].milliseconds)}.`;
  return [
    `Of them ${alike.length} are the same program in PEPit, which takes ${seconds(alike.map(({ theirs }) => theirs!))} s for these. Ours over theirs in the geometric mean:`,
    `to the usual 1e-8, ${at('fine')}`,
    `to ${ROUGH.toExponential(0)}, ${at('rough')}`,
  ];
}

const matchesAny = (words: readonly string[], name: string): boolean =>
  words.length === 0 || words.some((word) => name.includes(word));

const exampleNames = (words: readonly string[]): string[] =>
  Object.entries(FAMILIES)
    .flatMap(([family, all]) => Object.keys(all).map((name) => `${family}/${name}`))
    .filter((name) => matchesAny(words, name));

/** The examples in which PEPit solves the same SDP. */
export const comparableExamples = (): string[] => exampleNames([]).filter(isAlike);

/** Returns the total times of the examples in which both programs solve the same SDP, from one run of each. */
export const worstCaseTotals = (): Promise<string> =>
  inProcess('worstCase/timed.ts', (run: (job: string) => Measured[]) => {
    const names = comparableExamples();
    const theirs = pepit(names);
    if (!theirs) throw new Error('PEPit did not run. Set PYTHON to a Python that has PEPit, CVXPY and Clarabel.');
    const examples = run(JSON.stringify([names.map((name) => ({ name })), false])).map((measured, i) => {
      const ours = {
        ...measured,
        solving: measured.milliseconds,
        milliseconds: measured.reading + measured.milliseconds,
      };
      const isSolved = Number.isFinite(ours.value) && theirs[i].value !== null;
      return { ours, theirs: theirs[i], isSolved, ratio: ours.milliseconds / theirs[i].milliseconds };
    });
    const solved = examples.filter(({ isSolved }) => isSolved);
    const totals = {
      examples: String(examples.length),
      'solved by both': String(solved.length),
      'reading, s': seconds(solved.map(({ ours }) => ({ milliseconds: ours.reading }))),
      'solving, s': seconds(solved.map(({ ours }) => ({ milliseconds: ours.solving }))),
      'boundlab, s': seconds(solved.map((example) => example.ours)),
      'PEPit, s': seconds(solved.map((example) => example.theirs)),
      'time / PEPit, geometric mean': geometricMean(solved.map(({ ratio }) => ratio)).toFixed(2),
      'slower than PEPit': String(solved.filter(({ ratio }) => ratio > 1).length),
    };
    return table(Object.keys(totals), [Object.values(totals)]);
  });

export function worstCaseBench(filters: readonly string[]): Promise<string> {
  const words = filters.filter((word) => word !== '--certify');
  const certifies = words.length < filters.length;
  const names = exampleNames(words);
  if (names.length === 0)
    return Promise.resolve(`No example has ${words.join(' or ')} in its name: see test/engines/pep/examples.`);
  return inProcess<Measured[]>('worstCase/timed.ts', (run) => {
    const ours = (accuracy?: number, withProof = false): Measured[] =>
      run(JSON.stringify([names.map((name) => ({ name, accuracy })), withProof]));
    const turns = Array.from({ length: TURNS }, (_, turn) => ({
      fine: ours(undefined, certifies && turn === 0),
      rough: ours(ROUGH),
      theirs: pepit(names),
    }));
    const fine = least(turns.map((turn) => turn.fine));
    const rough = least(turns.map((turn) => turn.rough));
    const theirs = turns[0].theirs && least(turns.map((turn) => turn.theirs!));
    const all = names.map((name, i) => ({
      name,
      fine: fine[i],
      rough: rough[i],
      theirs: theirs?.[i],
      isCertified: turns[0].fine[i].isCertified,
    }));
    const [long] = matchesAny(words, LONG.name) ? run(JSON.stringify([[LONG], false])) : [];
    const head = ['example', 'N', 'vectors/conditions', 'value', 'bracket', 'reading ms', 'ms', 'to 1e-6'];
    return [
      `Processor time on all threads for posing and solving: each row once, one after the other in a new process; the least of ${TURNS} turns.`,
      'Reading a text is counted apart; Python has compiled its own before. Where a right side is measured, our value is in units of it.\n',
      table(
        [...head, ...(theirs ? ['PEPit', 'PEPit ms', 'ratio', 'to 1e-6'] : []), ...(certifies ? ['certificate'] : [])],
        all.map(row),
      ),
      `\n${names.length} rows take ${seconds(fine)} s.`,
      ...(theirs ? timeRatios(all) : ['$PYTHON does not have PEPit.']),
      ...(certifies ? [`${all.filter(({ isCertified }) => isCertified).length} have a certificate.`] : []),
      ...(long
        ? [
            `Gradient descent, ${long.steps} steps: ${seconds([long])} s, ${long.megabytes.toFixed(0)} MB, a bracket of ${long.width.toExponential(0)}.`,
          ]
        : []),
    ].join('\n');
  });
}
