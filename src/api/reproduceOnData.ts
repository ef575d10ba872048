/** Runs a demonstration on Fashion-MNIST or on the user's data, in place of its own problem. */

import { DefinitionError } from '../common/errors.js';
import type { LabeledData } from '../reproduce/classifiers.js';
import { population } from '../reproduce/dataProblem.js';
import { fitSweep } from '../reproduce/decay.js';
import { DEFAULT_RUNS, type Demo } from '../reproduce/definition.js';
import { assumesMinimizer, isStochastic, moveToPopulation, sweepRidge } from '../reproduce/onData.js';
import { testBound } from '../reproduce/rules.js';
import { shortValue } from '../reproduce/setting.js';
import { Sweep } from '../reproduce/sweep.js';
import { type Control, fractionReporter, reporter } from './control.js';
import type { DataWithLoss } from './data.js';
import { loadFashionMnist } from './node/fashionMnist.js';
import type { Problem } from './problem/problem.js';
import { problemOfFile, problemOfImages, scenariosOf } from './problem/realData.js';
import { type DemoOptions, describeSweep, type Measurement, NOT_MEASURED, type Reproduction } from './reproduction.js';
import { FITTED_LENGTHS, sweepOn } from './sweepOn.js';

/** Real data follow no power law, so the slope is not tested. The bound is tested only if the constants are certified. */
export function measureOnData(given: Demo, options: DemoOptions, control?: Control): Measurement {
  const { demo, data, on } = chooseProblem(given, options, control);
  if (on) return measureOn(on, demo, data, options, control);
  const { seed = 1, runs = demo.spec.experiment ? (demo.spec.runs ?? DEFAULT_RUNS) : 1 } = options;
  const sweep = new Sweep(demo, { seed, runs, report: fractionReporter(control) });
  const fit = fitSweep(sweep);
  const excess = data.constants === 'certified' ? testBound(sweep, fit) : undefined;
  const measurement: Measurement = { status: 'measured', ...excess, ...describeSweep(sweep, fit, []), data };
  return data.constants === 'unknown' ? withoutBound(measurement) : measurement;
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

/** @returns With `on`, the problem on which the horizon is to be swept. */
function chooseProblem(
  demo: Demo,
  { data: name = demo.spec.model && 'fashion-mnist', model: chosen }: DemoOptions,
  control?: Control,
): { demo: Demo; data: NonNullable<Reproduction['data']>; on?: Problem } {
  if (name === undefined || (typeof name !== 'string' && chosen !== undefined))
    throw new DefinitionError({
      where: 'model',
      problem: name === undefined ? 'a model needs a data set' : 'the model for a data file is set by --loss',
      advice: 'Use --model with --data fashion-mnist.',
    });
  if (typeof name !== 'string') return onUserData(demo, name, control);
  const model = chosen ?? demo.spec.model ?? 'logistic';
  if (demo.spec.experiment && demo.spec.model) {
    const constants = model === 'logistic' ? 'certified' : 'unknown';
    return {
      demo: moveToPopulation(demo, population(loadData(name), model)),
      data: { name, model, constants, approximate: false },
    };
  }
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

/** Measures the claim of a demonstration as the library's `reproduce` does with the option `on`. */
function measureOn(
  on: Problem,
  demo: Demo,
  data: NonNullable<Reproduction['data']>,
  { seed = 1, runs = 1 }: DemoOptions,
  control?: Control,
): Measurement {
  const subject = { ...demo.underTest, displayName: demo.underTest.id, isUserTheorem: false };
  const sweep = { T: HORIZONS[isStochastic(demo) ? 'stochastic' : 'exact'] };
  const { curves, rows, xLabel, yLabel, setting } = sweepOn(
    on,
    { [subject.id]: subject },
    { sweep, seed, runs },
    control,
  );
  const [{ status, note, fitted, interval, boundSlope }] = curves;
  const isExact = data.constants === 'certified' && !data.approximate;
  const isExcess = isExact && (status === 'bound exceeded' || status === 'inconclusive');
  const hasBound = rows.some(({ bound }) => bound !== null);
  return {
    ...NOT_MEASURED,
    ...(isExcess ? { status, reason: note! } : { status: 'measured' }),
    ...(!isExcess && note !== null && (hasBound ? { note } : { caveat: `no bound applies: ${note}` })),
    variable: 'T',
    measure: rows[0].measure,
    xLabel,
    yLabel: demo.spec.yLabel ?? yLabel,
    fitted,
    interval,
    boundSlope,
    fittedPoints: FITTED_LENGTHS,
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
