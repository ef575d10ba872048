import { describe, expect, it } from 'vitest';
import { worstCase } from '../../../src/engines/pep/worstCase.ts';
import {
  randomCoordinateDescent,
  stochasticGradientDescent,
} from '../../../src/model/library/methods/gradientSteps.ts';
import { tripleMomentum } from '../../../src/model/library/methods/momentum.ts';
import { stated } from '../../support/stated.ts';
import { smoothStronglyConvex } from './cases.ts';
import { OPERATOR_CASES } from './operatorCases.ts';
import { QUADRATIC_CASES } from './quadraticCases.ts';
import { SET_CASES } from './setCases.ts';

/** Relative error that is allowed of every case. */
const ACCURACY = 1e-6;

describe.each([...OPERATOR_CASES, ...QUADRATIC_CASES, ...SET_CASES])(
  '$name',
  ({ underTest, claim, horizons, symbols, exact }) => {
    it.each(horizons)('has the published worst case at N = %i', (horizon) => {
      const worst = worstCase(underTest, { horizon, symbols, claim });
      const expected = exact?.(horizon) ?? worst.bound;
      expect(Math.abs(worst.value / expected - 1), `${worst.value} against ${expected}`).toBeLessThan(ACCURACY);
      expect(worst.upper).toBeGreaterThan(expected * (1 - ACCURACY));
      if (!worst.relaxationReason) expect(worst.lower).toBeLessThan(expected * (1 + ACCURACY));
    });
  },
);

describe('bounds that are not attained', () => {
  it('are above the worst case: triple momentum', () => {
    const underTest = stated({
      title: 'triple momentum',
      source:
        'Van Scoy, Freeman & Lynch, The fastest known globally convergent first-order method for minimizing strongly convex functions, 2018',
      method: tripleMomentum,
      parameters: { rho: '1 - 1/sqrt(kappa)' },
      assumes: smoothStronglyConvex,
      claim: 'gap <= L*kappa/2 * rho^(2*k) * D^2',
    });
    for (const horizon of [1, 2, 5])
      expect(worstCase(underTest, { horizon }).boundOverWorst).toBeGreaterThanOrEqual(1 - ACCURACY);
  });

  it('one step of SGD on two smooth strongly convex components that share their minimizer', () => {
    const underTest = stated({
      title: 'SGD, one step, interpolation',
      source: 'Needell, Srebro & Ward 2016; (1 - eta mu)^2 for eta <= 2/(mu + L) on each component',
      method: stochasticGradientDescent,
      parameters: { eta: '1/L' },
      assumes: [
        'finite-sum(n)',
        'strongly-convex(mu)@each',
        'smooth(L)@each',
        'interpolation',
        'minimizer',
        'uniform-sampling',
      ],
      claim: 'E[distSquared] <= (1 - eta*mu)^2 * D^2',
    });
    const worst = worstCase(underTest, { horizon: 1, symbols: { n: 2 } }, { construct: true });
    expect(Math.abs(worst.boundOverWorst - 1)).toBeLessThan(ACCURACY);
    expect(Math.abs(worst.worstFunction!.simulated / worst.value - 1)).toBeLessThan(ACCURACY);
  });
});

describe('a bound that is approached, not attained', () => {
  const underTest = stated({
    title: 'the potential of random coordinate descent',
    assumes: ['convex', 'coordinate-smooth(L, n)', 'minimizer'],
    method: randomCoordinateDescent,
    parameters: { w: '[0, 10]', eta: '1/L' },
    claim: 'E[(w + 1/n)*gap + L/2*distSquared] <= w*gap0 + L/2*distSquared0 when k == 1',
  });

  // By ever flatter functions; so no dual point lies in the interior, and certificates come to a few in ten thousand
  // only.
  it.each([2, 3].flatMap((n) => [1 - 2 / n, 1, 5].map((w) => ({ n, w }))))(
    'is the worst case of the potential of random coordinate descent: %j',
    (symbols) => {
      const { value } = worstCase(underTest, { horizon: 1, symbols });
      expect(Math.abs(value - 1)).toBeLessThan(ACCURACY);
    },
  );

  it('fails below the least weight', () => {
    expect(worstCase(underTest, { horizon: 1, symbols: { n: 3, w: 0 } }).value).toBeGreaterThan(1.5);
  });
});
