import { describe, expect, it } from 'vitest';
import { check, theorem } from '../../../src/index.ts';
import { inReleaseSuite } from '../../support/tiers.ts';

const WRITTEN = '|∇f(x) - ∇f(y)| <= M*|x - y|^a';
const stated = (assumes, claim, where = []) =>
  theorem({ method: 'x+ = x - eta*∇f(x)', assumes, where: ['eta > 0', ...where], claim });
const quickly = (...statement) => check(stated(...statement), { quick: true });
const descent = (factor) => `f(x+) - f(x) + eta*|∇f(x)|^2 <= ${factor}*M*|x+ - x|^(1 + a)`;

describe('Hölder smoothness with a symbolic exponent', () => {
  it.each([WRITTEN, 'holder-smooth(M, a)'])('admits the descent lemma under %s', (assumption) => {
    const { verdict, stageReasons, unitWarning } = quickly([assumption], descent('1/(1 + a)'));
    expect([verdict, unitWarning]).toEqual(['holds', undefined]);
    expect(stageReasons.units).toBe('the unit of M depends on an exponent');
  });

  it('refutes the constant of smooth functions', () => {
    expect(quickly([WRITTEN], descent('1/2')).verdict).toBe('violated');
  });

  it('still refuses terms whose units differ', () => {
    expect(() => stated(['|∇f(x)| <= M*|x - x*|^a + f(x)'], 'gap >= 0')).toThrow('cannot infer the unit');
  });
});

inReleaseSuite(() => {
  const WRITTEN = '|∇f(x) - ∇f(y)| <= M*|x - y|^a';
  const stated = (assumes, claim, where = []) =>
    theorem({ method: 'x+ = x - eta*∇f(x)', assumes, where: ['eta > 0', ...where], claim });
  const quickly = (...statement) => check(stated(...statement), { quick: true });

  describe('Hölder smoothness with a symbolic exponent', () => {
    it('reaches the constant of the self-bounding inequality, for an exponent that is a number', () => {
      const assumes = ['holder-smooth(M, 1/2)', 'convex', 'minimizer'];
      expect(quickly(assumes, '|∇f(x)|^3 <= 2.99*M^2*gap').verdict).toBe('violated');
      expect(quickly(assumes, '|∇f(x)|^3 <= 3*M^2*gap').verdict).toBe('holds');
    });

    it('has problems that are bounded below, and neither smooth nor convex', () => {
      const claim = 'min_{j<k} |∇f(x_j)|^2 <= 2*Delta/(eta*k) + M^4*eta^2/3 when k >= 1';
      expect(quickly(['holder-smooth(M, 1/2)', 'bounded-below'], claim).verdict).toBe('holds');
    });

    it('fits the constants of a formula without a name', () => {
      const assumes = ['minimizer', '|∇f(x)| <= M*|x - x*|^a'];
      const claim = 'gap <= M/2*|x - x*|^(1 + a)';
      expect(check(stated(assumes, claim, ['0 < a <= 1'])).verdict).toBe('violated');
    });

    it('does not take the overflow of a diverging run for an undefined claim', () => {
      const claim = '|∇f(x)|^((1 + a)/a) <= (1 + a)/a*M^(1/a)*gap';
      expect(check(stated(['convex', 'minimizer', WRITTEN], claim, ['0 < a <= 1'])).verdict).toBe('holds');
    });
  });
});
