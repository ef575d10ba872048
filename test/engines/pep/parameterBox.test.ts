/** Tests which growth of worst case/bound raises the suspicion that a bound fails later. */
import { expect, it } from 'vitest';
import { type BoxPoint, searchParameterBox } from '../../../src/engines/pep/parameterBox.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';

/** Returns the estimated horizon of a violation, if the worst cases up to k = 16 have the given ratios. */
function crossingOf(ratioAt: (k: number) => number, when = ''): number | undefined {
  const claim = `gap <= L*D^2${when}`;
  const stated = theorem({ assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim });
  const { crossing } = searchParameterBox(theoremUnderTest('test', stated, library), 0, (draw, horizon) =>
    horizon <= 16 ? ({ draw, ratio: ratioAt(horizon), worstCase: { worst: { horizon } } } as BoxPoint) : undefined,
  );
  return crossing?.horizon;
}

it('suspects a ratio that grows like a power, at any height', () => {
  expect(crossingOf((k) => 0.11 * Math.sqrt(k))).toBe(128);
  expect(crossingOf((k) => k / 1e6)).toBe(2 ** 20);
});

it('does not suspect a small ratio that levels off', () => {
  expect(crossingOf((k) => (0.4 * k) / (k + 8))).toBeUndefined();
});
