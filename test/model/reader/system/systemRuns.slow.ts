/** Tests that a system of indexed equations runs, and is tested and measured, as any other method is. */

import { describe, expect, it } from 'vitest';
import { quadratic } from '../../../../scenarios/strongly-convex/quadratic.ts';
import { check } from '../../../../src/api/check.ts';
import { CostMeter } from '../../../../src/engines/reproduce/experiment/cost.ts';
import { method as defineMethod, on, Problem, run } from '../../../../src/index.ts';
import { soleSymbol } from '../../../../src/language/ir/formula.ts';
import type { Method } from '../../../../src/model/definitions/method.ts';
import { drawTestCase } from '../../../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../../../src/model/simulation/cases/scenarioCombinations.ts';
import { Members } from '../../../../src/model/simulation/dense/members.ts';
import { prepare } from '../../../../src/model/simulation/run/prepareRuns.ts';
import { buildSetup } from '../../../../src/model/simulation/setup/buildSetup.ts';
import type { TheoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { evidenceRows } from '../../../../src/output/format/evidence.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const CONVEX = ['convex', 'smooth(L)'];
const NOISY = ['strongly-convex(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(s)'];
const INNER = 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,2}';
const GOSSIP = 'x_{i,k+1} = sum_{j=1}^{m} W_{i,j}*(x_{j,k} - ∇f(x_{j,k}; ξ_{j,k})/(2*L)), i = 1..m';

const verdictOf = (text: TestText) => check(stated(text).theorem, { quick: true });
const readingOf = (text: TestText): string => stated(text).theorem.reading().join('\n');

/** Runs a theorem on a generated problem, and returns the left side of its claim in each iteration. */
function leftSides(underTest: TheoremUnderTest, T: number, change = (method: Method): Method => method) {
  const combination = scenarioCombinations(underTest).find(
    ({ name }) => !name.includes('no-noise') && !name.includes('data/'),
  )!;
  const testCase = drawTestCase(underTest, combination, 1, 0, [T, T]);
  const theorem = { ...underTest.theorem, method: change(underTest.theorem.method!) };
  const { rows, scope } = prepare({ ...underTest, theorem }, testCase, 'float64').run(seededStreams('systems'));
  const values = rows.map((row) => row[soleSymbol(theorem.claims[0].left)!] as number);
  return { values, scope: scope as unknown as Record<string, number>, ...buildSetup(underTest, testCase.instance) };
}

describe('a long run', () => {
  /** A claim about a drawn iterate makes a run keep all members. */
  const keepingAll = (text: TestText): TestText => ({
    ...text,
    where: [...((text.where as string[]) ?? []), 'q ~ 0..T'],
    claims: { first: { claim: text.claim! }, drawn: { claim: 'E[|∇f(x_q)|] <= 1' } },
    claim: undefined,
  });

  it.each<[string, Partial<TestText>]>([
    ['an inner loop', { method: INNER.replace('∇f(y_{k,j})', '∇f(y_{k,j}; ξ_{k,j})') }],
    ['a long delay', { method: 'x_{k+1} = x_k - ∇f(x_{k - 3*H}; ξ_k)/(400*L)', where: ['H = 50'] }],
    ['unbounded delays', { method: 'r_k ~ 0..k; x_{k+1} = x_k - ∇f(x_{r_k}; ξ_k)/(900*L)' }],
  ])('with %s has the same values if it forgets old members', (_, text) => {
    const claim = 'E[min_{j=0}^{k} |∇f(x_j)| + |∇f(x_k)|] <= 1';
    const forgetting = { assumes: NOISY, claim, title: 'test', ...text };
    const forgotten = leftSides(stated(forgetting), 900).values;
    const kept = leftSides(stated(keepingAll(forgetting)), 900).values;
    expect(new Set(forgotten).size).toBeGreaterThan(800);
    expect(forgotten).toEqual(kept);
  });

  it('keeps a number of iterations that does not grow with the horizon', () => {
    const underTest = stated({ assumes: CONVEX, method: INNER, claim: '1/T*sum_{k=0}^{T-1} |∇f(x_k)|^2 <= 1' });
    const mostKept = (T: number): number => {
      const { drop } = Members.prototype;
      const counts: number[] = [];
      Members.prototype.drop = function (isDropped) {
        counts.push(0);
        drop.call(this, (index) => ++counts[counts.length - 1] > 0 && isDropped(index));
      };
      try {
        leftSides(underTest, T);
      } finally {
        Members.prototype.drop = drop;
      }
      return Math.max(...counts);
    };
    expect(mostKept(500)).toBeGreaterThan(0);
    expect(mostKept(8000)).toBe(mostKept(500));
  });

  it('has the mean over the iterations that a plain loop has', () => {
    const method = 'x_{k+1} = x_k - ∇f(x_{k - H})/(50*L)';
    const text = { assumes: CONVEX, method, where: ['H = 7'], claim: 'mean_{k=0}^{T-1} x_k[1] <= 1' };
    const { values, scope, problem } = leftSides(stated(text), 600);
    const points = [problem!.start];
    for (let k = 0; k < 599; k++) {
      const gradient = [...points[0]];
      problem!.objective!.inArithmetic!(floatField).gradient(points[Math.max(0, k - 7)] as never, gradient as never);
      points.push(points[k].map((entry, i) => entry - gradient[i] / (50 * scope.L)));
    }
    expect(points[599][0]).not.toBeCloseTo(points[0][0], 3);
    expect(values[600]).toBeCloseTo(points.reduce((sum, [entry]) => sum + entry, 0) / 600, 10);
  });
});

it.each([
  ['x_k - (∇f(x_k) - ∇f(x_0) + ∇f(x_k))*(0.1/L)', 'x_k - (a_k - a_0 + a_k)*(0.1/L)'],
  ['x_k - 0.1/L*(∇f(x_k) + ∇f(x_k - ∇f(x_k)*(0.3/L)))', 'x_k - 0.1/L*(a_k + ∇f(x_k - a_k*(0.3/L)))'],
  ['0.3/L*∇f(x_0) - (0.7/L*∇f(x_k) - x_k)', '0.3/L*a_0 - (0.7/L*a_k - x_k)'],
  ['x_k + 0.1/L*sum_{l=0}^{k} (0.5^(l+1)*∇f(x_0) - ∇f(x_k))', 'x_k + 0.1/L*sum_{l=0}^{k} (0.5^(l+1)*a_0 - a_k)'],
])('gives the step %s the same bits as with stored gradients', (...steps) => {
  const [direct, stored] = steps.map((step) => {
    const method = `a_k = ∇f(x_k); y_{k,0} = x_k; y_{k,j+1} = ${step}; x_{k+1} = y_{k,1}`;
    return leftSides(stated({ title: 'test', assumes: CONVEX, method, claim: '|x_k|^2 <= 1' }), 12).values;
  });
  expect(new Set(stored).size).toBe(13);
  expect(direct).toEqual(stored);
});

it('counts one gradient for each node, and none for the claim', () => {
  const claim = 'E[sum_{i=1}^{m} |∇f(x_{i,k})|^2] <= 1';
  const meter = new CostMeter({ examples: 1, samplesComponent: false, countsRounds: false }, true);
  const underTest = stated({ assumes: [...NOISY, 'doubly-stochastic'], method: GOSSIP, claim });
  const { network } = leftSides(underTest, 10, (method) => meter.watch(method));
  expect(meter.read(10).gradients).toBe(10 * network!.nodes);
});

it('continues from the iterate of a control that stops', () => {
  const stopped = (method: Method): Method => ({
    ...method,
    init(context, parameters) {
      const step = method.init(context, parameters) as (x: never, k: number) => void;
      return (x, k) => (k < 2 ? step(x as never, k) : undefined);
    },
  });
  const underTest = stated({ assumes: CONVEX, method: INNER.replace('/L', '/(99*L)'), claim: 'f(y_{k,1}) <= 1' });
  const usual = leftSides(underTest, 700).values;
  const values = leftSides(underTest, 700, stopped).values;
  expect(usual[700]).toBeLessThan(usual[2]);
  expect(new Set(values.slice(2))).toEqual(new Set([usual[2]]));
});

describe('the function run', () => {
  const problem = Problem.fromAssumptions(CONVEX, { d: 100 });
  const tableOf = (text: Partial<TestText>, measure?: string) =>
    run(stated({ assumes: CONVEX, method: INNER, claim: 'gap <= Delta', ...text }).theorem, {
      on: problem,
      steps: 6,
      measure,
    });
  const valuesOf = (...args: Parameters<typeof tableOf>) => tableOf(...args).rows.map(({ value }) => value!);

  it('gives a system the values of the same update rule', () => {
    const ofRule = valuesOf({ method: 'y = x; 2 times: y = y - ∇f(y)/L; x+ = y' });
    expect(ofRule).toHaveLength(7);
    for (const [k, value] of valuesOf({}).entries()) expect(value / ofRule[k]).toBeCloseTo(1, 10);
  });

  it('measures at the initial point that a line sets', () => {
    const method = `x_0 = 2*1_d; ${INNER}`;
    expect(valuesOf({ method, claim: '|x_k| <= 1' }, '|x|')[0]).toBeCloseTo(20, 10);
  });

  it('runs a method whose iterate has no initial value', () => {
    const method =
      'x_{k+1} = mean_{i=1}^{2} (w_{i,k} - ∇f(w_{i,k})/L); w_{i,k+1} = x_{k+1}, i = 1..2; c_k ~ bernoulli(1)';
    const claim = 'f(w_{1,k}) - f* <= 1';
    expect(valuesOf({ method, claim }, 'gap')).toEqual(
      valuesOf({ method: 'x_{k+1} = x_k - ∇f(x_k)/L', claim: 'gap <= 1' }).map((gap) => expect.closeTo(gap, 12)),
    );
  });

  it('shows a random iterate only at the horizon', () => {
    const { rows } = tableOf({ where: ['q ~ 0..T-1'], claim: 'E[f(x_q) - f*] <= Delta' });
    expect(rows.map(({ x }) => x)).toEqual([6]);
  });

  it('lists the arbitrary values that it has used', () => {
    const { setting } = tableOf({ method: 'tau_k ∈ {0, ..., 3}; x_{k+1} = x_k - ∇f(x_{k - tau_k})/(20*L)' });
    expect(setting.join('\n')).toMatch(/Arbitrary values.*tau_0 = \d, tau_1 = \d/);
  });
});

describe('check', () => {
  const inner = { assumes: CONVEX, method: INNER };

  it('warns of a bound that also holds without steps, and of no other', () => {
    const text = { assumes: CONVEX, method: INNER, parameters: { T: '1..20' } };
    expect(verdictOf({ ...text, claim: 'gap <= 20*L*D^2/(k + 1)' }).vacuous).toBe(true);
    expect(verdictOf({ ...text, claim: 'gap <= L*D^2/(8*k + 2)' })).toMatchObject({ verdict: 'holds' });
    expect(verdictOf({ ...text, claim: 'gap <= L*D^2/(8*k + 2)' }).vacuous).toBeUndefined();
  });

  it('warns if the left side is 0 on every instance', () => {
    const method = 'x_{i,k+1} = (x_{i,k} + x_{1,k})/2 - ∇f(x_{i,k})/L, i = 1..2';
    const isZero = (claim: string) => verdictOf({ assumes: CONVEX, method, claim }).claims[0].leftSideIsZero;
    expect(isZero('|x_{1,k} - x_{2,k}| <= D')).toBe(true);
    expect(isZero('|x_{1,k} - x_{2,k}| <= 0')).toBeUndefined();
    expect(isZero('|x_{1,k} - x*| <= D')).toBeUndefined();
  });

  it('names each test that does not apply, with the part of the method that prevents it', () => {
    const verdict = verdictOf({
      assumes: ['doubly-stochastic'],
      method: 'x_{i,0} ∈ ℝ^d; x_{i,k+1} = sum_{j=1}^{m} W_{i,j}*x_{j,k}, i = 1..m',
      claim: 'sum_{i=1}^{m} |x_{i,k}|^2 <= sum_{i=1}^{m} |x_{i,0}|^2',
    });
    const report = evidenceRows(verdict).flat().join('\n');
    expect(verdict).toMatchObject({ verdict: 'holds', stages: { units: 'not-applicable' } });
    expect(report).toContain(
      'no PEP formulation: the method has only copies or coordinates of an iterate, in "x_{i,k+1}"',
    );
    for (const test of ['units', 'search at large sizes', 'test for vacuity']) expect(report).toContain(`${test}: `);
  });

  it('tells a true order from a false one', () => {
    expect(verdictOf({ ...inner, claim: 'gap = O(L*D^2/k)' }).order?.status).toBe('bounded');
    expect(verdictOf({ ...inner, claim: 'gap = O(L*D^2/k^2)' }).order?.status).toBe('grows');
  });

  it('runs the equations of an ablation', () => {
    const counterexample = on(quadratic({ spectrum: [1, 0.2], start: [0, 1] }), { T: 2 });
    const ablated = (method: string) =>
      verdictOf({
        ...inner,
        claim: 'gap <= L*D^2/(8*k + 2)',
        without: { 'the second step': { reason: 'test', method, counterexample } },
      }).ablations[0].verdict;
    expect(ablated('x_{k+1} = x_k - ∇f(x_k)/(4*L)')).toBe('violated');
    expect(ablated(INNER)).toBe('holds');
  });

  it('tests a claim about one worker', () => {
    const method = 'x_{i,0} = x_0; x_{i,k+1} = (x_{i,k} + x_{1,k})/2 - ∇f(x_{i,k})/L, i = 1..p';
    const verdict = (claim: string) => verdictOf({ assumes: CONVEX, method, where: ['p ∈ ℕ'], claim }).verdict;
    expect(verdict('f(x_{1,k}) - f* <= f(x_{1,0}) - f*')).toBe('holds');
    expect(verdict('f(x_{1,k}) - f* <= (f(x_{1,0}) - f*)/(k + 1)')).toBe('violated');
  });

  it('gives a network another size than the population of examples', () => {
    const text = {
      assumes: ['finite-sum(N)', 'convex@each', 'smooth(L)@each', 'doubly-stochastic'],
      method: 'w_{i,t+1} = sum_{j=1}^{m} W_{i,j}*(w_{j,t} - ∇f(w_{j,t}; z_j)/L), i = 1..m',
      where: ['z_j ∈ Z'],
    };
    for (const claim of ['m + 0*|w_{1,t}| <= N', 'N + 0*|w_{1,t}| <= m'])
      expect(verdictOf({ ...text, claim }).verdict, claim).toBe('violated');
  });

  it('tests only the delays that satisfy a hypothesis on their sum', () => {
    const text = {
      assumes: CONVEX,
      method: 'tau_k ∈ {0, ..., k}; x_{k+1} = x_k - ∇f(x_{k - tau_k})/L',
      claim: '|x_T - x*| <= D',
    };
    expect(verdictOf({ ...text, where: ['sum_{k=0}^{T-1} tau_k <= 0'] }).verdict).toBe('holds');
    expect(verdictOf({ ...text, where: ['sum_{k=0}^{T-1} tau_k <= T^2/4'] }).verdict).toBe('violated');
  });
});

describe('a system in method({ steps })', () => {
  const steps = ['y_{k,0} = x_k', 'y_{k,j+1} = y_{k,j} - eta*∇f(y_{k,j})', 'x_{k+1} = y_{k,H}'];
  const inner = defineMethod({ title: 'Inner steps', steps, where: { H: '2' } });
  const text = { assumes: CONVEX, method: inner({ eta: '1/L' }), claim: 'gap <= L*D^2/(8*k + 2)' };

  it('is read as its lines, with the formulas as definitions', () => {
    expect(readingOf(text)).toBe(readingOf({ ...text, method: steps, where: ['H = 2', 'eta = 1/L'] }));
    expect(readingOf({ ...text, method: inner({ eta: '1/L', H: 3 }), where: { c: '1' } })).toContain('H = 3');
    expect(stated(text).theorem.method!.title).toBe('Inner steps');
  });

  it('can be an ablation of a system, but not of an update rule', () => {
    const counterexample = on(quadratic({ spectrum: [1, 0.2], start: [0, 1] }), { T: 2 });
    const without = { 'a long step': { reason: 'test', method: inner({ eta: '0.1/L', H: 1 }), counterexample } };
    expect(verdictOf({ ...text, without })).toMatchObject({ verdict: 'holds', ablations: [{ verdict: 'violated' }] });
    expect(() => stated({ ...text, method: 'x+ = x - ∇f(x)/L', without })).toThrow('only another system');
  });

  it('runs without a theorem', () => {
    const options = { on: Problem.fromAssumptions(CONVEX, { d: 5 }), steps: 3 };
    const methods = [inner({ eta: '0.5/L' }), defineMethod(steps).at({ eta: '0.5/L', H: 2 })];
    const [named, written] = methods.map((method) => run(method, options).rows);
    expect(named.map(({ value }) => value)).toEqual(written.map(({ value }) => value));
    expect(named[3]).toMatchObject({ curve: 'Inner steps', gradients: 6 });
  });

  it('takes the number of workers from a formula', () => {
    const workers = defineMethod({ title: 'Workers', steps: 'w_{i,k+1} = w_{i,k} - eta*∇f(w_{i,k})/i, i = 1..p' });
    const { rows } = run(workers({ eta: '1/L', p: 4 }), { on: Problem.fromAssumptions(CONVEX, { d: 5 }), steps: 3 });
    expect(rows[3].gradients! - rows[2].gradients!).toBe(4);
    expect(verdictOf({ ...text, method: workers({ eta: '1/L', p: 4 }), claim: 'dist <= D' }).verdict).toBe('holds');
    expect(() => stated({ ...text, method: workers({ eta: '1/L', p: 1.5 }) })).toThrow('not a size');
  });

  it.each<[Partial<TestText>, string]>([
    [{ method: inner({ etta: '1/L' }) }, 'Did you mean "eta"?'],
    [{ method: inner({ y: 1 }) }, 'no parameter "y"'],
    [{ method: inner({ eta: 'eta/2' }), where: ['eta > 0'] }, '"eta" has one meaning'],
    [{ where: { H: '3' } }, '"H" has one meaning'],
    [{ where: ['H = 3'] }, 'H is defined twice'],
  ])('rejects a parameter that is unknown or has two meanings: %#', (changes, message) => {
    expect(() => stated({ ...text, ...changes })).toThrow(message);
  });
});

it('reads ∇_i f as a step along coordinate i in an inner loop over i', () => {
  const method = 'y_{k,0} = x_k; y_{k,i} = y_{k,i-1} - ∇_i f(y_{k,i-1})/L; x_{k+1} = y_{k,d}';
  expect(verdictOf({ assumes: CONVEX, method, claim: 'gap <= Delta' }).verdict).toBe('holds');
  expect(verdictOf({ assumes: CONVEX, method, claim: '|y_{k,1} - x_k| <= |∇_1 f(x_k)|/L' }).verdict).toBe('holds');
});

describe('the reading', () => {
  const delayed = (index: string, where: string[]): TestText => ({
    assumes: CONVEX,
    method: `x_{k+1} = x_k - ∇f(x_{${index}})/L`,
    where,
    claim: 'f(x_k) <= f(x_0)',
  });
  const DEFAULT = 'x_k = x_0 for k < 0';

  it.each([
    ['k - tau', ['tau ∈ ℕ'], true],
    ['k - tau_k', ['tau_k ∈ {0, ..., 5}'], true],
    ['max(k - tau, 0)', ['tau ∈ ℕ'], false],
    ['k - tau_k', ['tau_k ∈ {0, ..., k}'], false],
  ])('of the delay %s with %j says what precedes the start', (index, where, isDefault) => {
    expect(readingOf(delayed(index, where)).includes(DEFAULT)).toBe(isDefault);
    expect(roundTripChanges(stated(delayed(index, where)).theorem)).toEqual([]);
  });

  it('of a strict statement rejects a delay that may reach before the start', () => {
    expect(() => stated({ ...delayed('k - tau', ['tau ∈ ℕ']), strict: true })).toThrow(DEFAULT);
  });

  it.each([
    [INNER, [], 'f(x_k) - f* + |x_k - x*| <= f(x_0) - f* + |x_0 - x*|'],
    [INNER, ['D >= 1'], '|x_0 - x*| >= 1'],
    [INNER, ['|x_0 - x*| <= D'], '<= f(x_0) - f* + D'],
    ['x_{i,k+1} = x_{i,k} - i*∇f(x_{i,k})/L, i = 1..3', [], 'f(mean_{j=1}^{3} x_{j, k}) - f*'],
  ])('of %s with %j writes out the named quantities', (method, where, expected) => {
    expect(readingOf({ assumes: CONVEX, method, where, claim: 'gap + dist <= Delta + D' })).toContain(expected);
  });
});
