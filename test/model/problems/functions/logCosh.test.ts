import { expect, it } from 'vitest';
import { logCosh } from '../../../../scenarios/shared/functions/logCosh.ts';

it.each([99, 101, -1500, 1e6])('log cosh(t/2) is |t|/2 - log 2 far out, at %d, and does not overflow', (t) => {
  expect(logCosh.value(t) / (Math.abs(t) / 2 - Math.LN2)).toBeCloseTo(1, 14);
});
