import { describe, expect, it } from 'vitest';
import { flow } from '../../../../src/model/library/computations/flow.js';

describe('flow', () => {
  it('turns once in a circle, and grows exponentially', () => {
    const circle = flow(([x, y]) => [-y, x], [1, 0], [0, Math.PI, 2 * Math.PI]);
    expect(circle[1][0]).toBeCloseTo(-1, 10);
    expect(circle[2][0]).toBeCloseTo(1, 10);
    expect(circle[2][1]).toBeCloseTo(0, 10);
    expect(flow(([x]) => [x], [1], [0, 1]).at(-1)![0]).toBeCloseTo(Math.E, 10);
  });

  it('follows a velocity that depends on time', () => {
    expect(flow((_, t) => [2 * t], [0], [1, 3])[1][0]).toBeCloseTo(8, 10);
  });
});
