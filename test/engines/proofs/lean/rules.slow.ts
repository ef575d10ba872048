/** Tests that Lean accepts exported proofs that combine the checker's rules in other ways than the handbook. */
import { beforeAll, describe, expect, it } from 'vitest';
import { checkWithLean, compilePrelude, findLean } from '../../../../src/api/node/lean.ts';
import { leanFile, theoremText } from '../../../../src/engines/proofs/lean/file.ts';
import { proveClaim } from '../../../../src/engines/proofs/prove.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { theorem as define } from '../../../../src/model/reader/theorem.ts';
import { DEVELOPMENT_SET } from '../search/developmentSet.ts';
import { INDEPENDENT_SET } from '../search/independentSet.ts';
import { statementOf } from '../search/ordinaryTheorem.ts';

const TIMEOUT = 600_000;

const SWAP = {
  method: ['y0 = x0', 'x+ = y', 'y+ = x'],
  claim: '|x|^2 <= |x0|^2',
};
const SWAP_PROOF = {
  lemmas: { other: { invariant: '|y|^2 <= |x0|^2', step: { other: '0', invariant: '1' } } },
  invariant: SWAP.claim,
  step: { invariant: '0', other: '1' },
};

const EXAMPLES: Readonly<Record<string, Parameters<typeof define>[0]>> = {
  'invariants that use each other': { ...SWAP, proof: SWAP_PROOF },
  'such invariants with a history': {
    ...SWAP,
    proof: { ...SWAP_PROOF, from: 1, history: 1 },
  },
  'an invariant that uses an earlier one at k + 1': {
    method: ['y0 = x0', 'y+ = x', 'x+ = y+'],
    claim: SWAP.claim,
    proof: { ...SWAP_PROOF, step: { invariant: '0', 'other+': '1' } },
  },
  'a sequence with one limit': {
    method: ['any v: |v| <= 1', 'x+ = x + a_k*v'],
    where: ['a_k >= 0'],
    claim: '|x - x0| <= sum_{j<k} a_j',
    proof: {
      norms: true,
      invariant: '|x - x0| <= sum_{j<k} a_j',
      step: { 'triangle(1, x - x0, a_k, v_k)': '1', condition: 'a_k' },
    },
  },
  'a sequence of step sizes in a proof with squares': {
    assumes: ['smooth(L)'],
    method: 'x+ = x - eta_k*∇f(x)',
    where: ['0 < eta_k <= 1/L'],
    claim: 'f(x) + sum_{j<k} eta_j/2*|∇f(x_j)|^2 <= f(x0)',
    proof: { invariant: 'f(x) + sum_{j<k} eta_j/2*|∇f(x_j)|^2 <= f(x0)', step: { 'descent(x, x+)': '1' } },
  },
  'a nonexpansive step with squared norms': {
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    where: ['0 < eta <= 2/L'],
    claim: '|x - x*|^2 <= D^2',
    proof: { invariant: '|x - x*|^2 <= D^2', step: { 'nonexpansive-step(x, x*, eta)': '1' } },
  },
  'the smoothness of a drawn component': {
    assumes: ['finite-sum(n)', 'smooth(L)@each'],
    method: ['c ~ 1..n', 'x+ = x0 if c = 1 else x0 + (∇f_c(x) - ∇f_c(x0))/L'],
    claim: 'E[|x - x0|] <= 0',
    proof: {
      norms: true,
      invariant: '|x - x0| <= 0',
      step: {
        invariant: '1 - 1/n',
        'triangle(1/L, ∇f_{c_k}(x) - ∇f_{c_k}(x0)) when c_k != 1': '1',
        'smooth@drawn(c_k, x, x0) when c_k != 1': '1/L',
      },
    },
  },
  'an event that depends only on k': {
    method: ['any v: |v|^2 <= 1', 'x+ = v'],
    claim: '|x|^2 <= 1 + |x0|^2',
    proof: { invariant: '|x|^2 <= 1 + |x0|^2', step: { invariant: '0', 'condition when k >= 0': '1' } },
  },
  'a choice next to unbiased noise': {
    assumes: ['unbiased', 'bounded-variance(sigma2)'],
    method: ['y0 = x0', 'any v: |v|^2 <= 1', 'y+ = y + v', 'x+ = x + g(y) - ∇f(y)'],
    claim: 'E[|x - x0|^2] <= k*sigma2',
    proof: { invariant: '|x - x0|^2 <= k*sigma2', step: { 'bounded-variance': '1' } },
  },
};

describe.skipIf('why' in findLean())('Lean', { timeout: TIMEOUT }, () => {
  beforeAll(() => expect(compilePrelude()).toHaveProperty('folder'), TIMEOUT);

  it.each(Object.entries(EXAMPLES))('accepts %s', (name, definition) => {
    const theorem = define(definition);
    const text = theoremText(name, theorem, 0, theorem.claims[0].proof!);
    expect(checkWithLean(leanFile(text))).toMatchObject({ status: 'checked' });
  });

  it.each(['nesterov-nonconvex', 'heavy-ball-nonconvex', 'biased-pl', 'delay-polynomial'])(
    'accepts the proof that the search finds for %s',
    (name) => {
      const theorem = theoremFromJson(statementOf({ ...DEVELOPMENT_SET, ...INDEPENDENT_SET }[name]));
      const { proof } = proveClaim(theorem, theorem.claims[0], {});
      expect(checkWithLean(leanFile(theoremText(name, theorem, 0, proof!)))).toMatchObject({ status: 'checked' });
    },
  );
});
