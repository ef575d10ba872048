/** Expectations by moments must agree with those over all sample paths, or else with a large sample. */
import { expect, it } from 'vitest';
import { attempt } from '../../../../src/engines/testing/proposals/attempt.ts';
import { record, type Stream } from '../../../../src/functions.ts';
import { compressor, method, noise } from '../../../../src/index.ts';
import * as methods from '../../../../src/methods.ts';
import { averagedIn } from '../../../../src/model/definitions/claim.ts';
import type { Scenario } from '../../../../src/model/problems/scenario.ts';
import { drawTestCase } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { comparisonRecords } from '../../../../src/model/simulation/compare/comparisonRecords.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { moments } from '../../../../src/numerics/sampleMoments.ts';
import { library } from '../../../support/library.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';

const PLAIN = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'];
const NOISY = [...PLAIN, 'unbiased', 'bounded-variance(sigma2)'];
const GROWTH = [...PLAIN, 'unbiased', 'strong-growth(rho)'];
const ABC = [...PLAIN, 'unbiased', 'second-moment-growth(A, B, C)'];
const SUM = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', 'minimizer'];
const BOTH = 'gap + L*|x_k - x*|^2';
const STEP = ['eta = 1/(3*L)'];
const T = 3;
const RUNS = 1024;

/** The assumptions, the method, the quantity, further definitions, and whether moments must be available. */
type Case = [readonly string[], TestText['method'], string?, (readonly string[])?, boolean?];

const CASES: Record<string, Case> = {
  saga: [SUM, methods.saga, BOTH, STEP],
  sag: [SUM, methods.sag, BOTH, STEP],
  'an inner loop': [SUM, methods.svrg, BOTH, [...STEP, 'm = 2']],
  'a random anchor': [
    SUM,
    ['w0 = x0', 'i ~ 1..n', 'j ~ 1..2', 'x+ = x - (∇f_i(x) - ∇f_i(w) + ∇f(w))/(3*L)', 'w+ = x if j = 1 else w'],
  ],
  'coordinates and an average': [
    PLAIN,
    ['i ~ 1..d', 'x+ = x - ∇_i f(x)/L'],
    '|(mean_{j<=k} x_j) - x*|^2 + sum_{j<=k} |∇f(x_j)|^2',
  ],
  'an old iterate': [SUM, ['i ~ 1..n', 'x+ = x - ∇f_i(x)/L + (x - x-)/3'], 'sum_{j<=k} |x_j - x_k|^2/(k + 1 - j)'],
  'a local vector': [SUM, ['i ~ 1..n', 'v = ∇f_i(x)', 'x+ = x - v/L'], 'sum_{j<k} |v_j|^2'],
  'a random step size': [SUM, ['i ~ 1..n', 'a = 1/(i*L)', 'x+ = x - a*∇f_i(x)'], 'sum_{j<k} a_j^2'],
  'a random scalar state': [SUM, ['s0 = 0', 'i ~ 1..n', 's+ = s/2 + i', 'x+ = x - ∇f_i(x)/L + s+*x0'], 'gap'],
  'error feedback': [[...NOISY, 'contraction(delta)'], methods.errorFeedback, BOTH, STEP],
  'momentum under strong growth': [GROWTH, 'x+ = x - g(x)/(2*L) + (x - x-)/4'],
  'growing noise': [ABC, 'x+ = x - g(x)/(2*L) + (x - x-)/4'],
  'additive noise': [NOISY, 'x+ = x - g(x)/(2*L) + (x - x-)/4'],
  'one sample at two points': [NOISY, 'x+ = x - g(x - g(x)/L)/L'],
  'noise and an index': [
    [...SUM, 'unbiased', 'bounded-variance(sigma2)'],
    ['i ~ 1..n', 'x+ = x - ∇f_i(x; ξ)/L'],
  ],
  'local steps': [NOISY, methods.localSgd, BOTH, [...STEP, 'M = 2', 'H = 2']],
  'a system with a batch': [GROWTH, 'x_{k+1} = x_k - 1/(2*L)*sum_{j=1}^{2} ∇f(x_k; ξ_{j,k})'],
  'forward gradients': [PLAIN, ['u ~ normal', 'x+ = x - <∇f(x), u>*u/(9*L)']],
  'a random factor': [PLAIN, ['a ~ exponential(1)', 'x+ = x - a*∇f(x)/(4*L)']],
  'a square of a skewed draw': [PLAIN, ['a ~ exponential(1)', 'x+ = x - (a - a^2/9)*∇f(x)/(9*L)']],
  'a uniform draw and its power': [PLAIN, ['u ~ uniform^d', 'x+ = x - (u^(-1/9) + u - u^2)*∇f(x)/(2*L)']],
  'a draw that is used again': [PLAIN, ['u_k ~ normal(0, I)', 'x_{k+1} = x_k - ∇f(x_k)/L + u_{k+1} - u_k/2']],
  'a draw that multiplies twice': [
    PLAIN,
    ['a_k ~ uniform(0, 1)', 'x_{k+1} = x_k - a_k*a_{k+1}*∇f(x_k)/L'],
    BOTH,
    [],
    false,
  ],
  'growing noise at a random point': [
    [...PLAIN, 'unbiased', 'variance-growth(A, B, C)'],
    ['u ~ signs^d', 'x+ = x - <g(x + u), u>*u/(9*L)'],
    BOTH,
    [],
    false,
  ],
  'an index in the claim': [SUM, ['i ~ 1..n', 'x+ = x - ∇f_i(x)/L'], 'sum_{j<k} i_j', [], false],
  'a step size with memory': [
    SUM,
    ['s0 = 0', 'i ~ 1..n', 's+ = s/2 + i', 'x+ = x - s+*∇f_i(x)/(9*L)'],
    BOTH,
    [],
    false,
  ],
  'an arbitrary error': [SUM, ['i ~ 1..n', 'any e: |e| <= 1', 'x+ = x - (∇f_i(x) + e)/L'], BOTH, [], false],
  'numbers with a subscript': [
    SUM,
    ['j ~ 1..n', 's_i = <∇f_i(x), x0> for i = 1..n', 'x+ = x - ∇f_j(x)/L - s_j*x0/(99*L)'],
  ],
  'a table of points': [SUM, ['i ~ 1..n', 'y_i+ = x', 'x+ = x - ∇f_i(y_i)/(3*L)']],
  'a schedule': [SUM, ['i ~ 1..n', 'x+ = x - eta*∇f_i(x)'], BOTH, ['eta = 1/(L*(k + 1))']],
  'a delay': [SUM, ['i ~ 1..n', 'x_{k+1} = x_k - ∇f_i(x_{k-2})/(3*L)']],
  'a delay in code': [NOISY, methods.delayedGradientDescent, BOTH, [...STEP, 'tau = 1']],
  'a loop of random length': [SUM, ['j ~ 1..2', 'y = x', 'j times: y = y - ∇f(y)/(2*L)', 'x+ = y']],
  'a proximal step on a component': [SUM, ['i ~ 1..n', 'x+ = prox_{f_i/L}(x)']],
  'a sum of squares as a state': [
    SUM,
    ['s0 = 0', 'i ~ 1..n', 's+ = s/i + |∇f_i(x)|^2', 'x+ = x - ∇f_i(x)/L'],
    's + gap',
  ],
  'one component at two points': [
    [...SUM, 'unbiased', 'uniform-sampling'],
    ['v0 = ∇f(x0)', 'x+ = x - v/(3*L)', 'v+ = g(x+) + (v - g(x))/2'],
  ],
  'growing noise before a draw': [ABC, ['v = g(x)', 'u ~ signs^d', 'x+ = x - <v, u>*u/(9*L)']],
  reshuffling: [SUM, methods.randomReshuffling, BOTH, STEP, false],
};

it.each(oneIn(3, Object.keys(CASES)))('computes the expectation for %s, or declines', (name) => {
  const [assumes, method, quantity = BOTH, where = [], isAvailable = true] = CASES[name];
  const underTest = stated({ assumes, method, where, claim: `E[${quantity}] <= L` });
  const runner = new TestRunner(underTest, 1, effortOf({}));
  const [claim] = underTest.theorem.claims;
  // Moments do not apply to a left side that is not affine in the measures.
  const enumerated = { ...claim, left: { ...underTest.theorem.parse('abs(L)'), args: [claim.left] } };
  let count = 0;
  for (const setting of scenarioCombinations(underTest)) {
    const testCase = count < 4 && attempt(() => drawTestCase(underTest, setting, 1, 0, [T, T]));
    const exact = testCase && runner.exact(testCase, [claim.left]);
    if (!testCase || !exact || exact instanceof Error || exact.technique !== 'moments') continue;
    count++;
    const entry = { testCase, scenario: setting.name, origin: 'drawn' } as const;
    const left = (variant: typeof claim, options: object): number =>
      comparisonRecords(runner, variant, entry, { run: 0, mode: 'expectation', step: T, ...options })[0].comparison
        .left;
    const value = left(claim, {});
    const tolerance = 1e-9 * value + 1e-12;
    if (count === 1) expect(Math.abs(left(claim, { precision: 'precise' }) - value)).toBeLessThan(tolerance);
    if (runner.exact(testCase, [enumerated.left]) instanceof Error) {
      const { mean, sd } = moments(
        Float64Array.from({ length: RUNS }, (_, run) => left(claim, { run, mode: 'every-run' })),
      );
      expect(Math.abs(mean - value), setting.name).toBeLessThan((5 * sd) / Math.sqrt(RUNS) + tolerance);
    } else expect(Math.abs(left(enumerated, {}) - value), setting.name).toBeLessThan(tolerance);
  }
  expect(count > 0).toBe(isAvailable);
});

/**
 * Counts the combinations of scenarios on which a claim is computed by moments. With `scenario`, only its own count.
 */
function countWithMoments(text: TestText, scenario?: Scenario): number {
  const withOwn = scenario && {
    ...library,
    scenarios: { ...library.scenarios, own: scenario },
    testedScenarios: ['own'],
  };
  const underTest = stated(text, withOwn);
  const runner = new TestRunner(underTest, 1, { ...effortOf({}), paths: 0 });
  const testCases = [...scenarioCombinations(underTest)]
    .sort((a, b) => Number(b.name.includes('quadratic')) - Number(a.name.includes('quadratic')))
    .slice(0, 12)
    .flatMap((setting) => attempt(() => drawTestCase(underTest, setting, 1, 0, [T, T])) ?? []);
  expect(testCases).not.toHaveLength(0);
  const sides = averagedIn(underTest.theorem.claims[0]);
  return testCases.filter((testCase) => !(runner.exact(testCase, sides) instanceof Error)).length;
}

const SGD = { assumes: SUM, method: ['i ~ 1..n', 'x+ = x - ∇f_i(x)/L'], claim: 'E[gap] <= L' };
const NOISY_SGD = { ...SGD, assumes: NOISY, method: 'x+ = x - g(x)/(2*L)' };
const BY_CASES = 'x+ = x - (∇f(x)/L if m = 1 else ∇f(x)/(3*L))';

const plainSgd = method({ title: 'SGD', steps: 'x+ = x - eta*g(x)' });
/** Uses the gradient of the previous call, which it keeps outside the frame of the update rule. */
const staleSgd = method({
  title: 'SGD with stale gradients',
  latex: '',
  parameters: { eta: ['schedule', 'eta'] },
  init(context, parameters) {
    const previous = context.space.zeros();
    const sample: typeof context.oracle.sample = (x, out, stream) => {
      context.space.copy(out, previous);
      context.oracle.sample(x, previous, stream);
    };
    const oracle = Object.create(context.oracle, { sample: { value: sample } });
    return plainSgd.init({ ...context, oracle }, parameters as never);
  },
});

it('has moments for the theorems that the next tests change', () => {
  expect(countWithMoments(SGD)).toBeGreaterThan(0);
  expect(countWithMoments(NOISY_SGD)).toBeGreaterThan(0);
  expect(countWithMoments({ ...SGD, claim: 'E[gap_k + gap_{k-1}] <= Delta when k >= 1' })).toBeGreaterThan(0);
});

it.each<[string, TestText]>([
  ['the square of a previous value', { ...SGD, claim: 'E[gap_{k-1}^2] <= L when k >= 1' }],
  ['a product with a previous value', { ...SGD, claim: 'E[gap_k*gap_{k-1}] <= L when k >= 1' }],
  ['a random condition', { ...SGD, claim: 'E[gap] <= L when gap <= Delta/10' }],
  ['a random right side', { ...SGD, claim: 'E[gap] <= distSquared^2' }],
  ['a minimum over the iterations', { ...SGD, claim: 'E[min_{j<=k} gap_j] <= L' }],
  ['a product over the iterations', { ...SGD, claim: 'E[prod_{j<=k} gap_j] <= L' }],
  ['a draw in the claim', { ...NOISY_SGD, claim: 'E[sum_{j<k} <g(x_j), x_{j+1}>] <= L' }],
  [
    'a random initial value',
    {
      assumes: PLAIN,
      method: ['u_k ~ normal(0, I)', 'x_0 = u_0', 'x_{k+1} = x_k - ∇f(x_k)/(2*L)'],
      claim: 'E[gap*Delta] <= L',
    },
  ],
  ['an index from an earlier iteration', { ...SGD, method: ['(1 - mod(k, 2)) times: m ~ 1..2', BY_CASES] }],
  [
    'an index of a loop that may be skipped',
    { ...SGD, method: ['j ~ 0..1', 'j times: m ~ 2..2', 'x+ = x - j*∇f(x)/L'], claim: 'E[sum_{t<k} m_t] <= L' },
  ],
  ['an integer state', { ...SGD, method: ['m0 = 1', 'i ~ 1..2', 'm+ = i', BY_CASES] }],
  [
    'numbers with a subscript from an earlier iteration',
    {
      ...SGD,
      method: [
        'j ~ 1..2',
        '(j - 1 + (1 if k = 0 else 0)) times: s_i = <∇f_i(x), x0> for i = 1..n',
        'x+ = x - s_1*x0/(99*L)',
      ],
    },
  ],
  ['a stopping rule', { ...NOISY_SGD, method: 'x+ = x if |∇f(x)| <= 0 else x - g(x)/(2*L)' }],
  ['clipping', { ...NOISY_SGD, method: 'x+ = x - min(1, 1/|g(x)|)*g(x)/L' }],
  ['a projection', { ...NOISY_SGD, assumes: [...NOISY, 'constrained'], method: 'x+ = Π(x - g(x)/L)' }],
  [
    'code with a memory around an update rule',
    { ...SGD, assumes: [...SUM, 'unbiased', 'uniform-sampling'], method: staleSgd, where: STEP },
  ],
])('declines %s', (_, text) => expect(countWithMoments(text)).toBe(0));

/** Returns signs without replacement: every second one is the opposite of the one before. */
function pairedSigns(): (stream: Stream) => number {
  const pending = new WeakMap<Stream, number>();
  return (stream) => {
    const sign = pending.get(stream) ?? stream.sign();
    if (!pending.delete(stream)) pending.set(stream, -sign);
    return sign;
  };
}

it("declines a user's noise, unless it declares independent draws", () => {
  const signNoise = (next: (stream: Stream) => number, coordinates?: 'equal') =>
    noise({
      title: 'Signs',
      satisfies: ['unbiased', 'bounded-variance(sigma2)'],
      instance: record({}),
      build: (_, problem) => ({
        constants: { sigma2: problem!.dim },
        additive: {
          coordinates,
          variance: new Array<number>(problem!.dim).fill(1),
          add(to, stream) {
            const sign = next(stream);
            for (let i = 0; i < to.length; i++) to[i] += sign;
          },
        },
      }),
    });
  expect(countWithMoments(NOISY_SGD, signNoise(pairedSigns()))).toBe(0);
  expect(
    countWithMoments(
      NOISY_SGD,
      signNoise((stream) => stream.sign(), 'equal'),
    ),
  ).toBeGreaterThan(0);
});

it("declines a user's compressor", () => {
  const next = pairedSigns();
  const alternating = compressor({
    title: 'Doubles or drops',
    satisfies: ['unbiased-compressor(omega)'],
    instance: record({}),
    build: () => ({
      constants: { omega: 1 },
      compress(A, x, out, stream) {
        const factor = A.of(1 + next(stream));
        for (let i = 0; i < x.length; i++) out[i] = A.mul(factor, x[i]);
      },
    }),
  });
  const text = { ...SGD, assumes: [...PLAIN, 'unbiased-compressor(omega)'], method: 'x+ = x - C(∇f(x))/(9*L)' };
  expect(countWithMoments(text, alternating)).toBe(0);
});
