/** The costly cases of solverVerdicts.slow.ts. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { check, reproduce, type Solver, theorem } from '../../../src/index.ts';
import '../../../src/vitest.ts';
import { CONVEX, descent, stopping } from '../../support/solvers.ts';
import {
  linear,
  NOISE,
  onGap,
  onWell,
  quadratic,
  quick,
  STRONG,
  type Symbols,
  tight,
} from './solverVerdictsFixtures.ts';

describe('a stop', () => {
  it('is named if it leaves no rate', () => {
    const [curve] = reproduce(onGap(stopping(1e-8), linear, STRONG)).curves;
    expect(curve).toMatchObject({ fitted: null, note: expect.stringContaining('stops at its tolerance') });
  });

  it('ends the curve of a rate, whose factor is that of the slowest coordinate', () => {
    const [curve] = reproduce(onGap(stopping(1e-6), linear, STRONG), { on: quadratic }).curves;
    expect(curve.fitted! / (2 * Math.log(0.99))).toBeCloseTo(1, 1);
  });

  it('is counted where it excuses an excess, which begins at k = 57', () => {
    expect(onWell(stopping(1e-6)).uncompared).toEqual([expect.stringMatching(/excuses .* from k = 57 on.* 1\.79/)]);
  });
});

describe('a bound function', () => {
  it('takes a step size in toMeetBound', () => {
    const withFloor =
      (factor: number) =>
      ({ L, mu, Delta, sigma2, eta, k }: Symbols) =>
        (1 - eta * mu) ** k * Delta + (factor * eta * L * sigma2) / (2 * mu);
    const setting = { assumes: [...STRONG, ...NOISE], parameters: { eta: '(0, 1/L]' }, measure: 'E[gap]', ...quick };
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    expect(descent()).toMeetBound(withFloor(1), setting);
    expect(() => expect(descent()).toMeetBound(withFloor(0.4), { ...setting, quick: false })).toThrow('VIOLATED');
  });

  it('is tested after the iterations in which it is infinite, as a formula is after its condition', () => {
    const late = (factor: number) => (symbols: Symbols) => (symbols.k < 100 ? Infinity : factor * tight(symbols));
    expect(descent()).toMeetBound(late(1), { assumes: CONVEX, measure: 'gap', ...quick });
    expect(check(onGap(descent(), late(0.01)), quick).verdict).toBe('violated');
    const formula = theorem({ assumes: CONVEX, method: descent(), claim: 'gap <= L*D^2/k when k >= 100' });
    expect(check(formula, quick).verdict).toBe('holds');
  });

  it('has the linear rate of the minimum of two rates', () => {
    const least = ({ L, mu, D, k }: Symbols) => ((L * D ** 2) / 2) * Math.min((1 - mu / L) ** k, 1 / k);
    expect(reproduce(onGap(descent(), least, STRONG)).curves[0].fitted).toBeCloseTo(1, 1);
  });
});

describe('the search', () => {
  it('finds a gradient that is clipped at 1000', () => {
    const clipped: Solver = (gradient, ...others) =>
      descent()((x) => gradient(x).map((g) => Math.max(-1000, Math.min(1000, g))), ...others);
    expect(check(onGap(clipped, tight)).verdict).toBe('violated');
  });

  it('follows a ratio that rises with the horizon, up to a violation after 400 iterations', () => {
    expect(check(onGap(descent(), ({ L, D, k }) => (100 * L * D ** 2) / k ** 2)).verdict).toBe('violated');
  });

  it('passes a ratio that approaches its limit', () => {
    expect(check(onGap(descent(), ({ L, D, k }) => (L * D ** 2) / (2 * k))).verdict).toBe('holds');
  });
});
