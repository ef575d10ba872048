/** False theorems about a selected point. Their author did not write the rule. */

import { describe } from 'vitest';
import { LEADER_DESCENT, nonconvexProof } from '../../../../../theorems/shared/proofs.ts';
import { edited, type Spec } from '../../verdicts.ts';
import { audit } from './audit.ts';

const NOISE = ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'];

describe('a selected point is independent of a draw', () => {
  const ERROR = 'e = g(x) - ∇f(x)';
  const OWN_ERRORS = 'u_i = g_i(x) - ∇f(x)';
  const CENTERED = 'a_i = u_i - mean_j u_j';
  const uncorrelated = (lines: string[], quantity = '<v, e>'): Spec => ({
    assumes: NOISE,
    where: ['p ∈ ℕ', '0 < eta <= 1/L'],
    method: ['i = 1..p', ...lines, 'x+ = x - eta*∇f(x)', 's0 = 0', `s+ = ${quantity}`],
    claim: 'E[s] <= 0',
    proof: { invariant: 's <= 0', step: { invariant: '0' } },
  });
  const withNormals = (...lines: string[]): Spec => uncorrelated(['u_i ~ normal', ...lines]);
  const WINNER = ['m = argmax_i <u_i, e>', 'v = u_m'];
  const STATE = ['z0 = 0*x0', 'z+ = g(x) - ∇f(x)'];
  audit(withNormals('m = argmax_i |u_i|', 'v = u_m', ERROR), {
    'a score of the next state': uncorrelated(['u_i ~ normal', ...STATE, 'm = argmax_i <u_i, z+>'], '<u_m, z+>'),
    'a score of the old state': uncorrelated(['u_i ~ normal', ...STATE, 'm = argmax_i <u_i, z>'], '<u_m, z>'),
    'a draw in one branch of the counter': withNormals('e = 0*x if k = 0 else g(x) - ∇f(x)', ...WINNER),
    'a draw in one branch of a coin': withNormals('c ~ 1..2', 'e = 0*x if c = 1 else g(x) - ∇f(x)', ...WINNER),
    'a draw in the other branch of a coin': withNormals('c ~ 1..2', 'e = g(x) - ∇f(x) if c = 1 else 0*x', ...WINNER),
    'a coin after the draw': withNormals(ERROR, 'm = argmax_i <u_i, e>', 'c ~ 1..2', 'v = u_m if c = 1 else 0*x'),
    'a score through two lines': withNormals(ERROR, 'a_i = <u_i, e>', 'b_i = 2*a_i', 'm = argmax_i b_i', 'v = u_m'),
    'a score through a maximum': withNormals(ERROR, 'b = max_i <u_i, e>', 'm = argmin_i (b - <u_i, e>)', 'v = u_m'),
    'the nearest point to a draw': withNormals(ERROR, 'm = argmin_i |u_i - e|', 'v = u_m'),
    'a selection that is made twice': withNormals(
      'm = argmax_i |u_i|',
      'y = u_m',
      ERROR,
      'b = argmax_i <u_i, e>',
      'v = u_b',
    ),
    'a winner that is replaced': withNormals(
      'm_k = argmax_i |u_i|',
      'v_k = u_m',
      ERROR,
      'm_k = argmax_i <u_i, e>',
      'v_k = u_m',
    ),
    'a table that is replaced': withNormals(
      'm = argmax_i |u_i|',
      'y_{i,k} = u_i',
      'v_k = y_m',
      ERROR,
      'y_{i,k} = e',
      'v_k = y_m',
    ),
    'a second normal vector': withNormals('r = g(x)', 'e ~ normal', ...WINNER),
    'a multiple of a draw': uncorrelated([
      'u_i ~ normal',
      'r = g(x) - ∇f(x)',
      'e = 2*r',
      'm = argmax_i <u_i, r>',
      'v = u_m',
    ]),
    'a softmax of a draw': withNormals(ERROR, CENTERED, 'w_i = exp(<u_i, e>)', 'v = (sum_i w_i*a_i)/(sum_i w_i)'),
    'weights from a branch': withNormals(
      ERROR,
      CENTERED,
      'w_i = 2 if <u_i, e> > 0 else 1',
      'v = (sum_i w_i*a_i)/(sum_i w_i)',
    ),
    'inverse distances as weights': withNormals(
      ERROR,
      CENTERED,
      'w_i = 1/(1 + |u_i - e|)',
      'v = (sum_i w_i*a_i)/(sum_i w_i)',
    ),
    'the noise of the loser': uncorrelated([OWN_ERRORS, 'm = argmin_i <u_i, ∇f(x)>'], '-<u_m, ∇f(x)>'),
    'the winner and the mean': uncorrelated(
      [OWN_ERRORS, 'm = argmax_i <u_i, mean_j u_j>'],
      '<u_m - (mean_j u_j), mean_j u_j>',
    ),
    'the winner and the next one': uncorrelated(
      [OWN_ERRORS, 'm = argmax_i <u_i, ∇f(x)>', 'v = u_m - (mean_j u_j)', 'z0 = 0*x0', 'z+ = v'],
      '<v, z>',
    ),
    'a choice that copies the winner': uncorrelated(
      [OWN_ERRORS, 'm = argmax_i <u_i, ∇f(x)>', 'v = u_m', 'any w: |w|^2 <= |v|^2'],
      '<w, ∇f(x)>',
    ),
  });
});

describe('a selected point is near the mean', () => {
  const near = (lines: string[], factor = '(p - 1)', where: string[] = []): Spec => ({
    assumes: NOISE,
    where: ['p ∈ ℕ', 'eta > 0', ...where],
    method: ['i = 1..p', 'y_i = x - eta*g_i(x)', 'z+ = mean_i y_i', ...lines],
    claim: `E[|x - z|^2] <= ${factor}*eta^2*sigma2`,
    proof: {
      invariant: `|x - z|^2 <= ${factor}*eta^2*sigma2`,
      step: { invariant: '0', selected: factor, 'bounded-variance': `${factor}*eta^2` },
    },
  });
  const FARTHEST = ['m = argmax_i |y_i - z+|', 'x+ = y_m'];
  const weighted = (weight: string, mean = '(sum_i w_i*(y_i - z+))/(sum_i w_i)', where: string[] = []): Spec =>
    near([`w_i = ${weight}`, `x+ = z+ + ${mean}`], '(p - 1)', where);
  const SIGNED = '<y_i - z+, ∇f(x)>';
  audit(near(FARTHEST), {
    'the factor 1/p': near(FARTHEST, '(1/p)'),
    'the factor (p - 1)/p': near(FARTHEST, '((p - 1)/p)'),
    'a point beyond the winner': near([FARTHEST[0], 'x+ = 4*y_m - 3*z+']),
    'the spread of the workers': near([FARTHEST[0], 'b = argmin_i <y_i, y_m - z+>', 'x+ = z+ + 2*(y_m - y_b)']),
    'the winner of another table': near([FARTHEST[0], 'a_i = z+ + 4*(y_i - z+)', 'x+ = a_m']),
    'a weight with a parameter of any sign': weighted(`1 if ${SIGNED} > 0 else c`, undefined, ['-0.9 <= c <= -0.8']),
    'a weight that is a negative quotient': weighted(`1 if ${SIGNED} > 0 else 9/(-10)`),
    'a weight that is a power': weighted(`1 if ${SIGNED} > 0 else (-0.97)^3`),
    'a weight that is a cosine': weighted(`1 if ${SIGNED} > 0 else cos(2.7)`),
    'a weight that is a minimum': weighted(`1 if ${SIGNED} > 0 else min(1, -0.9)`),
    'another weight in the divisor': weighted(`9 if ${SIGNED} > 0 else 1`, '(sum_i w_i*(y_i - z+))/(sum_i 1/w_i)'),
    'a squared weight in the sum': weighted(`9 if ${SIGNED} > 0 else 1`, '(sum_i w_i*(w_i*(y_i - z+)))/(sum_i w_i)'),
    'the least weight as the divisor': weighted(`9 if ${SIGNED} > 0 else 1`, '(sum_i w_i*(y_i - z+))/(min_i w_i)'),
    'a bound on every run': edited(near(FARTHEST), { 'E[|x - z|^2]': '|x - z|^2' }),
    'a further step of the winner': near([FARTHEST[0], 'x+ = y_m - eta*∇f(x)']),
  });
});

describe('the leader is as good as a step of SGD', () => {
  const STEP = 'x_i+ = x_i - eta*(g_i(x_i) + lambda*(x_i - x))';
  const leader = {
    assumes: NOISE,
    where: ['p ∈ ℕ', '0 < eta <= 1/L', '0 <= lambda <= L'],
    method: ['i = 1..p', STEP, 'm = argmin_i f(x_i+)', 'x+ = x_m+'],
    claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + eta*L*sigma2 when k >= 1',
    proof: nonconvexProof('eta*L*sigma2', LEADER_DESCENT),
  };
  const changed = (edits: Record<string, string>): Spec => edited(leader, edits);
  const withSteps = (...lines: string[]): Spec => changed({ [STEP]: lines.join('","') });
  audit(leader, {
    'a step size that grows with the index': changed({ 'x_i - eta*(': 'x_i - 4*i*eta*(' }),
    'a step of the second worker only': withSteps('x_i+ = x_i - eta*g_i(x_i) if i = 2 else x_i'),
    'a step only if there is one worker': withSteps('x_i+ = x_i - eta*g_i(x_i) if p = 1 else x_i'),
    'a step size that falls with p': changed({ 'x_i - eta*(': 'x_i - eta/p^3*(' }),
    'a worker that returns to the start': withSteps('x_i+ = x0 - eta*g_i(x_i)'),
    'a pull toward the start': changed({ '(x_i - x)': '(x_i - x0)' }),
    'a pull toward an old leader': changed({ 'lambda*(x_i - x)': '9*L*(x_i - x-)' }),
    'a gradient at the start': changed({ 'g_i(x_i)': 'g_i(x0)' }),
    'workers that start at 0': withSteps('x_{i,0} = 0*x0', STEP),
    'a leader that starts elsewhere': withSteps('x_{i,0} = x0 + 9*∇f(x0)/L', STEP),
    'a leader by the gradient norm': changed({ 'f(x_i+)': '(-|∇f(x_i+)|)', 'x+ = x_m+': 'x+ = x_m' }),
    'a leader from another table': changed({ 'x+ = x_m+': 'y_i+ = y_i - 0*∇f(y_i)","x+ = y_m+' }),
    'a second step after the selection': changed({ 'x+ = x_m+': 'x+ = x_m+ + eta*∇f(x)' }),
    'a step that is undone': withSteps('y_i = x_i - eta*g_i(x_i)', 'x_i+ = y_i', 'x_i+ = x_i'),
    'a step in every second iteration': withSteps('x_i+ = x_i - eta*g_i(x_i) if mod(k, 2) = 0 else x_i'),
    'a step after a coin': withSteps('c ~ 1..9', 'x_i+ = x_i - eta*g_i(x_i) if c = 1 else x_i'),
    'a step that an adversary chooses': withSteps('any v: |v| <= |∇f(x)|', 'x_i+ = x_i - eta*(g_i(x_i) + v)'),
    'step sizes up to 3/L': changed({ 'eta <= 1/L': 'eta <= 3/L' }),
    'a quarter of the floor': changed({ 'eta*L*sigma2': 'eta*L*sigma2/4', 'L*eta^2/2': 'L*eta^2/8' }),
  });
});

describe('the leader has the least value of f', () => {
  const by = (score: string, assumes: string[] = []): Spec => ({
    assumes: ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)', ...assumes],
    where: ['p ∈ ℕ'],
    method: [
      'i = 1..p',
      'x_i+ = x_i - ∇f(x_i; ξ_i)/L',
      `m = argmin_i ${score}`,
      'x+ = x_m+',
      's0 = 0',
      's+ = f(x+) - mean_i f(x_i+)',
    ],
    claim: 's <= 0',
    proof: { invariant: 's <= 0', step: { invariant: '0', 'leader(k, 2)': '1' } },
  });
  audit(by('f(x_i+)'), {
    'the nonsmooth term': by('h(x_i+)', ['composite']),
    'the sum of both terms': by('(f(x_i+) + h(x_i+))', ['composite']),
    'the loss of the first component': by('f_1(x_i+)', ['finite-sum(n)']),
  });
});
