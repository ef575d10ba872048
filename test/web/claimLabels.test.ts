import { expect, it } from 'vitest';
import { library } from '../../src/api/handbook.ts';
import type { Verdict } from '../../src/engines/testing/verdict/verdict.ts';
import { breaksLabel, tightnessLabel } from '../../src/web/app/claimLabels.ts';
import { claimRecord } from '../../src/web/data/claimRecord.ts';
import { listed } from '../../src/web/data/listed.ts';

const ID = 'sgd/minibatch-variance';

function listedWith(id: string, ratios: number[]) {
  const claims = ratios.map((tightness, index) => ({ index, tightness, verdict: 'holds', expected: 'holds' }));
  const parts = { claims, proofs: [], worstCases: [], ablations: [], mutants: [], stages: {} };
  const verdict = { verdict: 'holds', expected: 'holds', ...parts } as unknown as Verdict;
  return listed(id, {
    version: '0',
    seed: 1,
    level: 'default',
    library,
    ids: [id],
    verdicts: new Map([[id, verdict]]),
  });
}

it('lists a formula with its own tightness, although another claim is tighter', () => {
  const [claim] = listedWith('adam/nonconvex-momentum', [0.125, 1]).claims;
  expect(tightnessLabel(claim, undefined)).toBe('within a factor 8');
});

it('gives a claim only its own ablations', () => {
  const labels = [0, 1].map((index) =>
    breaksLabel(claimRecord({ theorem: library.theorems[ID], library }, index, undefined)),
  );
  expect(labels).toEqual(['without uniform sampling', undefined]);
});
