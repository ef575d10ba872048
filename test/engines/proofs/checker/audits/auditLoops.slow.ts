/** False theorems about inner loops and discounted sums. Their author did not write the rules. */

import { describe } from 'vitest';
import { edited, type Spec } from '../../verdicts.ts';
import { audit } from './audit.ts';

const NOISE = ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'];
const SUM_OF_LOSSES = ['finite-sum(n)', 'smooth(L)@each'];

describe('the noise of the rounds adds up', () => {
  const LOOP = 'M times: y = y + g(y) - ∇f(y)';
  const NEAR = '|y - x|^2 <= round*sigma2';
  const walk = {
    assumes: NOISE,
    parameters: { M: '1..inf' },
    method: ['y = x', LOOP, 'x+ = y', 's0 = 0', 's+ = |x+ - x|^2'],
    claim: 'E[s] <= M*sigma2',
    proof: {
      loop: { near: { invariant: NEAR, step: { 'bounded-variance': '1' } } },
      invariant: 's <= M*sigma2',
      step: { invariant: '0', near: '1' },
    },
  };
  const changed = (edits: Record<string, string>): Spec => edited(walk, edits);
  const looping = (...lines: string[]): Spec => changed({ [LOOP]: lines.join('","') });
  audit(walk, {
    'a bound on every run': changed({ 'E[s]': 's' }),
    'a bound with a high probability': changed({ 'E[s] <= M*sigma2': 'P[s <= M*sigma2] >= 0.99' }),
    'the root of the rounds': changed({ 'M*sigma2': 'sqrt(M)*sigma2', 'round*': 'sqrt(round)*' }),
    'a geometric bound': changed({ 'M*sigma2': '(2 - 2*(1/2)^M)*sigma2', 'round*': '(2 - 2*(1/2)^round)*' }),
    'a bound that alternates': changed({ 'M*sigma2': '(1 - (-1)^M)*sigma2', 'round*': '(1 - (-1)^round)*' }),
    'an invariant that ends at the last round': changed({ 'M*sigma2': '0*sigma2', 'round*': 'round*(M - round)*' }),
    'a loop that grows with k': changed({ 'M times': '(M + k) times' }),
    'twice the rounds': changed({ 'M times': '(2*M) times' }),
    'one sample before the loop': looping('e = g(x) - ∇f(x)', 'M times: y = y + e'),
    'noise with momentum': looping('e = 0*x', 'M times: e = e + g(y) - ∇f(y), y = y + e'),
    'the noise of the previous round': looping('e = ∇f(x)', 'M times: y = y + e, e = g(y) - ∇f(y)'),
    'the last noise once more': looping('M times: e = g(y) - ∇f(y), y = y + e', 'y = y + e'),
    'a sample that is used twice': looping('M times: y = y + 2*(g(y) - ∇f(y))'),
    'a gradient step in each round': looping('M times: y = y - g(y)/L'),
    'an expansion in each round': looping('M times: y = 2*y - x + g(y) - ∇f(y)'),
    'an expansion after a coin': looping('c ~ 1..2', 'M times: y = y + g(y) - ∇f(y) if c = 1 else 2*y'),
    'an expansion in later iterations': looping('M times: y = y + g(y) - ∇f(y) if k <= 2 else 2*y'),
    'a nested loop': looping('M times: 2 times: y = y + g(y) - ∇f(y)'),
    'the result of another variable': changed({ [LOOP]: `z = x","${LOOP}, z = 2*y - x`, 'x+ = y': 'x+ = z' }),
    'a start from the previous iterate': changed({ '"y = x"': '"y = x-"' }),
  });
});

describe('the result of a loop is independent of a draw', () => {
  const ERROR = '∇f_i(x) - ∇f(x)';
  const atMostZero = (lines: string[], quantity: string, assumes = SUM_OF_LOSSES): Spec => ({
    assumes,
    parameters: { M: '1..inf' },
    method: ['y = x', ...lines, 'x+ = y', 's0 = 0', `s+ = ${quantity}`],
    claim: 'E[s] <= 0',
    proof: { loop: {}, invariant: 's <= 0', step: { invariant: '0' } },
  });
  const WITH_INDEX = ['i ~ 1..n', 'M times: y = y + ∇f_i(x)'];
  audit(atMostZero(['M times: y = y/2', 'i ~ 1..n'], `<y - x, ${ERROR}>`), {
    'the drawn component at the iterate': atMostZero(WITH_INDEX, `<y - x, ${ERROR}>`),
    'the drawn component at the result': atMostZero(WITH_INDEX, '<y - x, ∇f_i(y) - ∇f(y)>'),
    'the drawn loss at the result': atMostZero(WITH_INDEX, 'f_i(y) - f(y)'),
    'the gradient of the drawn loss on average': atMostZero(WITH_INDEX, '<∇f(x), ∇f_i(y) - ∇f(y)>'),
    'a drawn entry of a table': atMostZero(
      ['t_{j,0} = ∇f_j(x0)', 'i ~ 1..n', 'M times: y = y + t_i', 't_i+ = ∇f_i(x)'],
      '<y - x, t_i - mean_j t_j>',
    ),
    'a coin before the loop': atMostZero(
      ['c ~ 1..2', 'M times: y = y + ∇f(x) if c = 1 else y'],
      '<y - x, ∇f(x)> if c = 1 else -<y - x, ∇f(x)>',
    ),
    'a sample before the loop': atMostZero(['e = g(x) - ∇f(x)', 'M times: y = y + e'], '<y - x, e>', NOISE),
    'that sample at the result': atMostZero(['e = g(x) - ∇f(x)', 'M times: y = y + e'], '<y - x, g(y) - ∇f(y)>', NOISE),
    'the last sample': atMostZero(['M times: e = g(y) - ∇f(y), y = y + e'], '<y - x, e>', NOISE),
    'a loop without an effect': atMostZero(['M times: y = y/2'], '|y - x|^2'),
    'a loop with one round': atMostZero(['M times: y = y/2'], '|y - x/2|^2'),
  });
});

describe('a discounted sum', () => {
  const sumOf = (term: string, factor = 'a'): string => `(sum_{i=1}^{M} ${factor}^(M - i)*${term})`;
  const bound = (claim: string, ...where: string[]): Spec => ({
    parameters: { M: '1..inf' },
    where: ['0 <= a < 1', '0 < t <= 1', ...where],
    method: 'x+ = a*t*x',
    claim: `${claim} + |x|^2`,
  });
  const weighted = (term: string, step = '1'): Spec => ({
    parameters: { M: '1..inf' },
    where: ['0 <= a < 1', '0 < t <= 1'],
    method: [
      'u = ∇f(x)',
      'y = 0*u',
      'M times: y = a*y + t*u',
      'x+ = x - y',
      's0 = 0',
      `s+ = <y, u> - ${sumOf(term)}*|u|^2`,
    ],
    claim: 's <= 0',
    proof: {
      loop: {
        weight: { invariant: `<y, u> <= ${sumOf(term).replaceAll('M', 'round')}*|u|^2`, step: { weight: step } },
      },
      invariant: 's <= 0',
      step: { invariant: '0', weight: '1' },
    },
  });
  audit(weighted('t', 'a'), {
    'smaller terms': weighted('(t/2)', 'a'),
    'terms that fall': weighted('(t/i)', 'a'),
    'terms that fall with the length': weighted('(t/(M + 1)*(i + 1))', 'a'),
    'terms that are powers': weighted('t^i', 'a'),
    'a smaller factor': edited(weighted('t', 'a'), { 'a^(': '(a/2)^(' }),
    'one round more': edited(weighted('t', 'a'), { 'M times': '(M + 1) times' }),
    'a lower bound by the limit': bound(`t/(1 - a) <= ${sumOf('t')}`),
    'terms that alternate': bound(`0 <= ${sumOf('(-t)^i')}`),
    'terms that grow geometrically': bound(`${sumOf('(1 + t)^i')} <= 1/(1 - a)`),
    'terms that grow with k': bound(`${sumOf('(k*t)')} <= 1/(1 - a)`),
    'terms that are large only once': bound(`${sumOf('(2/i)')} <= 1/(1 - a)`),
    'a factor above 1': bound(`${sumOf('t', '(1 + a)')} <= 1/(1 - a)`),
    'a sum in the terms': bound(`${sumOf('w')} <= 1/(1 - a)`, `w = ${sumOf('t').replaceAll('i', 'l')}`),
    'equal sums in two iterations': bound(`${sumOf('(1/(k + 1))')} <= ${sumOf('(1/(k + 2))')}`),
  });
});
