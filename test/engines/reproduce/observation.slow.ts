/** Tests experiments with the field `observe`. */
import { describe, expect, it } from 'vitest';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.ts';
import { theorem } from '../../../src/index.ts';
import type { ExperimentSpec } from '../../../src/model/reader/fields/experimentSpec.ts';

const observed = (experiment: Partial<ExperimentSpec>) =>
  theorem({
    parameters: { a: '[0, 1]' },
    claim: 'a + a = 2*a',
    experiment: { sweep: { m: [1, 1000] }, points: 4, ...experiment },
  });

describe('an observation', () => {
  it('averages its runs, fits each curve, and shows no bound', () => {
    let run = 0;
    const observe: ExperimentSpec['observe'] = (values) => {
      run++;
      return { main: values.map((m) => run / m), other: values.map((m) => m ** 2) };
    };
    const { status, points, fitted, controls } = reproduceTheorem(observed({ observe, runs: 3 }));
    expect(status).toBe('measured');
    expect(points[0]).toMatchObject({ x: 1, measured: 2, bound: null, high: expect.closeTo(2 + 4.303 / Math.sqrt(3)) });
    expect(fitted).toBeCloseTo(-1);
    expect(controls).toMatchObject([{ name: 'other', fitted: expect.closeTo(2) }]);
  });

  it('rejects a curve of the wrong length, and settings that it would ignore', () => {
    const observe = () => ({ main: [1] });
    expect(() => reproduceTheorem(observed({ observe }))).toThrow(/curves of 4 numbers/);
    expect(() => reproduceTheorem(observed({ observe, against: 'a' }))).toThrow(/cannot be combined/);
    expect(() => reproduceTheorem(observed({ observe }), { data: 'fashion-mnist' })).toThrow(/its own computation/);
  });
});
