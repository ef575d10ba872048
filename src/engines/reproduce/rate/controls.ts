/**
 * The controls of an experiment: the same sweep with a part of the method removed. If a control has the same slope,
 * the figure shows nothing about that part.
 */

import { DefinitionError, FormulaError, UnsupportedError } from '../../../common/errors.ts';
import { formatNumber } from '../../../common/layout.ts';
import { suggestKnown } from '../../../common/suggestions.ts';
import { literal } from '../../../language/ir/build.ts';
import { freeSymbols, withValue } from '../../../language/ir/formula.ts';
import { applyChange, mapMethod } from '../../../model/definitions/applyChange.ts';
import { type Method, parameterFormula } from '../../../model/definitions/method.ts';
import type { Step, Views } from '../../../model/definitions/methodContext.ts';
import type { Ablation, Theorem } from '../../../model/definitions/theorem.ts';
import type { ProblemSetup } from '../../../model/problems/problemSetup.ts';
import type { Tuning } from '../../../model/reader/fields/experimentSpec.ts';
import { methodParameters } from '../../../model/simulation/run/methodParameters.ts';
import { type Prepared, prepare } from '../../../model/simulation/run/prepareRuns.ts';
import { buildSetup, factsOf } from '../../../model/simulation/setup/buildSetup.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import {
  type Case,
  DEFAULT_RUNS,
  type Experiment,
  hasExplicitBound,
  isStepSize,
  showsLinearRate,
  sweepsIterations,
  underTestOf,
} from '../experiment/experiment.ts';
import { STOPPED_AT } from '../experiment/judgment.ts';
import { finitePrefix, type Point } from '../experiment/statistics.ts';
import { gradientsPerIteration, isPlainDescent } from '../plan/probes.ts';
import { assumesGrowth } from '../plan/problems.ts';
import { withOwnRows } from '../plan/workerRows.ts';
import { runSweep, type Sweep } from '../record/sweep.ts';
import { type Fit, fitSlope, slopeDeficit, toleranceOf } from './slopes.ts';

interface Control {
  readonly name: string;
  readonly prepare: (testCase: Case) => Prepared;
  /** Whether the control lacks a part of the method, differs only in its step size, or stops early. */
  readonly kind: 'part' | 'step size' | 'stopped';
}

export interface ControlResult extends Pick<Control, 'name' | 'kind'> {
  /** They end where the control diverges or misses the target. */
  readonly points: readonly Point[];
  readonly fitted: number;
  readonly runs: number;
  /** Whether the points end at the limit on work, which is not a failure of the control. */
  readonly isCutShort: boolean;
}

/** The number of ablations that a figure has room for. */
const MAX_ABLATIONS = 2;
const CLEAR_FACTOR = 2;
/** A control below this share of the method's floor does not have that floor. */
const NEGLIGIBLE_SHARE = 0.01;

/** Runs the controls of a finished sweep, and says whether they show that its slope does not come from the method. */
export function runControls(sweep: Sweep, fit: Fit): { controls: ControlResult[]; caveat?: string } {
  const { experiment } = sweep;
  const { method, computation, system } = experiment.underTest.theorem;
  if (!method || computation || method.external || system?.hasIterate === false)
    return { controls: [], caveat: 'not compared with a simpler method' };
  const run = (all: readonly Control[]): ControlResult[] => all.flatMap((control) => measure(sweep, control) ?? []);
  const testCase = sweep.cases.at(-1)!;
  const isPlain = isPlainDescent(experiment.underTest, testCase);
  const removed = run([
    ...ablations(experiment),
    ...withFirstStepSize(experiment, method),
    ...(testCase.instance.network ? [withoutCommunication(experiment)] : []),
  ]);
  // Centralized gradient descent is not a fair control for a distributed method that has one of its own.
  const isDistributed = removed.length > 0 && buildSetup(experiment.underTest, testCase.instance).problem?.components;
  const plain = isDistributed ? [] : run(baseline(sweep, method, isPlain, fit.boundSlope));
  const isNew = ({ fitted }: ControlResult): boolean =>
    !removed.some((other) => Math.abs(other.fitted - fitted) < toleranceOf(experiment, fitted) / 100);
  const controls = [
    ...removed,
    // Another step size is of interest only if it is faster.
    ...plain.filter((control) => (isPlain ? caveatOf(control, fit, experiment) : isNew(control))),
    ...(sweepsIterations(experiment) && fit.boundSlope < 0 ? run([stoppedEarly(experiment)]) : []),
  ];
  const exceedsBound = ({ points }: ControlResult): boolean =>
    hasExplicitBound(experiment) && points.slice(-2).every(({ measured, bound }) => measured > CLEAR_FACTOR * bound);
  // An ablation that breaks the bound has failed, whatever its slope.
  const surviving = controls.filter(
    (control) => control.isCutShort || !(removed.includes(control) && exceedsBound(control)),
  );
  const caveats = surviving.flatMap((control) => caveatOf(control, fit, experiment) ?? []);
  const isControlled = isPlain || controls.some(({ kind }) => kind === 'part');
  return { controls, caveat: caveats.at(-1) ?? (isControlled ? undefined : 'no control removes a part of the method') };
}

/** Runs an ablation on the problem of a sweep. Returns undefined if it lacks a variable that the claim measures. */
export const runAblation = (sweep: Sweep, ablation: Ablation): ControlResult | undefined =>
  measure(sweep, ablationControl(sweep.experiment, ablation));

/** Runs the method of which that of the sweep is a variant, with the same parameters and random numbers. */
export function compareWithOriginal(
  sweep: Sweep,
  { method, methodArguments, measures }: Theorem,
): ReturnType<typeof runControls> {
  const { experiment, options } = sweep;
  const shown = experiment.underTest.theorem.measures.map(
    (own) => measures.find(({ symbol }) => symbol === own.symbol) ?? own,
  );
  const prepareOriginal = (testCase: Case) =>
    prepareWith(experiment, testCase, { method, methodArguments, measures: shown });
  const original = measure(sweep, { name: 'original method', kind: 'part', prepare: prepareOriginal }, options.runs);
  return original
    ? { controls: [original] }
    : { controls: [], caveat: 'the original method cannot run with these parameters' };
}

/** Runs a method that never moves. */
export const runAtRest = (sweep: Sweep): ControlResult | undefined => measure(sweep, stoppedEarly(sweep.experiment, 0));

/** Further parameters with which an ablation runs, by the name of the resulting control. */
export type Tunings = Readonly<Record<string, Tuning>>;

/** Runs an ablation with each of several tunings. */
export function runRetuned(sweep: Sweep, ablation: Ablation, tunings: Tunings): ControlResult[] {
  const { experiment } = sweep;
  const { method, methodArguments: formulas } = applyChange(experiment.original.theorem, ablation);
  const known = Object.keys(method?.parameters ?? {});
  return Object.entries(tunings).flatMap(([name, tuning]) => {
    const tuned = { ...formulas };
    for (const [parameter, value] of Object.entries(tuning)) {
      if (!known.includes(parameter)) {
        const problem = `the ablation has no parameter "${parameter}"`;
        throw new DefinitionError({ where: experiment.where, problem, advice: suggestKnown(parameter, known) });
      }
      // A schedule such as alpha/sqrt(k + 1) keeps its decay.
      const formula = parameterFormula({ method: method!, with: formulas }, parameter);
      const isScaled = freeSymbols(formula).includes(parameter);
      tuned[parameter] = isScaled ? withValue(formula, parameter, literal(value)) : literal(value);
    }
    const prepareTuned = (testCase: TestCase) => prepareWith(experiment, testCase, { method, methodArguments: tuned });
    return measure(sweep, { name, kind: 'part', prepare: prepareTuned }) ?? [];
  });
}

/** Returns a caveat unless the control has a worse slope and also ends clearly higher than the method. */
function caveatOf(
  { name, kind, fitted, points, isCutShort }: ControlResult,
  fit: Fit,
  experiment: Experiment,
): string | undefined {
  if (isCutShort) return `the control "${name}" reached the limit on work`;
  if (points.length < fit.points.length) return undefined;
  const deficit = slopeDeficit(points, fitted, fit.fitted);
  const tolerance = toleranceOf(experiment, fit.fitted);
  if (kind === 'step size') {
    const isAtBound = Math.abs(fit.fitted - fit.boundSlope) <= tolerance;
    const isFaster = deficit < -tolerance || (isAtBound && slopeDeficit(points, fitted, fit.boundSlope) < -tolerance);
    return isFaster ? 'the step size dictates the slope' : undefined;
  }
  if (Math.abs(deficit) <= tolerance) return `the control "${name}" has the same slope`;
  // If the control has no such floor, the method's own part causes it.
  const isFloor =
    experiment.swept in experiment.underTest.theorem.parameters &&
    !sweepsIterations(experiment) &&
    !experiment.spec.stepsTo;
  const isNegligible = points.every(({ measured }, i) => measured < NEGLIGIBLE_SHARE * fit.points[i].measured);
  if (experiment.spec.settles || (isFloor && isNegligible)) return undefined;
  const ratio = points.at(-1)!.measured / fit.points.at(-1)!.measured;
  if (!(ratio > 1)) return `the control "${name}" does as well`;
  if (ratio <= CLEAR_FACTOR) return `the control "${name}" ends at most ${CLEAR_FACTOR} times higher`;
  return deficit < 0 ? `the control "${name}" ends higher, but has a steeper slope` : undefined;
}

/** Returns undefined if the claim measures a variable that the control does not have. */
function measure(
  { experiment, options }: Sweep,
  { name, kind, prepare }: Control,
  mostRuns = DEFAULT_RUNS,
): ControlResult | undefined {
  const report = (message: string): void => options.report(`${name}, ${message}`, 1);
  const runs = kind === 'stopped' ? 1 : Math.min(options.runs, mostRuns);
  let sweep: Sweep;
  try {
    sweep = runSweep(experiment, { ...options, runs, report, control: prepare });
  } catch (error) {
    if (error instanceof UnsupportedError || error instanceof FormulaError) return undefined;
    throw error;
  }
  const points = finitePrefix(sweep.points);
  return {
    name,
    kind,
    points,
    runs: sweep.isRandom ? runs : 1,
    isCutShort: sweep.ending === 'work limit',
    fitted: points.length < 3 ? Number.NaN : fitSlope(experiment, points),
  };
}

/** Prepares a run of another method, whose step may be changed further. */
function prepareWith(
  experiment: Experiment,
  testCase: Case,
  { method: other, ...changes }: Partial<Pick<Theorem, 'method' | 'methodArguments' | 'measures'>>,
  change = (step: Step): Step => step,
): Prepared {
  const underTest = underTestOf(experiment, testCase);
  const theorem = mapMethod({ ...underTest.theorem, ...changes }, (own) => {
    const { title, latex, parameters, init } = testCase.hasSplitRows && other ? withOwnRows(other) : (other ?? own);
    const changedInit: Method['init'] = (context, values) => {
      const started = init(context, values);
      const { step, views = {} } = typeof started === 'function' ? { step: started } : started;
      return { step: change(step), views: other ? strictViews(views) : views };
    };
    return { title, latex, parameters, init: changedInit };
  });
  return prepare({ ...underTest, theorem }, testCase, 'float64');
}

const strictViews = (views: Views): Views =>
  new Proxy(views, {
    get(target, name: string) {
      if (name in target) return target[name];
      throw new UnsupportedError(`the control has no variable ${name}`);
    },
  });

/** Lists the entries of the theorem's field `without` that change the method. */
function ablations(experiment: Experiment): Control[] {
  const changes = experiment.original.theorem.ablations.filter((ablation) => ablation.method ?? ablation.with);
  return changes.slice(-MAX_ABLATIONS).map((ablation) => ablationControl(experiment, ablation));
}

function ablationControl(experiment: Experiment, ablation: Ablation): Control {
  const { underTest, original } = experiment;
  const { method, methodArguments: formulas, computation } = applyChange(original.theorem, ablation);
  return {
    name: `without ${ablation.drops}`,
    kind: 'part',
    prepare: (testCase) =>
      computation
        ? prepare(
            { ...underTest, theorem: { ...underTest.theorem, computation, checked: undefined } },
            testCase,
            'float64',
          )
        : prepareWith(experiment, testCase, { method, methodArguments: formulas }),
  };
}

/** Builds a control that keeps its first step size, where the method adapts it to a swept parameter like the delay. */
function withFirstStepSize(experiment: Experiment, method: Method): Control[] {
  const { underTest, swept, values } = experiment;
  const { theorem } = underTest;
  if (sweepsIterations(experiment) || !(swept in method.parameters) || isStepSize(theorem, swept)) return [];
  const scopeOf = ([testCase]: readonly Case[]) =>
    prepare(underTestOf(experiment, testCase), testCase, 'float64').scope;
  const first = scopeOf(experiment.casesAt(values[0]));
  const last = scopeOf(experiment.casesAt(values.at(-1)!));
  const name = Object.keys(method.parameters).find(
    (symbol) => isStepSize(theorem, symbol) && first[symbol] !== last[symbol],
  );
  if (name === undefined) return [];
  const stepSize = methodParameters(method, theorem.methodArguments, first, floatField)[name];
  const init: Method['init'] = (context, parameters) =>
    method.init(context, { ...parameters, [name]: stepSize } as typeof parameters);
  return [
    {
      name: `with the step size of ${swept} = ${formatNumber(values[0], 3)}`,
      kind: 'part',
      prepare: (testCase) => prepareWith(experiment, testCase, { method: { ...method, init } }),
    },
  ];
}

function withoutCommunication(experiment: Experiment): Control {
  const isolate = (setup: ProblemSetup): ProblemSetup => {
    const weights = setup.network!.weights.map((row, i) => row.map((_, j) => Number(i === j)));
    return { ...setup, network: { ...setup.network!, weights } };
  };
  return {
    name: 'without communication',
    kind: 'part',
    prepare: (testCase) => prepare(underTestOf(experiment, testCase), testCase, 'float64', isolate),
  };
}

/** Builds a control that stops. If the method has converged by then, a mean over k iterations still falls like 1/k. */
function stoppedEarly(experiment: Experiment, last = experiment.values[0]): Control {
  const stop =
    (step: Step): Step =>
    (x, k) =>
      k < last ? step(x, k) : undefined;
  return {
    name: `${STOPPED_AT} k = ${last}`,
    kind: 'stopped',
    prepare: (testCase) => prepareWith(experiment, testCase, {}, stop),
  };
}

interface StepSizeRule {
  readonly text: string;
  readonly at: (values: Readonly<Record<string, number>>, k: number) => number;
}

/**
 * Returns the textbook step size for the class of the problem. A sweep over a parameter, or a run to a noise floor,
 * keeps the method's own step size.
 */
function baselineStepSize(sweep: Sweep, isStochastic: boolean, boundSlope: number): StepSizeRule | undefined {
  const { experiment } = sweep;
  const { theorem, library } = experiment.underTest;
  const hasFloor = showsLinearRate(experiment) && isStochastic;
  if (hasFloor || (!sweepsIterations(experiment) && !experiment.spec.stepsTo)) {
    const name = Object.keys(theorem.parameters).find((parameter) => isStepSize(theorem, parameter));
    return name === undefined ? undefined : { text: name, at: (values) => values[name] };
  }
  const facts = factsOf(library, buildSetup(experiment.underTest, sweep.cases.at(-1)!.instance));
  if (!facts.smooth) return { text: '1/√T', at: ({ T }) => 1 / Math.sqrt(T) };
  if (!isStochastic || facts['bounded-variance']?.[0] < Number.EPSILON) return { text: '1/L', at: ({ L }) => 1 / L };
  if (!experiment.spec.stepsTo && assumesGrowth(experiment.underTest))
    return { text: '2/(mu k + 4L)', at: ({ L, mu }, k) => 2 / (mu * k + 4 * L) };
  // A rate beyond 1/sqrt(T) needs a step size that does not vanish.
  if (experiment.spec.stepsTo || (boundSlope < -0.75 && !facts['additive-noise']))
    return { text: '1/(2L)', at: ({ L }) => 1 / (2 * L) };
  return { text: '1/(L√T)', at: ({ L, T }) => 1 / (L * Math.sqrt(T)) };
}

/** Builds the control gradient descent, or SGD if the method has noisy gradients or samples components. */
function baseline(sweep: Sweep, method: Method, isPlain: boolean, boundSlope: number): Control[] {
  const { experiment } = sweep;
  const { problem, noise, compressor } = buildSetup(experiment.underTest, sweep.cases.at(-1)!.instance);
  const hasNoise = noise !== undefined && !noise.inexact;
  const components = !noise && !compressor && sweep.isRandom ? problem?.components?.length : undefined;
  const isStochastic = hasNoise || components !== undefined;
  const rule = problem?.objective && baselineStepSize(sweep, isStochastic, boundSlope);
  if (!rule || (isPlain && !sweepsIterations(experiment) && !experiment.spec.stepsTo)) return [];
  function prepareBaseline(testCase: Case): Prepared {
    const underTest = underTestOf(experiment, testCase);
    const { instance } = testCase;
    const facts = factsOf(underTest.library, buildSetup(underTest, instance));
    // The control must not know more than the method, which gets overestimated constants on flat problems.
    const slack = Object.entries(instance.slack ?? {}).find(([fact]) => fact.includes('smooth'))?.[1] ?? 1;
    const { scope } = prepare(underTest, testCase, 'float64');
    const values = {
      ...(scope as object),
      L: slack * facts.smooth?.[0],
      mu: (facts['strongly-convex'] ?? facts.pl)?.[0],
    };
    // If gradients are counted, an iteration of the control has as many as one of the method.
    const epoch =
      experiment.kind === 'planned' && experiment.countsGradients
        ? Math.round(gradientsPerIteration(underTest, testCase))
        : 1;
    const init: Method['init'] = ({ space, oracle, streams }) => {
      const gradient = space.zeros();
      const random = streams.of('control');
      const step: Step = (x, k) => {
        if (hasNoise) oracle.sample(x, gradient, random);
        else if (components) oracle.component(random.index(components), x, gradient);
        else oracle.gradient(x, gradient);
        const eta = rule!.at(values, k);
        space.addScaled(x, floatField.of(-eta), gradient);
        if (!facts.minimizer && facts.composite) oracle.prox(x, floatField.of(eta), x);
      };
      return (x, k) => {
        for (let i = 0; i < epoch; i++) step(x, epoch * k + i);
      };
    };
    return prepareWith(experiment, testCase, { method: { ...method, init } });
  }
  const name = `${isStochastic ? 'SGD' : 'gradient descent'} with step ${rule.text}`;
  return [{ name, kind: isPlain ? 'step size' : 'part', prepare: prepareBaseline }];
}
