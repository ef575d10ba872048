/** Runs an experiment on Fashion-MNIST or on the user's data, in place of its own problem. */

import { type Control, fractionReporter, reporter } from '../../common/control.js';
import { DefinitionError } from '../../common/errors.js';
import type { LabeledData } from '../../engines/reproduce/classifiers.js';
import { FITTED_LENGTHS } from '../../engines/reproduce/curves/fitCurve.js';
import { USUAL_WORKERS } from '../../engines/reproduce/curves/trainingRuns.js';
import { population } from '../../engines/reproduce/dataProblem.js';
import { fitSweep, measureDecay } from '../../engines/reproduce/decay.js';
import { DEFAULT_RUNS, type Demo } from '../../engines/reproduce/definition.js';
import { assumesMinimizer, isStochastic, moveToPopulation, sweepRidge } from '../../engines/reproduce/onData.js';
import {
  describeSweep,
  type Measurement,
  NOT_MEASURED,
  type Reproduction,
} from '../../engines/reproduce/reproduction.js';
import { testBound } from '../../engines/reproduce/rules.js';
import { shortValue } from '../../engines/reproduce/setting.js';
import { Sweep } from '../../engines/reproduce/sweep.js';
import { isSame } from '../../language/ir/traverse.js';
import type { Theorem } from '../../model/definitions/theorem.js';
import { hypothesisOf } from '../../model/simulation/hypotheses.js';
import type { TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import type { DataWithLoss } from '../data.js';
import { loadFashionMnist } from '../node/fashionMnist.js';
import type { Problem } from '../problem/problem.js';
import { populationOfImages, problemOfFile, problemOfImages, scenariosOf, withRing } from '../problem/realData.js';
import type { DemoOptions } from './experimentOptions.js';
import { type SweepOnOptions, sweepOn } from './sweepOn.js';

type DataUsed = NonNullable<Reproduction['data']>;

/** Real data follow no power law, so the slope is not tested. The bound is tested only if the constants are certified. */
export function measureOnData(given: Demo, options: DemoOptions, control?: Control): Measurement {
  if (given.underTest.theorem.training)
    return typeof options.data === 'object'
      ? sweepTraining(given.underTest, options, control)
      : measureOnImages(given, options, control);
  const { demo, data, on } = chooseProblem(given, options, control);
  const { seed = 1, runs = 1 } = options;
  const T = HORIZONS[isStochastic(demo) ? 'stochastic' : 'exact'];
  if (on) return measureOn(on, demo, data, { sweep: { T }, seed, runs }, control);
  const sweep = new Sweep(demo, { seed, runs, report: fractionReporter(control) });
  const fit = fitSweep(sweep);
  return { status: 'measured', ...testBound(sweep, fit), ...describeSweep(sweep, fit, []), data };
}

const describePopulation = (name: string, model: DataUsed['model']): DataUsed => ({
  name,
  model,
  constants: model === 'mlp' ? 'unknown' : 'certified',
  approximate: false,
});

/** Runs a written experiment on generalization. Only in a cell of the survey is the slope tested. */
function measureOnImages(given: Demo, options: DemoOptions, control?: Control): Measurement {
  const { seed = 1, runs = given.spec.runs ?? DEFAULT_RUNS, model = given.spec.model ?? 'logistic' } = options;
  const data = describePopulation(String(options.data ?? 'fashion-mnist'), model);
  const demo = moveToPopulation(given, population(loadData(data.name), model));
  const sampling = { seed, runs, report: fractionReporter(control) };
  if (demo.isTrusted && data.constants === 'certified') {
    const { sweep, fit, judgment } = measureDecay(demo, sampling);
    return { ...judgment, ...describeSweep(sweep, fit, []), data };
  }
  const sweep = new Sweep(demo, sampling);
  const fit = fitSweep(sweep);
  const measurement: Measurement = { status: 'measured', ...describeSweep(sweep, fit, []), data };
  return data.constants === 'certified' ? { ...measurement, ...testBound(sweep, fit) } : withoutBound(measurement);
}

/** The largest training set, the iterations at each size, the range of the horizon, and the number of runs. */
const TRAINING = { examples: 4800, steps: 500, horizons: [10, 10_000], runs: 8 } as const;

/** Measures a claim on generalization against the size of the training set, or with the index 1 against T. */
export function sweepTraining(underTest: TheoremUnderTest, options: DemoOptions, control?: Control): Measurement {
  const { data = 'fashion-mnist', model = 'logistic', demoIndex = 0, seed, runs = TRAINING.runs } = options;
  expectDataForModel(data, options.model);
  const { parameters, training, fixedValues = {} } = underTest.theorem;
  const isFile = typeof data !== 'string';
  const examples = isFile ? problemOfFile(data, control) : populationOfImages(loadData(data), model);
  const described = isFile ? describePopulation(data.input.name ?? 'data', data.loss) : describePopulation(data, model);
  const size = training!.hasWorkers ? 'm' : 'n';
  const workers = training!.hasWorkers ? Number(fixedValues.n ?? USUAL_WORKERS) : 1;
  const most = Math.floor(Math.min(TRAINING.examples, examples.constants.n / 2) / workers);
  const sweep: SweepOnOptions =
    demoIndex === 0 && hasFreeSize(underTest.theorem)
      ? { sweep: { [size]: [Math.ceil(most / 30), most] }, steps: TRAINING.steps }
      : { sweep: { T: TRAINING.horizons } };
  // With a network, n is its number of nodes.
  const on = parameters.n ? examples : withRing(examples);
  const measured = measureOn(on, { underTest, spec: {} }, described, { ...sweep, seed, runs }, control);
  // The constants of the problem are those of the mean of all rows. The setting has those of the theorem.
  return described.constants === 'certified' ? { ...measured, constants: {} } : withoutBound(measured);
}

/** Tests whether the size of the training set can be swept. */
export function hasFreeSize({ training, parameters, fixedValues = {} }: Theorem): boolean {
  const size = training?.hasWorkers ? 'm' : 'n';
  if (!(size in parameters) || size in fixedValues) return false;
  const rule = hypothesisOf(parameters[size]);
  return rule.kind === 'range' && !isSame(rule.low, rule.high);
}

const withoutBound = (measurement: Measurement): Measurement => ({
  ...measurement,
  caveat: 'a network is outside the hypotheses, so no bound applies',
  boundSlope: null,
  points: measurement.points.map((point) => ({ ...point, bound: null })),
  constants: {},
});

/** The data sets that `data` can name. */
function loadData(name: string): LabeledData {
  if (name === 'fashion-mnist') return loadFashionMnist();
  throw new DefinitionError({
    where: 'data',
    problem: `unknown data set "${name}"`,
    advice: 'Use fashion-mnist, or the path of an existing CSV or LIBSVM file.',
  });
}

function expectDataForModel(
  name: DemoOptions['data'],
  chosen: DemoOptions['model'],
): asserts name is NonNullable<DemoOptions['data']> {
  if (name === undefined || (typeof name !== 'string' && chosen !== undefined))
    throw new DefinitionError({
      where: 'model',
      problem: name === undefined ? 'a model needs a data set' : 'the model for a data file is set by --loss',
      advice: 'Use --model with --data fashion-mnist.',
    });
}

/** @returns With `on`, the problem on which the horizon is to be swept. */
function chooseProblem(
  demo: Demo,
  { data: name = demo.spec.model && 'fashion-mnist', model: chosen }: DemoOptions,
  control?: Control,
): { demo: Demo; data: DataUsed; on?: Problem } {
  expectDataForModel(name, chosen);
  if (typeof name !== 'string') return onUserData(demo, name, control);
  const model = chosen ?? demo.spec.model ?? 'logistic';
  reporter(control)('computing the constants of the model');
  const hasMinimizer = assumesMinimizer(demo);
  const constants = model === 'logistic' ? 'certified' : 'estimated';
  return {
    demo,
    data: { name, model, ...(hasMinimizer && { hasMinimizer }), constants, approximate: isStochastic(demo) },
    on: problemOfImages(loadData(name), model, hasMinimizer),
  };
}

/** A linear rate has no exponent in T, so its iterations are counted while a ridge term varies the condition number. */
function onUserData(demo: Demo, file: DataWithLoss, control?: Control) {
  const on = problemOfFile(file, control);
  const isLinear = demo.spec.stepsTo !== undefined;
  const hasMinimizer = isLinear || on.minimizer !== undefined;
  const data = {
    name: file.input.name ?? 'data',
    model: file.loss,
    hasMinimizer,
    constants: 'certified',
    approximate: false,
  } as const;
  if (!isLinear) return { demo, data, on };
  const { L, mu = 0 } = on.constants;
  const withKappa = (kappa: number): Problem => {
    const ridge = (file.ridge ?? 0) + (L - kappa * mu) / (kappa - 1);
    return L / mu <= kappa ? on : problemOfFile({ ...file, ridge }, control);
  };
  return {
    demo: sweepRidge(demo, L / mu, (kappa) => scenariosOf(withKappa(kappa), `kappa = ${shortValue(kappa)}`)),
    data,
  };
}

/** The ranges of the horizon on real data. An iteration with the full gradient costs as much as hundreds with a mini-batch. */
const HORIZONS = { exact: [1, 1000], stochastic: [20, 20_000] } as const;

/** Measures the claim of an experiment as the library's `reproduce` does with the option `on`. */
function measureOn(
  on: Problem,
  demo: Pick<Demo, 'underTest' | 'spec'>,
  data: DataUsed,
  options: SweepOnOptions,
  control?: Control,
): Measurement {
  const subject = { ...demo.underTest, displayName: demo.underTest.id, isUserTheorem: false };
  const [variable] = Object.keys(options.sweep!);
  const { curves, rows, xLabel, yLabel, setting } = sweepOn(on, { [subject.id]: subject }, options, control);
  const [{ status, note, fitted, interval, boundSlope }] = curves;
  const isExact = data.constants === 'certified' && !data.approximate;
  const isExcess = isExact && (status === 'bound exceeded' || status === 'inconclusive');
  const hasBound = rows.some(({ bound }) => bound !== null);
  return {
    ...NOT_MEASURED,
    ...(isExcess ? { status, reason: note! } : { status: 'measured' }),
    ...(!isExcess && note !== null && (hasBound ? { note } : { caveat: `no bound applies: ${note}` })),
    variable,
    measure: rows[0].measure,
    xLabel,
    yLabel: demo.spec.yLabel ?? yLabel,
    fitted,
    interval,
    boundSlope,
    fittedPoints: variable === 'T' ? FITTED_LENGTHS : rows.length,
    points: rows.map(({ x, value, bound, low, high }) => ({
      x,
      measured: value,
      bound,
      ...(low !== null && { low, high: high! }),
    })),
    setting,
    noise: rows[0].noise,
    problem: [{ scenario: on.scenario, title: on.title, instance: on.instance }],
    constants: Object.fromEntries(Object.entries(on.constants).filter(([name]) => demo.underTest.mentioned.has(name))),
    runs: rows[0].runs,
    data,
  };
}
