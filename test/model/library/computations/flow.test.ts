import { describe, expect, it } from 'vitest';
import { flow } from '../../../../src/model/library/computations/flow.ts';

describe('flow', () => {
  it('turns once in a circle, and grows exponentially', () => {
    const circle = flow(([x, y]) => [-y, x], [1, 0], [0, Math.PI, 2 * Math.PI]);
    expect(circle[1][0]).toBeCloseTo(-1, 10);
    expect(circle[2][0]).toBeCloseTo(1, 10);
    expect(circle[2][1]).toBeCloseTo(0, 10);
    expect(flow(([x]) => [x], [1], [0, 1]).at(-1)![0]).toBeCloseTo(Math.E, 10);
  });

  it('ends with NaN once the velocity is NaN or the solution blows up', () => {
    const solution = flow((_, t) => [t > 1.5 ? Number.NaN : 1], [0], [0, 1, 2, 3]).flat();
    expect(solution).toEqual([0, expect.closeTo(1, 10), Number.NaN, Number.NaN]);
    expect(flow(([x]) => [x * x], [1], [0, 2], 1e-6)[1]).toEqual([Number.NaN]);
  });

  it('follows a velocity that depends on time', () => {
    expect(flow((_, t) => [2 * t], [0], [1, 3])[1][0]).toBeCloseTo(8, 10);
  });
});
