import type { Claim } from '../core/theorem.js';
import type { Exploration } from '../judge/explore.js';
import { claimText } from '../trial/describe.js';
import { refutationLines } from '../views/explain.js';
import { faultText, type WorkerFault } from './fault.js';
import { type OpenedLibrary, open, selectOne } from './open.js';
import type { Shard } from './options.js';
import { ownPart, type Piece, piecesOf, ROUND, type WorkPlan } from './pieces.js';
import { Results, sourceOf, unfinished } from './results.js';
import type { Telling } from './said.js';
import { stderr, stdout } from './streams.js';
import { shortNumber } from './table.js';
import { EXIT, UsageError } from './usage.js';
import { workThrough } from './working.js';

export interface SearchPlanOptions {
  readonly seed: number;
  /** Evaluations in all. */
  readonly runs?: number;
}

interface Options extends SearchPlanOptions, Telling {
  readonly budget?: number;
  readonly workers: number;
  readonly shard?: Shard;
  readonly out?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** Evaluations of a search without a budget. */
const EVALUATIONS = 4000;

/** What is to be searched, in independent rounds. */
export async function planSearch(
  [argument, ...files]: string[],
  { seed, runs = EVALUATIONS, said }: SearchPlanOptions & Telling,
): Promise<{ opened: OpenedLibrary; conditions: WorkPlan }> {
  const opened = await open([argument, ...files], said);
  const { id } = selectOne(opened, argument);
  return { opened, conditions: { work: 'search', seed, level: 'quick', runs, theorems: [id] } };
}

/**
 * Searches in independent rounds on all workers: a given number of evaluations, or as many rounds as fit a budget of time;
 * a shard takes its part of them.
 * Rounds are numbered, and the best of equals is the first: the workers don't show in the result.
 */
export async function search(args: string[], options: Options): Promise<number> {
  const { budget, seed, workers, shard, out, json, quiet = false } = options;
  const { opened, conditions } = await planSearch(args, options);
  const { runs = 0, theorems } = conditions;
  const [id] = theorems;
  const own = ownPart(piecesOf(conditions), shard);
  if (budget === undefined && own.length === 0)
    throw new UsageError({
      where: '--shard',
      expected: `at most ${Math.ceil(runs / ROUND)} parts, the rounds of ${runs} evaluations`,
      received: `part ${shard?.index} of ${shard?.count}`,
      advice: 'Ask for more --runs, or a --budget.',
    });
  const results = out ? Results.open<Exploration>(out, conditions, sourceOf(opened.files)) : undefined;
  const found: Exploration[] = [];
  const waiting = unfinished(own, results, (_, before) => found.push(before));
  let fault: WorkerFault | undefined;
  const deadline = performance.now() + 1000 * (budget ?? Number.POSITIVE_INFINITY);
  const isOver = (): boolean => fault !== undefined || performance.now() >= deadline;
  const { signal, failure } = await workThrough<Piece, Exploration>({
    pieces: until(budget === undefined ? waiting : rounds(id, shard), isOver),
    total: budget === undefined ? waiting.length : 0,
    workers,
    quiet,
    do(pool, { round = 0 }) {
      const evaluations = budget === undefined ? Math.min(ROUND, runs - round * ROUND) : ROUND;
      return pool.search({ id, files: opened.files, options: { seed, round, evaluations } });
    },
    take(_, outcome) {
      if ('fault' in outcome) fault = outcome.fault;
      else found.push(outcome.value);
      return `largest ratio ${shortNumber(best(found)?.best?.ratio ?? null)}`;
    },
    keep: (piece, exploration) => results?.keep(piece, exploration),
  });
  if (fault ?? failure) {
    stderr().write(`${fault ? faultText(id, fault) : failure?.message}\n`);
    return EXIT.usage;
  }
  const status = searchReport(found, { seed, json, claims: opened.library.theorems[id].claims });
  return signal ? EXIT[signal] : status;
}

function* until<P>(pieces: Iterable<P>, isOver: () => boolean): Generator<P> {
  for (const piece of pieces) {
    if (isOver()) return;
    yield piece;
  }
}

/** The rounds of a shard, without end. */
function* rounds(id: string, { index, count }: Shard = { index: 1, count: 1 }): Generator<Piece> {
  for (let round = index - 1; ; round += count) yield { id, round };
}

interface About {
  readonly seed: number;
  readonly json?: boolean;
  /** Of the theorem, where it is known. */
  readonly claims?: readonly Claim[];
}

/** Prints the largest ratio that rounds found; returns the exit status. */
export function searchReport(found: readonly Exploration[], { seed, json, claims = [] }: About): number {
  const largest = best(found);
  const evaluations = found.reduce((sum, { evaluations: spent }) => sum + spent, 0);
  const output: SearchOutput = { ...largest, evaluations, rounds: found.length, seed };
  if (json) stdout().write(`${JSON.stringify(output)}\n`);
  else stdout().write(`${text(claims.map(claimText), largest, evaluations)}\n`);
  return { violated: EXIT.wrong, inconclusive: EXIT.inconclusive, holds: EXIT.asExpected }[largest?.verdict ?? 'holds'];
}

/** The largest ratio of all rounds, with the round that found it. */
export interface SearchOutput extends Partial<Exploration> {
  readonly evaluations: number;
  readonly rounds: number;
  readonly seed: number;
}

/** A violation before any ratio; then the largest ratio; of equals the first round. */
function best(found: readonly Exploration[]): Exploration | undefined {
  const score = ({ verdict, best: record }: Exploration): number =>
    (verdict === 'violated' ? 1e300 : 0) + (record?.ratio ?? -1);
  return [...found].sort((a, b) => score(b) - score(a) || a.round - b.round)[0];
}

function text(claims: readonly string[], largest: Exploration | undefined, evaluations: number): string {
  if (!largest?.best) return `${largest?.id}: no trial could be evaluated without sampling`;
  const { id, best: record, verdict, counterexample, reason } = largest;
  const row = Object.entries(record.at).map(([symbol, value]) => `${symbol} = ${value}`);
  const where = [
    record.scenario,
    ...Object.entries(record.params).map(([name, value]) => `${name} = ${value}`),
    ...row,
  ];
  return [
    `${id}: ${evaluations} evaluations, largest measured/bound ${record.ratio}`,
    `  claim ${record.claim}${claims.length > 0 ? `: ${claims[record.claim]}` : ''}`,
    `  on ${where.join(', ')}: ${JSON.stringify(record.instance)}`,
    ...(verdict === 'violated' && counterexample ? ['violated:', ...refutationLines(counterexample)] : []),
    ...(verdict === 'inconclusive' ? [`inconclusive: ${reason}`] : []),
  ].join('\n');
}
