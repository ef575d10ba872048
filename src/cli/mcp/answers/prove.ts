import { subjectOf } from '../../../api/handbook.js';
import { potentialText, proofLatex } from '../../../proofs/formatProof.js';
import { claimText } from '../../../simulation/describe.js';
import { subject } from '../../../simulation/experiment.js';
import type { Proof } from '../../../simulation/theorem.js';
import { claimNumber } from '../../../simulation/userTestCase.js';
import { proofOf } from '../../proving.js';
import type { Questions } from '../protocol.js';
import { named } from './named.js';

/** A proof for every k, with the argument for a paper, or why none was found. */
export async function prove(
  asked: Questions['prove'],
  report: (line: string) => void,
): Promise<Readonly<Record<string, unknown>>> {
  const { theorem, own } = await named(asked);
  const { id, leaf, joined } = subjectOf(theorem, own);
  const claim = claimNumber(subject(id, leaf, joined), asked.claim ?? 0);
  const outcome = proofOf(leaf, claim, report);
  const about = { id, claim: claimText(claim), status: outcome.status };
  if (outcome.status !== 'proved')
    return {
      ...about,
      why: outcome.why,
      hint: 'A proof that is not found says nothing about the claim: `check` does.',
    };
  const proofs: readonly Proof[] = [outcome.proof].flat();
  return {
    ...about,
    means: 'True for every k and any dimension, checked in exact arithmetic',
    region: outcome.region,
    neverIncreases: [...new Set(proofs.flatMap((proof) => potentialText(leaf, proof) || []))],
    latex: proofLatex(leaf, claim, proofs, outcome.region),
  };
}
