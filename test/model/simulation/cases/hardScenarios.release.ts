/** The costly cases of hardScenarios.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check, theorem } from '../../../../src/index.ts';

describe('(L0, L1)-smoothness', () => {
  it('passes a true claim although both sides overflow in every arithmetic', () => {
    const subject = theorem({
      assumes: ['(L0, L1)-smooth', 'bounded-below'],
      method: 'x+ = x - eta*∇f(x)',
      where: ['eta > 0'],
      claim: '|∇f(x)|^2 <= 8*(L0 + 4*L1^2*gap)*gap',
    });
    expect(check(subject).verdict).toBe('holds');
  });
});

it('passes a true claim whose left side overflows just before its bound, on data', () => {
  const subject = theorem({
    assumes: ['finite-sum(n)', 'convex@each', 'mean-squared-smooth(L)', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    where: ['eta > 0'],
    claim: 'mean_i |∇f_i(x) - ∇f_i(x*)|^2 <= 2*sqrt(n)*L*gap',
  });
  expect(check(subject).verdict).toBe('holds');
});
