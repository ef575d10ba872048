/**
 * Changes an experiment as the options of `reproduce` ask: its problem, its parameters or its sweep.
 *
 * The PL cell of D-PSGD runs 4,500 iterations with eta = 0.015, on a ring of 4 workers with L = 1. On a logistic
 * regression with L = 5, it keeps these iterations, and gets 4 workers on a ring and eta = 0.003. If the theorem does
 * not allow that step size there, the step size is tuned, and if that is not enough, all parameters are. Tuning at once
 * would turn off what the cell is about, since many bounds are smallest without momentum or local steps.
 */

import type { Control } from '../../../common/control.ts';
import { withoutUndefined } from '../../../common/records.ts';
import type { CaseSpec } from '../../../model/definitions/caseSpec.ts';
import type { ExperimentSpec } from '../../../model/reader/fields/experimentSpec.ts';
import type { GivenValues } from '../../../model/simulation/cases/givenValues.ts';
import { isOfFamily } from '../../../model/simulation/setup/hypotheses.ts';
import { hasLinearRate } from '../bound/boundDecay.ts';
import { type Job, type PlannedJob, planJob, withAdvice } from '../curves/runCurves.ts';
import { USUAL_WORKERS } from '../curves/trainingRuns.ts';
import { describeEnds, describeGrid, describeTuning, type Selection, tuneJob } from '../curves/tuner.ts';
import {
  type Experiment,
  isStepSize,
  NO_BOUND,
  showsLinearRate,
  sweepsIterations,
  unlessRejected,
} from '../experiment/experiment.ts';
import { joinNotes, shortValue } from '../experiment/judgment.ts';
import { type ChangedExperiment, joinPoints } from '../givenExperiment.ts';
import { HORIZON } from '../plan/bestParameters.ts';
import { buildsEachPoint, expectCompatibleFields, spaceSweep } from '../plan/declaredExperiment.ts';
import type { SharedMeasure } from '../plan/sharedMeasure.ts';
import { findWorkerCount } from '../plan/workerRows.ts';
import type { Budget } from '../record/budget.ts';
import { AXIS_LABELS, budgetOf, LENGTH_OPTIONS, type RunLength, UNITS } from '../record/runLength.ts';
import {
  givenCase,
  isProblem,
  ownCase,
  type Request,
  reject,
  type Subject,
  sweepsExamples,
  type VariableProblem,
} from './request.ts';
import { applySettings, constantsFor, expectUsed, isParameter, listSettings, quantityOf } from './settings.ts';

type Sweep = ExperimentSpec['sweep'];

interface Change extends Request {
  /** Returns the problem at a value of the swept variable. It may come from the handbook or from a file. */
  chooseProblem(subject: Subject, swept: Readonly<Record<string, number>>, control?: Control): VariableProblem;
}

const LABELS: Readonly<Record<string, string>> = {
  ...AXIS_LABELS,
  batch: 'batch size',
  D: 'initial distance',
  d: 'd (dimension)',
  kappa: 'condition number',
  l1: 'weight of the ℓ₁ penalty',
  ridge: 'weight of the ridge penalty',
  variance: 'variance of the noise',
  workers: 'number of workers',
};

/** The sweeps of a theorem or a method that has no experiment. */
const USUAL = { linear: { k: [1, 1000] }, power: { T: [10, 10_000] } } as const;
/**
 * For a claim on generalization: the sizes of the training set, the iterations at each size, and the number of runs.
 */
const TRAINING = { examples: [160, 4800], steps: 500, runs: 8 } as const;
/** A target of `stepsTo` that the accuracy of a computed optimum allows. */
const LEAST_TARGET = 1e-8;

const valuesOf = ({ values, formulas }: CaseSpec): GivenValues => ({ ...values, ...formulas });
const variableOf = (sweep: Sweep): string => Object.keys(sweep)[0];
const unitOf = (swept: string): Budget['unit'] | undefined =>
  sweepsIterations({ swept }) ? 'iterations' : UNITS[swept as keyof RunLength];

const ownProblem = ({ curve, own, chooseProblem }: Change, value: number): VariableProblem =>
  chooseProblem({ curve, own, options: {} }, { [own!.swept]: value });

/** Builds the changed experiment. Nothing is run, apart from a few iterations that measure a cost. */
export function changeExperiment(
  asked: Request,
  chooseProblem: Change['chooseProblem'],
  control?: Control,
): ChangedExperiment {
  const request = { ...asked, chooseProblem };
  const { curve, own, shared, options } = request;
  const where = curve.loaded ? `theorem ${curve.loaded.id}` : `method ${curve.name}`;
  const base = chooseProblem(request, {}, control);
  const given = withHorizon(chooseSpec(request, base), request);
  const { spec, swept, values } = spaceSweep(given, shared.claim ?? NO_BOUND, where, false);
  if (curve.loaded) expectCompatibleFields(curve.loaded.theorem, given, where);

  // All points of a sweep over k come from one run.
  const ends = swept === 'k' ? values.slice(-1) : values;
  const isOwnSweep = swept === own?.swept;
  const isProblemSwept = isOwnSweep ? !isProblem(options.on) : buildsEachPoint(options.on);
  const jobs = ends.map((value) => {
    const problem = isProblemSwept ? chooseProblem(request, { [swept]: value }, control) : base;
    return jobAt(request, problem, { spec, swept, value }, control);
  });
  const inherited = jobs.map((job, i) => inheritedValues(request, job, isOwnSweep ? ends[i] : undefined));
  const selections = options.tune && tuneJobs(request, jobs, inherited, spec, control);
  const planned = selections
    ? selections.map(({ job }) => withAdvice(job, () => planJob(job, shared)))
    : planWithMostBounds(jobs, inherited, shared);
  if (!request.isCompared) expectUsed(planned.at(-1)!, { ...curve.values, ...options.set });
  const dropped = Object.keys(inherited.at(-1)!).filter((name) => !(name in planned.at(-1)!.curve.values));
  const tuned = dropped.filter((name) => !isOfFamily(curve.loaded!.theorem, name)).join(', ');
  const note =
    spec.note ??
    (tuned ? `Tuned, because the theorem does not allow the experiment's values here: ${tuned}.` : undefined);
  const law = isOwnSweep ? own.law : undefined;
  const experiment = joinPoints(planned, { spec: { ...spec, note }, swept, values, where, law }, curve.loaded);
  return { ...experiment, tuned: selections && describeSelections(curve.name, selections, swept, ends) };
}

/** Tunes the curve at each point. The other parameters have the values that they would have without tuning. */
function tuneJobs(
  { shared, options: { tune, seed = 1 } }: Change,
  jobs: readonly Job[],
  inherited: readonly GivenValues[],
  { stepsTo }: Experiment['spec'],
  control?: Control,
): Selection[] {
  if (stepsTo)
    reject(
      'tune',
      'it compares the values at the end of a run, but this experiment counts iterations',
      'Write sweep: { k: [1, 1000] }, or sweep a constant with a fixed number of steps.',
    );
  const completed = Object.keys(inherited[0]).length > 0 ? planWithMostBounds(jobs, inherited, shared) : jobs;
  return jobs.map((job, i) =>
    tuneJob({ ...job, curve: completed[i].curve }, tune!, { shared, seed, axis: 'iterations' }, control),
  );
}

/** @param values - The value of the swept variable for each selection. */
function describeSelections(
  name: string,
  selections: readonly Selection[],
  swept: string,
  values: readonly number[],
): ChangedExperiment['tuned'] {
  const at = (i: number): string => `${swept} = ${shortValue(values[i])}`;
  const texts = selections.map(({ best }) => describeTuning(best));
  const names = Object.keys(selections[0].grid);
  const isSame = texts.every((text) => text === texts[0]);
  const selected = texts.map((text, i) => `${text} at ${at(i)}`).join('; ');
  const ends = selections.flatMap((selection, i) => describeEnds(selection).map((end) => `for ${at(i)}, ${end}`));
  return {
    label: isSame ? texts[0] || undefined : `tuned ${names.join(' and ')}`,
    setting: `Tuning of ${name}: ${describeGrid(selections[0])}${names.length > 0 ? `: ${selected}` : ''}`,
    caveat: names.length > 0 ? joinNotes(ends.join('; ')) : describeGrid(selections[0]),
  };
}

/** Moves both ends of a range by the same factor. */
const endingAt = ([first, last]: readonly number[], end: number) =>
  [Math.ceil((first * end) / last), Math.floor(end)] as const;

/** A linear rate keeps its first iteration, where its linear phase begins. */
function withHorizon(spec: ExperimentSpec, { horizon, shared }: Change): ExperimentSpec {
  const [[swept, range]] = Object.entries(spec.sweep);
  if (horizon === undefined || !sweepsIterations({ swept })) return spec;
  if (range.length > 2)
    reject('sweep', `it lists the values of ${swept}, so T cannot be set`, 'Remove T, or give only the two ends.');
  const [first, last] = endingAt(range, horizon);
  const isLinear = showsLinearRate({ claim: shared.claim ?? NO_BOUND, swept });
  return { ...spec, sweep: { [swept]: [isLinear ? Math.min(first, range[0]) : first, last] } };
}

/** Takes the sweep from the options, or else from the experiment if the problem can follow it. */
function chooseSpec(request: Change, problem: VariableProblem): ExperimentSpec {
  const { curve, own, shared, options } = request;
  const { sweep = inheritedSweep(request, problem), stepsTo, settles, against, points, note } = options;
  const swept = variableOf(sweep);
  const isSameQuestion = own !== undefined && (own.swept === swept || (swept === 'D' && !options.sweep));
  const ofSweep = isSameQuestion ? questionOf(own, problem, options.on === undefined || swept === 'D') : {};
  const isCounted = (stepsTo ?? ofSweep.stepsTo) !== undefined;
  const isSettled = (settles ?? ofSweep.settles) === true;
  const isSameQuantity = isCounted === (own?.spec.stepsTo !== undefined) && isSettled === (own?.spec.settles === true);
  const yLabel = isSameQuantity && (own?.swept === swept || own?.law !== 'logarithm') ? own?.spec.yLabel : undefined;
  // That the runs reach a floor is known only on the experiment's own problem.
  const isPlainLabel =
    options.on !== undefined && !own?.law && !sweepsIterations({ swept }) && !curve.loaded?.theorem.training;
  const labels = { xLabel: options.xLabel, yLabel: options.yLabel, xScale: options.xScale, yScale: options.yScale };
  return {
    ...withoutUndefined({
      xLabel: against ? undefined : LABELS[swept],
      yLabel: (isPlainLabel ? undefined : yLabel) ?? (shared.measure && !stepsTo ? shared.title : undefined),
      runs: own ? own.spec.runs : curve.loaded?.theorem.training && TRAINING.runs,
    }),
    ...withoutUndefined(ofSweep),
    ...withoutUndefined({ ...labels, stepsTo, settles, against, points, note, without: options.without }),
    sweep,
  };
}

/**
 * Returns the fields that say what an experiment measures.
 *
 * @param keepsAxis - Whether the formula on the horizontal axis still varies on the new problem.
 */
function questionOf({ spec }: Experiment, problem: VariableProblem, keepsAxis: boolean): Partial<ExperimentSpec> {
  const { stepsTo, settles, points, against, xLabel } = spec;
  const least = problem.parts.source === 'scenario' ? 0 : LEAST_TARGET;
  const axis = keepsAxis || !against ? { against, xLabel } : {};
  return { stepsTo: stepsTo && Math.max(stepsTo, least), settles, points, ...axis };
}

function inheritedSweep(request: Change, problem: VariableProblem): Sweep {
  const { curve, own, shared, options } = request;
  const { training } = curve.loaded?.theorem ?? {};
  const size = training?.hasWorkers ? 'm' : 'n';
  // Half of the examples remain for the test loss.
  const workers = valuesByQuantity(request).workers ?? problem.parts.shards?.length ?? USUAL_WORKERS;
  const mostExamples =
    (problem.parts.examples ?? problem.constants.n) / 2 / (training?.hasWorkers ? Number(workers) : 1);
  const examples = (range: readonly number[]): Sweep => ({ [size]: endingAt(range, Math.min(range[1], mostExamples)) });
  if (!own && sweepsExamples(curve, options)) return examples(TRAINING.examples);
  if (!own) return shared.claim && hasLinearRate(shared.claim) ? USUAL.linear : USUAL.power;
  const { swept, values } = own;
  const range = [values[0], values.at(-1)!] as const;
  if (training && swept === size && problem.parts.source !== 'scenario') return examples(range);
  const settings = listSettings(request, problem);
  if (sweepsIterations(own) || settings.includes(swept)) return { [swept]: range };
  const buildsPoints = options.on === undefined || buildsEachPoint(options.on);
  if (buildsPoints && !fixesVaryingSize(request, range)) return { [swept]: range };
  // The experiment builds a problem for each point. Its runs may grow too, or their starts may move.
  const horizons = range.map((value) => own.declaredAt(value).parameters!.T);
  if (!own.isScaling && horizons[0] < horizons[1]) return { T: [horizons[0], horizons[1]] };
  const distances = range.map((value) => ownProblem(request, value).constants.D);
  const isMoving = !own.isScaling && distances[0] !== distances[1];
  if (isMoving && settings.includes('D')) return { D: [distances[0], distances[1]] };
  return reject(
    own.where,
    `it varies "${own.spec.xLabel ?? swept}", which your problem or your values do not allow`,
    `Give a sweep over ${['k', 'T', 'gradients', 'passes', 'rounds', ...settings].join(', ')}.`,
  );
}

const valuesByQuantity = ({ curve, options }: Change): GivenValues =>
  Object.fromEntries(
    Object.entries({ ...curve.values, ...options.set }).map(([name, value]) => [quantityOf(curve, name), value]),
  );

/**
 * Tests whether a value that is set replaces one that the experiment varies. Its axis, such as nT, would then be wrong.
 */
function fixesVaryingSize(request: Change, range: readonly number[]): boolean {
  const { own, options, horizon } = request;
  const hasLength = horizon !== undefined || LENGTH_OPTIONS.some((option) => options[option] !== undefined);
  const names = [...Object.keys(valuesByQuantity(request)), ...(hasLength && !own!.isScaling ? ['T'] : [])];
  if (names.length === 0) return false;
  const { theorem } = own!.underTest;
  const [first, last] = range.map((value): GivenValues => {
    const { parameters = {} } = own!.declaredAt(value);

    const { constants, parts } = ownProblem(request, value);
    const workers = parameters[findWorkerCount(theorem) ?? 'n'] ?? constants.n;
    return { ...constants, ...parameters, workers, network: JSON.stringify(parts.instance.network) };
  });
  // A graph that is set by its name follows the number of workers.
  const follows = (name: string): boolean =>
    isStepSize(theorem, name) || (name === 'network' && first.workers !== last.workers);
  return names.some((name) => first[name] !== last[name] && !follows(name));
}

interface SweptValue extends Pick<Experiment, 'spec' | 'swept'> {
  readonly value: number;
}

/** Gives each value that is set or swept to the problem or to the method. */
function jobAt(request: Change, base: VariableProblem, point: SweptValue, control?: Control): Job {
  const { curve, own, options } = request;
  const { swept, value } = point;
  const given = { ...curve.values, ...options.set };
  if (quantityOf(curve, swept) in valuesByQuantity(request))
    reject(
      'sweep',
      `${swept} already has a value, but this experiment varies it`,
      `Remove the value, or write sweep: { ${swept}: [first, last] }.`,
    );
  const isBuilt = buildsEachPoint(options.on ?? (swept === own?.swept && own.spec.on));
  const { T, ...named } = valuesOf(givenCase(options, { [swept]: value }));
  const isPassed = !unitOf(swept) && (isParameter(curve, swept) || !isBuilt);

  const all = { ...named, ...given, ...(isPassed && { [swept]: value }) };
  const { problem, values } = applySettings(request, base, all, control);
  const budget = budgetAt(request, point, request.horizon ?? (T as number | undefined));
  return { curve: { ...curve, values }, on: problem, budget, isApproximate: request.isApproximate };
}

function budgetAt(
  { curve, own, options, horizon }: Change,
  { spec, swept, value }: SweptValue,
  steps?: number,
): Budget {
  const unit = unitOf(swept);
  const fixed = LENGTH_OPTIONS.find((option) => options[option] !== undefined);
  if (unit && fixed)
    reject(
      'sweep',
      `the horizon is swept, so "${fixed}" cannot be given`,
      `Write sweep: { ${fixed === 'steps' ? swept : fixed}: [1, ${options[fixed]}] }.`,
    );
  if (spec.stepsTo && (fixed || horizon))
    reject(
      fixed ?? 'T',
      'this experiment counts iterations, so the value would have no effect',
      'Write sweep: { k: [1, 1000] }.',
    );
  if (unit) return { unit, amount: value };
  if (fixed) return budgetOf(options);
  if (spec.stepsTo) return { unit: 'iterations', amount: HORIZON };
  const ofOwn = own?.declaredAt(swept === own.swept ? value : own.values.at(-1)!);
  return budgetOf({ steps: steps ?? ofOwn?.parameters?.T ?? (curve.loaded?.theorem.training && TRAINING.steps) });
}

/**
 * Returns the parameters of the experiment at one of its points. Each step size keeps its ratio to 1/L.
 *
 * @param value - Undefined in another sweep, which gets only the parameters that are the same at all points.
 */
function inheritedValues(request: Change, job: Job, value: number | undefined): GivenValues {
  const { own } = request;
  if (!own) return {};
  const last = own.values.at(-1)!;
  const atFirst = valuesOf(ownCase(own, { [own.swept]: value ?? own.values[0] }));
  const { T: _, ...atLast } = valuesOf(ownCase(own, { [own.swept]: value ?? last }));
  const { theorem } = own.underTest;
  const smoothnessOf = (problem: Job['on']): number => constantsFor(request.curve, problem).L;
  // The formulas of an experiment on the images are already in terms of L.
  const ratio = own.spec.model ? 1 : smoothnessOf(ownProblem(request, value ?? last)) / smoothnessOf(job.on) || 1;
  return Object.fromEntries(
    Object.entries(atLast)
      .filter(([name, entry]) => entry === atFirst[name] && !(name in job.curve.values))
      .map(([name, entry]) => [name, typeof entry === 'number' && isStepSize(theorem, name) ? ratio * entry : entry]),
  );
}

/** Plans all points with the inherited values, or without their step sizes, or without any. */
function planWithMostBounds(jobs: readonly Job[], inherited: readonly GivenValues[], shared: SharedMeasure) {
  const theorem = jobs[0].curve.loaded?.theorem;
  const policies = [() => true, (name: string) => !isStepSize(theorem!, name), () => false];
  const planAll = (keeps: (name: string) => boolean): PlannedJob[] =>
    jobs.map((job, i) => {
      const kept = Object.fromEntries(Object.entries(inherited[i]).filter(([name]) => keeps(name)));
      const curve = { ...job.curve, values: { ...kept, ...job.curve.values } };
      return withAdvice(job, () => planJob({ ...job, curve }, shared));
    });
  if (Object.keys(inherited[0]).length === 0) return planAll(() => false);

  let best: PlannedJob[] | undefined;
  for (const keeps of policies) {
    // An inherited formula may use a constant that the problem lacks.
    const planned = unlessRejected(() => planAll(keeps));
    if (planned && (!best || countBounds(planned) > countBounds(best))) best = planned;
    if (best && countBounds(best) === jobs.length) break;
  }
  // If every policy has failed, this throws the error of the last.
  return best ?? planAll(() => false);
}

const countBounds = (planned: readonly PlannedJob[]): number =>
  planned.filter(({ plan }) => plan.claim ?? plan.hadClaim).length;
