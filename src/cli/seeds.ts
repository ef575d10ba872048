import { verdictStatus } from '../api/format/explain.js';
import { formatError } from '../common/errors.js';
import type { Verdict } from '../testing/verdict.js';
import type { Judging } from './checkRunner.js';
import type { OpenedLibrary } from './loadTheoremFiles.js';
import { type Results, unfinished } from './results.js';
import type { WorkerFault } from './serializeError.js';
import { stderr, stdout } from './streams.js';
import { bold, columns } from './table.js';
import { workThrough } from './taskRunner.js';
import type { Piece } from './tasks.js';
import { EXIT } from './usage.js';
import type { TaskOutcome } from './worker.js';

const KINDS = ['not as expected', 'inconclusive', 'mutant survived', 'not judged'] as const;

/** One thing that a seed showed and no seed should. */
export interface SeedFinding {
  readonly kind: (typeof KINDS)[number];
  readonly id: string;
  readonly seed: number;
  readonly what: string;
}

/** Pieces with a seed each: on how many, and where they begin. */
export interface Seeds {
  readonly first: number;
  readonly count: number;
  /** Nobody chose the first. */
  readonly drawn: boolean;
}

/**
 * Judges theorems on many seeds, and counts what is not as expected. What was found before a signal is told.
 *
 * @param pieces  theorems with a seed each
 */
export async function judgeSeeds(
  pieces: readonly Piece[],
  seeds: Seeds,
  { files, calls }: OpenedLibrary,
  { workers, quiet = false, ...options }: Judging,
  results: Results<Verdict> | undefined,
): Promise<number> {
  const findings = new Findings(seeds, calls);
  // Exact worst cases and proofs are the same on every seed: the first one judges them for the others.
  const first = new Map<string, Verdict>();
  const take = (piece: Piece, outcome: TaskOutcome<Verdict>): string => {
    if ('value' in outcome && !first.has(piece.id)) first.set(piece.id, outcome.value);
    return findings.take(piece, outcome);
  };
  const waiting = unfinished(pieces, results, (piece, value) => take(piece, { value }));
  const { signal, failure } = await workThrough({
    pieces: waiting,
    total: waiting.length,
    workers,
    quiet,
    do: (pool, { id, seed }) => pool.check({ id, files, options: { ...options, seed, before: first.get(id) } }),
    take: (piece, outcome) => `${piece.id}, seed ${piece.seed}: ${take(piece, outcome)}`,
    keep: (piece, verdict) => results?.keep(piece, verdict),
  });
  stdout().write(`${findings.report()}\n`);
  if (failure) stderr().write(`${formatError(failure)}\n`);
  return signal ? EXIT[signal] : failure ? EXIT.usage : findings.status();
}

/** What many seeds showed, without the verdicts: there may be millions. */
export class Findings {
  private readonly all: SeedFinding[] = [];
  private judged = 0;

  constructor(
    private readonly seeds: Seeds,
    /** What the command line calls theorems, where it is not their id. */
    private readonly calls: ReadonlyMap<string, string> = new Map(),
  ) {}

  /** Returns the worst of it in words. */
  take({ id, seed = 0 }: Piece, outcome: TaskOutcome<Verdict>): string {
    const found = findingsOf(id, seed, outcome);
    this.judged++;
    this.all.push(...found);
    return found[0]?.kind ?? 'as expected';
  }

  /** A table of what was found, each with the line that repeats it, and the counts. */
  report(): string {
    const { first, count, drawn } = this.seeds;
    const found = this.all.sort((a, b) => a.seed - b.seed || Number(a.id > b.id) - Number(a.id < b.id));
    const rows = found.map(({ kind, id, seed, what }) => [
      kind,
      what,
      `boundlab check ${this.calls.get(id) ?? id} --seed ${seed}`,
    ]);
    const counts = KINDS.map((kind) => `${found.filter((one) => one.kind === kind).length} ${kind}`);
    const seeds = `${count}${drawn ? ' random' : ''} seed${count === 1 ? '' : 's'} starting at ${first}`;
    const once =
      count > 1
        ? '\nWorst cases and proofs do not depend on the seed, so the first result for each theorem is reused.'
        : '';
    return [
      ...(rows.length > 0 ? [columns(['result', 'detail', 'reproduce with'], rows, ['left', 'left', 'left'])] : []),
      bold(`${seeds}, ${this.judged} verdicts: ${counts.join(', ')}`) + once,
    ].join('\n\n');
  }

  status(): number {
    const kinds = this.all.map(({ kind }) => kind);
    if (kinds.includes('not judged')) return EXIT.usage;
    if (kinds.some((kind) => kind !== 'inconclusive')) return EXIT.wrong;
    return kinds.length > 0 ? EXIT.inconclusive : EXIT.asExpected;
  }
}

/** What a verdict, or the lack of one, has to say beyond "as expected". */
export function findingsOf(id: string, seed: number, outcome: TaskOutcome<Verdict>): SeedFinding[] {
  const finding = (kind: SeedFinding['kind'], what: string): SeedFinding => ({ kind, id, seed, what });
  if ('fault' in outcome) return [finding('not judged', faultLine(outcome.fault))];
  const { claims, mutants, ablations, stages, stageReasons } = outcome.value;
  const found = [
    ...claims
      .filter(({ verdict, expected }) => verdict !== expected)
      .map(({ index, verdict, reason }) =>
        finding(
          verdict === 'inconclusive' ? 'inconclusive' : 'not as expected',
          `claim ${index}: ${reason ?? verdict}`,
        ),
      ),
    ...mutants
      .filter(({ status }) => status === 'survived')
      .map(({ claim, detail }) => finding('mutant survived', `${claim}: ${detail}`)),
    ...ablations
      .filter(({ verdict }) => verdict !== 'violated')
      .map(({ removedAssumption, detail }) => finding('mutant survived', `without ${removedAssumption}: ${detail}`)),
  ];
  if (found.length > 0 || verdictStatus(outcome.value) === 'as expected') return found;
  const stage = Object.entries(stages).find(([, state]) => state === 'violated' || state === 'inconclusive')!;
  const reason = stageReasons[stage[0] as keyof typeof stageReasons] ?? stage[1];
  return [finding(stage[1] === 'violated' ? 'not as expected' : 'inconclusive', `${stage[0]}: ${reason}`)];
}

function faultLine({ message }: WorkerFault): string {
  return message.split('\n')[0];
}
