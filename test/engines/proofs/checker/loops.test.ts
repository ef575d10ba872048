/** Tests loop invariants and discounted sums, on theorems that a careless version of these rules would accept. */

import { describe } from 'vitest';
import { edited, expectVerdicts, type Spec } from '../verdicts.ts';

const NO_SQUARES = 'not seen to be a sum of squares';
const NEGATIVE_NUMBER = 'a number remains that is not seen to be nonnegative';
const NOT_MODELED = 'proofs do not model';
const UNAVAILABLE = 'is not available here';

describe('a random walk in a loop', () => {
  const LOOP = 'M times: u ~ normal, y = y + u';
  const NEAR = '|y - x|^2 <= round*d';
  const walk: Spec = {
    assumes: ['unbiased', 'bounded-variance(sigma2)'],
    parameters: { M: '1..inf' },
    method: ['y = x', LOOP, 'x+ = y', 's0 = 0', 's+ = |y - x|^2'],
    claim: 'E[s] <= M*d',
    proof: { loop: { near: { invariant: NEAR } }, invariant: 's <= M*d', step: { invariant: '0', near: '1' } },
  };
  const changed = (edits: Record<string, string>): Spec => edited(walk, edits);
  const withProof = (changes: object): Spec => ({ ...walk, proof: { ...(walk.proof as object), ...changes } });
  expectVerdicts([
    ['has the variance M*d', 'proved', walk],
    ['has the variance of one round', NEGATIVE_NUMBER, changed({ 'M*d': 'd' })],
    ['has one round less', NEGATIVE_NUMBER, changed({ 'M*d': '(M - 1)*d' })],
    ['has one round more', NEGATIVE_NUMBER, changed({ 'M times': '(M + 1) times' })],
    ['has a constant invariant', 'step of the loop invariant', changed({ 'M*d': 'd', 'round*d': 'd' })],
    ['starts elsewhere', 'start of the loop invariant', changed({ 'y = x"': 'y = 2*x"' })],
    ['has one draw for all rounds', NO_SQUARES, changed({ [LOOP]: 'u ~ normal","M times: y = y + u' })],
    ['moves again after the loop', NO_SQUARES, changed({ 'x+ = y': 'y = 2*y - x","x+ = y' })],
    ['has a second loop', 'exactly one loop', changed({ 'x+ = y': `${LOOP}","x+ = y` })],
    ['has a random length', 'is random', changed({ 'M times': 'c ~ 1..2","c*M times' })],
    ['has a condition', 'a choice or a condition', changed({ 'x+ = y': 'any v: |v| <= 1","x+ = y + v' })],
    ['changes a number in the loop', 'only set local vectors', changed({ [LOOP]: `a = 1","${LOOP}*a, a = 2*a` })],
    ['has an invariant about the next iterate', 'not known in the loop', changed({ [NEAR]: '|x+ - x|^2 <= round*d' })],
    [
      'has an invariant about the next loop',
      'not known in the loop',
      changed({ [NEAR]: '|y_{k+1} - x|^2 <= round*d' }),
    ],
    ['has an invariant with a draw', 'only modeled in an iteration', changed({ [NEAR]: '|g(y) - x|^2 <= round*d' })],
    [
      'uses the invariant for its own step',
      UNAVAILABLE,
      withProof({ loop: { near: { invariant: NEAR, step: { 'near+': '1' } } } }),
    ],
    [
      'uses the invariant for its own start',
      UNAVAILABLE,
      withProof({ loop: { near: { invariant: NEAR, start: { near: '1' } } } }),
    ],
    [
      'uses the goal of the iteration',
      UNAVAILABLE,
      withProof({ loop: { near: { invariant: NEAR, step: { 'invariant+': '1' } } } }),
    ],
    ['uses the imaginary round', UNAVAILABLE, withProof({ step: { invariant: '0', 'near+': '1' } })],
    ['uses the invariant in the conclusion', UNAVAILABLE, withProof({ conclusion: { near: '1' } })],
    ['has a lemma of the same name', 'reserved name', withProof({ lemmas: { near: { invariant: '0 <= 1' } } })],
  ]);
});

describe('an expectation that is claimed to be at most 0', () => {
  const atMostZero = (lines: string[], quantity: string): Spec => ({
    parameters: { M: '1..inf' },
    method: ['y = x', ...lines, 'x+ = y', 's0 = 0', `s+ = ${quantity}`],
    claim: 'E[s] <= 0',
    proof: { loop: {}, invariant: 's <= 0', step: { invariant: '0' } },
  });
  expectVerdicts([
    ['the result times later noise', 'proved', atMostZero(['M times: y = y/2', 'u ~ normal'], '<y, u>')],
    ['the result times earlier noise', NO_SQUARES, atMostZero(['u ~ normal', 'M times: y = y + u'], '<y, u>')],
    ['the result times the last noise', NO_SQUARES, atMostZero(['M times: u ~ normal, y = y + u'], '<y, u>')],
    ['two results', NO_SQUARES, atMostZero(['z = x', 'M times: y = y/2, z = z/3'], '|y - z|^2')],
  ]);
});

describe('a discounted sum', () => {
  const SUM = '(sum_{i=1}^{M} a^(M - i)*t)';
  const bound = (claim: string, where = ['0 <= a < 1', '0 < t <= 1']): Spec => ({
    parameters: { M: '1..inf' },
    where,
    method: 'x+ = a*t*x',
    claim: `${claim} + |x|^2`,
  });
  const atMost = `${SUM} <= 1/(1 - a)`;
  expectVerdicts([
    ['is at most 1/(1 - a)', 'proved', bound(atMost)],
    ['is positive', 'proved', bound(`0 <= 1/${SUM}`)],
    ['is at most 1', NEGATIVE_NUMBER, bound(`${SUM} <= 1`)],
    ['has large terms', NEGATIVE_NUMBER, bound(atMost, ['0 <= a < 1', '0 < t <= 2'])],
    ['has a negative factor', NEGATIVE_NUMBER, bound(atMost, ['-1 < a < 1', '0 < t <= 1'])],
    ['has terms that grow', NEGATIVE_NUMBER, bound(atMost.replace('*t', '*(i*t)'))],
    ['has terms that may be 0', 'may be 0', bound(`0 <= 1/${SUM}`, ['0 <= a < 1', '0 <= t <= 1'])],
    ['has a first term that is 0', 'may be 0', bound(`0 <= 1/${SUM.replace('*t', '*((i - 1)/i)')}`)],
    ['may have no terms', 'may be 0', { ...bound(`0 <= 1/${SUM}`), parameters: { M: '0..inf' } }],
    ['has another exponent', NOT_MODELED, bound(atMost.replace('M - i', '1 - i'))],
    ['has a factor with the index', NOT_MODELED, bound(atMost.replace('a^', '(a*i)^'))],
    ['starts at 0', NOT_MODELED, bound(atMost.replace('i=1', 'i=0'))],
    ['equals one with other terms', NEGATIVE_NUMBER, bound(`${SUM} <= ${SUM.replace('*t', '*(t/i)')}`)],
    ['equals one with another factor', NEGATIVE_NUMBER, bound(`${SUM} <= ${SUM.replace('a^', '(a/2)^')}`)],
    ['equals a shorter one', NEGATIVE_NUMBER, bound(`${SUM} <= (sum_{i=1}^{1} a^(1 - i)*t)`)],
  ]);
});
