/** Tests that the noise of a worker is uncorrelated with the gradients of the other workers. */
import { expect, it } from 'vitest';
import { exactEvidence } from '../../../src/engines/pep/evidence.ts';
import { easgd } from '../../../src/model/library/methods/local.ts';
import { stated } from '../../support/stated.ts';

const GAMMA2 = '2*eta*L*(1 - 2*sqrt(mu*L)/(mu + L))';
const ANY_STEP = ['0 <= alpha < 1', '0 < eta <= 2*(1 - alpha)/(mu + L)'];
const LONGEST_STEP = ['alpha = 0', 'eta = 2/(mu + L)'];

// Zhang, Choromanska and LeCun (2015), Theorem 7.1 of the supplement. Without gamma2, it is false for the longest step.
it.each([
  [GAMMA2, ANY_STEP, true],
  [GAMMA2, LONGEST_STEP, true],
  ['0*eta*L', LONGEST_STEP, false],
])('decides one step of the mean worker of EASGD with gamma2 = %s and %j', (gamma2, step, isTrue) => {
  const underTest = stated({
    title: 'EASGD',
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: easgd({ al: 'alpha', be: 'beta' }),
    where: [
      'p ∈ ℕ',
      '0 <= beta <= 1',
      ...step,
      'gamma1 = 2*eta*mu*L/(mu + L)',
      `gamma2 = ${gamma2}`,
      'a_t = |(mean_i x_{i,t}) - x*|^2',
      'b_t = mean_i |x_{i,t} - x*|^2',
      'c_t = |x_t - x*|^2',
    ],
    claim: 'E[a_{k+1}] <= E[(1 - gamma1 - gamma2 - alpha)*a_k + gamma2*b_k + alpha*c_k] + eta^2*sigma2/p',
  });
  expect(exactEvidence(underTest, 'default')).toMatchObject([{ verdict: isTrue ? 'holds' : 'inconclusive' }]);
});
