/**
 * Plans the experiment of a rate from the statement of a theorem. The assumptions select the problems, the values of
 * the bound select the swept variable, and the parameters minimize the bound.
 */

import { freeSymbols, initialKey } from '../../../language/ir/formula.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { hypothesisOf, isOfFamily } from '../../../model/simulation/setup/hypotheses.ts';
import type { ComposedInstance, TestCase } from '../../../model/simulation/setup/testCase.ts';
import { measuredSymbols, type TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import {
  isUpperBound,
  logSpaced,
  NoExperiment,
  type PlannedExperiment,
  reduceToClaim,
} from '../experiment/experiment.ts';
import { expectTuned, type Goal, HORIZON, iterationsTo, type TunedTestCase, tune } from './bestParameters.ts';
import { gradientModel, gradientsPerIteration, hasGrowingEpochs } from './probes.ts';
import { chooseProblems, type Problems, withConstantsOf } from './problems.ts';

type Plan = Pick<PlannedExperiment, 'spec' | 'swept' | 'values' | 'casesAt' | 'next' | 'countsGradients'>;

const POINTS = 6;
/** The number of gradients in one run. Budgets in seconds would make the result depend on the machine. */
const BUDGET = 300_000;
/** A sweep may exceed the budget by this factor to cover the required range. */
const OVERDRAFT = 100;
/** An iteration at which every geometric term has vanished. */
const LATE = 2 ** 26;
/** Noise in this many coordinates makes the value of a single iterate concentrate. */
const MANY_COORDINATES = 64;
/** The size of the noise if no parameter lowers the floor that it causes. */
const NEGLIGIBLE = 1e-30;
const LARGE_TILT = 1000;
/** The gradients of components do not vanish at the minimizer, so they cancel with a rounding error. */
const ACCURACY = { usual: 1e-20, ofSums: 1e-12 };

/** Returns the claims that bound a measured quantity by a formula in the number of iterations. */
export function rateClaims(theorem: Theorem): Claim[] {
  if (!theorem.method || theorem.kind === 'lemma' || theorem.problem || theorem.computation) return [];
  const measured = measuredSymbols({ theorem } as TheoremUnderTest);
  const initial = new Set(theorem.measures.map(({ symbol }) => initialKey(symbol)));
  const varies = (symbol: string): boolean => measured.has(symbol) && !initial.has(symbol);
  const orders = theorem.asymptoticClaims.flatMap(({ claim, accuracy }) => (accuracy ? [] : claim));
  return [...theorem.claims, ...orders].filter((claim) => {
    const symbols = freeSymbols(claim.right);
    const isRate = !symbols.some(varies) && symbols.some((symbol) => symbol === 'k' || symbol === 'T');
    return claim.expected === 'holds' && isUpperBound(claim) && isRate && freeSymbols(claim.left).some(varies);
  });
}

/**
 * Plans an experiment of one of the {@link rateClaims}.
 *
 * @throws {@link NoExperiment} with the reason if no problem or no sweep fits.
 */
export function planExperiment(original: TheoremUnderTest, claim: Claim): PlannedExperiment {
  const underTest = reduceToClaim(original, claim);
  const problems = chooseProblems(underTest);
  const noiseless: Problems = { ...problems, at: (sizes) => problems.at({ ...sizes, noise: NEGLIGIBLE }) };
  const noisy = chooseSweep(underTest, problems);
  const plan = noisy ?? chooseSweep(underTest, noiseless);
  if (!plan) throw new NoExperiment('the bound hardly changes with the number of iterations');
  const where = `theorem ${original.id}`;
  const spec = noisy
    ? plan.spec
    : { ...plan.spec, note: 'Noise and heterogeneity are turned off, because tuning does not lower their floor.' };
  return { ...plan, kind: 'planned', spec, where, original, underTest, claim };
}

function chooseSweep(underTest: TheoremUnderTest, problems: Problems): Plan | undefined {
  const typical = expectTuned(underTest, problems.at(), HORIZON, { cost: () => 1 });
  if (hasGrowingEpochs(underTest, typical.testCase))
    throw new NoExperiment('each iteration uses more gradients than the one before, so long runs take too long');
  const steps = BUDGET / gradientsPerIteration(underTest, typical.testCase);
  const late = typical.bound(LATE);
  const later = typical.bound(2 * LATE);
  if (!underTest.mentioned.has('T')) {
    if (late < pow(NEGLIGIBLE, 0.75) && later === late) return sweepLinearRate(underTest, problems, steps);
    const epochs = late > typical.bound(1) ? sweepEpochs(underTest, problems, typical.testCase) : undefined;
    if (epochs) return epochs;
    const floor = later === late ? sweepFloor(underTest, problems, steps) : undefined;
    if (floor) return floor;
  }
  // A bound that does not depend on the heterogeneity is tested where a method without that property fails.
  const heterogeneous: Problems = { ...problems, at: (sizes) => problems.at({ ...sizes, tilt: LARGE_TILT }) };
  const tilted = tune(underTest, heterogeneous.at(), HORIZON, { fixed: typical.testCase.parameters });
  return sweepIterations(underTest, tilted?.bound(LATE) === late ? heterogeneous : problems, steps);
}

/** Counts the iterations to a fixed accuracy, against the condition number or the spectral gap of a ring. */
function sweepLinearRate(underTest: TheoremUnderTest, problems: Problems, steps: number): Plan {
  const stepsTo = problems.hasComponents ? ACCURACY.ofSums : ACCURACY.usual;
  const goal: Goal = { cost: (bound) => iterationsTo(bound, stepsTo) };
  if (!problems.hasSpectrum && problems.at().network)
    return {
      spec: { stepsTo: 1e-6, against: 'spectralGap', xLabel: 'spectral gap of rings with 6 to 64 nodes' },
      swept: 'n',
      values: logSpaced(6, 64, POINTS),
      casesAt: (n) => [expectTuned(underTest, problems.at({ n }), HORIZON, goal).testCase],
    };
  if (!problems.hasSpectrum || !problems.hasConditionNumber)
    throw new NoExperiment('the rate is linear, but the problems have no condition number to sweep');
  const tuneAt = (spread: number) => expectTuned(underTest, withSpread(problems, spread), HORIZON, goal);
  const last = [10_000, 3000, 1000, 300].find((spread) => tuneAt(spread).cost <= 3 * steps) ?? 100;
  expectAffordable(tuneAt(last).cost / 10, steps);
  return sweepSpread(tuneAt, Math.min(10, last / 100), last, { stepsTo });
}

/** Returns a problem whose extreme curvatures have a given ratio. */
const withSpread = ({ at }: Problems, spread: number): ComposedInstance => at({ d: 16, flattest: 1 / spread });

function sweepSpread(tuneAt: (spread: number) => TunedTestCase, first: number, last: number, spec: Plan['spec']): Plan {
  const axis = 'kappa' in tuneAt(last).scope ? { against: 'kappa' } : { xLabel: 'ratio of the extreme curvatures' };
  const casesAt = (spread: number): TestCase[] => [tuneAt(spread).testCase];
  return { spec: { ...spec, ...axis }, swept: 'kappa', values: logSpaced(first, last, POINTS), casesAt };
}

/**
 * Counts the gradients to a fixed accuracy, if the rate is linear only for long enough epochs. Counting iterations
 * would make the epochs infinitely long.
 *
 * @param typical - A test case on which the bound grows.
 */
function sweepEpochs(underTest: TheoremUnderTest, problems: Problems, typical: TestCase): Plan | undefined {
  if (!problems.hasSpectrum || !problems.hasConditionNumber) return undefined;
  const gradients = gradientModel(underTest, typical);
  if (!gradients) return undefined;
  const cost: Goal['cost'] = (bound, scope) => {
    const iterations = iterationsTo(bound, ACCURACY.ofSums);
    // Where the bound grows, its growth over some iterations leads the search toward longer epochs.
    return Number.isFinite(iterations) ? iterations * gradients(scope) : bound(9) / bound(1) / NEGLIGIBLE;
  };
  const costAt = (spread: number) => tune(underTest, withSpread(problems, spread), HORIZON, { cost })?.cost ?? Infinity;
  const last = [3000, 1000, 300].find((spread) => costAt(spread) <= 3 * BUDGET) ?? 100;
  if (!(costAt(last) <= OVERDRAFT * BUDGET)) return undefined;
  const tuneAt = (spread: number) => expectTuned(underTest, withSpread(problems, spread), HORIZON, { cost });
  const yLabel = `gradients to relative accuracy ${ACCURACY.ofSums.toExponential()}`;
  return { ...sweepSpread(tuneAt, last / 100, last, { stepsTo: ACCURACY.ofSums, yLabel }), countsGradients: true };
}

function expectAffordable(needed: number, steps: number): void {
  if (needed > OVERDRAFT * steps) throw new NoExperiment('the bound falls too slowly for a sweep over two decades');
}

/** Measures the level at which a run settles, against the parameter that lowers the limit of the bound most. */
function sweepFloor(underTest: TheoremUnderTest, problems: Problems, steps: number): Plan | undefined {
  const instance = problems.at(problems.hasComponents ? {} : { d: MANY_COORDINATES });
  const { parameters } = expectTuned(underTest, instance, HORIZON, { cost: () => 1 }).testCase;
  const changed = (name: string, value: number, T = HORIZON): TunedTestCase | undefined =>
    tune(underTest, instance, T, { fixed: { ...parameters, [name]: value } });
  const gains = Object.entries(underTest.theorem.parameters).flatMap(([name, rule]) => {
    const hypothesis = hypothesisOf(rule);
    if (hypothesis.kind !== 'range' || hypothesis.isInteger || isOfFamily(underTest.theorem, name)) return [];
    const floorAfterDividing = (by: number) => changed(name, parameters[name] / by)?.bound(2 ** 40) ?? Number.NaN;
    const before = floorAfterDividing(10);
    const after = floorAfterDividing(1000);
    return before / after > 5 ? [{ name, gain: before / after }] : [];
  });
  if (gains.length === 0) return undefined;
  const { name } = gains.reduce((a, b) => (b.gain > a.gain ? b : a));
  const settlingTime = (value: number): number => {
    const bound = changed(name, value)?.bound ?? (() => Number.NaN);
    return pow(2, Math.ceil(Math.log2(Math.max(1024, 2 * iterationsTo(bound, 1.1 * bound(2 ** 40))))));
  };
  const first = parameters[name];
  const last = [first / 1000, first / 300].find((value) => settlingTime(value) <= steps / 4) ?? first / 100;
  expectAffordable(10 * settlingTime(last), steps);
  const note = 'Each value is a mean over the second half of a run, where the bound is within 10% of its limit.';
  return {
    spec: { settles: true, note },
    next: last / 4,
    swept: name,
    values: logSpaced(first, last, POINTS),
    casesAt: (value) => [
      expectTuned(underTest, instance, settlingTime(value), { fixed: { ...parameters, [name]: value } }).testCase,
    ],
  };
}

/** Sweeps T if the bound or its best parameters depend on the horizon, and otherwise k. */
function sweepIterations(underTest: TheoremUnderTest, problems: Problems, steps: number): Plan | undefined {
  const isSingle = problems.hasConditionNumber || !problems.hasSpectrum;
  const base = problems.at(isSingle ? { d: MANY_COORDINATES } : {});
  // A recursive function has no value beyond the depth of the stack.
  const hasBound = (T: number) => underTest.theorem.claims[0].right.op !== 'code' || tune(underTest, base, T);
  const last = [65_536, 16_384].find((T) => T <= steps / (isSingle ? 3 : 1) && hasBound(T)) ?? HORIZON;
  const early = expectTuned(underTest, base, last / 16);
  const late = expectTuned(underTest, base, last);
  if (!(Math.abs(Math.log(late.cost / early.cost)) > 0.1 * Math.log(16))) return undefined;
  const { T, ...free } = late.testCase.parameters;
  const values = logSpaced(last / pow(4, POINTS - 1), last, POINTS);
  const isRetuned =
    underTest.mentioned.has('T') ||
    Object.keys(free).some((name) => Math.abs(Math.log(early.scope[name] / late.scope[name])) > 0.25) ||
    !tune(underTest, base, values[0], { fixed: free });
  const flatter = isSingle ? [] : flatterProblems(underTest, problems, late);
  function casesAt(horizon: number): TestCase[] {
    const { testCase } = expectTuned(underTest, base, horizon, isRetuned ? {} : { fixed: free });
    // No first-order method makes progress on a curvature far below 1/T^2.
    const reachable = flatter.slice(0, Math.log2(horizon) + 1);
    const fixed = testCase.parameters;
    return [testCase, ...reachable.flatMap((flat) => tune(underTest, flat, fixed.T, { fixed })?.testCase ?? [])];
  }
  return { spec: {}, swept: isRetuned ? 'T' : 'k', values, next: 4 * last, casesAt };
}

/**
 * Returns one problem with a wide spectrum, and problems with narrow spectra at 1/4, 1/16, ... A sublinear rate is a
 * statement about the hardest of them at each horizon, since any single one is eventually solved faster.
 */
function flatterProblems(underTest: TheoremUnderTest, problems: Problems, steep: TunedTestCase): ComposedInstance[] {
  const { instance, parameters } = steep.testCase;
  const flatten = (i: number, growth: number): ComposedInstance =>
    withConstantsOf(underTest, instance, problems.at({ scale: pow(4, -i), D: pow(growth, i) }));
  // The initial distance or the initial gap stays fixed, whichever the bound depends on.
  const costChange = (growth: number) => {
    const flat = tune(underTest, flatten(6, growth), parameters.T, { fixed: parameters });
    return flat ? Math.abs(Math.log(flat.cost / steep.cost)) : Number.POSITIVE_INFINITY;
  };
  const atDistance = costChange(1);
  const atGap = costChange(2);
  const keepsGap = atGap < atDistance - 0.01;
  const narrow = Array.from({ length: 16 }, (_, i) => flatten(i + 1, keepsGap ? 2 : 1));
  const wide = withConstantsOf(underTest, instance, problems.at({ d: 32, flattest: 1e-10 }));
  return keepsGap ? narrow : [wide, ...narrow];
}
