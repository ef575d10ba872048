import { theorem } from 'boundlab';
import { expect, it } from 'vitest';

it('rejects a tolerance for an inequality', () => {
  const text = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', tolerance: 0.1 } as const;
  expect(() => theorem({ ...text, claim: 'gap <= L*D^2/(4*k + 3)' })).toThrow(/tolerance: only an equality/);
});
