/** No proof may rest on something that the author did not write. */

import { describe, expect, it } from 'vitest';
import type { BoundlabError } from '../../../../src/common/errors.ts';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';

const read = (json: TheoremJson): string => theoremFromJson(json).reading().join('\n');

function errorOf(json: TheoremJson): BoundlabError {
  try {
    theoremFromJson(json);
  } catch (error) {
    return error as BoundlabError;
  }
  throw new Error('the statement was accepted');
}

describe('a constant of an assumption', () => {
  const SGD = {
    method: 'x+ = x - g(x)/L',
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(s)'],
    claim: 'E[gap] <= (1 - mu/L)^k*Delta + s/(2*mu)',
  };

  it.each<Partial<TheoremJson>>([
    { where: ['c > 0', 's <= c/2^k'] },
    { where: ['c > 0', 's = c/(k + 1)'] },
    { where: ['c > 0', 's*(k + 1) <= c'] },
    { where: ['c > 0', 'c/(k + 1) >= sqrt(s)'] },
    { where: ['b = 2^k', 's <= 1/b'] },
    { where: ['L <= 1 + 1/(k + 1)'] },
    {
      assumes: ['smooth(L)', 'unbiased', 'bounded-variance(sigma^2)'],
      where: ['sigma <= 1/(k + 1)'],
      claim: 'E[f(x)] <= f(x_0) + k*sigma^2/L',
    },
    {
      method: 'x_{k+1} = x_k - (∇f(x_k) + e_k)/L',
      assumes: ['smooth(L)', '|e_k| <= eps'],
      where: ['c > 0', 'eps = c/(k + 1)'],
      claim: 'f(x_k) <= f(x_0) + k*eps^2/(2*L)',
    },
  ])('cannot depend on k in %j', (changes) => {
    const { problem, advice } = errorOf({ ...SGD, ...changes });
    expect(problem).toBe('this constant of an assumption cannot depend on the iteration');
    expect(advice).not.toContain('when');
  });

  it.each(['k >= s/mu', 'mu*k/L >= 2'])('may select iterations by %s', (condition) => {
    expect(read({ ...SGD, where: [condition] })).toContain('when');
  });
});

describe('the range of a constant', () => {
  const CURVED = 'f(y) >= f(x) + <∇f(x), y - x> + mu/2*|y - x|^2';
  const descent = (assumption: string, ...where: string[]): TheoremJson => ({
    method: 'x+ = x - ∇f(x)/L',
    assumes: [assumption, 'smooth(L)', 'minimizer'],
    where,
    claim: 'gap <= L*D^2/(2*k)',
  });
  const operator = (assumes: string[], ...where: string[]): TheoremJson => ({
    method: 'x+ = x - A(x)',
    assumes: [...assumes, 'zero'],
    where,
    claim: '|x+ - x*|^2 <= |x - x*|^2 + |A(x)|^2',
  });
  const COMONOTONE = '<A(x) - A(y), x - y> >= rho*|A(x) - A(y)|^2';
  const factsOf = (json: TheoremJson): readonly string[] => {
    const theorem = theoremFromJson(json);
    return readStatement(theorem, theorem.claims[0]).assumptions.declared;
  };

  it.each([
    ['mu ∈ ℝ'],
    ['-L <= mu'],
    ['mu + L >= 0'],
    ['max(-mu, 0) <= L'],
    ['0 < rho <= L', 'lambda >= 0', 'mu = lambda - rho'],
  ])('keeps the class from the prover with %s %s %s', (...where) => {
    for (const assumption of [CURVED, 'strongly-convex(mu)']) {
      expect(read(descent(assumption, ...where))).toContain('strongly-convex(mu) with a real constant');
      expect(factsOf(descent(assumption, ...where))).not.toContain('strongly-convex');
    }
  });

  it.each(['rho ∈ ℝ', '-1 <= rho <= 1', '1 > -2*rho', '|rho| <= 1'])(
    'keeps the class of an operator from it with %s',
    (range) => {
      expect(factsOf(operator([COMONOTONE], range))).toEqual(['zero']);
      expect(factsOf(operator(['cocoercive(rho)@A'], range))).toEqual(['zero']);
    },
  );

  it('is compared with the range of a parameter in its formula', () => {
    expect(factsOf({ ...descent('strongly-convex(c*L)'), parameters: { c: '[-1, 1/2]' } })).not.toContain(
      'strongly-convex',
    );
    expect(factsOf({ ...descent('strongly-convex(c*L)'), parameters: { c: '(0, 1/2]' } })).toContain('strongly-convex');
  });

  it('is compared with the hypotheses if it is no sign', () => {
    const json = { method: 'x+ = x - g(x)', assumes: ['E[|g(x)|^p] <= G^p'], claim: 'f(x) <= f(x_0)' };
    const isModeled = (range: string): boolean =>
      theoremFromJson({ ...json, where: [range] }).statement.recognitions!.every((found) => !found.isClassTooSmall);
    expect(['1 < p <= 2', 'p ∈ ℝ', 'p > 0', '1 < p <= 3'].map(isModeled)).toEqual([true, false, false, false]);
  });

  it('is compared with the hypotheses if two formulas define the class', () => {
    const compressed = {
      method: 'x+ = x - C(∇f(x))/L',
      assumes: ['smooth(L)', 'E[C(v)] = v', 'E[|C(v) - v|^2] <= omega*|v|^2'],
      claim: 'E[f(x)] <= f(x_0)',
    };
    expect(read(compressed)).toContain('unbiased-compressor(omega)\n');
    expect(read({ ...compressed, where: ['-1 <= omega <= 1'] })).toContain('with a real constant');
  });

  it.each([
    [CURVED, [], 'mu > 0'],
    [CURVED, ['mu <= L'], 'mu > 0'],
    [CURVED, ['mu >= 0'], 'mu > 0'],
    [CURVED, ['0 < mu'], undefined],
    [CURVED, ['0 < c <= mu'], undefined],
    [CURVED, ['0 < rho < lambda', 'mu = lambda - rho'], undefined],
    ['strongly-convex(mu)', ['mu <= L', 'L ∈ ℝ'], undefined],
    ['strongly-convex(mu)', ['0 < c <= 1 - sqrt(1 - mu/L)'], undefined],
    ['strongly-convex(mu)', ['mu^2 <= L^2'], undefined],
    ['strongly-convex(mu)', ['mu >= 0'], 'mu > 0'],
  ])('of %s with %j has the default %s', (assumption, where, expected) => {
    const json = descent(assumption, ...where);
    expect(theoremFromJson(json).inferred).toEqual(expected ? [expected] : []);
    expect(factsOf(json)).toContain('strongly-convex');
  });

  it('is a default for an operator, and for a formula without a name', () => {
    expect(read(operator([COMONOTONE]))).toContain('[by default: rho > 0]');
    expect(read(descent('|∇f(x)|^2 <= a*(f(x) - f*) + b'))).toContain('[by default: a > 0, b > 0]');
  });
});

it.each(['alpha(t+1)', 'alpha(t-1)'])('reads %s as a term of a sequence', (step) => {
  const method = `x(t+1) = x(t) - ${step}*∇f(x(t))`;
  const json = { method, assumes: ['smooth(L)'], where: ['0 < alpha(t+1) <= 1/L'], claim: 'f(x(t+1)) <= f(x(t))' };
  expect(read(json)).toMatch(/x_t - alpha_\{t [+-] 1\}\*∇f/);
});

it('keeps a logarithm in an exponent inside O(...)', () => {
  const claim = 'gap = O(log(k)*L*D^2/k^(log(1 + sqrt(2))/log(2)))';
  const reading = read({ method: 'x+ = x - ∇f(x)/L', assumes: ['convex'], claim });
  expect(reading).toContain('k^(log(1 + sqrt(2))/log(2))');
  expect(reading).toContain('max(1, log(k))');
});

it('refuses an assignment that could be a compound one', () => {
  const rest = { assumes: ['convex'], claim: 'gap <= L*D^2/k' };
  const { problem, suggestions } = errorOf({ ...rest, method: 'x+=-∇f(x)/L' });
  expect(problem).toContain('it is not clear whether +=');
  expect(suggestions[0].edits).toMatchObject([{ text: 'x+ = x + (-∇f(x)/L)' }]);
  expect(read({ ...rest, method: 'x+=x-∇f(x)/L' })).toBe(read({ ...rest, method: 'x+ = x - ∇f(x)/L' }));
});

it.each([
  ['F_A(w_T) - F_B(w_T)', 0],
  ['f(w_T) - F(w_T)', 0],
  ['F(w_T) - F*', 1],
])('proposes no correction that gives two symbols of %s one name', (left, count) => {
  const json = { method: 'w_{t+1} = w_t - ∇f(w_t)/L', assumes: ['convex'], claim: `${left} <= L*D^2/T` };
  expect(errorOf(json).suggestions).toHaveLength(count);
});
