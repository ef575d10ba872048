import { describe, expect, it } from 'vitest';
import { joinedSchedule } from '../../../src/engines/inference/concatenatedSchedules.ts';

describe('joinedSchedule', () => {
  it('guarantees the best values that are known for 1 to 10 steps', () => {
    // Grimmer, Shu & Wang 2024; Zhang & Jiang 2024
    const known = [8, 15.1639, 23.3137, 32.0824, 41.5443, 51.1691, 61.2327, 71.7651, 82.7076, 94.142];
    for (const [i, value] of known.entries())
      expect(joinedSchedule(i + 1).reduce((sum, step) => sum + 4 * step, 2)).toBeCloseTo(value, 3);
  });
});
