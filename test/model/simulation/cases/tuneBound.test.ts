/** Tests the tuner on bounds whose minimizers are known. */
import { expect, it } from 'vitest';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { fewestIterations, minimizeBound } from '../../../../src/model/simulation/cases/tuneBound.ts';

const rules = (range: string) =>
  theorem({
    assumes: ['smooth(L)', 'minimizer'],
    method: 'x+ = x - h/L*∇f(x)',
    parameters: { h: range },
    claim: 'gap <= Delta',
  }).parameters;

it.each([1e2, 1e8, 1e14])('finds the step size 1/sqrt(T) for T = %d', (T) => {
  const { free } = minimizeBound(rules('(0, 1]'), {}, ({ h }) => 1 / (h * T) + h)!;
  expect(free.h * Math.sqrt(T)).toBeCloseTo(1, 4);
});

it('reaches closed ends, and stays inside open ends and conditions', () => {
  const best = (range: string, sign: number, most = 1) =>
    minimizeBound(rules(range), {}, ({ h }) => 2 + sign * h, { isAdmissible: ({ h }) => h <= most })?.free.h;
  expect([best('[0, 1]', 1), best('[0, 1]', -1)]).toEqual([0, 1]);
  expect(best('(0, 1)', 1)).toBeGreaterThan(0);
  expect(best('(0, 1)', -1)).toBeLessThan(1);
  expect(best('(0, 1)', -1, 0.01)).toBeCloseTo(0.01, 5);
  expect(best('(0, 1)', -1, 0)).toBeUndefined();
});

it.each([1, 2, 777, 1000, 1001])('finds the first of at most 1000 iterations from %d on', (first) => {
  expect(fewestIterations((k) => k >= first, 1000)).toBe(first <= 1000 ? first : undefined);
});
