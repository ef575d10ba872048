/** Tests two statements on generalization as textbooks print them, and their false variants. */
import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { check } from '../../../src/index.ts';
import { proximalOnLine } from '../../../src/model/simulation/setup/proximalOnLine.ts';
import { floatField as A } from '../../../src/numerics/spaces/float64.ts';
import { roundTripChanges } from '../../support/roundTrip.ts';
import { stated } from '../../support/stated.ts';
import { inReleaseSuite } from '../../support/tiers.ts';

const withBound = (bound: string) =>
  stated({
    assumes: ['convex@each', 'lipschitz(G)@each'],
    method: 'x+ = argmin_u (f(u) + lambda*|u - x_0|^2)',
    where: ['lambda > 0'],
    claim: `E[genGap] <= ${bound}`,
  }).theorem;

const withDeviation = (deviation: string) =>
  stated({
    assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each', '0 <= f_i(x) <= M, ∀ x ∈ X'],
    method: 'x+ = proj(x - eta*∇f(x))',
    where: ['eta <= 2/L', 'b = 2*G^2*eta*T/n', '0 < delta < 1'],
    claim: `P[genGap <= b + (2*n*b + M)*${deviation}] >= 1 - delta`,
  }).theorem;

describe('regularized risk minimization', () => {
  it.each([
    ['u^2', (u: number) => 2 * u, 3, 1],
    ['|u|', Math.sign, 3, 2],
    ['|u - 1|, at its kink', (u: number) => Math.sign(u - 1), 1.5, 1],
    ['-2u', () => -2, 3, 5],
  ])('takes the proximal step of %s', (_, slope, x, expected) => {
    const step = proximalOnLine(A, (u) => A.of(slope(A.toNumber(u))), A.of(x), A.of(1));
    expect(A.toNumber(step)).toBeCloseTo(expected, 14);
  });

  it('has the gap G^2/(2*lambda*n) on the losses x and -x', () => {
    const objective = { scenario: 'learning/linear-losses', instance: { examples: [[1], [-1]], L: 1, start: [0] } };
    const { rows } = simulateTestCase(withBound('G^2/(lambda*n)'), {
      instance: { objective },
      set: { lambda: 2, n: 3 },
      steps: 1,
    });
    expect(rows[1].claims[0]!.left).toBeCloseTo(1 / 12, 12);
  });

  it('refutes a bound below that gap', () => {
    expect(check(withBound('G^2/(4*lambda*n)'), { quick: true }).verdict).toBe('violated');
  });
});

describe('the bound with high probability for losses in [0, M] on a set', () => {
  it('holds, and reads back', () => {
    const subject = withDeviation('sqrt(log(1/delta)/(2*n))');
    expect(check(subject, { quick: true }).verdict).toBe('holds');
    expect(roundTripChanges(subject)).toEqual([]);
  });
});

inReleaseSuite(() => {
  describe('regularized risk minimization', () => {
    it('passes the bound of Shalev-Shwartz and Ben-David (2014)', () => {
      expect(check(withBound('2*G^2/(lambda*n)')).verdict).toBe('holds');
    });
  });

  describe('the bound with high probability for losses in [0, M] on a set', () => {
    it('is violated with 1/n in place of 1/sqrt(n)', () => {
      expect(check(withDeviation('sqrt(log(1/delta)/2)/n')).verdict).toBe('violated');
    });
  });
});
