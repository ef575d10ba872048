/** False theorems that a careless rule for several samples in one iteration would accept. */

import { describe } from 'vitest';
import { expectVerdicts, type Spec, unsimulated } from '../verdicts.ts';

const EXACT = ['smooth(L)', 'additive-noise(sigma2)'];
const NO_SQUARES = 'the remainder is not seen to be a sum of squares';
const NEGATIVE_NUMBER = 'a number remains that is not seen to be nonnegative';
const SHARED = 'it is not modeled which samples are shared';

const sample = (number: number | string, at = 'x_k') => `∇f(${at}; xi_{${number},k})`;
const noise = (number: number | string, at = 'x_k') => `(${sample(number, at)} - ∇f(${at}))`;

/** The claim is about the length of the first step. */
const firstStep = (step: string, relation: string, changes: Spec = {}, before: string[] = []): Spec => ({
  assumes: EXACT,
  method: unsimulated([...before, `x_{k+1} = x_k + ${step}`]),
  claim: `E[|x_k - x_0|^2] ${relation} when k = 1`,
  ...changes,
});

describe('numbered samples', () => {
  const sum = `${noise(1)} + ${noise(2)}`;
  const bounded = (conclusion: object) => ({
    assumes: ['smooth(L)', 'bounded-variance(sigma2)'],
    proof: { conclusion },
  });
  const unbiased = (conclusion: object) => ({
    assumes: ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    proof: { conclusion },
  });
  const u = `u_k = ${sample(1)}`;
  const v = `v_k = ${sample(2, 'x_k + u_k')}`;
  expectVerdicts([
    ['the variances of two samples add up', 'proved', firstStep(sum, '= 2*sigma2')],
    ['they add up to less', NEGATIVE_NUMBER, firstStep(sum, '<= 1.9*sigma2')],
    ['one sample twice has four times the variance', 'proved', firstStep(`${noise(1)} + ${noise(1)}`, '= 4*sigma2')],
    ['one sample twice counts as two', NEGATIVE_NUMBER, firstStep(`${noise(1)} + ${noise(1)}`, '<= 2*sigma2')],
    ['two samples cancel', NEGATIVE_NUMBER, firstStep(`${sample(1)} - ${sample(2)}`, '<= 0')],
    [
      'one sample is independent at two points',
      NO_SQUARES,
      firstStep(`${noise(1)} + ${noise(1, '2*x_k')}`, '<= 2*sigma2'),
    ],
    ['bounded variances add up', 'proved', firstStep(sum, '<= 2*sigma2', unbiased({ 'bounded-variance(0)': '1' }))],
    [
      'biased samples are orthogonal',
      NO_SQUARES,
      firstStep(sum, '<= 2*sigma2', bounded({ 'bounded-variance(0)': '1' })),
    ],
    [
      'the bound on the first sample covers the second',
      NO_SQUARES,
      firstStep(noise(2), '<= sigma2', unbiased({ 'bounded-variance(0, 1)': '1' }), [u]),
    ],
    [
      'the second sample may be taken where the first leads',
      'proved',
      firstStep('v_k - ∇f(x_k + u_k)', '= sigma2', {}, [u, v]),
    ],
    [
      'a sample is unbiased where it leads itself',
      'depends on the same sample',
      firstStep(noise(1, 'x_k + u_k'), '= sigma2', {}, [u]),
    ],
    [
      'the first sample is unbiased where it leads through the second',
      'depends on the same sample',
      firstStep(noise(1, 'x_k + v_k'), '= sigma2', {}, [u, v]),
    ],
    [
      'a worker never has the sample 1',
      SHARED,
      firstStep(`${noise(1)} + mean_{i=1}^M (${noise('i')})`, '<= sigma2 + sigma2/M', { where: ['M ∈ ℕ'] }),
    ],
    [
      'the rounds of a loop have their own sample 1',
      SHARED,
      firstStep('y - x_k', '<= 2*sigma2', {}, ['y = x_k', '2 times: y = y + g_1(x_k) - ∇f(x_k)']),
    ],
    [
      'two drawn components are equal',
      NO_SQUARES,
      firstStep(`${sample(1)} - ${sample(2)}`, '<= 0', { assumes: ['finite-sum(n)', 'uniform-sampling'] }),
    ],
  ]);
});
