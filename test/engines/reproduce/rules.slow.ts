/** Shows that each rule of `reproduce` can fail, and that invalid experiments are rejected. */
import { describe, expect, it } from 'vitest';
import { DefinitionError } from '../../../src/common/errors.ts';
import { computation, on } from '../../../src/define.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import type { ExperimentSpec } from '../../../src/model/reader/fields/experimentSpec.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { coordinateSigns, spectralDented, spectralQuadratic } from '../../../src/scenarios.ts';
import { measureRate } from './measureRate.ts';

const quadratic = (spread: number) => spectralQuadratic({ d: 200, spread, start: 1 });

const descent = (experiment: Partial<ExperimentSpec> = {}, claim = 'gap <= L*D^2/(4*k*h + 2)', sign = '-'): Theorem =>
  theorem({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: `x+ = x ${sign} h/L*∇f(x)`,
    parameters: { h: '(0, 1]' },
    claim,
    experiment: { on: on(quadratic(1e6), { h: 1 }), sweep: { k: [10, 1e4] }, ...experiment },
  });

const noisy = on(spectralDented({ d: 30, spread: 4, start: 1 }), coordinateSigns({ size: 1 }));
const sgd = (experiment: Partial<ExperimentSpec> = {}, bound = '2*Delta/(eta*k) + L*eta*sigma2'): Theorem =>
  theorem({
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    parameters: { eta: '(0, 1/L]' },
    claim: `E[meanGradSquared] <= ${bound} when k >= 1`,
    experiment: { on: ({ T }) => on(noisy, { eta: 0.8 / Math.sqrt(T) }), sweep: { T: [20, 2e4] }, ...experiment },
  });

/** The absolute value of a mean of n standard normal variables, whose 90% quantile is 1.645/sqrt(n). */
const sampleMean = (factor: number): Theorem =>
  theorem({
    computation: computation({
      run: (_, { random, number }) => ({ error: Math.abs(random.normal()) / Math.sqrt(number('n')) }),
    }),
    parameters: { n: '1..10000' },
    claim: `P[error <= ${factor}/sqrt(n)] >= 0.9`,
    experiment: { on: on({}), sweep: { n: [10, 1e4] }, runs: 1000 },
  });

describe('a correct experiment', () => {
  it('passes, and returns plain JSON', () => {
    const result = measureRate(descent());
    expect(result).toMatchObject({ status: 'same rate', runs: 1, controls: [{ name: 'stopped at k = 10' }] });
    expect(JSON.parse(JSON.stringify(result))).toEqual(result);
  });

  it('depends on the seed and on nothing else', () => {
    const first = measureRate(sgd(), { seed: 1 });
    const again = measureRate(sgd(), { seed: 1 });
    const other = measureRate(sgd(), { seed: 2 });
    expect(first).toMatchObject({ status: 'same rate', runs: 4, vacuous: false });
    expect(again).toEqual(first);
    expect(other.fitted).not.toBe(first.fitted);
  });

  it('reports a bound above the initial value as vacuous', () => {
    expect(measureRate(descent({}, 'gap <= 1e6*L*D^2/(k + 1)'))).toMatchObject({ status: 'same rate', vacuous: true });
  });

  it('reports progress, and can be cancelled during a run', () => {
    const stop = new AbortController();
    let calls = 0;
    const onProgress = (): void => void (++calls === 3 && stop.abort(new Error('cancelled')));
    expect(() => measureRate(descent(), {}, { onProgress, signal: stop.signal })).toThrow('cancelled');
    expect(calls).toBe(3);
  });
});

describe('the rule on the exponent', () => {
  it('fails if the spectrum is too narrow for 1/k', () => {
    const result = measureRate(descent({ on: on(quadratic(1e3), { h: 1 }) }));
    expect(result).toMatchObject({ status: 'faster' });
  });

  it('fails if the slopes agree only on average', () => {
    const { reason } = measureRate(descent({}, 'gap <= L*D^2*(1e6/k^2 + 1) when k >= 1'));
    expect(reason).toContain('halves');
  });
});

describe('the rule on the range', () => {
  it('fails under three decades', () => {
    expect(measureRate(descent({ sweep: { k: [10, 5000] } })).reason).toContain('3 are required');
  });

  it('fails if the interval is wider than the tolerance', () => {
    expect(measureRate(sampleMean(5), { runs: 2 }).reason).toContain('too wide');
  });
});

describe('the rule on the bound', () => {
  it('fails for a false bound on every run', () => {
    expect(measureRate(descent({}, 'gap <= L*D^2/(100*k + 2)')).status).toBe('bound exceeded');
  });

  it('fails for a false bound on an expectation', () => {
    expect(measureRate(sgd({}, 'L*eta*sigma2/4')).status).toBe('bound exceeded');
  });

  it.each([
    [1.7, 'same rate'],
    [1, 'bound exceeded'],
  ])('compares a quantile with the bound %d/sqrt(n)', (factor, status) => {
    const result = measureRate(sampleMean(factor));
    expect(result.status).toBe(status);
    // The standard error of the quantile is 0.046.
    expect(Math.abs(result.points[0].measured! * Math.sqrt(10) - 1.645)).toBeLessThan(0.15);
  });
});

describe('a method that makes no progress', () => {
  it('exposes a finished sum that is divided by k', () => {
    const experiment: Partial<ExperimentSpec> = { on: on(quadratic(2), { h: 1 }) };
    const { caveat } = measureRate(descent(experiment, 'meanGradSquared <= 2*L*Delta/(h*k) when k >= 1'));
    expect(caveat).toBe('the control "stopped at k = 10" has the same slope');
  });

  it('caps the iterations of a method that never reaches the target', () => {
    const experiment: Partial<ExperimentSpec> = {
      on: ({ kappa }) => on(quadratic(kappa), { h: 1e-3 }),
      sweep: { kappa: [2, 20] },
      stepsTo: 0.5,
    };
    const result = measureRate(descent(experiment, 'dist <= (1 - h*mu/L)^k*D', '+'));
    expect(result).toMatchObject({ status: 'bound exceeded', fitted: null });
  });
});

it.each<[Record<string, unknown>, RegExp]>([
  [{ runns: 1 }, /Did you mean "runs"/],
  [{ sweep: { k: [10] } }, /one variable with two positive ends/],
  [{ sweep: { kappa: [1, 1000] } }, /kappa is not a parameter/],
  [{ sweep: { h: [0.01, 10] }, on: on(quadratic(10), { T: 5 }) }, /hypotheses do not hold at h = 3.16/],
  [{ sweep: { h: [0.001, 1] }, on: quadratic(10) }, /horizon T is missing/],
  [
    { on: on(spectralDented({ d: 2, spread: 1, start: 1 }), { h: 1 }) },
    /strongly-convex\(mu\), which .* does not satisfy/,
  ],
  [{ on: on(quadratic(10), { h: 1, L: 0.5 }) }, /"L" is not a parameter/],
  [{ claim: 'other' }, /no claim "other"/],
  [{ against: 'kapa' }, /Did you mean "kappa"/],
  [{ stepsTo: 0.1 }, /k cannot be swept/],
])('rejects the experiment %j', (changes, message) => {
  const attempt = () => measureRate(descent(changes));
  expect(attempt).toThrow(DefinitionError);
  expect(attempt).toThrow(message);
});

it('sweeps the size of an array in a theorem about data', () => {
  const norms = theorem({
    parameters: { d: '1..inf', x: '[-1, 1]^d' },
    testRanges: { d: '1..4' },
    claim: '|x| <= sqrt(d)',
    experiment: { on: ({ d }) => on({ x: new Array<number>(d).fill(0.5) }), sweep: { d: [1, 1000] } },
  });
  const { status, points } = measureRate(norms);
  expect([status, points[4]]).toEqual(['same rate', { x: 100, measured: 5, bound: 10, parameters: {} }]);
});
