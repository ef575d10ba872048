import type { Level } from '../simulation/effort.js';
import type { TestRunner } from '../simulation/testRunner.js';
import { type ExtremeEngine, judgeExtremes } from './extremes.js';
import { type ProofEngine, proofStage } from './proofStage.js';
import type { Verdict } from './verdict.js';
import { type ExactEngine, type WorstCaseStage, worstCaseStage } from './worstCaseStage.js';

/** What judges without drawing anything. Rungs whose engine is missing do not apply. */
export interface SeedlessEngines {
  /** Computes exact worst cases. */
  readonly exact?: ExactEngine;
  /** Computes worst cases at the best value of a parameter, for claims about them. */
  readonly extremes?: ExtremeEngine;
  /** Checks proofs. */
  readonly prove?: ProofEngine;
}

/** Verdicts that no seed enters: exact worst cases with their certificates, claims about them, and proofs. */
export interface Seedless {
  readonly exact: WorstCaseStage;
  readonly extreme: ReturnType<typeof judgeExtremes>;
  readonly proved: ReturnType<typeof proofStage>;
}

/**
 * Judges what no seed enters, or takes it from a verdict on the same theorem at the same level.
 *
 * @param before  on another seed; one in which a worst case speaks against a claim is not enough, as the function is not in it
 */
export function judgeSeedless(runner: TestRunner, level: Level, engines: SeedlessEngines, before?: Verdict): Seedless {
  const { theorem } = runner.subject;
  const speaksAgainst =
    theorem.claims.some(({ expected }) => expected === 'violated') ||
    before?.stages.worstCase === 'violated' ||
    before?.stages.worstCase === 'inconclusive';
  if (before && !speaksAgainst) return takenFrom(before, theorem.claims.length, theorem.mutants.length);
  return {
    exact: worstCaseStage(runner, level, engines.exact),
    extreme: judgeExtremes(runner.subject, level, engines.extremes),
    proved: proofStage(theorem, engines.prove),
  };
}

/** Claims about worst cases, and their wrong variants, stand behind the others. */
function takenFrom({ stages, stageReasons, ...before }: Verdict, claims: number, mutants: number): Seedless {
  return {
    exact: {
      outcome: stages.worstCase,
      why: stageReasons.worstCase,
      refuted: new Map(),
      open: new Map(),
      worst: before.worstCases,
      certified: { outcome: stages.certificate, why: stageReasons.certificate ?? '', records: before.certificates },
    },
    extreme: { claims: before.claims.slice(claims), mutants: before.mutants.slice(mutants) },
    proved: { outcome: stages.proof, why: stageReasons.proof, records: before.proofs },
  };
}
