import { describe, expect, it } from 'vitest';
import { worstCase } from '../../../src/engines/pep/worstCase.ts';
import { stated, type TestText } from '../../support/stated.ts';

const worst = (text: TestText, steps = 1, symbols?: Readonly<Record<string, number>>) =>
  worstCase(stated(text), { horizon: steps, symbols }, { construct: true });
const close = (value: number, expected: number): boolean => Math.abs(value - expected) < 1e-6;

describe('a linear map', () => {
  const through = (claim: string, ...map: string[]): TestText => ({
    where: { 'f(x)': 'p(M*x)' },
    assumes: ['strongly-convex(mu)@p', 'smooth(L)@p', ...map, 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim,
  });
  const bounded = '|M*x| <= |x|';
  const skew = '<M*x, x> = 0';
  const symmetric = '<M*x, y> = <x, M*y>';
  const distance = '|x - x*|^2 <= |x0 - x*|^2';

  it('has the norm that is written, also as a number', () => {
    expect(close(worst(through(distance, '|M*x| <= 2*|x|')).value, (1 - 4) ** 2)).toBe(true);
  });

  it.each([skew, symmetric])('has the general worst case if %s', (kind) => {
    // Bousselmi, Hendrickx & Glineur 2024, as PEPit's example gradient_descent_lc has it.
    const { value } = worst(through('f(x) - f* <= L*|x0 - x*|^2', bounded, kind), 3, { L: 3, mu: 0.3 });
    expect(close(value, 0.16379)).toBe(true);
  });

  it('preserves strong convexity if its eigenvalues are bounded away from 0', () => {
    const { value } = worst(through(distance, bounded, symmetric, '<M*x, x> >= m*|x|^2'), 2, { mu: 0.1, m: 0.7 });
    expect(close(value, (1 - 0.1 * 0.7 ** 2) ** 4)).toBe(true);
  });

  it('is refused where no conditions are known', () => {
    expect(() => worst(through(distance, skew))).toThrow(/the linear map M has no norm bound/);
    expect(() => worst(through(distance, bounded, '<M*x, x> >= m*|x|^2'))).toThrow(/only for a symmetric map/);
  });
});

describe('named functions', () => {
  const mirror = {
    assumes: ['convex', 'convex@r', 'minimizer'],
    method: 'x+ = argmin_u (eta*f(u) + r(u) - <∇r(x), u>)',
    parameters: { eta: '1' },
    claim: 'f(x) - f* <= r(x*) - r(x0) - <∇r(x0), x* - x0>',
  };

  it('satisfy their assumptions, whether named or written out', () => {
    const writtenOut = { ...mirror, assumes: ['convex', 'r(y) >= r(x) + <∇r(x), y - x>', 'minimizer'] };
    for (const text of [mirror, writtenOut]) {
      const { value, relaxationReason, whyNoFunction } = worst(text, 2);
      expect(close(value, 1 / 2)).toBe(true);
      expect(relaxationReason).toBeUndefined();
      expect(whyNoFunction).toMatch(/other than f and h/);
    }
  });

  it('may be split: a step on their sum is a step on f', () => {
    const whole = {
      assumes: ['convex', 'minimizer', 'proximable'],
      method: 'x+ = prox(f, x)',
      claim: 'f(x) - f* <= |x0 - x*|^2',
    };
    const halves = {
      ...whole,
      where: { 'f(x)': '(p(x) + q(x))/2' },
      assumes: ['convex@p', 'convex@q', 'minimizer'],
      method: 'x+ = argmin_u (f(u) + |u - x|^2/2)',
    };
    expect(close(worst(whole).value, 1 / 4)).toBe(true);
    expect(close(worst(halves).value, 1 / 4)).toBe(true);
  });

  it('have unbounded values if no assumption bounds them', () => {
    const text = (claim: string): TestText => ({
      assumes: ['convex@p', 'smooth(L)@p'],
      method: ['any z0', 'x+ = x - ∇p(x)/L', 'z+ = z - ∇p(z)/L'],
      claim,
    });
    expect(worst(text('p(x) <= L*|x0 - z0|^2')).status).not.toBe('solved');
    expect(worst(text('|x - z|^2 <= |x0 - z0|^2')).status).toBe('solved');
  });

  it('have no minimum of their own', () => {
    const text = { ...mirror, assumes: [...mirror.assumes, 'pl(mu)@r'] };
    expect(() => worst(text)).toThrow(/refer to f alone/);
  });

  it('must be declared by an assumption', () => {
    const { assumes: _, ...rest } = mirror;
    expect(() => worst({ ...rest, assumes: ['convex', 'minimizer'] })).toThrow(/the function "r" is not defined/);
  });

  it('cannot have the name of the proximal part', () => {
    const text = JSON.parse(JSON.stringify(mirror).replaceAll('@r', '@h').replaceAll('r(', 'h('));
    expect(() => worst(text)).toThrow(/h is reserved for the proximal term/);
  });

  it('can be combined only by sums', () => {
    const text = { ...mirror, where: { 'r(x)': 'p(x)*p(x)' }, assumes: ['convex', 'convex@p', 'minimizer'] };
    expect(() => worst(text)).toThrow(/not a linear combination of functions/);
  });
});

describe('arbitrary vectors', () => {
  const assumes = ['strongly-convex(mu)', 'smooth(L)'];

  it('can be a second initial point, without a minimizer', () => {
    const text = {
      assumes,
      method: ['any z0', 'x+ = x - ∇f(x)/L', 'z+ = z - ∇f(z)/L'],
      claim: '|x - z| <= (1 - mu/L)^k*|x0 - z0|',
    };
    const { value, bound } = worst(text, 2, { L: 1, mu: 0.2 });
    expect(close(value, bound)).toBe(true);
  });

  it('satisfy the conditions of the method on them', () => {
    const text = (most: string): TestText => ({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: ['any e', `|e| <= ${most}`, 'x+ = x - ∇f(x)/L + e'],
      claim: 'f(x) - f* <= L*|x0 - x*|^2',
    });
    expect(close(worst(text('0*|∇f(x)|')).value, 1 / 6)).toBe(true);
    expect(worst(text('0.1*|∇f(x)|/L')).value).toBeGreaterThan(1 / 6 + 1e-3);
  });
});

describe('a bound with two initial quantities', () => {
  it('is compared over all initial points', () => {
    const text = {
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
      method: 'x+ = x - ∇f(x)/L',
      claim: 'f(x) - f* <= f(x0) - f* + mu/2*|x0 - x*|^2',
    };
    const at = { L: 1, mu: 0.1 };
    const { value, worstFunction } = worst(text, 2, at);
    const ofStarts = [0.5, 1, 2, 5, 10, 20].map((Delta) => {
      const solution = worst(text, 2, { ...at, D: Math.sqrt(20), Delta });
      return solution.value / solution.bound;
    });
    expect(Math.max(...ofStarts)).toBeLessThanOrEqual(value + 1e-6);
    expect(close(worstFunction!.simulated, value)).toBe(true);
  });
});
