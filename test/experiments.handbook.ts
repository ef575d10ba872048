/** Runs the experiments of the survey, and compares the code that stands in for a method with the theorem's own. */
import { describe, expect, it } from 'vitest';
import {
  adjacentLeaderNodes,
  contractionFactor,
  gossipRound,
  squaredConsensusError,
} from '../scenarios/survey/shared/gossip.js';
import { localEntropyCurvature } from '../scenarios/survey/shared/localEntropy.js';
import { quasiNewtonErrors } from '../scenarios/survey/shared/quasiNewton.js';
import { asynchronousMeanGap, grawaGradients } from '../scenarios/survey/shared/workers.js';
import { trustedDemo } from '../src/api/declaredDemos.js';
import { reproduce } from '../src/api/reproduce.js';
import { runFinding } from '../src/api/surveyExperiments.js';
import { isMethodRow, listFindings, selectRows } from '../src/api/surveyRows.js';
import type { CaseInput } from '../src/definitions/caseSpec.js';
import type { Theorem } from '../src/definitions/theorem.js';
import { on } from '../src/index.js';
import { mean, meanVector, rows, sum, tabulate } from '../src/math.js';
import { stream } from '../src/numerics/random.js';
import { metropolis } from '../src/problems/functions/mixingMatrix.js';
import { reduceToClaim } from '../src/reproduce/definition.js';
import * as scenarios from '../src/scenarios.js';
import { comparer, rowScope } from '../src/simulation/compare.js';
import {
  floatField,
  measuredSymbols,
  prepare,
  resolveDeclaredCase,
  theoremUnderTest,
} from '../src/simulation/experiment.js';
import { smoothed } from '../theorems/sharpness/local-entropy-curvature.js';
import { auditProblems } from './reproduce/auditProblems.js';
import { library } from './support/library.js';

const { theorems } = library;

const ofMethodsAndGeneralization = selectRows([])
  .filter((row) => isMethodRow(row) || row === 'generalization')
  .flatMap((row) => listFindings(row).map((finding) => ({ row, ...finding })));

it('has an ablation for each of the 21 methods of the surveys', () => {
  expect(new Set(ofMethodsAndGeneralization.map(({ row }) => row).filter(isMethodRow)).size).toBeGreaterThanOrEqual(21);
});

const topicsWithoutAblation = selectRows([])
  .filter((row) => !isMethodRow(row))
  .flatMap((row) => listFindings(row).map((finding) => ({ row, ...finding })))
  .filter(({ ablation }) => ablation === undefined);

it.each([
  'dynamical-isometry',
  'residual-networks',
  'spectral-normalization',
  'batch-size',
  'large-batches',
  'schedules',
  'early-stopping',
])('draws a curve that comes within a factor of 2 of its bound for %s', (row) => {
  const { points } = runFinding(row, listFindings(row)[0], 1).experiment;
  expect(points.map(({ bound }) => bound)).not.toContain(null);
  expect(points.some(({ measured, bound }) => 2 * measured! > bound!)).toBe(true);
});

describe.each([...ofMethodsAndGeneralization, ...topicsWithoutAblation])('$row: $label', (experiment) => {
  it('has texts that fit a figure', () => {
    expect(experiment.headline.length).toBeLessThanOrEqual(60);
    expect(experiment.caveat).not.toBe('');
    if (experiment.ablation) expect(experiment.ablation.length).toBeLessThanOrEqual(16);
    for (const { label, ...demo } of [experiment, ...(experiment.others ?? [])]) {
      expect(label.length).toBeLessThanOrEqual(16);
      for (const axis of [demo.xLabel, demo.yLabel]) expect(axis).toMatch(/^[a-z ]{1,26}$/);
      expect(demo.note).toBeDefined();
    }
  });

  if (experiment.on && !experiment.model) it('has valid constants', () => auditProblems(trustedDemo(experiment)));

  it('has the expected status, with complete curves', () => {
    const result = runFinding(experiment.row, experiment, 1).experiment;
    const isSeparation = experiment.ablation !== undefined && experiment.row !== 'al-dsgd';
    expect(result.status, result.reason).toBe(isSeparation ? 'separated' : 'measured');
    for (const { points, controls, yScale } of [result, ...result.others]) {
      expect(points.length).toBeGreaterThanOrEqual(5);
      for (const control of controls) expect(control.points).toHaveLength(points.length);
      if (yScale !== 'linear') for (const { measured } of points) expect(measured).toBeGreaterThan(0);
    }
  }, 60_000);
});

describe('a demonstration with settles', () => {
  const id = 'distributed/easgd-strongly-convex';
  const problem = on(scenarios.quadratic({ spectrum: [1], start: [1] }), scenarios.noNoise({ sigma2: 0 }));
  const parameters = { eta: 0.02, alpha: 0.2, beta: 0.9, p: 1 };
  const demo = { without: 'pull', on: on(problem, parameters, { T: 64 }), settles: true };

  it('averages the left side over the second half of a run', () => {
    const [{ measured }] = reproduce(id, { demo: { ...demo, sweep: { p: [1, 4] } } }).points;
    const secondHalf = tabulate(
      33,
      (i) => sides(theorems[id], 'speed-up', on(problem, parameters, { T: 32 + i })).left,
    );
    expectClose(measured!, mean(secondHalf));
  });

  it('rejects a sweep over k', () => {
    expect(() => reproduce(id, { demo: { ...demo, sweep: { k: [1, 64] } } })).toThrow(/settles needs one complete run/);
  });
});

describe('the code that stands in', () => {
  const quadratic = { curvatures: [1.5, 2.5, 4.5, 8.5], start: [3, 1, 2, 1] };

  it('equals BFGS', () => {
    const curvatures = quadratic.curvatures.map((curvature) => curvature / 10);
    const testCase = on({ a: curvatures, z: quadratic.start, phi: 1, k: 6 });
    const { left } = sides(theorems['second-order/bfgs-superlinear-rodomanov-nesterov'], 'sharper', testCase);
    expectClose(nth(quasiNewtonErrors({ ...quadratic, curvatures }, Number.POSITIVE_INFINITY, 'unit'), 7), left);
  });

  it('equals L-BFGS', () => {
    const testCase = on({ e: [0.5, 1, 2, 4], z: quadratic.start, m: 1, k: 3 });
    const { left } = sides(theorems['second-order/lbfgs-equals-cg'], 'rate', testCase);
    expectClose(nth(quasiNewtonErrors(quadratic, 1, 'exact line search'), 4), left);
  });

  it('equals the curvature of the local entropy, for a scope below L', () => {
    const instance = { half: [[0.5]], t: [0.2], c: 0.5, b: [1], p: 1, q: 0.2, B: 2, wide: 1 };
    const { left } = sides(theorems['sharpness/local-entropy-curvature'], 'valleys', smoothed(instance));
    const loss = (x: number): number => (x * x) / 2 + 0.2 * x + 0.5 * Math.cos(x + 1);
    expectClose(localEntropyCurvature(loss, 1.5 / 4, 2), left);
  });

  it('equals asynchronous SGD', () => {
    const arrivals = [1, 2, 1, 1, 0, 2, 1, 0, 2, 2, 1, 1];
    const o = sum([...arrivals, 1].map((worker, k) => worker / 3 ** (k + 1)));
    const loss = scenarios.absoluteValues({ weights: [1], center: [0], start: [1] });
    const testCase = on(loss, scenarios.gaussian({ sigma2: 1 }), { M: 3, o, eta: 0.3, T: arrivals.length });
    const { left } = sides(theorems['distributed/async-sgd-arbitrary-delay-convex'], undefined, testCase);
    expectClose(asynchronousMeanGap(arrivals, 0.3, normalNoise()), left);
  });

  it('equals GRAWA', () => {
    const { curvatures, start } = quadratic;
    const parameters = { eta: 0.1, alpha: 0.05 };
    const problem = on(scenarios.quadratic({ spectrum: curvatures, start }), scenarios.gaussian({ sigma2: 4 }));
    const { left, right } = sides(
      theorems['distributed/grawa-quadratic'],
      'center',
      on(problem, parameters, { p: 3, T: 5 }),
    );
    const noise = normalNoise();
    const run = grawaGradients({ ...quadratic, ...parameters, noises: [noise, noise, noise] }, 'inverse gradient');
    const { center, meanInverse } = nth(run, 5);
    expectClose(center, left);
    expectClose(1 / meanInverse, right);
  });

  it('equals gossip over random matchings', () => {
    const network = { matchings: rows('1 0 3 2; 0 2 1 3'), probabilities: [0.3, 0.8], alpha: 0.4 };
    const start = [1, 2, -1, 0];
    const testCase = on({ u: rows('1 1 2 2; 1 2 2 3'), p: network.probabilities, alpha: 0.4, z: start, k: 2 });
    const { left, right } = sides(theorems['decentralized/gossip-matcha'], 'consensus', testCase);
    const outcomes = tabulate(4, (bits) => [bits % 2 === 1, bits >= 2]);
    const chance = (isActive: boolean[]): number =>
      network.probabilities.reduce((product, p, l) => product * (isActive[l] ? p : 1 - p), 1);
    const expectedError = (x: number[], rounds: number): number =>
      rounds === 0
        ? squaredConsensusError(x)
        : sum(
            outcomes.map((isActive) => chance(isActive) * expectedError(gossipRound(network, isActive, x), rounds - 1)),
          );
    expectClose(expectedError(start, 2), left);
    expectClose(contractionFactor(network) ** 2 * squaredConsensusError(start), right);
  });

  it('equals AL-DSGD', () => {
    // All nodes have the same loss, so the noise selects the leaders.
    const problem = scenarios.splitQuadratic({ n: 5, d: 2, spread: 1, start: 0, pull: 0 });
    const network = scenarios.star({ nodes: 5, laziness: 0 });
    const parameters = { eta: 0.1, omega1: 0.1, omega2: 0.1, T: 6 };
    const testCase = on(problem, network, scenarios.gaussian({ sigma2: 2 }), parameters);
    const { left } = sides(theorems['decentralized/al-dsgd'], 'pl', testCase);
    const { weights } = metropolis(
      5,
      tabulate(4, (i) => [0, i + 1]),
    );
    const centers = tabulate(5, () => [0, 0]);
    const nodes = nth(adjacentLeaderNodes({ weights, centers, eta: 0.1, omega: 0.2, noise: normalNoise() }), 6);
    expectClose(sum(meanVector(nodes).map((x) => x * x)) / 2, left);
  });
});

const SEED = 1;

/** The noise that {@link sides} gives to a method. */
function normalNoise(): () => number {
  const random = stream(SEED);
  return () => random.normal();
}

/** Evaluates both sides of a claim at the end of one run, in which all workers draw from one stream. */
function sides(stated: Theorem, name: string | undefined, input: CaseInput): { left: number; right: number } {
  const claim = stated.claims.find((candidate) => name === undefined || candidate.name === name)!;
  const underTest = reduceToClaim(theoremUnderTest('test', stated, library), claim);
  const testCase = resolveDeclaredCase(underTest, stated.readCase(input, 'test'));
  const random = stream(SEED);
  const run = prepare(underTest, testCase, 'float64').run({ of: () => random }, [testCase.parameters.T ?? 0], true);
  const scope = rowScope(run.scope, run.rows.at(-1)!, floatField);
  const test = comparer(claim, floatField, 'test', { measured: measuredSymbols(underTest) });
  return { left: floatField.toNumber(test.left(scope)), right: floatField.toNumber(test.right(scope)) };
}

/** Returns a value of an endless sequence, counting from 1. */
const nth = <Value>(values: Iterator<Value, never>, position: number): Value =>
  tabulate(position, () => values.next().value)[position - 1];

const expectClose = (actual: number, expected: number): void => expect(actual / expected).toBeCloseTo(1, 8);
