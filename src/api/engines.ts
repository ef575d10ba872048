/** Connects the stages of `check` to the PEP solver and the prover. */
import { WORK_PER_SECOND } from '../common/work.js';
import { exactEvidence } from '../engines/pep/evidence.js';
import { extremePoints } from '../engines/pep/extremes.js';
import { checkClaim, proveClaim } from '../engines/proofs/prove.js';
import type { DeterministicEngines } from '../engines/testing/deterministicStages.js';
import type { ProofFinder } from '../engines/testing/proofStage.js';

/** The limits of the short proof search within `check`. */
const SHORT_SEARCH = { work: WORK_PER_SECOND, simplify: false, partial: false };

const findProof: ProofFinder = (theorem, claim) => {
  const { status, region } = proveClaim(theorem, claim, SHORT_SEARCH);
  return status === 'proved' ? region : undefined;
};

export const engines: DeterministicEngines = {
  exact: exactEvidence,
  extremes: extremePoints,
  prove: checkClaim,
  findProof,
};
