/**
 * The summary of `check --seeds`: the unexpected results of theorems that were checked with many seeds. A check must
 * also refute deliberately wrong variants of a theorem: its mutants, which change a claim, and its ablations, which
 * remove an assumption. A variant that is not refuted has survived.
 */

import type { Verdict } from '../engines/testing/verdict/verdict.ts';
import { type Standing, verdictStatus } from './verdictStatus.ts';

const KINDS = ['not as expected', 'inconclusive', 'mutant survived', 'not checked'] as const;

/** An unexpected result of one theorem with one seed. */
export interface SeedProblem {
  readonly kind: (typeof KINDS)[number];
  readonly id: string;
  readonly seed: number;
  readonly detail: string;
}

/** Consecutive seeds. */
export interface SeedRange {
  readonly first: number;
  readonly count: number;
  /** Whether the first seed was chosen at random. */
  readonly isRandom: boolean;
}

export interface SeedSummary {
  readonly seeds: SeedRange;
  /** The number of finished checks. */
  readonly verdicts: number;
  /** Sorted by seed, then by id. */
  readonly problems: readonly SeedProblem[];
  readonly counts: readonly { readonly kind: SeedProblem['kind']; readonly count: number }[];
  /** The worst result. It is 'error' if a theorem could not be checked. */
  readonly status: Standing | 'error';
}

/**
 * Summarizes checks with many seeds. It takes their problems and not their verdicts, of which there may be millions.
 *
 * @param verdicts - The number of finished checks.
 * @param problems - The results of {@link seedProblems} for these checks, in any order.
 * @example
 * const problems = [1, 2].flatMap((seed) => seedProblems(id, seed, check(id, { seed })));
 * summarizeSeeds({ first: 1, count: 2, isRandom: false }, 2, problems).status; // 'as expected'
 */
export function summarizeSeeds(seeds: SeedRange, verdicts: number, problems: readonly SeedProblem[]): SeedSummary {
  return {
    seeds,
    verdicts,
    problems: problems.toSorted((a, b) => a.seed - b.seed || Number(a.id > b.id) - Number(a.id < b.id)),
    counts: KINDS.map((kind) => ({ kind, count: problems.filter((problem) => problem.kind === kind).length })),
    status: worstStatus(problems),
  };
}

function worstStatus(problems: readonly SeedProblem[]): SeedSummary['status'] {
  if (problems.some(({ kind }) => kind === 'not checked')) return 'error';
  if (problems.some(({ kind }) => kind !== 'inconclusive')) return 'wrong';
  return problems.length > 0 ? 'inconclusive' : 'as expected';
}

/** Lists the unexpected results of one check, given its verdict or the message of the error that stopped it. */
export function seedProblems(id: string, seed: number, outcome: Verdict | { readonly error: string }): SeedProblem[] {
  const problem = (kind: SeedProblem['kind'], detail: string): SeedProblem => ({ kind, id, seed, detail });
  if ('error' in outcome) return [problem('not checked', outcome.error.split('\n')[0])];
  const { claims, mutants, ablations, stages, stageReasons } = outcome;
  const problems = [
    ...claims
      .filter(({ verdict, expected }) => verdict !== expected)
      .map(({ index, verdict, reason }) =>
        problem(
          verdict === 'inconclusive' ? 'inconclusive' : 'not as expected',
          `claim ${index}: ${reason ?? verdict}`,
        ),
      ),
    ...mutants
      .filter(({ status }) => status === 'survived')
      .map(({ claim, detail }) => problem('mutant survived', `${claim}: ${detail}`)),
    ...ablations
      .filter(({ verdict }) => verdict !== 'violated')
      .map(({ removedAssumption, detail }) => problem('mutant survived', `without ${removedAssumption}: ${detail}`)),
  ];
  if (problems.length > 0 || verdictStatus(outcome) === 'as expected') return problems;
  const stage = Object.entries(stages).find(([, state]) => state === 'violated' || state === 'inconclusive')!;
  const reason = stageReasons[stage[0] as keyof typeof stageReasons] ?? stage[1];
  return [problem(stage[1] === 'violated' ? 'not as expected' : 'inconclusive', `${stage[0]}: ${reason}`)];
}
