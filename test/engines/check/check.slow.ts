/** Tests the stages of `check` on small theorems. */

import { describe, expect, it } from 'vitest';
import { ScenarioError } from '../../../src/common/errors.ts';
import { checkRescaling } from '../../../src/engines/testing/stages/unitsStage.ts';
import { parseFormula } from '../../../src/language/check/formula.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import { computation } from '../../../src/model/library/computations/computation.ts';
import { gap } from '../../../src/model/library/measures/gaps.ts';
import { gradientDescent, stochasticGradientDescent } from '../../../src/model/library/methods/gradientSteps.ts';
import { square } from '../../../src/model/problems/functions/links.ts';
import { separable } from '../../../src/model/problems/functions/ridges.ts';
import { real, record } from '../../../src/model/problems/generators.ts';
import { scenario } from '../../../src/model/problems/scenario.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { measure } from '../../../src/model/simulation/define/defineMeasure.ts';
import { effortOf } from '../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../src/model/simulation/run/testRunner.ts';
import type { Library } from '../../../src/model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { check } from '../../support/checkByTests.ts';
import { library } from '../../support/library.ts';
import { stated, type TestText } from '../../support/stated.ts';
import { byTier } from '../../support/tiers.ts';

const text: TestText = {
  title: 'test',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { h: '[0.1, 1]', eta: 'h/L' },
  claim: 'gap <= L*D^2 / (4*k*h + 2)',
  mutants: { 'L*D^2 / (2*k + 1)^3': 'too fast' },
};
const judged = (changes: TestText, beside: Library = library) =>
  check('test/mine', stated({ ...text, ...changes }).theorem, beside);

/** Returns a scenario for x^2 in which some parts are replaced by wrong ones. */
const parabola = (wrong: object) =>
  scenario({
    title: 'a parabola',
    satisfies: ['convex', 'smooth(L)', 'minimizer'],
    instance: record({ start: real(1, 2) }),
    build: ({ start }) => ({
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: separable(square, [1]),
      constants: { L: 1 },
      ...wrong,
    }),
  });

describe('check', () => {
  it('refutes a false bound with a small instance, confirmed in high precision, and gives a replay command', () => {
    const verdict = judged({ claim: 'gap <= L*D^2 / (8*k*h + 2)' });
    expect(verdict.verdict).toBe('violated');
    const { counterexample } = verdict;
    expect(counterexample).toMatchObject({ claim: 0, digits: 60 });
    expect(Number(counterexample!.measured)).toBeGreaterThan(Number(counterexample!.bound));
    expect(counterexample!.replay).toMatch(/^boundlab replay test\/mine --counterexample '.*'$/);
    const { T } = counterexample!.params;
    expect(T).toBeLessThanOrEqual(3);
    expect(verdict.claims[0].tightness).toBeGreaterThan(1);
  });

  it("finds by search what draws alone don't, within a few percent of the exact constant", () => {
    expect(judged({ claim: 'gap <= L*D^2 / (4*k*h + 2.3)' }).verdict).toBe('violated');
  });

  it('draws until a test case satisfies the condition of the claim', () => {
    const { theorem: rare } = stated({ ...text, claim: `${text.claim} when h >= 0.2 and h <= 0.22` });
    const seeds = Array.from({ length: byTier({ gate: 2, robustness: 8 }) }, (_, i) => i + 1);
    const open = seeds.filter((seed) => check('test/mine', rare, library, { seed }).claims[0].verdict !== 'holds');
    expect(open).toEqual([]);
  }, 60_000);

  it('gives the same verdict for the same seed', () => {
    expect(judged({})).toEqual(judged({}));
  });

  it('warns about a vacuous test without changing the verdict', () => {
    const assumes = ['convex', 'smooth(L)', 'lipschitz(G)', 'minimizer'];
    const loose = judged({ assumes, claim: 'gap <= 1e9*(G*D + G^2/L)/(k + 1)', mutants: {} });
    expect(loose).toMatchObject({ verdict: 'holds', vacuous: true });
    expect(judged({}).vacuous).toBeUndefined();
  });

  it('says so when a mutant survives, and calls the theorem unchecked', () => {
    const verdict = judged({ mutants: { '2*L*D^2 / (4*k*h + 2)': 'looser, so true' } });
    expect(verdict.stages.mutation).toBe('violated');
    expect(verdict.stageReasons.mutation).toContain('survives');
  });

  it('passes a true theorem without mutants, and skips its mutation tests', () => {
    expect(judged({ mutants: {} })).toMatchObject({ verdict: 'holds', stages: { mutation: 'not-applicable' } });
  });

  it('treats divergence as a measured value', () => {
    const verdict = judged({ parameters: { T: '200..400', h: '[1000, 2000]', eta: 'h/L' }, mutants: {} });
    expect(verdict.verdict).toBe('violated');
  });

  it.each([
    [{ claim: 'gap <= Lf*D^2' }, /the symbol "Lf" is not defined/],
    [{ claim: 'gap <= 0*L*D^2/(k - k)' }, /the right side is (NaN|-?Infinity)/],
    [{ claim: 'gap <= L*D^2/(0*k)' }, /this divides by 0/],
    [{ method: { method: gradientDescent, with: { etta: '100/L' } } }, /has no parameter "etta". Did you mean "eta"/],
    [{ assumes: ['convexx', 'smooth(L)', 'minimizer'] }, /unknown assumption/],
    [{ assumes: ['convex', 'smooth(L, M)', 'minimizer'] }, /smooth\(L\)/],
  ] as [TestText, RegExp][])('rejects an ill-formed theorem %#', (changes, complaint) => {
    expect(() => judged(changes)).toThrow(complaint);
  });

  it('blames a scenario whose constant its own audit refutes, not the theorem', () => {
    const liar = parabola({ constants: { L: 0.25 } });
    const lib = { ...library, scenarios: { ...library.scenarios, 'mine/liar': liar as never } };
    expect(() => judged({}, lib)).toThrow(ScenarioError);
    expect(() => judged({}, lib)).toThrow(/scenario mine\/liar: the scenario declares smooth\(0.25\)/);
  });

  it.each([
    ['minimizer', { minimizer: [Number.NaN] }],
    ['gradient', { objective: separable(square, [Number.NaN]) }],
  ])('blames a scenario whose %s is not a number', (_, wrong) => {
    const senseless = parabola(wrong);
    const lib = { ...library, scenarios: { 'mine/senseless': senseless as never } };
    expect(() => judged({}, lib)).toThrow(/scenario mine\/senseless: .*not a number/);
  });
});

describe('a problem known in float64 only', () => {
  const rounded = scenario({
    title: 'a parabola without its form in many digits',
    satisfies: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    instance: record({ start: real(1, 2) }),
    build: ({ start }) => ({
      dim: 1,
      start: [start],
      minimizer: [0],
      minimum: 0,
      objective: { dim: 1, float64: separable(square, [1]).float64 },
      constants: { mu: 1, L: 1 },
    }),
  });
  const lib = { ...library, scenarios: { 'mine/rounded': rounded as never } };
  const below = (part: string): TestText => ({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    parameters: { h: '[0.1, 0.5]', eta: 'h/L' },
    claim: `dist <= (1 - ${part})*(1 - eta*mu)^k*D`,
    mutants: {},
  });

  it('is inconclusive for an excess that may be rounding, in simulation and in search', () => {
    expect(judged(below('1e-7'), lib).stages).toMatchObject({ randomTests: 'inconclusive', search: 'inconclusive' });
  });

  it('refutes with an excess far above rounding', () => {
    expect(judged(below('1e-3'), lib).verdict).toBe('violated');
  });
});

describe('checkRescaling', () => {
  it('treats a count as a pure number, whatever its symbol means elsewhere', () => {
    const counted = { parameters: { M: '1..3', eta: '1/L' }, claim: 'gap <= M*L*D^2 / 2' };
    expect(judged(counted).stages.units).toBe('holds');
  });

  it('warns of a bound whose units do not fit, and finds the scale at which it fails', () => {
    const { verdict, unitWarning } = judged({ claim: 'gap <= L*D' });
    expect(unitWarning).toMatch(/different units: F for "gap"/);
    expect(verdict).toBe('violated');
  });

  it('names the unit of an end of a range, and how to declare it', () => {
    const inLengths = { parameters: { eta: '[0.1*D, D]' }, claim: 'gap <= L*D^2' };
    expect(judged(inLengths).unitWarning).toMatch(/"0.1\*D" has the unit X.* symbols: { eta: 'description \[X\]' }/);
  });

  it('detects a measure whose declared unit is wrong', () => {
    const halfGap = measure({
      ...gap,
      symbol: 'rootGap',
      start: (run) => (x) =>
        run.space.scalar.sqrt((gap.start(run) as unknown as (x: never, k: number) => never)(x as never, 0)),
    });
    const wrong = stated({ ...text, measures: [halfGap], claim: 'rootGap <= L*D^2', mutants: {} });
    const testCase = {
      instance: { objective: { scenario: 'strongly-convex/quadratic', instance: { spectrum: [1, 2], start: [1, 1] } } },
      parameters: { h: 0.5, T: 5 },
    };
    expect(() => checkRescaling(wrong, [testCase])).toThrow(/measured\/bound changes .* when f and x are rescaled/);
    expect(checkRescaling(stated(text), [testCase])).toBeUndefined();
  });
});

describe('exact expectations', () => {
  const sgd: Theorem = theorem({
    title: 'noisy steps',
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    method: stochasticGradientDescent,
    parameters: { eta: '[0.1, 0.5]' },
    claim: 'E[distSquared] <= D^2',
  });
  const testCase = {
    instance: {
      objective: { scenario: 'strongly-convex/quadratic', instance: { spectrum: [1, 0.5], start: [1, -2] } },
      noise: { scenario: 'noise/gaussian', instance: { sigma2: 2 } },
    },
    parameters: { eta: 0.3, T: 6 },
  };

  it('by moments agree with the closed recursion of a quadratic', () => {
    const exact = new TestRunner(theoremUnderTest('test/sgd', sgd, library), 1, effortOf({})).exact(testCase, [
      parseFormula('distSquared'),
    ]);
    if (exact instanceof Error) throw exact;
    const { rows } = exact.paths[0]!.observed;
    let second = [1, 4];
    rows.forEach(({ distSquared }) => {
      expect(distSquared as unknown as number).toBeCloseTo(second[0]! + second[1]!, 12);
      second = second.map((s, i) => (1 - 0.3 * [1, 0.5][i]!) ** 2 * s + 0.3 ** 2 * 1);
    });
  });

  it('are not computed by moments if the claim is not affine in the measures', () => {
    const runner = new TestRunner(theoremUnderTest('test/sgd', sgd, library), 1, effortOf({}));
    expect(runner.exact(testCase, [parseFormula('distSquared^2')])).toBeInstanceOf(Error);
    expect(String(runner.exact(testCase, [parseFormula('distSquared^2')]))).toContain('not affine');
  });

  it('by enumeration weigh every path', () => {
    const dice = theorem({
      title: 'mean of two dice',
      computation: computation({
        instance: { sides: '2..6' },
        run: ({ sides }, { random }) => ({ total: random.index(sides) + random.index(sides) }),
      }),
      claim: 'E[total] = sides - 1',
      mutants: { sides: 'dice that start at one' },
    });
    const verdict = check('test/dice', dice, library);
    expect(verdict.claims[0]).toMatchObject({ verdict: 'holds', testMethod: 'exact expectation by enumeration' });
    expect(verdict.mutants[0]).toMatchObject({ status: 'killed' });
  });
});

describe('sampled claims', () => {
  const squares = (claim: string, wrong: string): Theorem =>
    theorem({
      title: 'squares of normal numbers',
      computation: computation({
        instance: { size: '[0.5, 2]' },
        run: ({ size }, { random }) => ({ x: (size * random.normal()) ** 2 }),
      }),
      claim,
      mutants: { [wrong]: 'too small' },
    });

  it('tolerate rounding errors relative to their scale, but not more', () => {
    const verdictOf = (off: number): string => {
      const run = computation({
        run(_, { random }) {
          const u = random.normal();
          return { x: Math.abs(u + 0.1 - 0.1 - u) + off };
        },
      });
      const text = { computation: run, claim: 'E[x] = 0', samplingBound: 'x >= 0 and E[x^2] <= 0', scale: '1' };
      return check('test/mean', theorem(text), library, { runs: 4096 }).claims[0]!.verdict;
    };
    expect(verdictOf(0)).not.toBe('violated');
    expect(verdictOf(1e-6)).toBe('violated');
  });

  it('hold with room, and their mutants are rejected on the same runs', () => {
    const verdict = check('test/mean', squares('E[x] <= 1.3*size^2', '0.7*size^2'), library);
    expect(verdict.claims[0]!.verdict).toBe('holds');
    expect(verdict.mutants[0]!.status).toBe('killed');
    expect(verdict.statistics.intervals![0]!.upper).toBeLessThan(1.05);
  });

  it('of a probability count the runs that fail', () => {
    const verdict = check('test/tail', squares('P[x <= 4*size^2] >= 1 - 0.1', '2*size^2'), library);
    expect(verdict.claims[0]!.verdict).toBe('holds');
    expect(verdict.mutants[0]!.status).toBe('killed');
  });

  it('are inconclusive, not wrong, exactly at the bound', () => {
    const verdict = check('test/edge', squares('E[x] <= size^2', '0.5*size^2'), library, { runs: 512 });
    expect(verdict.claims[0]!.verdict).toBe('inconclusive');
    expect(verdict.claims[0]!.reason).toMatch(/runs would settle it/);
  });
});

describe('a theorem', () => {
  it('is validated when it is defined', () => {
    expect(() => theorem({ method: gradientDescent })).toThrow(/has no claim/);
    expect(() => theorem({ method: gradientDescent, claims: {} })).toThrow(/has no claim/);
    expect(() => theorem({ claim: '1 <= 2' })).toThrow(/no method, no computation and no data/);
  });
});
