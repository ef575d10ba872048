import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const about = (f: string, assumes: string[], fields: object = {}) =>
  theorem({
    where: { 'f(x)': f, 'f*': '0' },
    assumes: assumes as never,
    method: 'x+ = x - ∇f(x)/L',
    parameters: { x0: '[-20, 20]' },
    claim: 'gap <= gap0',
    ...fields,
  });

const BUMPY = 'x^2 + 3*sin(x)^2';

describe('assumptions about a function that the theorem defines', () => {
  it('get estimated constants', () => {
    const linear = about(BUMPY, ['pl(mu)', 'smooth(L)'], { claim: 'gap <= (1 - mu/L)^k*gap0' });
    expect(linear.reading().join('\n')).toContain('mu = 0.17553 (estimated); L = 8 (estimated)');
    expect(check(linear, { quick: true }).verdict).toBe('holds');
  });

  it('get the extreme eigenvalues of a quadratic', () => {
    const quadratic = about('x_1^2 + x_1*x_2 + x_2^2', ['strongly-convex(mu)', 'smooth(L)']);
    expect(quadratic.reading().join('\n')).toContain('mu = 1 (estimated); L = 3 (estimated)');
  });

  it.each([
    [BUMPY, ['convex', 'smooth(L)'], 'it is false at'],
    ['x^4', ['smooth(L)'], 'it holds for no positive L'],
    ['abs(x)', ['smooth(L)'], 'it holds for no positive L'],
    ['log(cosh(x))', ['pl(mu)', 'smooth(L)'], 'it holds for no positive mu'],
  ])('are refuted for %s and %j', (f, assumes, message) => {
    expect(() => check(about(f, assumes), { quick: true })).toThrow(message);
  });

  it('lead to a violation only if the constants are stated', () => {
    const claim = 'gap <= gap0/2^k';
    expect(check(about(BUMPY, ['smooth(L)'], { claim }), { quick: true }).verdict).toBe('inconclusive');
    const stated = about(BUMPY, ['smooth(8)'], { claim, method: 'x+ = x - ∇f(x)/8' });
    expect(check(stated, { quick: true }).verdict).toBe('violated');
  });
});

it('can use data in a function', () => {
  const where = { a: '[7000, 7500, 8000]', 'f(x)': 'sum_i (a_i*x - 1.05*a_i)^2/6' };
  const withStep = (eta: string) =>
    theorem({ where, method: 'x+ = x - eta*∇f(x)', parameters: { eta, x0: '0' }, claim: 'f(x) <= f(x0)' });
  expect(['1e-8', '0.001'].map((eta) => check(withStep(eta), { quick: true }).verdict)).toEqual(['holds', 'violated']);
});
