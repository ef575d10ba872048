/** The stages of a check that do not depend on the seed: worst cases, certificates and proofs. */

import { firstAsymptoticIndex } from '../../model/definitions/theorem.js';
import type { Level } from '../../model/simulation/effort.js';
import type { TestRunner } from '../../model/simulation/testRunner.js';
import { type ExtremeEngine, testWorstCaseClaims } from './extremes.js';
import { type ProofEngine, type ProofFinder, type ProofStage, proofStage } from './proofStage.js';
import type { Verdict } from './verdict.js';
import { type ExactEngine, type WorstCaseStage, worstCaseStage } from './worstCaseStage.js';

/** The solvers for these stages, which the caller provides. A stage whose solver is missing does not apply. */
export interface DeterministicEngines {
  /** Computes exact worst cases. */
  readonly exact?: ExactEngine;
  /** Computes worst cases at the best value of a parameter, for claims about them. */
  readonly extremes?: ExtremeEngine;
  /** Checks proofs. */
  readonly prove?: ProofEngine;
  /** Searches for proofs. It is used for new theorems only. */
  readonly findProof?: ProofFinder;
}

/** Runs the deterministic stages, or takes their results from the verdict for another seed. */
export class DeterministicStages {
  private readonly reusable?: Verdict;

  /**
   * @param before - The verdict for another seed. It is not reused if a worst-case function may be needed, since a
   * verdict does not store that function.
   */
  constructor(
    private readonly runner: TestRunner,
    private readonly level: Level,
    private readonly engines: DeterministicEngines,
    before?: Verdict,
  ) {
    const hasFalseClaim = runner.underTest.theorem.claims.some(({ expected }) => expected === 'violated');
    const needsWitness =
      before?.stages.worstCase === 'violated' ||
      before?.stages.worstCase === 'inconclusive' ||
      before?.stages.search === 'inconclusive';
    this.reusable = hasFalseClaim || needsWitness ? undefined : before;
  }

  worstCases(): WorstCaseStage {
    if (!this.reusable)
      return worstCaseStage(this.runner, this.level, this.engines.exact, (claim) => this.hasCompleteProof(claim));
    const { stages, stageReasons, worstCases, certificates } = this.reusable;
    return {
      outcome: stages.worstCase,
      why: stageReasons.worstCase,
      refuted: new Map(),
      open: new Map(),
      suspicions: new Map(),
      worst: worstCases,
      certified: { outcome: stages.certificate, why: stageReasons.certificate ?? '', records: certificates },
    };
  }

  private hasCompleteProof(index: number): boolean {
    const { theorem } = this.runner.underTest;
    const claim = theorem.claims[index];
    return claim.proof !== undefined && this.engines.prove?.(theorem, claim).status === 'proved';
  }

  /** Tests the claims about `sup[...]`. In a verdict, they and their mutants come after the ordinary ones. */
  worstCaseClaims(): ReturnType<typeof testWorstCaseClaims> {
    const { underTest } = this.runner;
    if (!this.reusable) return testWorstCaseClaims(underTest, this.level, this.engines.extremes);
    const { claims, mutants, worstCaseClaims } = underTest.theorem;
    const count = worstCaseClaims.flatMap((extreme) => Object.keys(extreme.mutants)).length;
    return {
      claims: this.reusable.claims.slice(claims.length, firstAsymptoticIndex(underTest.theorem)),
      mutants: this.reusable.mutants.slice(mutants.length, mutants.length + count),
    };
  }

  /** @param isPromising - Whether the earlier stages suggest that a claim can be proved. */
  proofs(isPromising: (claim: number) => boolean): ProofStage {
    if (this.reusable) {
      const { stages, stageReasons, proofs } = this.reusable;
      return { outcome: stages.proof, why: stageReasons.proof, records: proofs };
    }
    const { underTest, effort } = this.runner;
    const { theorem } = underTest;
    return proofStage(theorem, this.engines.prove, (claim) =>
      effort.searchesProofs && isPromising(claim)
        ? this.engines.findProof?.(theorem, theorem.claims[claim])
        : undefined,
    );
  }
}
