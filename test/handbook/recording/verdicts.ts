/** Reduces the result of `check` to the part that the recording keeps: outcomes and values, but no wording. */
import type { Verdict } from '../../../src/engines/testing/verdict.js';
import { toJson } from './store.js';

export function recordVerdict(result: Verdict) {
  return toJson({
    verdict: result.verdict,
    stages: result.stages,
    claims: result.claims.map(({ verdict }) => verdict),
    mutants: result.mutants.map(({ status }) => status),
    ablations: result.ablations.map(({ verdict }) => verdict),
    worstCases: result.worstCases.map(({ claim, horizon, symbols, value, bound }) => ({
      claim,
      horizon,
      symbols,
      value,
      bound,
    })),
    proofs: result.proofs.map(({ claim, region }) => ({ claim, region })),
  });
}
