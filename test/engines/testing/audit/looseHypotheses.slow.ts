/** Tests that a hypothesis without a name supports a pass only if some problem satisfies it tightly. */

import { describe, expect, it } from 'vitest';
import { resolveTheorem } from '../../../../src/api/handbook.ts';
import { check } from '../../../../src/engines/check/check.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';

function verdictOf(json: TheoremJson) {
  const theorem = theoremFromJson({ where: ['eta > 0'], testRanges: { T: '1..1' }, ...json });
  const { id, library } = resolveTheorem(theorem, {}, []);
  return check(id, theorem, library, { isNew: true, quick: true, skip: ['worstCase', 'proof', 'search'] });
}

const SGD = 'x+ = x - eta*g(x)';
const SIGN = 'x+ = x - eta*sign(∇f(x))';
const NOISE = '(x_0 - x_1)/eta - ∇f(x_0)';
const BREGMAN = 'f(y) - f(x) - <∇f(x), y - x>';
const WEIGHTED = '1/2*sum_{i=1}^d L_i*(y_i - x_i)^2';

/** Each claim is false, but holds for all problems from whose properties the hypothesis follows. */
it.each([
  {
    method: SGD,
    assumes: ['smooth(L)', 'unbiased', 'E[|g(x) - ∇f(x)|_1^2] <= s^2'],
    claim: `E[|${NOISE}|_1^4] <= 2*s^4`,
    nearest: 'bounded-variance(sigma2)',
  },
  {
    method: 'x+ = x - eta*∇f(x)',
    assumes: ['finite-sum(n)', 'smooth(L)@each', 'mean_i |∇f_i(x) - ∇f(x)| <= s'],
    claim: 'mean_i |∇f_i(x) - ∇f(x)|^2 <= s^2',
    nearest: 'dissimilarity(zeta2)',
  },
])('names $nearest instead of passing on a smaller class', ({ nearest, ...json }) => {
  const { verdict, stageReasons } = verdictOf(json);
  expect(verdict).toBe('inconclusive');
  expect(stageReasons.randomTests).toContain('tightly');
  expect(stageReasons.randomTests).toContain(`The nearest built-in assumption is ${nearest}`);
});

/**
 * Each false claim holds if the constants come from the Euclidean norm, from the variance, or from equal coordinates.
 */
describe.each([
  {
    hypothesis: 'E[|g(x) - ∇f(x)|] <= s',
    method: SGD,
    holds: `E[|${NOISE}|] <= 1.2*s`,
    fails: `E[|${NOISE}|^2] <= 1.2*s^2`,
  },
  {
    hypothesis: 'E[|g(x) - ∇f(x)|^1.5] <= s^1.5 + r^1.5*|∇f(x)|^1.5',
    method: SGD,
    holds: `E[|${NOISE}|] <= 1.2*(s + r*|∇f(x_0)|)`,
    fails: `E[|${NOISE}|] <= 1.2*s + r*|∇f(x_0)|/2`,
  },
  {
    hypothesis: 'E[(g_k[i] - ∇f(x_k)[i])^2] <= s_i^2, i = 1..d',
    method: 'x_{k+1} = x_k - eta*g_k',
    holds: `E[|${NOISE}|_1] <= 1.2*|s|_1`,
    fails: `E[|${NOISE}|^2] <= 1.2*|s|_1^2/d`,
  },
  {
    hypothesis: `${BREGMAN} <= L/2*|y - x|_inf^2`,
    method: SIGN,
    holds: 'f(x+) <= f(x) - eta*|∇f(x)|_1 + L*eta^2/2',
    fails: '<∇f(x+) - ∇f(x), ∇f(x+) - ∇f(x)> <= (L/d)^2*|x+ - x|^2',
  },
  {
    hypothesis: `|${BREGMAN}| <= ${WEIGHTED}`,
    method: SIGN,
    holds: 'f(x+) <= f(x) - eta*|∇f(x)|_1 + eta^2/2*sum_{i=1}^d L_i',
    fails: '|∇f(x+) - ∇f(x)| <= |L|_1/d*|x+ - x|',
  },
  {
    hypothesis: `${BREGMAN} <= ${WEIGHTED}`,
    method: SIGN,
    holds: 'f(x+) <= f(x) - eta*|∇f(x)|_1 + eta^2/2*|L|_1',
    fails: 'f(x+) >= f(x) - eta*|∇f(x)|_1 - eta^2/2*|L|_1',
  },
])('under $hypothesis', ({ hypothesis, method, holds, fails }) => {
  const assumes = method === SIGN ? [hypothesis] : ['smooth(M)', 'unbiased', hypothesis];
  it('passes a true claim', () => expect(verdictOf({ method, assumes, claim: holds }).verdict).toBe('holds'));
  it('refutes a false claim', () => expect(verdictOf({ method, assumes, claim: fails }).verdict).toBe('violated'));
});
