import { describe, expect, it } from 'vitest';
import { descend } from '../../../src/engines/inference/descend.ts';

/** The maximum of two quadratics, whose minimizer is on the kink. */
const kinked = ([x, y]: readonly number[]) => {
  const a = 1 + x ** 2 + (y - 1) ** 2;
  const b = 1 + (x - 1) ** 2 + 2 * y ** 2;
  return a > b ? { value: a, gradient: [2 * x, 2 * (y - 1)] } : { value: b, gradient: [2 * (x - 1), 4 * y] };
};

describe('the minimizer of a nonsmooth function', () => {
  it('is found at a kink', () => {
    const { x, value } = descend(kinked, [3, 3]);
    const around = Array.from({ length: 200 }, (_, i) => [Math.cos(i / 10), Math.sin(i / 10)]);
    for (const [u, v] of around) expect(kinked([x[0] + 1e-3 * u, x[1] + 1e-3 * v]).value).toBeGreaterThan(value - 1e-7);
  });

  it('stays in the domain', () => {
    const { x } = descend(
      ([x]) => (x > 0.5 ? { value: 1 + x, gradient: [1] } : { value: Number.POSITIVE_INFINITY, gradient: [] }),
      [2],
    );
    expect(x[0]).toBeGreaterThan(0.5);
    expect(x[0]).toBeLessThan(0.6);
  });
});
