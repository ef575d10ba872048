import { theorem } from 'boundlab';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

describe('a scalar variable of a method', () => {
  it('has the unit that the theorem declares', () => {
    const { measures } = theorem({
      method: ['x+ = x - eta*∇f(x)', 'r+ = c*(r + |∇f(x)|^2)'],
      parameters: { eta: '1/L', c: '[0, 1]' },
      assumes: ['smooth(L)'],
      symbols: { r: 'old gradients [F^2/X^2]' },
      claim: 'gradSquared >= r - k*L^2*gap0',
    });
    expect(measures.find(({ symbol }) => symbol === 'r')?.dimension).toBe('F^2/X^2');
  });
});

describe('a quantity', () => {
  const verdictOf = (method: string | string[], claim: string) => {
    const text = { method, assumes: ['convex', 'smooth(L)', 'minimizer'], parameters: { T: '2' }, claim } as const;
    return check(theorem(text), { runs: 1, quick: true }).claims[0].verdict;
  };

  it('may contain a named definition', () => {
    expect(verdictOf('x+ = x - ∇f(x)/L', '|∇f(x) - <∇f(x), x>/|x|^2*x| <= 1.1*|∇f(x)| when |x| > 0')).toBe('holds');
  });

  it('knows pi, a pure number', () => {
    const lines = ['u ~ normal', 'v ~ normal', 'x+ = x - D*sign(∇f(x) + L*D*u/v)'];
    expect(verdictOf(lines, '|pi*(x - x0)| <= 3.2*k*D*sqrt(d)')).toBe('holds');
    expect(verdictOf(lines, '|pi*(x - x0)| <= 3.1*k*D*sqrt(d)')).toBe('violated');
  });
});

describe('a definition that uses x-', () => {
  const claiming = (claim: string) => () =>
    theorem({
      method: 'x+ = x - ∇f(x)/L',
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      where: { V: 'f(x) - f* + f(x-) - f*' },
      claim,
    });

  it('can be shifted in time', () => {
    const verdictOf = (claim: string) => verdictWithoutSearch(claiming(claim)());
    expect(['V+ <= V', 'V <= V0', 'V <= V+'].map(verdictOf)).toEqual(['holds', 'holds', 'violated']);
  });
});
