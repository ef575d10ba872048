/** Tests which proofs the checker accepts, and its reasons for rejecting the others. */

import { describe, expect, it } from 'vitest';
import { checkProof, type Hints } from '../../../../src/engines/proofs/checker/check.ts';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import { HINTS } from '../../../../src/engines/proofs/hints.ts';
import { checkClaim, proveClaim } from '../../../../src/engines/proofs/prove.ts';
import type { ProofCase } from '../../../../src/model/definitions/proof.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

type Spec = TheoremSpec<Rules>;

function verdict(spec: Spec): string {
  const defined = theorem(spec);
  const result = checkClaim(defined, defined.claims[0]);
  return result.status === 'proved' ? `proved for ${result.region.join(', ')}` : result.why;
}

const PROOF = {
  invariant: 'L*|x - x*|^2 + 2*h*k*gap <= L*D^2',
  step: { 'interpolation(x, x*)': '2*h', 'interpolation(x+, x)': '2*h*(k + 1)' },
  conclusion: { scale: '2*h*k' },
  from: 1,
  start: { 'interpolation(x0, x*)': '2*h', 'interpolation(x, x0)': '2*h' },
} satisfies ProofCase;

const GD: Spec = {
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: 'x+ = x - eta*∇f(x)',
  parameters: { h: '(0, 1]', eta: 'h/L' },
  claim: 'gap <= L*D^2/(2*h*k) when k >= 1',
  proof: PROOF,
};

const withProof = (changes: ProofCase): Spec => ({ ...GD, proof: { ...PROOF, ...changes } });

describe('the proof checker', () => {
  it('accepts a proof, and lists its region', () => {
    expect(verdict(GD)).toBe('proved for every k >= 1, L > 0, 0 < h <= 1');
  });

  it('lets the choice of coordinates use only hypotheses', () => {
    const defined = theorem(GD);
    const statement = readStatement(defined, defined.claims[0]);
    const hints: Hints = { ...HINTS, parametrize: (obligation) => obligation.impose(obligation.parse('h <= 1/2')) };
    expect(checkProof(statement, [PROOF], hints)).toMatchObject({
      reason: expect.stringContaining('not a hypothesis'),
    });
  });

  it('reads a claim that divides by k from k = 1 on', () => {
    expect(verdict({ ...GD, claim: 'gap <= L*D^2/(2*h*k)' })).toBe(verdict(GD));
  });

  it.each<[string, Spec, RegExp]>([
    ['a smaller bound', { ...GD, claim: 'gap <= 0.999999*L*D^2/(2*h*k) when k >= 1' }, /^the conclusion/],
    ['a longer range', { ...GD, parameters: { h: '(0, 2]', eta: 'h/L' } }, /^the start/],
    ['another method', { ...GD, method: 'x+ = x - eta/2*∇f(x)' }, /^the start/],
    ['a missing assumption', { ...GD, assumes: ['smooth(L)', 'minimizer'] }, /^the start/],
    [
      'an iteration that it skips',
      { ...GD, claim: 'gap <= (L*D^2/(2*h*k) if k >= 1 else 0)' },
      /^the claim after 0 iterations/,
    ],
    [
      'a negative multiplier',
      withProof({ conclusion: { scale: '2*h*k', 'square(x)': '-1' } }),
      /not seen to be nonnegative/,
    ],
    ['a scale of 0', withProof({ conclusion: { scale: '0', invariant: '0' } }), /not seen to be positive/],
    ['a circular start', withProof({ start: { invariant: '1' } }), /"invariant" is not available/],
    ['a circular step', withProof({ step: { invariant: '0', 'invariant+': '1' } }), /"invariant\+" is not available/],
    ['a multiplier that depends on the run', withProof({ conclusion: { scale: 'gap' } }), /depends on the run/],
    ['a case on the iteration', withProof({ when: 'k >= 5' }), /neither an inequality between parameters/],
    ['a case that is missing', withProof({ when: 'h <= 1/2' }), /^no case covers h > 1\/2/],
    ['a hypothesis of its own', withProof({ assuming: ['h < 0'] }), /more than a degenerate case/],
    ['a history before the start', withProof({ history: 2 }), /must be at most `from`/],
    ['a false equation of the state', withProof({ state: ['x = x*'] }), /^the state: at the start/],
    [
      'an indefinite block',
      withProof({ conclusion: { squares: [{ weight: '1', rows: [['1', 1]], matrix: ['-1'] }] } }),
      /not positive semidefinite/,
    ],
  ])('rejects %s', (_, spec, reason) => {
    expect(verdict(spec)).toMatch(reason);
  });

  it.each<[string, Partial<Spec>, RegExp]>([
    [
      'an assumption',
      { assumes: ['convex', 'smooth(L)', 'minimizer', 'symmetric-noise'] },
      /assumption symmetric-noise/,
    ],
    ['an operation', { method: 'x+ = x - eta*sign(∇f(x))' }, /do not model "sign/],
    ['a kind of claim', { claim: 'P[gap <= L*D^2] >= 0.9' }, /with-probability/],
  ])('names %s that it does not model', (_, changes, reason) => {
    expect(verdict({ ...GD, ...changes })).toMatch(reason);
  });

  it('reads the counter of a theorem that counts from 1', () => {
    const spec: Spec = { ...GD, notation: { first: 1 }, method: 'x_{t+1} = x_t - eta*∇f(x_t)', proof: undefined };
    const status = (claim: string): string => {
      const defined = theorem({ ...spec, claim });
      return proveClaim(defined, defined.claims[0], { seconds: 4, simplify: false, partial: false }).status;
    };
    expect(status('f(x_t) - f* <= L*|x_1 - x*|^2/(2*h*(t - 1)) when t >= 2')).toBe('proved');
  });
});

describe('an arbitrary sequence of step sizes', () => {
  const descent = (where: string): Spec => ({
    assumes: ['smooth(L)'],
    method: 'x_{k+1} = x_k - eta_k*∇f(x_k)',
    where: [where],
    claim: 'f(x_{k+1}) <= f(x_k)',
    proof: { from: 1, history: 1, conclusion: { 'descent(x-, x)': '1' } },
  });

  it('is proved within its limits, and not only for the family that tests it', () => {
    expect(verdict(descent('0 < eta_k <= 2/L'))).toBe('proved for every k >= 0, L > 0, 0 < eta_k <= 2/L');
    expect(verdict(descent('0 < eta_k <= 3/L'))).toMatch(/not seen to be a sum of squares/);
  });

  it('has unrelated terms', () => {
    const constant = { ...descent('eta_{k+1} <= eta_k <= 1/L'), claim: 'eta_k*gap <= eta_{k+1}*gap', proof: {} };
    expect(verdict(constant)).toMatch(/do not cancel/);
  });

  it.each([
    ['eta_j', /^proved/],
    ['(eta_j - 2*eta_j*(1 + (-1)^j)/3)', /may be|do not model/],
  ])("has Jensen's inequality only for nonnegative weights: %s", (weight, expected) => {
    const sum = `sum_{j<k} ${weight}*x_j`;
    const total = `(sum_{j<k} ${weight})`;
    const spec: Spec = {
      ...descent('0 < eta_k <= 1/L'),
      assumes: ['convex', 'smooth(L)'],
      claim: `f((${sum})/${total}) - f* <= (sum_{j<k} ${weight}*(f(x_j) - f*))/${total} when k >= 1`,
      proof: { conclusion: { [`jensen(${sum})`]: '1' } },
    };
    expect(verdict(spec)).toMatch(expected);
  });
});

it.each([
  ['log(k + 1) <= k', { 'logarithm(1, k + 1)': '1' }, true],
  ['log(k + 1) <= k/2', { 'logarithm(1, k + 1)': '1' }, false],
  ['0 <= log(h)', {}, false],
  ['cos(k) <= 1', {}, true],
  ['0 <= cos(k)', {}, false],
  ['3 <= pi', {}, true],
  ['sqrt(pi) <= 2', {}, true],
  ['pi <= 3.1', {}, false],
  ['3.2 <= pi', {}, false],
  ['0 <= (k + 1)^(-h)', {}, true],
  ['(k + 1)^h <= 1', {}, false],
])('decides %s', (claim, conclusion, isProved) => {
  expect(verdict({ ...GD, claim: `gap + ${claim} + gap`, proof: { conclusion } }).startsWith('proved')).toBe(isProved);
});

const NOISY = ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'] as const;
const STEP = { from: 1, history: 1 };

describe('a false claim about one step', () => {
  it.each<[string, Spec, RegExp]>([
    [
      'that uses the variance in every run',
      {
        assumes: NOISY,
        method: 'x+ = x + g(x) - ∇f(x)',
        claim: '|x+ - x|^2 <= sigma2',
        proof: { ...STEP, conclusion: { 'bounded-variance(k - 1)': '1' } },
      },
      /do not model "E\[/,
    ],
    [
      'that uses one sample at a point that depends on it',
      {
        assumes: NOISY,
        method: ['y = x - g(x)/L', 'x+ = x + (g(y) - ∇f(y))/L'],
        claim: 'E[<x+ - x, x0 - x*>] <= 0',
        proof: STEP,
      },
      /depends on the same sample/,
    ],
    [
      'that takes noise to be orthogonal to a later gradient',
      { assumes: NOISY, method: 'x+ = x + (g(x) - ∇f(x))/L', claim: 'E[<x+ - x, ∇f(x+)>] <= 0', proof: STEP },
      /not seen to be a sum of squares/,
    ],
    [
      'that takes every subgradient at x* to be 0',
      {
        assumes: ['convex', 'lipschitz(G)', 'minimizer'],
        method: 'x+ = x - D/G*∇f(x)',
        claim: '|∇f(x*)|^2 <= 0',
        proof: {},
      },
      /not seen to be a sum of squares/,
    ],
    [
      'that takes a component for the mean',
      {
        assumes: ['finite-sum(n)', 'smooth(L)@each', 'minimizer'],
        method: ['i ~ 1..n', 'x+ = x - ∇f_i(x)/L'],
        claim: 'E[|x+ - x|^2 - |∇f(x)|^2/L^2] <= 0',
        proof: STEP,
      },
      /not seen to be a sum of squares/,
    ],
    [
      'that uses quasar convexity outside the sublevel set',
      {
        assumes: ['quasar-convex(gamma)', 'smooth(L)', 'minimizer'],
        method: 'x+ = x - 3*∇f(x)/L',
        claim: 'gamma*gap <= <∇f(x), x - x*>',
        proof: { conclusion: { 'quasar-convex(x)': '1' } },
      },
      /premise .* is not an invariant/,
    ],
    [
      'that takes an infeasible point to be feasible',
      {
        assumes: ['convex', 'smooth(L)', 'constrained', 'bounded-set(diam)'],
        method: 'x+ = x - ∇f(x)/L',
        claim: '|x - x*|^2 <= diam^2',
        proof: { feasible: ['x'], conclusion: { 'diameter(x, x*)': '1' } },
      },
      /x is not seen to be feasible/,
    ],
  ])('is rejected: one %s', (_, spec, reason) => {
    expect(verdict(spec)).toMatch(reason);
  });
});
