/** The use case `reproduce` on a given problem: sweeps the length of the runs, a parameter, or an option of the problem. */

import type { Control } from '../../common/control.js';
import { DefinitionError } from '../../common/errors.js';
import { inWords } from '../../common/layout.js';
import type { Budget } from '../../engines/reproduce/budget.js';
import { type Curve, joinNotes } from '../../engines/reproduce/curves/curve.js';
import {
  captionOfRuns,
  describeParameters,
  describeProblem,
  describeTraining,
} from '../../engines/reproduce/curves/describeRuns.js';
import { fitCurve, type Variable } from '../../engines/reproduce/curves/fitCurve.js';
import { type Job, runCurves } from '../../engines/reproduce/curves/runCurves.js';
import { DEFAULT_RUNS, logSpaced, sweepsIterations } from '../../engines/reproduce/definition.js';
import { type ResultTable, tabulate } from '../../engines/reproduce/resultTable.js';
import { shortValue } from '../../engines/reproduce/setting.js';
import type { MeasureChoice } from '../../engines/reproduce/sharedMeasure.js';
import { LIBRARY_MEASURES } from '../../model/reader/libraryQuantities.js';
import { inEngineSymbols } from '../../model/simulation/describe.js';
import { validateOptions } from '../optionFields.js';
import { Problem } from '../problem/problem.js';
import { parameterNames } from '../theoremAt.js';
import { type Curves, caveatOf, listCurves } from './curves.js';
import { findObjection } from './objection.js';
import { AXIS_LABELS, budgetOf, LENGTH_OPTIONS, type RunLength, UNITS } from './run.js';

/** The options of a sweep on a given problem. */
export interface SweepOnOptions extends RunLength {
  /**
   * One variable with its first and last value: `T`, `gradients`, `passes` or `rounds`, a parameter of the methods, or an
   * option of the problem such as `workers`, `batch` or `l1`. With a measure of generalization, `n` is the size of the training set.
   * Default `{ T: [10, 10000] }`.
   */
  readonly sweep?: Readonly<Record<string, readonly [first: number, last: number]>>;
  /** The measure, as in `run`. */
  readonly measure?: MeasureChoice;
  readonly runs?: number;
  readonly seed?: number;
}

const POINTS = 7;

const OPTION_LABELS: Readonly<Record<string, string>> = {
  batch: 'batch size',
  d: 'd (dimension)',
  l1: 'weight of the ℓ₁ penalty',
  ridge: 'weight of the ridge penalty',
  variance: 'variance of the noise',
  workers: 'number of workers',
};

function reject(problem: string, advice?: string): never {
  throw new DefinitionError({ where: 'sweep', problem, advice });
}

/** Each point is the end of its own runs, for which the free parameters are tuned again. */
export function sweepOn(on: Problem, given: Curves, options: SweepOnOptions, control?: Control): ResultTable {
  validateOptions(options, ['sweep', ...LENGTH_OPTIONS, 'measure', 'runs', 'seed']);
  const { sweep = { T: [10, 10_000] }, runs = DEFAULT_RUNS, seed = 1, measure } = options;
  const { details: ofProblem = [] } = Problem.partsOf(on);
  const [[swept, [first, last]]] = Object.entries(sweep);
  const values = logSpaced(first, last, POINTS);
  const all = listCurves(given);
  const variable = variableOf(swept, values, { on, curves: all, options, control });
  const jobs = all.flatMap(variable.jobsFor);
  const theorems = new Set(all.flatMap(({ loaded }) => loaded ?? []));
  const objections = new Map([...theorems].map((loaded) => [loaded, findObjection(loaded, seed, control)]));
  const { shared, outcomes } = runCurves(jobs, { measure, runs, seed, isByRound: false, isEndOnly: true }, control);
  const byCurve = all.map((_, i) => outcomes.slice(i * values.length, (i + 1) * values.length));
  const curves = all.map((curve, i) => {
    const fitted = fitCurve(byCurve[i], variable, values, on);
    const objection = fitted.status === 'bound exceeded' || !curve.loaded ? undefined : objections.get(curve.loaded);
    const checked = objection ? { ...fitted, status: objection.status, note: objection.reason } : fitted;
    return { ...checked, name: curve.name, note: joinNotes(checked.note, checked.claim && caveatOf(curve)) };
  });
  const { unit, amount } = jobs[0].budget;
  const length = variable.kind === 'length' ? [] : [`after ${shortValue(amount)} ${unit}`];
  const lastProblem = jobs.at(-1)!.on;
  const setting = [
    ...describeProblem(lastProblem, curves, seed),
    ...all.flatMap((curve, i) =>
      describeParameters({ ...curve, named: [...curve.named, swept] }, byCurve[i], jobs[0].on),
    ),
    ...(variable.kind === 'problem' ? [`The problem is described for ${swept} = ${shortValue(last)}.`] : []),
    `Each point is measured ${length[0] ?? 'at the end of its runs'}.`,
  ];
  // The noise and the details of the last problem are not those of the others.
  const details = variable.kind === 'problem' ? [] : [[`d = ${on.dimension}`, ...ofProblem].join(', ')];
  const caption = captionOfRuns(variable.kind === 'problem' ? undefined : on, curves, [
    ...length,
    ...details,
    ...describeTraining(outcomes),
  ]);
  const labels = { title: on.title, xLabel: variable.label, yLabel: shared.title, setting, caption };
  return tabulate({ ...labels, xScale: 'log', variable: variable.name, measure: shared.name, seed }, curves);
}

interface Experiment {
  readonly on: Problem;
  readonly curves: readonly Curve[];
  readonly options: SweepOnOptions;
  readonly control?: Control;
}

/** A parameter of every theorem takes precedence over an option of the problem with the same name. */
function variableOf(name: string, values: readonly number[], { on, curves, options, control }: Experiment): Variable {
  const unit = sweepsIterations({ swept: name }) ? 'iterations' : UNITS[name as keyof RunLength];
  if (unit) return lengthVariable(unit, values, on, options);
  const budget = budgetOf(options);
  const recipe = Problem.recipeOf(on);
  const hasParameter = ({ loaded }: Curve): boolean =>
    !!loaded && parameterNames(loaded.theorem).includes(Object.keys(inEngineSymbols(loaded.theorem, { [name]: 0 }))[0]);
  if (recipe?.options.includes(name) && !curves.every(hasParameter)) {
    const problems = values.map((value) => recipe.vary(name, value, control));
    const jobsFor = (curve: Curve): Job[] => problems.map((problem) => ({ curve, on: problem, budget }));
    return { name, label: OPTION_LABELS[name] ?? inWords(name), kind: 'problem', jobsFor };
  }
  const isOfTraining = typeof options.measure === 'string' && LIBRARY_MEASURES.get(options.measure)?.training;
  const trainings = curves.map(({ loaded }) => loaded?.theorem.training);
  const isSize = name === 'n' && trainings.every((training) => (training ? !training.hasWorkers : isOfTraining));
  for (const curve of curves) {
    if (curve.loaded && !hasParameter(curve) && !isSize)
      reject(
        `${name} is neither a parameter of ${curve.name} nor an option that this problem can vary`,
        `Choose from ${['T', 'gradients', 'passes', 'rounds', ...parameterNames(curve.loaded.theorem), ...(recipe?.options ?? [])].join(', ')}.`,
      );
    if (name in curve.values || curve.loaded?.theorem.fixedValues?.[name] !== undefined)
      reject(`${name} already has a value`, `Remove it from ${curve.name}, or set it to a new symbol and sweep that.`);
  }
  const jobsFor = (curve: Curve): Job[] =>
    values.map((value) => ({ curve: { ...curve, values: { ...curve.values, [name]: value } }, on, budget }));
  return { name, label: isSize ? 'n (training examples)' : name, kind: 'parameter', jobsFor };
}

function lengthVariable(unit: Budget['unit'], values: readonly number[], on: Problem, options: RunLength): Variable {
  const name = unit === 'iterations' ? 'T' : unit;
  const fixed = LENGTH_OPTIONS.find((option) => options[option] !== undefined);
  if (fixed) reject(`the horizon is swept, so "${fixed}" cannot be given`);
  const needsIntegers = unit === 'iterations' || unit === 'rounds';
  if (!(values[0] < values.at(-1)!) || (needsIntegers && !values.every(Number.isInteger)))
    reject(`the ends of ${name} must be increasing${needsIntegers ? ' integers' : ''}`);
  return {
    name,
    label: unit === 'iterations' ? 'T (number of iterations)' : AXIS_LABELS[unit],
    kind: 'length',
    jobsFor: (curve) => values.map((amount) => ({ curve, on, budget: { unit, amount } })),
  };
}
