/** The costly cases of holderSmooth.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check, theorem } from '../../../src/index.ts';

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
