import { describe, expect, it } from 'vitest';
import { answersTo, asked } from './schedulesFixtures.ts';

describe('an optimized schedule', () => {
  it('has the momenta of the optimized gradient method', () => {
    const method = 'y+ = x - ∇f(x)/L; x+ = y+ + ?_k*(y+ - y) + ?_k*(y+ - x)';
    const [{ schedules = [] }] = answersTo(asked('smooth(L)', method), { steps: 2 });
    // Kim & Fessler 2016: 1/(2 theta^2), where the last theta has an 8 under its root.
    const golden = (1 + Math.sqrt(5)) / 2;
    const theta = (1 + Math.sqrt(1 + 8 * golden ** 2)) / 2;
    expect(schedules[1].value * 2 * theta ** 2).toBeCloseTo(1, 5);
  });
});

describe('two optimized parameters', () => {
  it('are together better than the best step alone, and 0 where one has no effect', () => {
    const [{ schedules = [] }] = answersTo(asked('smooth(L)', 'x+ = x - ?*∇f(x) + ?*(x - x-)'), { steps: 2 });
    expect(schedules[0].symbols).toEqual({ eta: [expect.closeTo(1.5, 5)], beta: [0] });
    // Two steps of 1.60583 are the best without momentum.
    expect(schedules[1].value).toBeLessThan(0.99 / (8 * 1.60583 + 2));
  });
});
