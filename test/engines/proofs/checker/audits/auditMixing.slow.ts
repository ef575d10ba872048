/** False theorems about random mixing matrices. Their author did not write the rule. */

import { describe } from 'vitest';
import { edited, type Spec, withMethodObject } from '../../verdicts.ts';
import { audit } from './audit.ts';

const NETWORK = ['finite-sum(n)', 'expected-mixing(p)'];
const START = 'x_{i,0} = x0 - ∇f_i(x0)';
const GOSSIP = 'x_i+ = sum_j W_{i,j,k}*x_j';
const MEAN = 'x+ = mean_i x_i+';
const spreadOf = (name: string, mark = ''): string => `(mean_i |${name}_i${mark} - mean_j ${name}_j${mark}|^2)`;
const SPREAD = spreadOf('x');

describe('gossip contracts', () => {
  const BOUND = '(1 - p)^k*mean_i |∇f_i(x0) - ∇f(x0)|^2';
  const gossip = {
    assumes: NETWORK,
    method: [START, GOSSIP, MEAN],
    claim: `E[${SPREAD}] <= ${BOUND}`,
    proof: { invariant: `${SPREAD} <= ${BOUND}`, step: { invariant: '1 - p', mixing: '1' } },
  };
  const running = (...lines: string[]): Spec => ({ ...gossip, method: [START, ...lines, MEAN] });
  const claiming = (claim: string): Spec => ({ ...gossip, claim });
  const lookingBack = (claim: string): Spec => ({
    ...gossip,
    claim,
    proof: { from: 1, history: 1, conclusion: { 'mixing(k - 1)': '1' } },
  });
  const PREVIOUS = spreadOf('x', '-');
  audit(gossip, {
    'twice the gap': edited(gossip, { '1 - p': '1 - 2*p' }),
    'the root of the gap': edited(gossip, { '1 - p': '1 - sqrt(p)' }),
    'one more contraction': edited(gossip, { ')^k': ')^(k + 1)' }),
    'a lower bound': edited(gossip, { '<=': '>=' }),
    'an equation': edited(gossip, { '<=': '=' }),
    'a high probability': claiming(`P[${SPREAD} <= ${BOUND}] >= 0.99`),
    'the second moment': claiming(`E[${SPREAD}^2] <= (${BOUND})^2`),
    'the farthest node': claiming(`E[max_i |x_i - mean_j x_j|^2] <= ${BOUND}`),
    'the first node': claiming(`E[|x_{1,k} - mean_j x_j|^2] <= ${BOUND}`),
    'the sum over the nodes': claiming(`E[sum_i |x_i - mean_j x_j|^2] <= ${BOUND}`),
    'the last step in every run': lookingBack(`${SPREAD} <= (1 - p)*${PREVIOUS}`),
    'the last step if it was poor': lookingBack(`E[${SPREAD}] <= E[(1 - p)*${PREVIOUS}] when ${SPREAD} >= ${PREVIOUS}`),
    'a lazy step': running('x_i+ = (x_i + sum_j W_{i,j,k}*x_j)/2'),
    'an extrapolated step': running('x_i+ = 3*(sum_j W_{i,j,k}*x_j) - 2*x_i'),
    'a step after a coin': running('c ~ 1..2', 'x_i+ = sum_j W_{i,j,k}*x_j if c = 1 else x_i'),
    'a step in every second iteration': running('x_i+ = sum_j W_{i,j,k}*x_j if mod(k, 2) = 0 else x_i'),
    'a step of the first points': running('x_i+ = sum_j W_{i,j,k}*(x0 - ∇f_j(x0))'),
    'a step of the previous points': running('x_i+ = sum_j W_{i,j,k}*x_j-'),
    'a step of the own point': running('x_i+ = sum_j W_{i,j,k}*x_i'),
    'the weight of the own point only': running('x_i+ = W_{i,i,k}*x_i'),
    'squared weights': running('x_i+ = sum_j W_{i,j,k}*(W_{i,j,k}*x_j)'),
    'a sum without the last node': running('x_i+ = sum_{j=1}^{n - 1} W_{i,j,k}*x_j'),
    'noise after the step': running('u_i ~ normal', 'x_i+ = (sum_j W_{i,j,k}*x_j) + u_i'),
    'noise before the step': running('u_i ~ normal', 'x_i+ = sum_j W_{i,j,k}*(x_j + u_j)'),
    'a gradient step on unequal losses': running('x_i+ = sum_j W_{i,j,k}*(x_j - ∇f_j(x_j))'),
    'the step of one drawn node': withMethodObject(running('i ~ 1..n', GOSSIP)),
  });
});

describe('the matrix is independent of the vectors that it mixes', () => {
  const atMostZero = (lines: string[], quantity: string, step: object = {}): Spec => ({
    assumes: NETWORK,
    method: [START, ...lines, MEAN, 's0 = 0', `s+ = ${quantity}`],
    claim: 'E[s] <= 0',
    proof: { invariant: 's <= 0', step: { invariant: '0', ...step } },
  });
  const MIXED = 'z_i = sum_j W_{i,j,k}*x_j';
  const AGAIN = ['y_i = sum_j W_{i,j,k}*v_j', 'x_i+ = z_i'];
  const EXCESS = `${spreadOf('y')} - (1 - p)*${spreadOf('v')}`;
  const LAST = { 'mixing(k, 2)': '1' };
  const inBranch = (mixed: string, first: string, second: string): Spec =>
    withMethodObject(
      atMostZero(['c ~ 1..2', `z_i = ${mixed}`, 'any v_i', ...AGAIN], EXCESS, {
        [`mixing(k, ${first}) when c_k = 1`]: '1',
        [`mixing(k, ${second}) when c_k != 1`]: '1',
      }),
    );
  const ofOld = (quantity: string): Spec =>
    atMostZero(['z_i = sum_j W_{i,j,k}*∇f_j(x0)', 'y_{i,0} = ∇f_i(x0)', 'y_i+ = z_i', GOSSIP], quantity);
  audit(atMostZero([MIXED, 'v_i = 2*x_i', ...AGAIN], EXCESS, LAST), {
    'the mixed points': atMostZero([MIXED, 'v_i = z_i', ...AGAIN], EXCESS, LAST),
    'the gradients at the mixed points': atMostZero([MIXED, 'v_i = ∇f(z_i)', ...AGAIN], EXCESS, LAST),
    'the gradients of the components there': atMostZero([MIXED, 'v_i = ∇f_i(z_i)', ...AGAIN], EXCESS, LAST),
    'the next points': atMostZero([GOSSIP, 'v_i = x_i+', 'y_i = sum_j W_{i,j,k}*v_j'], EXCESS, LAST),
    'a choice by the mixed points': atMostZero([MIXED, 'v_i = x_{argmin_j |z_j - z_i|}', ...AGAIN], EXCESS, LAST),
    'a score of the mixed points': atMostZero(
      [MIXED, 'a_i = |z_i - x_i|', 'v_i = x_{argmin_j |a_j - a_i|}', ...AGAIN],
      EXCESS,
      LAST,
    ),
    'a branch on a weight': atMostZero([MIXED, 'v_i = x_i if W_{i,i,k} = 1 else x', ...AGAIN], EXCESS, LAST),
    'a factor from a weight': atMostZero([MIXED, 'v_i = W_{i,i,k}*x_i', ...AGAIN], EXCESS, LAST),
    'a choice that sees the matrix in one branch': inBranch('sum_j W_{i,j,k}*x_j if c = 1 else x_i', '2', '1'),
    'a choice that sees the matrix in the other branch': inBranch('x_i if c = 1 else sum_j W_{i,j,k}*x_j', '1', '2'),
    'equal results in two iterations': {
      ...ofOld('mean_i |z_i - y_i|^2 if k >= 1 else 0'),
      proof: { from: 1, history: 1, invariant: 's <= 0', step: { invariant: '0' } },
    },
    'a result without deviations': atMostZero([MIXED, 'x_i+ = z_i'], spreadOf('z')),
    'a result that is uncorrelated with its input': atMostZero(
      [MIXED, 'x_i+ = z_i'],
      'mean_i <z_i - x, x_i - mean_j x_j>',
    ),
    'a result that equals its input on average': atMostZero([MIXED, 'x_i+ = z_i'], 'mean_i <x_i - z_i, x_i>'),
    'a drawn node that has the mean': atMostZero([MIXED, 'c ~ 1..n', 'x_i+ = z_i'], '|z_c - mean_j x_j|^2'),
    'a result that ignores the scale': atMostZero(
      [MIXED, 'y_i = sum_j W_{i,j,k}*(2*x_j)', 'x_i+ = z_i'],
      'mean_i |y_i - z_i|^2',
    ),
  });
});
