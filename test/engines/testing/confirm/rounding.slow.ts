/** Tests that rounding, overflow and NaN never refute a true claim, and never hide a false one. */
import { describe, expect, it } from 'vitest';
import { testClaim } from '../../../../src/engines/testing/testClaim.ts';
import { computation } from '../../../../src/model/library/computations/computation.ts';
import { generic } from '../../../../src/model/problems/functions/buildingBlock.ts';
import { diagonalQuadratic } from '../../../../src/model/problems/functions/diagonalQuadratic.ts';
import { real, record } from '../../../../src/model/problems/generators.ts';
import { scenario } from '../../../../src/model/problems/scenario.ts';
import { comparer } from '../../../../src/model/simulation/compare/compare.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import type { Library } from '../../../../src/model/simulation/setup/registry.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';

const checkText = (text: TestText, scenarios: Library['scenarios'] = library.scenarios) =>
  check('test/rounding', stated(text).theorem, { ...library, scenarios });
const verdictOf = (text: TestText, scenarios?: Library['scenarios']) => checkText(text, scenarios).claims[0].verdict;
const only = (name: string) => ({ [name]: library.scenarios[name] });

const aboutIntegers = (claim: string): TestText => ({ parameters: { n: '1..60' }, claim });
const aboutDescent = (claim: string, steps = '100..300'): TestText => ({
  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: 'x+ = x - ∇f(x)/L',
  parameters: { T: steps },
  claim,
});

describe('jumps', () => {
  it.each([
    'ceil(log2(2^n)) <= n',
    'floor(log2(2^n)) >= n',
    'floor(sqrt(n)^2) >= n',
    'mod(3*(n/3), 1) <= 0.5',
    'sign(sin(n*pi)) <= 0',
    'n <= 0 when sqrt(n)^2 > n',
    'floor(1 - exp(-10*n)) <= 0',
    'log(1 + exp(-10*n)) >= exp(-10*n)/2',
  ])('does not refute the true claim %s', (claim) => {
    expect(verdictOf(aboutIntegers(claim))).not.toBe('violated');
  });

  it.each(['floor(n/2) <= (n - 1)/2', 'ceil(log2(n)) <= log2(n)', 'n <= 0 when 3*(n/3) <= n'])(
    'refutes the false claim %s',
    (claim) => {
      expect(verdictOf(aboutIntegers(claim))).toBe('violated');
    },
  );

  it('does not refute a sampled probability by a jump', () => {
    const text = (bound: string): TestText => ({
      computation: computation({ run: (_, { random }) => ({ z: random.normal() ** 2 }) }),
      parameters: { m: '{2, 5, 7, 10}' },
      claim: `P[ceil(sqrt(m)^2) - z <= ${bound}] >= 1 - 0.1`,
    });
    expect(verdictOf(text('m'))).not.toBe('violated');
    expect(verdictOf(text('m - 1'))).toBe('violated');
  });
});

describe.each(oneIn(4, ['strongly-convex/rotated-quadratic', 'data/ridge-regression']))(
  'a run on %s that converges to the rounding error',
  (name) => {
    it.each([
      'log(D/dist) >= k*mu/L when dist > 0',
      'log(D/dist) >= k*mu/L when D > 0',
      'dist/dist_{k-1} <= 1 - mu/L when dist_{k-1} > 0',
      'gap/gap_{k-1} <= 1 - mu/L',
    ])('does not refute %s', (claim) => {
      expect(verdictOf(aboutDescent(claim, '100..150'), only(name))).not.toBe('violated');
    });

    it('refutes a rate that is too fast', () => {
      expect(verdictOf(aboutDescent('log(D/dist) >= 50*k when dist > 0', '5..10'), only(name))).toBe('violated');
    });
  },
);

describe('a scenario that is exact to float64 only', () => {
  const third = (minimizer: number, minimum: number, curvature: number) => ({
    'test/inexact': scenario({
      title: 'x^2/6 - x/9, whose curvature and minimizer are 1/3',
      satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
      instance: record({ start: real(1, 2) }),
      build: ({ start }) => ({
        dim: 1,
        start: [start],
        minimizer: [minimizer],
        minimum,
        objective: generic(1, (A) => {
          const over = (x: Parameters<typeof A.neg>[0], n: number) => A.div(x, A.of(n));
          const slope = minimizer === 0 ? A.of(0) : over(A.of(1), 9);
          return {
            value: ([x]) => A.sub(over(A.mul(x, x), 6), A.mul(slope, x)),
            gradient: ([x], out) => {
              out[0] = A.sub(over(x, 3), slope);
            },
          };
        }),
        constants: { mu: curvature, L: curvature },
      }),
    }) as never,
  });

  it.each(['gap >= 0', '2*L*gap - gradSquared >= 0', 'L*dist - gradNorm >= 0'])(
    'does not refute %s by the error of its minimizer',
    (claim) => {
      expect(verdictOf(aboutDescent(claim, '5..10'), third(1 / 3, -1 / 54, 1 / 3))).toBe('holds');
    },
  );

  it('does not refute a claim by the error of its constant, and refutes one that is false by 1e-11', () => {
    const verdict = (claim: string) => verdictOf(aboutDescent(claim, '1..2'), third(0, 0, 1 / 3));
    expect(verdict('L*dist - gradNorm >= 0')).toBe('holds');
    expect(verdict('gradNorm <= (1 - 1e-11)*L*dist')).toBe('violated');
  });
});

describe('values that are not finite', () => {
  const parabola = scenario({
    title: 'x^2/2',
    satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    instance: record({ start: real(1, 2) }),
    build: ({ start }) => ({
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: diagonalQuadratic([1]),
      constants: { mu: 1, L: 1 },
    }),
  });

  it.each(['log(-n) <= 1', '1/(n - floor(n)) <= 1', 'sqrt(-n) = 1'])('leaves %s inconclusive', (claim) => {
    const { claims, counterexample } = checkText(aboutIntegers(claim));
    expect(claims[0]).toMatchObject({ verdict: 'inconclusive', reason: expect.stringMatching(/NaN|Infinity/) });
    expect(counterexample).toBeUndefined();
  });

  it.each(['E[sqrt(z)] <= 10', 'P[sqrt(z) <= 10] >= 1 - 0.1'])('leaves the sampled claim %s inconclusive', (claim) => {
    const normal = computation({ run: (_, { random }) => ({ z: random.normal() }) });
    const [result] = checkText({ computation: normal, claim }).claims;
    expect(result).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining('NaN') });
  });

  describe('in some runs only', () => {
    /** Tests a claim on 40 runs of 60 steps, which start at 1, 1.025, ..., 1.975. */
    function testOnRuns(claim: string) {
      const text = { assumes: ['smooth(L)', 'minimizer'], method: 'x+ = x - 0.01*∇f(x)/L', claim } as const;
      const scenarios = { 'test/parabola': parabola as never };
      const underTest = stated(text, { ...library, scenarios });
      const entries = Array.from({ length: 40 }, (_, i) => {
        const instance = { objective: { scenario: 'test/parabola', instance: { start: 1 + i / 40 } } };
        return { testCase: { instance, parameters: { T: 60 } }, scenario: 'test/parabola', origin: 'case' as const };
      });
      return testClaim(new TestRunner(underTest, 1, effortOf({})), underTest.theorem.claims[0], entries);
    }

    it('discards and counts one run that has a NaN late', () => {
      expect(testOnRuns('sqrt(dist - 0.555) <= 2')).toMatchObject({ outcome: 'holds', discardedRuns: 1 });
    });

    it.each([
      ['many runs have a NaN', 'sqrt(dist - 0.8) <= 2'],
      ['a run has a NaN from its start', 'sqrt(D - 1.01) + dist <= 3'],
      ['the bounded side becomes infinite', '1/max(0, dist - 0.555) <= 10^9'],
    ])('leaves a claim undecided if %s', (_, claim) => expect(testOnRuns(claim).outcome).toBe('excess'));
  });

  it('refutes a claim with finite sides if the run overflows in float64', () => {
    const text = { ...aboutDescent('gap <= L*D^2 when k = T', '200..201'), method: 'x+ = x - 1001*∇f(x)/L' };
    const { counterexample } = checkText(text, { 'test/parabola': parabola as never });
    expect(counterexample?.measured).toMatch(/^[\d.]+e\+1\d{3}$/);
  });

  it('does not take a measured bound that is negative by rounding for an input error', () => {
    const [claim] = stated(aboutDescent('gradSquared <= 2*L*gap')).theorem.claims;
    const { left, right, compare } = comparer(claim, floatField, 'test', { measured: new Set(['gap']) });
    const scope = { gradSquared: floatField.of(0), L: floatField.of(1), gap: floatField.of(-1e-34) };
    expect(() => compare(left(scope), right(scope), scope, 0)).not.toThrow();
  });

  it('accepts a bound that is 0/0 at k = 0 if the run starts at the minimizer', () => {
    const [claim] = stated(aboutDescent('gap <= L*D^2/(2*k)')).theorem.claims;
    const { left, right, compare } = comparer(claim, floatField, 'test');
    const scope = { gap: floatField.of(0), L: floatField.of(1), D: floatField.of(0), k: floatField.of(0) };
    expect(compare(left(scope), right(scope), scope, 0).outcome).toBe('skipped');
  });
});

describe('the mean in a sampled counterexample', () => {
  it('estimates the expectation of a signed measure', () => {
    const largest = computation({
      run: (_, { random }) => ({ z: Math.max(...Array.from({ length: 200 }, () => random.normal())) }),
    });
    const { counterexample } = checkText({ computation: largest, claim: 'E[z] <= 2.5', samplingBound: 'Var[z] <= 1' });
    // E[max of 200 standard normals] = 2.746 (Harter 1961); the standard deviation is 0.4.
    expect(Number(counterexample!.measured.replace('mean ', ''))).toBeCloseTo(2.746, 1);
  });
});
