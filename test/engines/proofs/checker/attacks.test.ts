/** False theorems, each with the proof that a careless version of one of the checker's rules would accept. */

import { describe } from 'vitest';
import { expectVerdicts, type Spec } from '../verdicts.ts';

const SUM = ['finite-sum(n)', 'convex@each', 'smooth(L)@each', 'lipschitz(G)@each'];
const NOISE = ['smooth(L)', 'additive-noise(sigma2)'];
const GD = 'x+ = x - ∇f(x)/L';

const NEGATIVE_NUMBER = 'a number remains that is not seen to be nonnegative';
const NO_SQUARES = 'the remainder is not seen to be a sum of squares';
const NO_CANCELLATION = 'do not cancel';

describe('periods', () => {
  /** The variable r counts the rounds. */
  const rounds = (claim: string, proof: object, period = 'H'): Spec => ({
    method: [GD, `r+ = r + 1 if mod(k + 1, ${period}) = 0 else r`],
    where: period === 'H' ? ['H ∈ ℕ'] : [],
    claim,
    proof,
  });
  const each = ['mod(k, H)'];
  const noRound = { invariant: 'r <= 0' };
  expectVerdicts([
    [
      'k counts the rounds and the rest',
      'proved',
      rounds('r <= k/H', { each, invariant: 'H*r + mod(k, H) <= k', conclusion: { scale: 'H' } }),
    ],
    ['no round ends', NEGATIVE_NUMBER, rounds('r <= 0', { each, ...noRound })],
    ['every step ends a round', NEGATIVE_NUMBER, rounds('r >= k', { each, invariant: 'r >= k' })],
    ['the remainder stays below H - 1', NEGATIVE_NUMBER, rounds('mod(k, H) + 0*r <= H - 2', { each })],
    ['two periods share a remainder', NEGATIVE_NUMBER, rounds('mod(k, H) + 0*r <= mod(k, H + 1)', { each })],
    [
      'a case has its own invariant',
      'neither an inequality between parameters',
      rounds('r <= 0', [{ when: 'mod(k, H) < H - 1', ...noRound }, {}]),
    ],
    [
      'rounding hides the last iteration',
      'may or may not be 0',
      rounds('r <= 0', { each: ['mod(k, H + 1e17 + 1 - 1e17 - 1)'], ...noRound }),
    ],
    [
      'the period is too long for a double',
      'not known to be an integer',
      rounds('r <= 0', { each: ['mod(k, 1e16)'], ...noRound }, '1e16'),
    ],
  ]);
});

describe('random vectors', () => {
  const step = (method: string[], bound: string, changes: Spec = {}): Spec => ({
    method,
    claim: `E[|x - x0|^2] <= ${bound} when k = 1`,
    ...changes,
  });
  const walk = ['u ~ normal', 'x+ = x + u'];
  expectVerdicts([
    ['a normal vector has the second moment d', 'proved', step(walk, 'd')],
    ['two draws cancel', NEGATIVE_NUMBER, step(['u ~ normal', 'v ~ normal', 'x+ = x + u - v'], 'd')],
    ['a draw is independent of itself', NEGATIVE_NUMBER, step(['u ~ normal', 'x+ = x + u + u'], '2*d')],
    ['a uniform vector has mean 0', NO_SQUARES, step(['u ~ uniform^d', 'x+ = x + u'], 'd/12')],
    [
      'a variance is ignored',
      'a distribution or a set with parameters',
      step(['u ~ normal(0, 4)^d', 'x+ = x + u - 0*∇f(x)'], 'd'),
    ],
    ['a moment holds in every run', NO_SQUARES, { method: walk, claim: '|x - x0|^2 <= d when k = 1' }],
    ['a parameter d is the dimension', 'rename it', step(walk, '1/2', { parameters: { d: '(0, 1/2]' } })],
    ['a computed parameter d is the dimension', 'rename it', step(walk, 'd', { parameters: { d: '100' } })],
    ['the dimension 100 is at most 99', NEGATIVE_NUMBER, step(walk, '99', { where: { d: '100' } })],
    [
      'the dimension is 1/2',
      'contradict each other',
      { method: walk, claim: 'E[|x - x0|^2] <= 1/2 when k = 1 and d <= 1/2' },
    ],
    [
      'workers average a shared draw',
      NEGATIVE_NUMBER,
      step(['i = 1..M', 'u ~ normal', 'y_i = x + u', 'x+ = mean_i y_i'], 'd/M', { where: ['M ∈ ℕ'] }),
    ],
    [
      'a gradient is independent of its perturbation',
      NO_SQUARES,
      { method: ['u ~ normal', 's+ = <u, ∇f(x + u)>', GD], claim: 'E[s] <= 0 when k = 1' },
    ],
  ]);
});

describe('norms', () => {
  const norms = { norms: true };
  const atLeastSigma = (method: string[], left: string): Spec => ({
    assumes: NOISE,
    method,
    claim: `E[${left}] >= sqrt(sigma2) when k = 1`,
    proof: norms,
  });
  const triangle = (claim: string, inequality: string): Spec => ({
    method: GD,
    claim,
    proof: { ...norms, conclusion: { [inequality]: '1' } },
  });
  expectVerdicts([
    [
      'the triangle inequality',
      'proved',
      triangle('|x - x0 - 2*∇f(x)| <= |x - x0| + 2*|∇f(x)|', 'triangle(1, x - x0, -2, ∇f(x))'),
    ],
    ['a weight keeps its negative sign', NO_CANCELLATION, triangle('|x - x0| + |x0 - x| <= 0', 'triangle(-1, x - x0)')],
    [
      'the mean norm is the root mean square',
      NO_CANCELLATION,
      atLeastSigma(['x+ = x + (g(x) - ∇f(x))/L'], 'L*|x - x0|'),
    ],
    ['so is a stored norm', NO_CANCELLATION, atLeastSigma(['v = g(x)', 's+ = |v - ∇f(x)|', 'x+ = x - v/L'], 's')],
    [
      'a table has one norm',
      'the norm of a table',
      { assumes: SUM, method: GD, claim: 'mean_i |∇f_i(x)| <= |∇f(x)|', proof: norms },
    ],
  ]);
});

describe('a drawn index that is tested', () => {
  const tested = (line: string, bound = '0', proof = {}): Spec => ({
    assumes: SUM,
    method: ['c ~ 1..n', line, GD],
    claim: `E[s] <= ${bound} when k = 1`,
    proof,
  });
  const firstGradient = 's+ = |∇f_c(x)| if c = 1 else 0';
  const lipschitz = (event: string) => ({
    norms: true,
    conclusion: { [`lipschitz@drawn(c_0, x0) when ${event}`]: '1' },
  });
  expectVerdicts([
    ['the first component is Lipschitz', 'proved', tested(firstGradient, 'G/n', lipschitz('c_0 = 1'))],
    ['the other event bounds it', NO_CANCELLATION, tested(firstGradient, 'G*(1 - 1/n)', lipschitz('c_0 != 1'))],
    ['the first component is unbiased', NO_SQUARES, tested('s+ = <∇f_c(x) - ∇f(x), ∇f(x)> if c = 1 else 0')],
    ['the first component is typical', NO_CANCELLATION, tested('s+ = (n - 1)*f_c(x) if c = 1 else -f_c(x)')],
    [
      'a variance bound holds on an event',
      'cannot have a `when`',
      {
        assumes: ['smooth(L)', 'bounded-variance(sigma2)'],
        method: ['c ~ 1..2', 'v = g(x)', 's+ = |v - ∇f(x)|^2 if c = 1 else 0', GD],
        claim: 'E[s] <= sigma2/2 when k = 1',
        proof: { conclusion: { 'bounded-variance(0) when c_0 = 1': '1' } },
      },
    ],
  ]);
});

describe('step sizes that depend on the run', () => {
  const adaGrad = (sum: string) => ['s0 = 1', `s+ = ${sum} + |∇f(x)|^2`, 'x+ = x - ∇f(x)/sqrt(s+)'];
  expectVerdicts([
    ['the sum grows', 'proved', { method: adaGrad('s'), claim: 's >= s_{k-1} when k = 2' }],
    ['the squared gradient is constant', NEGATIVE_NUMBER, { method: adaGrad('1'), claim: 's <= s_{k-1} when k = 2' }],
    [
      'a step size is independent of its noise',
      'may be negative',
      {
        assumes: NOISE,
        method: ['s0 = 1', 'v = g(x)', 's+ = s + |v|^2', 'x+ = x + (v - ∇f(x))/sqrt(s+)'],
        claim: 'E[<x - x0, ∇f(x0)>] >= 0 when k = 1',
      },
    ],
  ]);
});

describe('simultaneous induction', () => {
  const twice = (invariant: string, lemma: object, main: object): Spec => ({
    assumes: ['smooth(L)', 'minimizer'],
    method: GD,
    claim: invariant,
    proof: { lemmas: { same: { invariant, ...lemma } }, invariant, ...main },
  });
  const descent = { 'descent(x, x+)': '1' };
  expectVerdicts([
    [
      'two steps use each other at k',
      'proved',
      twice(
        'gap <= Delta',
        { step: { same: '0', invariant: '1', ...descent } },
        { step: { invariant: '0', same: '1', ...descent } },
      ),
    ],
    [
      'two starts use each other',
      '"invariant" is not available',
      twice('gap <= 0', { start: { invariant: '1' }, step: descent }, { start: { same: '1' }, step: descent }),
    ],
    [
      'two steps use each other at k + 1',
      '"invariant+" is not available',
      twice('|x - x0|^2 <= 0', { step: { same: '0', 'invariant+': '1' } }, { step: { invariant: '0', 'same+': '1' } }),
    ],
  ]);
});

describe('preconditioners', () => {
  const BOUNDED = ['smooth(L)', 'unbiased', 'surely-bounded-gradient(G)'];
  const descends = (moment: string, changes: Spec = {}): Spec => ({
    assumes: BOUNDED,
    method: [`v+ = ${moment}`, 'u+ = g(x)', 'x+ = x - g(x)/(sqrt(v+) + eps)'],
    where: ['eps > 0'],
    claim: 'E[<u, x0 - x>] >= 0 when k = 1',
    proof: { secondMoments: ['v'], conclusion: { 'preconditioned(0)': '1/(G + 2*eps)' } },
    ...changes,
  });
  expectVerdicts([
    ['a step goes against the sampled gradient', 'proved', descends('v/2 + g(x)^2/2')],
    ['a sum of squares stays bounded', 'not seen to be bounded', descends('v + g(x)^2')],
    ['a weight is negative', 'not seen to be bounded', descends('g(x)^2 - v/2')],
    [
      'the gradients are unbounded',
      'do not model',
      descends('g(x)^2', { assumes: ['smooth(L)', 'unbiased'], where: ['eps > 0', 'G > 0'] }),
    ],
    [
      // With f(x) = x/2 on the line, g(x) in {0, 1} with equal probabilities, and M = 2, the left side is 1/8.
      'the square of a table is one vector',
      'do not model "g(x)^2"',
      {
        assumes: [...BOUNDED, '|g(x)^2 - g(x)|^2 <= 0'],
        method: ['i = 1..M', 'x_i+ = x_i - g_i(x_i)', 'x+ = mean_i x_i+'],
        where: ['M ∈ ℕ'],
        claim: 'E[mean_i |x_i - x|^2] <= 0 when k = 1',
        proof: { secondMoments: [], conclusion: { 'assumption4(0)': '1' } },
      },
    ],
  ]);
});
