/** Tests the rule for a random mixing matrix, on theorems that a careless version of it would accept. */

import { describe } from 'vitest';
import { edited, expectVerdicts, type Spec, withMethodObject } from '../verdicts.ts';

const NETWORK = ['finite-sum(n)', 'expected-mixing(p)'];
const START = 'x_{i,0} = x0 - ∇f_i(x0)';
const GOSSIP = 'x_i+ = sum_j W_{i,j,k}*x_j';
const MEAN = 'x+ = mean_i x_i+';
const SPREAD = 'mean_i |x_i - mean_j x_j|^2';
const FIRST_SPREAD = 'mean_i |∇f_i(x0) - ∇f(x0)|^2';

const NO_SQUARES = 'not seen to be a sum of squares';
const NOT_MODELED = 'proofs do not model';
const DEPENDENT = 'vectors that may depend on it';

describe('random gossip', () => {
  const contracts = (lines: string[], rate = '(1 - p)', step: object = { mixing: '1' }): Spec => ({
    assumes: NETWORK,
    method: [START, ...lines, MEAN],
    claim: `E[${SPREAD}] <= ${rate}^k*${FIRST_SPREAD}`,
    proof: { invariant: `${SPREAD} <= ${rate}^k*${FIRST_SPREAD}`, step: { invariant: rate, ...step } },
  });
  const once = contracts([GOSSIP]);
  const TWICE = { 'mixing(k, 1)': '1 - p', 'mixing(k, 2)': '1' };
  expectVerdicts([
    ['contracts in expectation', 'proved', once],
    ['contracts in every run', NOT_MODELED, edited(once, { [`E[${SPREAD}]`]: SPREAD })],
    ['contracts by the square', NO_SQUARES, contracts([GOSSIP], '((1 - p)^2)')],
    [
      'contracts again with the same matrix',
      DEPENDENT,
      contracts(['y_i = sum_j W_{i,j,k}*x_j', 'x_i+ = sum_j W_{i,j,k}*y_j'], '((1 - p)^2)', TWICE),
    ],
    [
      'contracts again in a loop',
      DEPENDENT,
      contracts(['y_i = x_i', '2 times: z_i = sum_j W_{i,j,k}*y_j, y_i = z_i', 'x_i+ = y_i'], '((1 - p)^2)', TWICE),
    ],
    ['uses its first matrix forever', NOT_MODELED, withMethodObject(edited(once, { 'W_{i,j,k}': 'W_{i,j,0}' }))],
    ['uses its previous matrix', NOT_MODELED, withMethodObject(edited(once, { 'W_{i,j,k}': 'W_{i,j,k-1}' }))],
    ['uses the fixed matrix', NOT_MODELED, edited(once, { 'W_{i,j,k}': 'W_ij' })],
    ['uses the diagonal', NOT_MODELED, edited(once, { 'W_{i,j,k}': 'W_{j,j,k}' })],
    ['takes a mean', NOT_MODELED, edited(once, { 'sum_j W': 'mean_j W' })],
    [
      'has the rate of the fixed matrix',
      NOT_MODELED,
      { ...contracts([GOSSIP], '(rho^2)'), assumes: ['finite-sum(n)', 'doubly-stochastic', 'mixing(rho)'] },
    ],
    ['contracts on an event', 'cannot have a `when`', edited(once, { '"mixing"': '"mixing when k >= 0"' })],
  ]);
});

describe('an expectation that is claimed to be at most 0', () => {
  const atMostZero = (lines: string[], quantity: string, step: object = {}): Spec => ({
    assumes: [...NETWORK, 'doubly-stochastic'],
    method: [START, ...lines, GOSSIP, MEAN, 's0 = 0', `s+ = ${quantity}`],
    claim: 'E[s] <= 0',
    proof: { invariant: 's <= 0', step: { invariant: '0', ...step } },
  });
  const MIXED = 'z_i = sum_j W_{i,j,k}*x_j';
  const OF_CHOICE = 'mean_i |y_i - mean_j y_j|^2 - (1 - p)*mean_i |v_i - mean_j v_j|^2';
  const BOTH = 'mean_i |y_i - z_i|^2';
  expectVerdicts([
    ['the mixed points times later noise', 'proved', atMostZero([MIXED, 'u_i ~ normal'], 'mean_i <z_i, u_i>')],
    ['one matrix in two lines', 'proved', atMostZero([MIXED, 'y_i = sum_j W_{i,j,k}*x_j'], BOTH)],
    [
      'the mixed noise times that noise',
      NO_SQUARES,
      atMostZero(['u_i ~ normal', 'z_i = sum_j W_{i,j,k}*u_j'], 'mean_i <z_i, u_i>'),
    ],
    ['the random and the fixed matrix', NO_SQUARES, atMostZero([MIXED, 'y_i = sum_j W_ij*x_j'], BOTH)],
    [
      'the choice of an adversary who has seen the matrix',
      DEPENDENT,
      withMethodObject(
        atMostZero([MIXED, 'any v_i', 'y_i = sum_j W_{i,j,k}*v_j'], `${OF_CHOICE} + 0*mean_i |z_i|^2`, {
          'mixing(k, 2)': '1',
        }),
      ),
    ],
    [
      'a selection by the matrix',
      NOT_MODELED,
      atMostZero(['u_i = x_i', 'v_i = u_{argmax_j W_{i,j,k}}', 'y_i = sum_j W_{i,j,k}*v_j'], OF_CHOICE, {
        'mixing(k, 1)': '1',
      }),
    ],
    [
      'a score from the matrix',
      NOT_MODELED,
      atMostZero(['a_i = W_{i,i,k}', 'v_i = x_{argmax_j a_j*a_i}', 'y_i = sum_j W_{i,j,k}*v_j'], OF_CHOICE),
    ],
  ]);
});
