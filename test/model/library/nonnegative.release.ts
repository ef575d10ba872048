/** The costly cases of nonnegative.slow.ts. */
import { expect, it } from 'vitest';
import { check, theorem } from '../../../src/index.ts';

const SGD = 'x+ = x - eta*∇f_i(x)';
const LOSSES = ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each', 'f_i(x) >= 0'];

// Hardt, Recht and Singer (2016), Theorem 3.8, have the constant 2. Linear losses attain 1.
const generalization = (constant: number) =>
  ({ assumes: LOSSES, method: SGD, where: ['0 < eta <= 2/L'], claim: `E[genGap] <= ${constant}*G^2*eta*k/n` }) as const;

it('passes the true bound, on certified problems', () => {
  const { verdict, derivedHypotheses } = check(theorem(generalization(2) as never), { quick: true });
  expect([verdict, derivedHypotheses]).toEqual(['holds', undefined]);
});
