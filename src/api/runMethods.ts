/** The use case `run`: the methods of several theorems on one problem, each next to its bound. */

import { DefinitionError, formatValue } from '../common/errors.js';
import { formatNumber } from '../common/layout.js';
import { confirmViolation } from '../reproduce/confirmation.js';
import { explainContradictions, findContradictions } from '../reproduce/contradictions.js';
import { exceedsBound, meanInterval, type Samples, summarize } from '../reproduce/fit.js';
import { methodSymbols, planRun } from '../reproduce/planRun.js';
import { type SampledRuns, sampleRuns } from '../reproduce/sampleRuns.js';
import { describeArbitraryValues, parameterValues, shortValue } from '../reproduce/setting.js';
import { chooseMeasure } from '../reproduce/sharedMeasure.js';
import { claimStatement, inEngineSymbols, symbolText } from '../simulation/describe.js';
import { type TheoremUnderTest, theoremUnderTest } from '../simulation/experiment.js';
import type { GivenValues } from '../simulation/givenValues.js';
import { type Control, reporter } from './control.js';
import { type LoadedTheorem, resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.js';
import { validateOptions } from './optionFields.js';
import { describePart, Problem } from './problem/problem.js';
import { type MeasuredCurve, type ResultTable, tabulate } from './resultTable.js';
import { expectMethod } from './testProblems.js';
import { combinations, hasReplacedMethod, type TheoremAt } from './theoremAt.js';

type Subject = TheoremInput | TheoremAt;

/** A theorem or its id, possibly with `at`; a list of them; or an object whose keys name the curves. */
export type Theorems = Subject | readonly Subject[] | Readonly<Record<string, Subject>>;

/** The options of `run`. */
export interface RunOptions {
  /** The problem of all methods, including its noise. */
  readonly on: Problem;
  /** The number of iterations T. Default 1000. */
  readonly steps?: number;
  /** The number of independent runs of a random method. Default 10. */
  readonly runs?: number;
  /** Selects the sample paths, which are the same for all methods. Default 1. */
  readonly seed?: number;
  /** A built-in measure such as 'gap', or a formula such as '|∇f(x)|^2'. Default: the measure of the first theorem. */
  readonly measure?: string;
}

export const DEFAULT_STEPS = 1000;
const OWN_SAMPLING = 'sampled by the method';

export function runMethods(theorems: Theorems, options: RunOptions, control?: Control): ResultTable {
  validateOptions(options, ['on', 'steps', 'runs', 'seed', 'measure']);
  const { on, steps = DEFAULT_STEPS, runs = 10, seed = 1 } = options;
  const entries = listEntries(theorems, on);
  const jobs = entries.map((entry) => ({ ...entry, steps }));
  const { shared, outcomes } = runAll(jobs, { ...options, runs, seed }, control);
  const curves = outcomes.map((outcome, i): MeasuredCurve => {
    const points = outcome.points.map((samples) => toPoint(samples, outcome));
    const note = joinNotes(outcome.summary.note, describeCost([outcome]), outcome.summary.claim && entries[i].caveat);
    return { ...outcome.summary, name: entries[i].name, note, points };
  });
  const setting = [
    ...describeProblem(on, curves, seed),
    ...entries.flatMap((entry, i) => describeParameters(entry, [outcomes[i]])),
    ...outcomes.flatMap(({ plan }, i) => {
      const values = describeArbitraryValues(plan.underTest, plan.testCase);
      return values ? `Arbitrary values of ${entries[i].name}: ${values}` : [];
    }),
  ];
  const labels = { title: on.title, xLabel: 'k (iteration)', yLabel: shared.title };
  return tabulate({ ...labels, setting, variable: 'k', measure: shared.name, seed }, curves);
}

/** A theorem with one value for each given parameter. */
export interface Entry {
  readonly name: string;
  /** The theorem as it was given, without values. The entries of one theorem share this object. */
  readonly loaded: LoadedTheorem;
  readonly underTest: TheoremUnderTest;
  /** The parameters whose numbers are part of the name. */
  readonly named: readonly string[];
  /** A note that accompanies the bound. */
  readonly caveat: string | null;
}

const isSubject = (value: unknown): value is Subject =>
  typeof value === 'string' || ['withMethod', 'statement', 'isUserTheorem'].some((key) => key in Object(value));

export const withValues = (underTest: TheoremUnderTest, values: GivenValues): TheoremUnderTest => {
  const { theorem } = underTest;
  const fixedValues = { ...theorem.fixedValues, ...inEngineSymbols(theorem, values) };
  return Object.keys(values).length === 0 ? underTest : { ...underTest, theorem: { ...theorem, fixedValues } };
};

/** Expands lists of values, and gives each curve a distinct name. */
export function listEntries(theorems: Theorems, on?: Problem, definitions: UserDefinitions = {}): Entry[] {
  const hasNames = !isSubject(theorems) && !Array.isArray(theorems);
  const subjects = Object.entries(isSubject(theorems) ? [theorems] : Object(theorems));
  if (subjects.length === 0 || !subjects.every(([, subject]) => isSubject(subject)))
    throw new DefinitionError({
      where: 'theorems',
      expected: 'theorems or their ids',
      received: formatValue(theorems),
    });
  const entries = (subjects as [string, Subject][]).flatMap(([key, given]) => {
    const { subject, values } =
      typeof given !== 'string' && 'subject' in given ? given : { subject: given, values: {} };
    const loaded = resolveTheorem(subject, definitions, []);
    const { id, theorem, library, isUserTheorem } = loaded;
    const underTest = theoremUnderTest(id, theorem, on ? Problem.partsOf(on).library : library);
    const title = hasNames ? key : isUserTheorem ? theorem.title : id;
    return combinations(values).map((chosen) => {
      const listed = Object.entries(chosen).filter(([name]) => Array.isArray((values as TheoremAt['values'])[name]));
      const texts = listed.map(([name, x]) => `${name} = ${typeof x === 'number' ? formatNumber(x) : x}`);
      const needsTitle = hasNames || subjects.length > 1 || listed.length === 0;
      return {
        name: [...(needsTitle ? [title] : []), ...texts].join(', '),
        loaded,
        underTest: withValues(underTest, chosen),
        caveat: hasReplacedMethod(theorem)
          ? 'the bound is for the original method, and only a conjecture for this one'
          : null,
        named: listed.flatMap(([name, x]) => (typeof x === 'number' ? name : [])),
      };
    });
  });
  return entries.map((entry, i) => {
    const earlier = entries.slice(0, i).filter(({ name }) => name === entry.name).length;
    return earlier === 0 ? entry : { ...entry, name: `${entry.name} (${earlier + 1})` };
  });
}

export interface Outcome extends SampledRuns {
  readonly summary: Omit<MeasuredCurve, 'name' | 'points'>;
  readonly parameters: Readonly<Record<string, number>>;
}

/** Plans all runs before the first starts, so that invalid input is reported at once. */
export function runAll(
  jobs: readonly (Entry & { readonly steps: number })[],
  { on, measure, runs, seed }: RunOptions & { readonly runs: number; readonly seed: number },
  control?: Control,
) {
  const { instance, source } = Problem.partsOf(on);
  for (const { underTest, steps } of jobs) {
    expectMethod(underTest.id, underTest.theorem);
    if (steps < 1) throw new DefinitionError({ where: 'steps', expected: 'an integer >= 1', received: String(steps) });
  }
  const shared = chooseMeasure(
    jobs.map(({ underTest }) => underTest.theorem),
    measure,
  );
  const plans = jobs.map(({ underTest, steps }) => planRun(underTest, instance, steps, shared));
  const progress = reporter(control);
  let lastPercent = -1;
  const sampled = plans.map((plan, i) => {
    const report = (message: string, fraction: number): void => {
      const percent = Math.floor((100 * (i + fraction)) / plans.length);
      if (percent > lastPercent) progress(`${jobs[i].name}, ${message}`, undefined, (lastPercent = percent) / 100);
    };
    return sampleRuns(plan, shared, { seed, runs, report });
  });
  progress('testing the bounds', undefined, 1);
  const contradictions = findContradictions(source === 'function' ? sampled : []);
  const outcomes = sampled.map((result): Outcome => {
    const { underTest, testCase, claim } = result.plan;
    const contradiction = claim && explainContradictions(result.plan, contradictions);
    const summary = {
      theorem: underTest.id,
      claim: claim && !contradiction ? claimStatement(claim) : null,
      problem: on.title,
      noise: testCase.instance.noise ? on.noise : result.isRandom ? OWN_SAMPLING : 'none',
      runs: result.points[0].length,
      ...(contradiction
        ? { status: 'assumption contradicted' as const, note: contradiction }
        : compareWithBound(result, on, seed)),
    };
    return { ...result, summary, parameters: parameterValues(underTest.theorem, result.scope) };
  });
  return { shared, outcomes };
}

function compareWithBound(
  { plan, points, statistic }: SampledRuns,
  on: Problem,
  seed: number,
): Pick<MeasuredCurve, 'status' | 'note'> {
  const { underTest, testCase, claim, reason } = plan;
  if (!claim) return { status: 'no bound', note: reason };
  const bounded = points.filter((samples) => samples.every(({ bound }) => !Number.isNaN(bound)));
  if (bounded.length === 0) return { status: 'no bound', note: 'the condition of the claim fails in these runs' };
  const above = bounded.filter((samples) => {
    const { measured, bound } = summarize(samples, statistic);
    return exceedsBound(samples, statistic) || (!(measured <= bound) && samples.some(({ exceeds }) => exceeds));
  });
  if (above.length === 0) {
    const chance = statistic.kind === 'quantile' && formatNumber(1 - statistic.failureProbability);
    // Many bounds are equalities at k = 0.
    const crossing = bounded
      .map((samples) => summarize(samples, statistic))
      .find(({ x, measured, bound }) => x > 0 && measured > bound);
    const note = joinNotes(
      chance && `the bound is for each run, with probability ${chance}`,
      crossing && `above the bound only at the level of rounding errors, first at k = ${crossing.x}`,
    );
    return { status: 'within bound', note };
  }
  const excess = `the measured value is above the bound at k = ${above[0][0].x}`;
  const significant = above.find((samples) => exceedsBound(samples, statistic));
  if (!significant) return { status: 'inconclusive', note: `${excess}, but within the sampling error; use more runs` };
  if (Problem.partsOf(on).source === 'function')
    return { status: 'inconclusive', note: `${excess}; check your constants, and test the theorem with check` };
  const T = underTest.mentioned.has('T') ? testCase.parameters.T : Math.max(1, significant[0].x);
  return confirmViolation(underTest, [{ ...testCase, parameters: { ...testCase.parameters, T } }], seed)
    ? { status: 'bound exceeded', note: `${excess}, and a counterexample was confirmed` }
    : { status: 'inconclusive', note: `${excess}, but no counterexample was confirmed; test the theorem with check` };
}

export function toPoint(samples: Samples, { summary, parameters }: Outcome): MeasuredCurve['points'][number] {
  const { measured, bound } = summarize(samples, { kind: 'mean' });
  return {
    x: samples[0].x,
    value: measured,
    ...meanInterval(samples),
    bound: summary.claim ? bound : null,
    parameters,
  };
}

export const joinNotes = (...notes: (string | false | null | undefined)[]): string | null =>
  notes.filter(Boolean).join('; ') || null;

/** The axis counts iterations, which favors a method with several gradients in each. */
export function describeCost(outcomes: readonly Outcome[]): string | null {
  const counts = outcomes.map(({ gradients }) => Math.round(gradients));
  const ends = new Set([Math.min(...counts), Math.max(...counts)]);
  return Math.max(...counts) > 1 ? `one iteration evaluates ${[...ends].join(' to ')} gradients on average` : null;
}

export function describeProblem(on: Problem, curves: readonly MeasuredCurve[], seed: number): string[] {
  const parts = Problem.partsOf(on);
  const constants = ['L', 'mu', 'sigma2'].flatMap((name) =>
    Number.isFinite(on.constants[name]) ? `${name} = ${formatNumber(on.constants[name], 3)}` : [],
  );
  const runs = Math.max(...curves.map((curve) => curve.runs));
  const ignoring = curves.filter(({ noise }) => on.noise !== 'none' && noise !== on.noise).map(({ name }) => name);
  const sampling = curves.filter(({ noise }) => noise === OWN_SAMPLING).map(({ name }) => name);
  const lines = {
    Problem: [
      `d = ${on.dimension}`,
      constants.length > 0 && `${parts.source === 'function' ? 'declared' : 'certified'} ${constants.join(', ')}`,
      !on.minimizer && on.minimum !== undefined && `f* is the lower bound ${shortValue(on.minimum)}`,
    ],
    Network: [describePart(parts, 'network')],
    Compressor: [describePart(parts, 'compressor')],
    Noise: [
      on.noise,
      ignoring.length > 0 && `not used by ${ignoring.join(' and ')}`,
      sampling.length > 0 && `separate sampling in ${sampling.join(' and ')}`,
      runs > 1 && `mean of ${runs} runs with its 95% interval, seed ${seed}`,
    ],
  };
  return Object.entries(lines).flatMap(([label, texts]) =>
    texts.some(Boolean) ? `${label}: ${texts.filter(Boolean).join('; ')}` : [],
  );
}

/** Lists the parameters of the method from the first to the last run, and marks those that the user did not give. */
export function describeParameters(
  { name, named, underTest: { theorem } }: Entry,
  outcomes: readonly Outcome[],
): string[] {
  const given = Object.keys(theorem.fixedValues ?? {});
  const symbols = [...new Set([...given, ...methodSymbols(theorem)])].filter(
    (symbol) => !named.includes(symbol) && outcomes.every(({ parameters }) => symbol in parameters),
  );
  const texts = (isGiven: boolean): string =>
    symbols
      .filter((symbol) => given.includes(symbol) === isGiven)
      .map((symbol) => {
        const ends = new Set([outcomes[0], outcomes.at(-1)!].map(({ parameters }) => shortValue(parameters[symbol])));
        return `${symbolText(theorem, symbol)} = ${[...ends].join(' to ')}`;
      })
      .join(', ');
  const parts = [texts(true), texts(false) && `from the theorem ${texts(false)}`].filter(Boolean);
  return parts.length > 0 ? [`${name}: ${parts.join('; ')}`] : [];
}
