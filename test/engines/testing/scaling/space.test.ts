/** The search of large sizes must be able to make each constant of a bound extreme, and must know what that costs. */

import { expect, it } from 'vitest';
import { workDone } from '../../../../src/common/work.ts';
import { RatioMeter } from '../../../../src/engines/testing/scaling/ratio.ts';
import { RunSizes } from '../../../../src/engines/testing/scaling/runSizes.ts';
import { HORIZON, ScalingSpace } from '../../../../src/engines/testing/scaling/space.ts';
import { describeFailedAudit } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { buildSetup } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { withHypothesesAsRanges } from '../../../../src/model/simulation/setup/hypotheses.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const SMOOTH = ['convex', 'smooth(L)', 'minimizer'];
const NOISY = [...SMOOTH, 'unbiased', 'bounded-variance(sigma2)'];
const claim = 'E[gap] <= L*D^2';

/** Returns the test case of 64 iterations with some coordinates at given values, and the predicted size of its run. */
function pointOf(text: Omit<TestText, 'claim'>, coordinates: Record<string, number>) {
  const underTest = withHypothesesAsRanges(stated({ ...text, claim } as TestText));
  const space = new ScalingSpace(underTest, { horizons: [1, Infinity] });
  const unit = space.unitPoint(space.families[0]);
  const logs = Object.entries({ [HORIZON]: 64, ...coordinates }).map(([key, value]) => [key, Math.log(value)]);
  const point = { ...unit, logs: { ...unit.logs, ...Object.fromEntries(logs) } };
  const testCase = space.testCase(point)!;
  const meter = new RatioMeter(underTest, { claim: underTest.theorem.claims[0] }, 1, true);
  const { noise } = buildSetup(underTest, testCase.instance);
  const values = {
    ...space.constants(testCase.instance),
    ...testCase.parameters,
    variance: noise?.additive?.variance.reduce((sum, part) => sum + part),
  };
  return { underTest, testCase, values: values as Record<string, number>, size: new RunSizes(space, meter).at(point) };
}

const GOSSIP = ['i = 1..n', 'y_i = x_i - ∇f_i(x_i)/L', 'x_i+ = sum_j W_ij*y_j', 'x+ = mean_i x_i+'];
const COMPRESSED = 'x+ = x - C(∇f(x))/L';

it.each<[string, Omit<TestText, 'claim'>, string, (values: Record<string, number>) => number]>([
  [
    'L/mu',
    { assumes: [...SMOOTH, 'strongly-convex(mu)'], method: 'x+ = x - ∇f(x)/L' },
    'condition number',
    ({ L, mu }) => L / mu,
  ],
  ['the variance', { assumes: NOISY, method: 'x+ = x - g(x)/L' }, 'variance', ({ sigma2 }) => sigma2],
  [
    '1/delta',
    { assumes: [...SMOOTH, 'contraction(delta)'], method: COMPRESSED },
    'compression',
    ({ delta }) => 1 / delta,
  ],
  [
    'omega',
    { assumes: [...SMOOTH, 'unbiased-compressor(omega)'], method: COMPRESSED },
    'compression',
    ({ omega }) => omega,
  ],
  [
    'the inverse spectral gap',
    { assumes: [...SMOOTH, 'finite-sum(n)', 'doubly-stochastic', 'mixing(rho)'], method: GOSSIP },
    'laziness',
    ({ rho }) => 1 / (1 - rho),
  ],
  [
    'the batch size',
    { assumes: NOISY, method: 'x_{k+1} = x_k - 1/(L*B)*sum_{b=1}^{B} ∇f(x_k; ξ_{k,b})', where: ['B ∈ ℕ'] },
    'parameter B',
    ({ B }) => B,
  ],
])('makes %s a million at no cost', (_, text, key, quantity) => {
  const { values, size } = pointOf(text, { [key]: 1e6 });
  expect(quantity(values) / 1e6).toBeCloseTo(1, 2);
  // The work of a binomial draw grows like the logarithm of the batch size.
  expect(size).toBeLessThan(2 * pointOf(text, { [key]: 2 }).size);
});

const HEAVY = { assumes: [...SMOOTH, 'unbiased', 'noise-moment(p, sigma)'], method: 'x+ = x - g(x)/L' };

it('makes the variance large while a p-th moment stays fixed', () => {
  const { values, size } = pointOf(HEAVY, { rarity: 2 ** 24, tail: 0.5 });
  expect(values.p).toBeCloseTo(1.5);
  expect(values.sigma).toBeCloseTo(1);
  // A spike of the size s has the probability s^-p, so the variance is rarity^(2/p - 1).
  expect(values.variance / 2 ** 8).toBeCloseTo(1, 1);
  expect(size).toBeLessThan(1.5 * 64);
});

it('limits the work of auditing a rare noise', () => {
  const workOfAudit = (rarity: number): number => {
    const { underTest, testCase } = pointOf(HEAVY, { rarity });
    const start = workDone();
    expect(describeFailedAudit(underTest, testCase)).toBeUndefined();
    return workDone() - start;
  };
  expect(workOfAudit(2 ** 13)).toBeLessThan(workOfAudit(2 ** 8));
});

it('charges the product of the workers and the inner steps', () => {
  const method = [
    'y_{i,r,0} = x_r',
    'y_{i,r,j+1} = y_{i,r,j} - ∇f(y_{i,r,j}; ξ_{i,r,j})/L, i = 1..M',
    'x_{r+1} = 1/M*sum_{i=1}^{M} y_{i,r,H}',
  ];
  const sizeWith = (M: number, H: number): number =>
    pointOf({ assumes: NOISY, method, where: ['H ∈ ℕ', 'M ∈ ℕ'] }, { 'parameter M': M, 'parameter H': H }).size;
  expect(sizeWith(16, 16) / sizeWith(16, 1)).toBeGreaterThan(6);
});
