/** The costly cases of schedules.slow.ts. */
import { describe, expect, it } from 'vitest';
import { answersTo, asked } from './schedulesFixtures.ts';

describe('an optimized schedule', () => {
  it('is linear decay to zero for Lipschitz functions, with its bound', () => {
    const [schedule, bound] = answersTo(asked('lipschitz(G)'), { proof: false });
    expect(schedule).toMatchObject({ status: 'fits', formula: '(T - k)*D/(sqrt(T + 1)*(T + 1)*G)' });
    expect(bound).toMatchObject({ status: 'certified', bound: 'G*D/sqrt(k + 1)' });
  });

  it('has the best known values for smooth ones', () => {
    const [{ status, schedules = [] }] = answersTo(asked('smooth(L)'), { proof: false });
    expect(status).toBe('none');
    // Grimmer, Shu & Wang 2024; Zhang & Jiang 2024
    const known = [8, 15.1639, 23.3137, 32.0824, 41.5443];
    expect(schedules).toHaveLength(known.length);
    for (const [i, { value }] of schedules.entries()) expect(1 / value / known[i]).toBeCloseTo(1, 4);
  });
});
