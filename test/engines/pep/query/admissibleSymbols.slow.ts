/** Tests the values at which a worst case is computed if the hypotheses exclude the default ones. */
import { expect, it } from 'vitest';
import { worstCase } from '../../../../src/engines/pep/worstCase.ts';
import { stated } from '../../../support/stated.ts';

const descent = (...where: string[]) =>
  stated({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    where,
    claim: '|x - x*| <= (1 - eta*mu)^k*D',
  });

it.each([[['0 < eta <= 1/L', 'L >= 20*mu']], [['0 < eta <= 1/L - 20*mu/L^2']]])('satisfies %j', (where) => {
  const { symbols, boundOverWorst } = worstCase(descent(...where), { horizon: 2 });
  expect(symbols.L).toBeGreaterThanOrEqual(20 * symbols.mu);
  expect(symbols.D).toBe(1);
  expect(boundOverWorst).toBeCloseTo(1, 6);
});

it('rejects given values that break a hypothesis', () => {
  const query = { horizon: 1, symbols: { L: 1, mu: 0.5 } };
  expect(() => worstCase(descent('0 < eta <= 1/L', 'L >= 20*mu'), query)).toThrow('does not hold for');
});
