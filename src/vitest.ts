import { expect, vi } from 'vitest';
import { explainVerdict, verdictStatus } from './api/format/explain.js';
import { formatRatio } from './api/format/layout.js';
import { check, type UserDefinitions } from './api/handbook.js';
import type { OptimizerSource } from './diagnostics/optimizers/program.js';
import type { Theorem } from './simulation/theorem.js';
import type { CheckOptions } from './testing/check.js';
import type { Verdict } from './testing/verdict.js';

/** Options of a check, and scenarios or assumptions of one's own. */
export type TheoremOptions = CheckOptions & UserDefinitions;

/** What the check of a theorem can be expected to show. Theorems are given as such, or by their ids in the handbook. */
export interface TheoremMatchers {
  /** No claim is violated or inconclusive, every declared mutant is killed, and every given proof checks. */
  toHold(options?: TheoremOptions): Promise<void>;
  /** Some claim is refuted. */
  toBeViolated(options?: TheoremOptions): Promise<void>;
  /** Nothing is refuted, and the largest measured/bound found is at least `ratio`. */
  toBeTight(ratio: number, options?: TheoremOptions): Promise<void>;
  /** Nothing is refuted, and the bound is attained up to rounding. */
  toBeExact(options?: TheoremOptions): Promise<void>;
}

/** What the steps of an optimizer can be expected to be. It is given as an expression in Python, or the command of a program. */
export interface OptimizerMatchers {
  /**
   * It makes the steps of an optimizer that boundlab knows, and does nothing that no optimizer should.
   *
   * await expect('torch.optim.Adam(params, lr=lr)').toMatchOptimizer('adam')
   * await expect({ program: './my-adam' }).toMatchOptimizer('adam', { settings: { lr: 0.001 } })
   */
  toMatchOptimizer(optimizer: string, options?: OptimizerOptions): Promise<void>;
}

export interface OptimizerOptions {
  /** Numbers for the names in the expression; what a program has in it. */
  readonly settings?: Readonly<Record<string, number>>;
  /** The scheduler whose rates a training step should have: 'torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, T)'. */
  readonly schedule?: string;
  /** The Python that has the library; BOUNDLAB_PYTHON or python3 unless said otherwise. */
  readonly python?: string;
}

declare module 'vitest' {
  // biome-ignore lint: name and default of the parameter must be those of vitest's own interface
  interface Matchers<T = any> extends TheoremMatchers, OptimizerMatchers {}
}

/** A bound is exact where it is attained to a part in a million, by a run or by the exact worst case. */
const ATTAINED = 1 - 1e-6;

/** A check takes a few seconds, more than vitest allows a test by itself. */
const SECONDS = 60;
vi.setConfig({ testTimeout: SECONDS * 1000 });

interface Result {
  readonly pass: boolean;
  readonly message: () => string;
}

function judged(theorem: string | Theorem, options: TheoremOptions = {}): Verdict {
  return check(theorem, { now: () => performance.now(), ...options });
}

/** `wanted` with the reason why not, or why so under `.not`. */
function result(pass: boolean, verdict: Verdict, wanted: string, told: string): Result {
  return { pass, message: () => `expected ${verdict.id} ${pass ? 'not ' : ''}${wanted}\n\n${told}` };
}

/** Largest ratio of the inequalities; an equality that holds is attained. */
function largest({ claims, tightness, worstCases }: Verdict): number {
  const exact = worstCases
    .filter(({ relaxationReason }) => relaxationReason === undefined)
    .map(({ boundOverWorst }) => 1 / boundOverWorst);
  return Math.max(tightness?.ratio ?? 0, ...claims.map((claim) => claim.tightness ?? 0), ...exact);
}

function tight(verdict: Verdict, ratio: number, wanted: string): Result {
  const found = largest(verdict);
  const told = verdict.tightness
    ? `largest measured/bound ${formatRatio(found)}, on ${verdict.tightness.scenario}`
    : 'no ratio was measured';
  const sound = verdict.verdict !== 'violated';
  return result(sound && found >= ratio, verdict, wanted, sound ? told : explainVerdict(verdict));
}

expect.extend({
  async toHold(theorem: string | Theorem, options?: TheoremOptions): Promise<Result> {
    const verdict = judged(theorem, options);
    const holds = verdict.verdict === 'holds' && verdictStatus(verdict) === 'as expected';
    return result(holds, verdict, 'to hold', explainVerdict(verdict));
  },
  async toBeViolated(theorem: string | Theorem, options?: TheoremOptions): Promise<Result> {
    const verdict = judged(theorem, options);
    return result(verdict.verdict === 'violated', verdict, 'to be violated', explainVerdict(verdict));
  },
  async toBeTight(theorem: string | Theorem, ratio: number, options?: TheoremOptions): Promise<Result> {
    return tight(judged(theorem, options), ratio, `to be tight to ${ratio}`);
  },
  async toBeExact(theorem: string | Theorem, options?: TheoremOptions): Promise<Result> {
    return tight(judged(theorem, options), ATTAINED, 'to be exact');
  },
  async toMatchOptimizer(optimizer: OptimizerSource, as: string, options: OptimizerOptions = {}): Promise<Result> {
    const [{ askOptimizer }, { optimizerPage }] = await Promise.all([
      import('./diagnostics/optimizers/ask.js'),
      import('./diagnostics/optimizers/page.js'),
    ]);
    const { verdict } = await askOptimizer(optimizer, { as, ...options, seconds: SECONDS });
    const pass = verdict.verdict === 'same' && verdict.complaints.length === 0;
    return { pass, message: () => `expected steps ${pass ? 'other than ' : ''}of ${as}\n\n${optimizerPage(verdict)}` };
  },
});
