/** Tests that a bound separates a method only from a real ablation, and that a bound that is too small fails. */
import { describe, expect, it } from 'vitest';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.ts';
import { on } from '../../../src/model/definitions/caseSpec.ts';
import type { ExperimentSpec } from '../../../src/model/reader/fields/experimentSpec.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { coordinateSigns, spectralQuadratic } from '../../../src/scenarios.ts';
import { measureRate } from './measureRate.ts';

describe('an experiment with an ablation', () => {
  const wide = spectralQuadratic({ d: 50, spread: 1e8, start: 1 });
  const accelerated = (shift: number) => ['x+ = y - ∇f(y)/L', `y+ = x+ + k/(k + ${shift})*(x+ - x)`];
  const nesterov = (bound: string, ablation: string | string[], experiment: Partial<ExperimentSpec> = {}) =>
    theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: accelerated(3),
      claim: `gap <= ${bound}*L*D^2/(k + 1)^2`,
      without: { momentum: { method: ablation, counterexample: on(wide, { T: 300 }), reason: 'the rate is 1/k' } },
      experiment: { without: 'momentum', on: wide, sweep: { k: [10, 3000] }, ...experiment },
    });
  const DESCENT = 'x+ = x - ∇f(x)/L';

  it('is separated if the ablation ends above the bound', () => {
    const { status, points, controls } = reproduceTheorem(nesterov('2', DESCENT));
    expect(status).toBe('separated');
    expect(controls.map(({ name }) => name)).toEqual(['without momentum']);
    expect(controls[0].points.at(-1)!.measured).toBeGreaterThan(10 * points.at(-1)!.bound!);
  });

  it('is inconclusive for a sham ablation', () => {
    expect(measureRate(nesterov('2', accelerated(4))).status).toBe('inconclusive');
  });

  it('is inconclusive if the run ends before the ablation crosses the bound', () => {
    expect(measureRate(nesterov('2', DESCENT, { sweep: { k: [1, 30] } })).status).toBe('inconclusive');
  });

  it('reports the first point at which a bound is too small', () => {
    expect(measureRate(nesterov('0.02', DESCENT))).toMatchObject({
      status: 'bound exceeded',
      reason: expect.stringMatching(/^at k = 10 /),
    });
  });

  it.each([
    ['is infinite', 'x+ = x - 3*∇f(x)/L', [600, 900], 'bound exceeded'],
    ['is NaN after an overflow', 'x+ = x - 100*∇f(x)/L', [1000, 3000], 'bound exceeded'],
    ['is NaN without an overflow', 'x+ = x - sqrt(1 - k)*∇f(x)/L', [10, 100], 'inconclusive'],
  ] as const)('judges a method whose gap %s', (_, method, k, status) => {
    const broken = theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method,
      claim: 'gap <= 2*L*D^2/(k + 1)^2',
      without: { momentum: { method: DESCENT, counterexample: on(wide, { T: 300 }), reason: 'the rate is 1/k' } },
      experiment: { without: 'momentum', on: wide, sweep: { k } },
    });
    expect(measureRate(broken).status).toBe(status);
  });

  it('takes evenly spaced points on a linear axis', () => {
    const experiment = { sweep: { k: [0, 3000] }, points: 4, xScale: 'linear' } as const;
    const { status, points } = measureRate(nesterov('2', DESCENT, experiment));
    expect(status).toBe('separated');
    expect(points.map(({ x }) => x)).toEqual([0, 1000, 2000, 3000]);
  });

  it('rejects an unknown ablation, and a linear axis for a slope', () => {
    expect(() => measureRate(nesterov('2', DESCENT, { without: 'momentun' }))).toThrow(
      /no ablation "momentun"[\s\S]*momentum/,
    );
    expect(() => measureRate(nesterov('2', DESCENT, { without: undefined, yScale: 'linear' }))).toThrow(
      /logarithmic axes/,
    );
  });

  it('rejects an ablation whose parameters it would ignore', () => {
    const longSteps = theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: 'x+ = x - h*∇f(x)/L',
      parameters: { h: '(0, 1]' },
      claim: 'gap <= L*D^2/(4*k*h + 2)',
      without: {
        limit: { method: 'x+ = x - h*∇f(x)/L', parameters: { h: '2' }, counterexample: wide, reason: 'too long' },
      },
      experiment: { without: 'limit', on: on(wide, { h: 1 }), sweep: { k: [10, 1000] } },
    });
    expect(() => measureRate(longSteps)).toThrow(/changes parameters/);
  });

  it('takes rounding errors for neither an excess nor a separation', () => {
    const round = spectralQuadratic({ d: 5, spread: 2, start: 0.3 });
    const linear = theorem({
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
      method: DESCENT,
      claim: 'distSquared <= (1 - mu/L)^k*D^2',
      without: { nothing: { method: 'x+ = x - 0.999*∇f(x)/L', counterexample: on(round, { T: 1 }), reason: 'a sham' } },
      experiment: { without: 'nothing', on: round, sweep: { k: [100, 900] } },
    });
    expect(measureRate(linear)).toMatchObject({
      status: 'inconclusive',
      reason: expect.stringMatching(/ablation ends/),
    });
  });

  it.each([1, 2, 3])('accepts an equality in expectation within its sampling error, at seed %i', (seed) => {
    const noisy = on(spectralQuadratic({ d: 16, spread: 1, start: 0 }), coordinateSigns({ size: 1 }));
    const walk = (factor: number) =>
      theorem({
        assumes: ['quadratic', 'unbiased', 'additive-noise(sigma2)'],
        method: 'x+ = x + g(x) - ∇f(x)',
        claim: `E[|x - x0|^2] = ${factor}*k*sigma2`,
        without: { noise: { method: 'x+ = x + 0*g(x)', counterexample: on(noisy, { T: 1 }), reason: 'it stays' } },
        experiment: { without: 'noise', on: noisy, sweep: { k: [10, 1000] }, points: 4, runs: 16 },
      });
    const statuses = [1, 0.3, 3].map((factor) => measureRate(walk(factor), { seed }).status);
    expect(statuses).toEqual(['separated', 'bound exceeded', 'bound exceeded']);
  });
});

describe('an observation with a bound', () => {
  const observed = (observe: ExperimentSpec['observe'], claim = 'a <= 2*a') =>
    measureRate(
      theorem({
        parameters: { a: '[1, 2]' },
        claim,
        experiment: { observe, sweep: { a: [1, 1000] }, points: 4, runs: 1 },
      }),
    );
  const scaled =
    (factors: Readonly<Record<string, number>>): ExperimentSpec['observe'] =>
    (values, { bound }) => ({
      ...Object.fromEntries(Object.entries(factors).map(([name, factor]) => [name, values.map((a) => factor * a)])),
      bound: values.map((a) => bound({ a })),
    });

  it.each([
    [{ method: 1, ablation: 4 }, 'separated'],
    [{ ablation: 4, method: 2 }, 'separated'],
    [{ first: 1, second: 4, third: 1 }, 'separated'],
    [{ method: 1, ablation: 2.5 }, 'inconclusive'],
    [{ method: 1, ablation: Number.NaN }, 'inconclusive'],
    [{ method: Number.NaN, ablation: 4 }, 'inconclusive'],
    [{ method: 2.001, ablation: 4 }, 'bound exceeded'],
    [{ method: 2.001 }, 'bound exceeded'],
    [{ method: 1 }, 'measured'],
  ])('has for the multiples %j of a, and the bound 2a, the status %s', (factors, status) => {
    expect(observed(scaled(factors)).status).toBe(status);
  });

  it('tests an equality on both sides', () => {
    const statuses = [1, 0.99, 1.01].map(
      (method) => observed(scaled({ method, ablation: 0.1 }), 'sqrt(a^2) = a').status,
    );
    expect(statuses).toEqual(['separated', 'bound exceeded', 'bound exceeded']);
  });

  it('is inconclusive if a hypothesis does not hold', () => {
    const observe: ExperimentSpec['observe'] = (values, context) => {
      context.assume(false, 'the layer is wide');
      return scaled({ method: 1, ablation: 4 })!(values, context);
    };
    expect(observed(observe)).toMatchObject({
      status: 'inconclusive',
      reason: expect.stringContaining('layer is wide'),
    });
  });

  it('names the values that the bound needs, and rejects a lower bound', () => {
    expect(() => observed((values, { bound }) => ({ method: values, bound: values.map(() => bound({})) }))).toThrow(
      /no value for "a"/,
    );
    expect(() => observed(scaled({ method: 1 }), '2*a >= a')).toThrow(/needs a claim with <= or =/);
  });
});
