/** The use case `reproduce` as a table: in the experiment that the theorem suggests, or on the user's problem. */

import { DefinitionError } from '../common/errors.js';
import { DEFAULT_RUNS, logSpaced, sweepsIterations } from '../reproduce/definition.js';
import { exponentOf, jackknife } from '../reproduce/fit.js';
import { compareSlopes } from '../reproduce/rules.js';
import type { Control } from './control.js';
import { findObjection } from './objection.js';
import { validateOptions } from './optionFields.js';
import { Problem } from './problem/problem.js';
import { type ReproduceOptions as DemoOptions, reproduce, withObjection } from './reproduce.js';
import { type MeasuredCurve, type ResultTable, rateTable, tabulate } from './resultTable.js';
import {
  DEFAULT_STEPS,
  describeCost,
  describeParameters,
  describeProblem,
  joinNotes,
  listEntries,
  type Outcome,
  runAll,
  type Theorems,
  toPoint,
  withValues,
} from './runMethods.js';
import { expectValues } from './theoremAt.js';

/** The options of `reproduce`. */
export interface ReproduceOptions extends Omit<DemoOptions, 'data'> {
  /** Your problem. Default: the assumptions select the problem, and controls are run too. */
  readonly on?: Problem;
  /** With `on`: the horizon T or one parameter, with its first and last value. Default `{ T: [10, 10000] }`. */
  readonly sweep?: Readonly<Record<string, readonly [first: number, last: number]>>;
  /** In a sweep over a parameter: the number of iterations after which the value is measured. Default 1000. */
  readonly steps?: number;
  /** With `on`: the measure, as in `run`. */
  readonly measure?: string;
  /** Without `on`: trains the `model` on this built-in data set. */
  readonly data?: 'fashion-mnist';
}

const [POINTS, FITTED_HORIZONS] = [7, 4];

export function measureRates(theorems: Theorems, options: ReproduceOptions = {}, control?: Control): ResultTable {
  const { on, sweep, steps, measure, ...others } = options;
  if (on !== undefined) return sweepOn(on, theorems, options, control);
  const { file, scenarios, assumptions } = others;
  const entries = listEntries(theorems, undefined, { file, scenarios, assumptions });
  if (entries.length > 1 || (sweep ?? steps ?? measure) !== undefined)
    throw new DefinitionError({
      where: 'reproduce',
      problem: `${entries.length > 1 ? 'several curves' : 'the options sweep, steps and measure'} need a given problem`,
      advice: 'Give it as "on", or let reproduce choose the whole experiment for one theorem at a time.',
    });
  const [{ name, loaded, underTest, caveat }] = entries;
  const objection = findObjection(loaded, options.seed, control);
  // A declared demonstration has its own parameters.
  const theorem = underTest.theorem.fixedValues ? { ...underTest.theorem, demo: undefined } : underTest.theorem;
  const measured = reproduce({ ...underTest, theorem, displayName: name, isUserTheorem: false }, others, control);
  const rate = withObjection(measured, objection);
  const setting = [...new Set([...rate.setting, ...(rate.note ? [rate.note] : [])])];
  return rateTable({ ...rate, setting, caveat: joinNotes(rate.caveat, caveat) ?? undefined }, name);
}

/** Each point is the end of its own runs, for which the free parameters are tuned again. */
function sweepOn(on: Problem, theorems: Theorems, options: ReproduceOptions, control?: Control): ResultTable {
  validateOptions(options, ['on', 'sweep', 'steps', 'measure', 'runs', 'seed']);
  const { sweep = { T: [10, 10_000] }, steps = DEFAULT_STEPS, runs = DEFAULT_RUNS, seed = 1, measure } = options;
  const [[swept, [first, last]]] = Object.entries(sweep);
  const isHorizon = sweepsIterations({ swept });
  const reject = (problem: string): never => {
    throw new DefinitionError({ where: 'sweep', problem });
  };
  if (isHorizon && options.steps !== undefined) reject('the horizon is swept, so "steps" cannot be given');
  if (isHorizon && !(Number.isInteger(first) && Number.isInteger(last) && first < last))
    reject(`the ends of ${swept} must be increasing integers`);
  const values = logSpaced(first, last, POINTS);
  const entries = listEntries(theorems, on);
  const jobs = entries.flatMap((entry) => {
    if (isHorizon) return values.map((T) => ({ ...entry, steps: T }));
    const { underTest } = entry;
    expectValues(underTest.id, underTest.theorem, { [swept]: values });
    if (underTest.theorem.fixedValues?.[swept] !== undefined) reject(`${swept} already has a value`);
    return values.map((value) => ({ ...entry, steps, underTest: withValues(underTest, { [swept]: value }) }));
  });
  const distinct = new Set(entries.map(({ loaded }) => loaded));
  const objections = new Map([...distinct].map((loaded) => [loaded, findObjection(loaded, seed, control)]));
  const { shared, outcomes } = runAll(jobs, { on, measure, runs, seed }, control);
  const byEntry = entries.map((_, i) => outcomes.slice(i * values.length, (i + 1) * values.length));
  const curves = entries.map(({ name, loaded, caveat }, i) => {
    const fitted = fitCurve(byEntry[i], swept, values, on);
    const objection = fitted.status === 'bound exceeded' ? undefined : objections.get(loaded);
    const curve = objection ? { ...fitted, status: objection.status, note: objection.reason } : fitted;
    return { ...curve, name, note: joinNotes(curve.note, describeCost(byEntry[i]), curve.claim && caveat) };
  });
  const setting = [
    ...describeProblem(on, curves, seed),
    ...entries.flatMap((entry, i) => describeParameters({ ...entry, named: [...entry.named, swept] }, byEntry[i])),
    `Each point is measured at k = ${isHorizon ? 'T' : steps}.`,
  ];
  const labels = { title: on.title, xLabel: isHorizon ? 'T (number of iterations)' : swept, yLabel: shared.title };
  return tabulate({ ...labels, setting, variable: isHorizon ? 'T' : swept, measure: shared.name, seed }, curves);
}

const BY_SEVERITY = ['bound exceeded', 'assumption contradicted', 'inconclusive', 'within bound', 'no bound'];

function fitCurve(
  outcomes: readonly Outcome[],
  swept: string,
  values: readonly number[],
  on: Problem,
): Omit<MeasuredCurve, 'name'> {
  const samples = outcomes.map(({ points }, i) => points.at(-1)!.map((sample) => ({ ...sample, x: values[i] })));
  const points = samples.map((runs, i) => toPoint(runs, outcomes[i]));
  const sides = points.map(({ x, value, bound }) => ({ x, measured: value!, bound: bound ?? Number.NaN }));
  const isHorizon = sweepsIterations({ swept });
  const fittedPoints = isHorizon ? FITTED_HORIZONS : values.length;
  // A run outside the hypotheses may diverge. A curve without any bound has only a measured slope.
  const inside = [...outcomes.keys()].filter((i) => outcomes[i].summary.status !== 'no bound');
  const used = (inside.length > 0 ? inside : [...outcomes.keys()]).slice(-fittedPoints);
  const usedSides = used.map((i) => sides[i]);
  const usedSamples = used.map((i) => samples[i]);
  const slopes = {
    fitted: exponentOf(usedSides),
    boundSlope: exponentOf(usedSides, 'bound'),
    interval: samples[0].length > 1 ? jackknife(usedSamples, { kind: 'mean' }) : undefined,
  };
  const summaries = outcomes.map(({ summary }) => summary);
  const [worst] = summaries.toSorted((a, b) => BY_SEVERITY.indexOf(a.status!) - BY_SEVERITY.indexOf(b.status!));
  const curve = { ...worst, ...slopes, points };
  if (worst.status !== 'within bound') return curve;
  const outside = summaries.filter(({ status }) => status === 'no bound');
  if (outside.length > 0)
    return {
      ...curve,
      note: `no bound at ${outside.length} of the points, which the slopes leave out: ${outside[0].note}`,
    };
  // Real data follow no power law, and neither does the error as a function of a step size.
  if (!isHorizon || Problem.partsOf(on).source !== 'scenario') return curve;
  const { status, reason } = compareSlopes({ swept, fittedPoints, spec: {} }, { ...slopes, points: sides });
  return { ...curve, status, note: reason ?? 'no controls were run' };
}
