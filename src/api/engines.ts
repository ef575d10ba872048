/** Connects the stages of `check` to the PEP solver and the prover. */
import { exactEvidence } from '../pep/evidence.js';
import { extremePoints } from '../pep/extremes.js';
import { checkClaim, proveClaim } from '../proofs/prove.js';
import type { DeterministicEngines } from '../testing/deterministicStages.js';
import type { ProofFinder } from '../testing/proofStage.js';

/**
 * The limits of the quick proof search within `check`. It stops at an estimated cost and not at a time, so that the
 * verdict is the same on every machine. The time limit is only a safeguard.
 */
const SHORT_SEARCH = { maxCost: 1, seconds: 60, simplify: false, partial: false };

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
