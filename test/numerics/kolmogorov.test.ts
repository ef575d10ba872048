import { describe, expect, it } from 'vitest';
import { kolmogorov } from '../../src/numerics/kolmogorov.ts';

describe('kolmogorov', () => {
  it('is 2t - 1 for one draw, and (2t - 1/2)(...) for two', () => {
    for (const t of [0.55, 0.7, 0.95]) expect(kolmogorov(1, t)).toBeCloseTo(2 * t - 1, 14);
    // P(D_2 < t) = 2 (2t - 1/2)^2 for t in [1/4, 1/2], and 1 - 2 (1 - t)^2 above.
    for (const t of [0.3, 0.45]) expect(kolmogorov(2, t)).toBeCloseTo(2 * (2 * t - 0.5) ** 2, 14);
    for (const t of [0.6, 0.8]) expect(kolmogorov(2, t)).toBeCloseTo(1 - 2 * (1 - t) ** 2, 14);
  });

  it('agrees with the published value for ten draws', () => {
    // Marsaglia, Tsang & Wang 2003, section 2
    expect(kolmogorov(10, 0.274)).toBeCloseTo(0.6284796154565, 12);
  });
});
