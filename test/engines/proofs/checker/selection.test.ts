/** Tests the rule for a point that the run selects, on theorems that a careless version of it would accept. */

import { describe } from 'vitest';
import { LEADER_DESCENT, nonconvexProof } from '../../../../theorems/shared/proofs.ts';
import { edited, expectVerdicts, type Spec, withMethodObject } from '../verdicts.ts';

const NOISE = ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'];
const NO_SQUARES = 'not seen to be a sum of squares';
const NOT_MODELED = 'proofs do not model';

describe('the leader', () => {
  const STEP = 'x_i+ = x_i - eta*(g_i(x_i) + lambda*(x_i - x))';
  const leader = {
    assumes: NOISE,
    where: ['p ∈ ℕ', '0 < eta <= 1/L', 'lambda >= 0'],
    method: ['i = 1..p', STEP, 'm = argmin_i f(x_i+)', 'x+ = x_m+'],
    claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + eta*L*sigma2 when k >= 1',
    proof: nonconvexProof('eta*L*sigma2', LEADER_DESCENT),
  };
  const changed = (edits: Record<string, string>): Spec => edited(leader, edits);
  const withSteps = (...lines: string[]): Spec => changed({ [STEP]: lines.join('","') });
  const NO_LEADER = 'has no inequality "leader"';
  const SPEED_UP = { 'eta*L*sigma2': 'eta*L*sigma2/p', 'L*eta^2/2': 'L*eta^2/(2*p)' };
  const NO_FLOOR = { 'eta*L*sigma2': '0', 'L*eta^2/2': '0' };
  expectVerdicts([
    ['is as good as SGD', 'proved', leader],
    ['has a step size in a variable', 'proved', withSteps('a = eta', STEP.replace('eta', 'a'))],
    [
      'has a step size that changes afterward',
      NO_LEADER,
      withSteps('a_k = 9*eta', STEP.replace('eta', 'a_k'), 'a_k = eta'),
    ],
    ['has a shift that changes afterward', NO_LEADER, withSteps('v_k = x', `${STEP} + v_k`, 'v_k = 0*x')],
    ['is the worst worker', NO_LEADER, changed({ argmin: 'argmax' })],
    ['has the least negated loss', NO_LEADER, changed({ 'argmin_i f(x_i+)': 'argmin_i (-f(x_i+))' })],
    ['had the least loss before the step', NO_LEADER, changed({ 'f(x_i+)': 'f(x_i)' })],
    ['is an old point', NO_LEADER, changed({ 'f(x_i+)': 'f(x_i)', 'x_m+': 'x_m' })],
    ['has the least loss at another point', NO_LEADER, changed({ 'f(x_i+)': 'f(2*x_i+)' })],
    [
      'is the best of some workers',
      'another range',
      changed({ argmin_i: 'argmin_{i=1}^{p - 1}', 'p ∈ ℕ': 'p ∈ ℕ","p >= 2' }),
    ],
    ['is no worker at the start', NO_LEADER, withSteps('x_{i,0} = 2*x0', STEP)],
    ['is damped', NO_LEADER, changed({ 'x+ = x_m+': 'x+ = (x + x_m+)/2' })],
    ['changes at random times', 'not the best worker', changed({ 'x+ = x_m+': 'c ~ 1..2; x+ = x_m+ if c = 1 else x' })],
    ['is pulled toward the mean', NO_LEADER, changed({ '(x_i - x)': '(x_i - mean_j x_j)' })],
    ['is pulled toward a mean over its own index', NO_LEADER, changed({ '(x_i - x)': '(x_i - mean_i x_i)' })],
    ['uses its previous point', 'another range', changed({ '(x_i - x)': '(x_i- - x)' })],
    ['adds its own random vector', NO_LEADER, withSteps('u_i ~ normal', `${STEP} + u_i - mean_j u_j`)],
    ['reads its gradient from a table', NO_LEADER, withSteps('e_i = g_i(x_i)', STEP.replace('g_i(x_i)', 'e_i'))],
    ['has the variance of a mini-batch', NO_SQUARES, changed(SPEED_UP)],
    ['has that variance by the calls of all workers', NO_SQUARES, changed({ ...SPEED_UP, '(k, 2)': '(k, 1)' })],
    [
      'has its own loss',
      'another range',
      {
        ...changed({ 'g_i(x_i)': '∇f_i(x_i; ξ_i)', '1..p': '1..n', '"p ∈ ℕ",': '' }),
        assumes: ['finite-sum(n)', ...NOISE],
      },
    ],
    [
      'compresses its gradient',
      NO_LEADER,
      { ...changed({ 'g_i(x_i)': 'C_i(g_i(x_i))' }), assumes: ['unbiased-compressor(omega)', ...NOISE] },
    ],
    [
      'has the sample of worker 1',
      NO_LEADER,
      changed({ 'g_i(x_i) +': '∇f(x_i) + g_i(x_i) - (mean_{j=1}^{1} g_j(x)) +', ...NO_FLOOR }),
    ],
  ]);
});

describe('the distance of a selected point from the mean', () => {
  const distance = (lines: string[], factor = '(p - 1)'): Spec => ({
    assumes: NOISE,
    where: ['p ∈ ℕ', 'eta > 0'],
    method: ['i = 1..p', 'y_i = x - eta*g_i(x)', 'z+ = mean_i y_i', ...lines],
    claim: `E[|x - z|^2] <= ${factor}*eta^2*sigma2`,
    proof: {
      invariant: `|x - z|^2 <= ${factor}*eta^2*sigma2`,
      step: { invariant: '0', selected: factor, 'bounded-variance': `${factor}*eta^2` },
    },
  });
  const FARTHEST = ['m = argmax_i |y_i - z+|', 'x+ = y_m'];
  const WEIGHT = 'w_i = |y_i - x|';
  const weighted = (weights: string[], total = 'sum_i w_i'): Spec =>
    distance([...weights, `x+ = z+ + (sum_i w_i*(y_i - z+))/(${total})`]);
  expectVerdicts([
    ['the farthest worker', 'proved', distance(FARTHEST)],
    ['a weighted mean', 'proved', weighted([WEIGHT])],
    ['without the factor p - 1', NO_SQUARES, distance(FARTHEST, '1')],
    ['inner products as weights', NOT_MODELED, weighted(['w_i = <y_i - x, ∇f(x)>'])],
    ['losses as weights', NOT_MODELED, weighted(['w_i = f(y_i)'])],
    ['a weight with a negative branch', NOT_MODELED, weighted(['w_i = 1 if f(y_i) > f(x) else -0.99'])],
    ['a difference as a weight', NOT_MODELED, weighted(['w_i = |y_i - x| - 1'])],
    ['a logarithm as a weight', NOT_MODELED, weighted(['w_i = log(1/2 + |y_i - x|)'])],
    ['a weight with a negative factor', NOT_MODELED, weighted(['a_i = f(y_i)', 'w_i = a_i*|y_i - x|'])],
    [
      'weights that change afterward',
      NOT_MODELED,
      withMethodObject(weighted(['w_{i,k} = |y_i - x|', 'w_{i,k} = w_{i,k} - 1'])),
    ],
    ['weights that are states', NOT_MODELED, withMethodObject(weighted(['w_{i,0} = -1', 'w_i+ = w_i + |y_i - x|']))],
    ['the sum of the squared weights as the divisor', NOT_MODELED, weighted([WEIGHT], 'sum_i w_i*w_i')],
    ['the mean weight as the divisor', NOT_MODELED, weighted([WEIGHT], 'mean_i w_i')],
    ['the first weight as the divisor', NOT_MODELED, weighted([WEIGHT], 'sum_{i=1}^{1} w_i')],
    ['weights that are all 0', 'the mean 0', distance(['w_i = |x - x|*|y_i - x|', 'x+ = (sum_i w_i*y_i)/(sum_i w_i)'])],
  ]);
});

describe('an expectation that is claimed to be at most 0', () => {
  const atMostZero = (lines: string[], quantity: string): Spec => ({
    assumes: NOISE,
    where: ['p ∈ ℕ', 'eta > 0'],
    method: ['i = 1..p', 'u_i ~ normal', ...lines, 'x+ = x - eta*∇f(x)', 's0 = 0', `s+ = ${quantity}`],
    claim: 'E[s] <= 0',
    proof: { invariant: 's <= 0', step: { invariant: '0' } },
  });
  const ERROR = 'e = g(x) - ∇f(x)';
  const NEAREST = 'b_i = argmin_j |u_j - u_i|';
  const SOFTMAX = 'v = (sum_i exp(<u_i, g(x)>)*(u_i - mean_j u_j))/(sum_i exp(<u_i, g(x)>))';
  const BY_COIN = 'm = argmax_i (<u_i, ∇f(x)> if c = 1 else -<u_i, ∇f(x)>)';
  expectVerdicts([
    ['the winner times later noise', 'proved', atMostZero(['m = argmax_i |u_i|', 'v = u_m', ERROR], '<v, e>')],
    ["the winner's own noise", NO_SQUARES, atMostZero(['e_i = g_i(x) - ∇f(x)', 'm = argmax_i <e_i, x>'], '<e_m, x>')],
    ['the winner times earlier noise', NO_SQUARES, atMostZero([ERROR, 'm = argmax_i <u_i, e>', 'v = u_m'], '<v, e>')],
    ['a sample in the argmax', NOT_MODELED, atMostZero(['m = argmax_i <u_i, g(x)>', 'v = u_m', ERROR], '<v, e>')],
    ['a sample in the subscript', NOT_MODELED, atMostZero(['v = u_{argmax_i <u_i, g(x)>}', ERROR], '<v, e>')],
    [
      'a sample in a score',
      NOT_MODELED,
      atMostZero(['a_i = <u_i, g(x)>', 'm = argmax_i a_i', 'v = u_m', ERROR], '<v, e>'),
    ],
    ['a sample in a weight', 'cannot be a coefficient', atMostZero([SOFTMAX, ERROR], '<v, e>')],
    ['two selections', NO_SQUARES, atMostZero(['m = argmax_i |u_i|', 'b = argmin_i |u_i|'], '|u_m - u_b|^2')],
    ['a selection for each worker', NO_SQUARES, atMostZero([NEAREST, 'v_i = u_{b_i}'], 'mean_i |v_i - mean_j v_j|^2')],
    ['a selection in a sum', NO_SQUARES, atMostZero([NEAREST], 'mean_i <u_{b_i}, u_i - mean_j u_j>')],
    [
      'a selection for each pair',
      NOT_MODELED,
      atMostZero([], 'mean_i mean_j <u_{argmin_l |u_l - u_j - u_i|}, u_j - mean_l u_l>'),
    ],
    ['the selection of a drawn worker', NO_SQUARES, atMostZero([NEAREST, 'c ~ 1..p'], '<u_{b_c}, u_c - mean_j u_j>')],
    [
      'a selection that depends on a coin',
      NO_SQUARES,
      atMostZero(['c ~ 1..2', BY_COIN, 'v = u_m'], '<v, ∇f(x)> if c = 1 else -<v, ∇f(x)>'),
    ],
    ['a score as a number', NOT_MODELED, atMostZero(['b = max_i |u_i|^2'], 'b')],
  ]);
});

describe('the limit of a vanishing variance', () => {
  const inLimit = (...lines: string[]): Spec => ({
    assumes: NOISE,
    where: ['p ∈ ℕ', 'eta > 0'],
    method: ['i = 1..p', 'y_i = x - eta*g_i(x)', 's0 = 0', ...lines],
    claim: 'E[s] <= 0',
    proof: { assuming: ['sigma2 > 0'], invariant: 's <= 0', step: { invariant: '0' } },
  });
  const OPEN = 'no case covers sigma2 = 0';
  expectVerdicts([
    ['a selection that does not use it', 'proved', inLimit('m = argmin_i f(y_i)', 'x+ = y_m', 's+ = 0')],
    ['a selection that uses it', OPEN, inLimit('m = argmin_i sigma2*f(y_i)', 'x+ = y_m', 's+ = 0')],
    ['a score that uses it', OPEN, inLimit('a_i = sigma2*f(y_i)', 'm = argmin_i a_i', 'x+ = y_m', 's+ = 0')],
    ['a branch on it', OPEN, inLimit('x+ = mean_i y_i', 's+ = 0 if sigma2 > 0 else 1')],
    ['a branch on a copy of it', OPEN, inLimit('x+ = mean_i y_i', 'a = sigma2', 's+ = 0 if a > 0 else 1')],
  ]);
});
