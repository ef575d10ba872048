/**
 * The use case `reproduce`: measures a theorem's rate on a problem of realistic size.
 *
 * A demonstration (`Demo`) is such an experiment, declared in the theorem's field `demo`. It sweeps one variable, such
 * as the number of iterations, and predicts the exponent of the resulting power law. A rule is one of the conditions
 * that the measurements must meet; see {@link reproduce}. As a control, the method is also run with its step reversed,
 * which must not show the rate.
 */

import { DefinitionError } from '../common/errors.js';
import { type CertifiedModel, withConditionNumber } from '../diagnostics/data/constants.js';
import { dataScenarios } from '../diagnostics/data/scenarios.js';
import { soleSymbol } from '../language/ir/formula.js';
import { standardSymbol } from '../language/ir/symbolTable.js';
import { formulaText } from '../language/print/formula.js';
import { AXES } from '../problems/assumption.js';
import { at } from '../problems/scenario.js';
import type { LabeledData } from '../reproduce/classifiers.js';
import { dataProblem, type ModelName } from '../reproduce/dataProblem.js';
import { countDemos, DEFAULT_RUNS, type Demo, parseDemo, sweepsIterations } from '../reproduce/definition.js';
import { exponentOf } from '../reproduce/fit.js';
import { isStochastic, moveToData, sweepRidge } from '../reproduce/onData.js';
import { assess, type RuleFailure, refuteReversed } from '../reproduce/rules.js';
import { Sweep, type SweepOptions } from '../reproduce/sweep.js';
import { claimStatement } from '../simulation/describe.js';
import { theoremUnderTest } from '../simulation/experiment.js';
import { type Control, reporter } from './control.js';
import { type DataProblem, loadProblem } from './data.js';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.js';
import { loadFashionMnist } from './node/fashionMnist.js';

export { countDemos };

/** The options of {@link reproduce}. */
export interface ReproduceOptions extends UserDefinitions {
  /** Selects one of the theorem's demonstrations. Default 0. */
  readonly demoIndex?: number;
  /** The seed of the noise. The problem does not depend on it. Default 1. */
  readonly seed?: number;
  /** The number of independent runs at each point, if the method is random. Default: as declared, or 4. */
  readonly runs?: number;
  /** Trains on 'fashion-mnist' instead, or a linear model on the user's data. The exponent is then reported, but not tested. */
  readonly data?: string | DataProblem;
  /** With 'fashion-mnist': multinomial logistic regression, or a network of about 10,000 weights. Default 'logistic'. */
  readonly model?: ModelName;
}

/** The result of one demonstration. A number that is not finite is null. */
export interface Reproduction {
  readonly schema: 'boundlab/reproduce@1';
  readonly id: string;
  readonly title: string;
  readonly demoIndex: number;
  /** The number of demonstrations that the theorem has. */
  readonly demoCount: number;
  readonly claim: string;
  /** Only `bound-exceeded` is evidence against the theorem. On real data the exponent is `not-tested`. */
  readonly status: 'reproduced' | 'not-reproduced' | 'bound-exceeded' | 'not-tested';
  /** Whether the fitted exponent is within the tolerance of the predicted one, and no rule has failed. */
  readonly agrees: boolean;
  readonly failures: readonly RuleFailure[];
  /** The symbol on the horizontal axis, such as 'k', 'T' or 'kappa'. */
  readonly variable: string;
  readonly xLabel: string;
  readonly yLabel: string;
  readonly predicted: number;
  readonly fitted: number | null;
  /** The half-width of the 95% interval of `fitted`. It is null for a single run. */
  readonly interval: number | null;
  /** The exponents on the first and on the second half of the sweep. */
  readonly halves: readonly (number | null)[];
  readonly tolerance: number;
  /** The exponent of the bound itself over the same range. */
  readonly boundSlope: number | null;
  readonly decades: number | null;
  readonly points: readonly { readonly x: number; readonly measured: number | null; readonly bound: number | null }[];
  /** The measured quantity at the initial point, for a quantity that falls with the number of iterations. */
  readonly initial: number | null;
  /** Whether the bound is above `initial` at every point, so that it guarantees no progress. */
  readonly vacuous: boolean;
  /** What happens with the step reversed: `fails` is expected. It is null on real data, and if another rule has failed. */
  readonly reversed: { readonly outcome: 'fails' | 'passes' | 'skipped'; readonly reason: string } | null;
  /** The parts of the problem, and the constants and parameters, at the last point. */
  readonly problem: readonly { readonly scenario: string; readonly title: string; readonly instance: unknown }[];
  readonly constants: Readonly<Record<string, number>>;
  readonly runs: number;
  readonly seed: number;
  readonly note?: string;
  readonly data?: {
    readonly name: string;
    /** For the user's data: the loss. */
    readonly model: ModelName | DataProblem['loss'];
    /** Whether f* is certified. Otherwise the lower bound 0 takes its role. */
    readonly hasMinimizer?: boolean;
    /** Estimated constants are not bounds, so the theorem need not hold with them. */
    readonly constants: 'certified' | 'estimated';
    /** Whether the measured values come from one run, with full gradients at log-spaced iterations only. */
    readonly approximate: boolean;
  };
}

/**
 * Runs a demonstration of a theorem, fits the exponent on log-log axes and compares it with the predicted one.
 *
 * The rate is reproduced if the exponent agrees on the full range and on both halves, the range and the precision suffice,
 * no point exceeds the bound, and the method fails with its step reversed. This takes a few seconds.
 *
 * @throws {@link DefinitionError} if the theorem has no `demo` field, or the demonstration is outside its hypotheses.
 * @example
 * const { fitted, predicted, agrees } = reproduce('sgd/nonconvex-fixed-step'); // about -0.49, -0.5, true
 */
export function reproduce(theorem: TheoremInput, options: ReproduceOptions = {}, control?: Control): Reproduction {
  const loaded = resolveTheorem(theorem, options, ['demoIndex', 'seed', 'runs', 'data', 'model']);
  const { demoIndex = 0, seed = 1 } = options;
  const report = reporter(control);
  const { demo, data } = chooseProblem(
    parseDemo(theoremUnderTest(loaded.id, loaded.theorem, loaded.library), demoIndex),
    options,
    report,
  );
  const runs = options.runs ?? (data ? 1 : (demo.spec.runs ?? DEFAULT_RUNS));
  if (runs === 1 && !data)
    throw new DefinitionError({
      where: 'runs',
      problem: 'an interval needs at least 2 runs',
      advice: 'Use 4 or more.',
    });
  const sweep = new Sweep(demo, { seed, runs, report: (message, fraction) => report(message, undefined, fraction) });
  const { points, fitted, halves, interval, tolerance, decades, ...assessed } = assess(sweep);
  const reversed =
    data || assessed.failures.length > 0
      ? null
      : tryReversed(demo, { seed, runs, report: (message) => report(`step reversed, ${message}`, undefined, 1) });
  const failures = applicableFailures(assessed.failures, reversed, data);
  const { exponent, note } = demo.spec;
  const initial = loaded.theorem.method && sweepsIterations(demo) && exponent < 0 ? sweep.initialValue() : undefined;
  return {
    schema: 'boundlab/reproduce@1',
    id: loaded.id,
    title: loaded.theorem.title,
    demoIndex,
    demoCount: countDemos(loaded.theorem),
    claim: claimStatement(loaded.theorem.claims.find(({ name }) => name === demo.claim.name)!),
    status: statusOf(failures, data),
    agrees: failures.length === 0 && Math.abs(fitted - exponent) <= tolerance,
    failures,
    ...labelsOf(demo),
    predicted: exponent,
    fitted: finite(fitted),
    interval: finite(interval),
    halves: halves.map(finite),
    tolerance,
    boundSlope: finite(exponentOf(points, 'bound')),
    decades: finite(decades),
    points: points.map(({ x, measured, bound }) => ({ x, measured: finite(measured), bound: finite(bound) })),
    initial: finite(initial),
    vacuous: initial !== undefined && points.every(({ bound }) => bound >= initial),
    reversed,
    problem: problemOf(sweep),
    constants: sweep.constants(),
    runs: sweep.isRandom ? runs : 1,
    seed,
    ...(note !== undefined && { note }),
    ...(data && { data }),
  };
}

const finite = (value: number | undefined): number | null => (Number.isFinite(value) ? value! : null);

/** The data sets that `data` can name. */
function loadData(name: string): LabeledData {
  if (name === 'fashion-mnist') return loadFashionMnist();
  throw new DefinitionError({
    where: 'data',
    problem: `unknown data set "${name}"`,
    advice: 'Use fashion-mnist, or the path of an existing CSV or LIBSVM file.',
  });
}

function chooseProblem(
  demo: Demo,
  { data: name, model }: ReproduceOptions,
  report: (message: string) => void,
): { demo: Demo; data?: Reproduction['data'] } {
  if (typeof name !== 'string' && model !== undefined)
    throw new DefinitionError({
      where: 'model',
      problem: name === undefined ? 'a model needs a data set' : 'the model for a data file is set by --loss',
      advice: 'Use --model with --data fashion-mnist.',
    });
  if (name === undefined) return { demo };
  if (typeof name !== 'string') return onUserData(demo, name, report);
  report('computing the constants of the model');
  const problem = dataProblem(loadData(name), model ?? 'logistic');
  const data = { name, model: model ?? 'logistic', constants: problem.constants, approximate: isStochastic(demo) };
  return { demo: moveToData(demo, problem), data };
}

function onUserData(
  demo: Demo,
  problem: DataProblem,
  report: (message: string) => void,
): { demo: Demo; data: Reproduction['data'] } {
  const { certified } = loadProblem(problem, demo.underTest.library, { onProgress: ({ message }) => report(message) });
  const { L, mu } = certified.constants;
  const isLinear = demo.spec.stepsTo !== undefined;
  return {
    demo: isLinear
      ? sweepRidge(demo, L / mu, (kappa) => asScenarios(withConditionNumber(certified, kappa, report)))
      : moveToData(demo, asScenarios(certified)),
    data: {
      name: certified.model.name,
      model: problem.loss,
      hasMinimizer: isLinear || certified.minimizer.status === 'certified',
      constants: 'certified',
      approximate: !isLinear && isStochastic(demo),
    },
  };
}

function asScenarios(certified: CertifiedModel) {
  const { instance, scenarios } = dataScenarios(certified);
  const [objective, noise] = [instance.objective, instance.noise].map((part) =>
    at(scenarios[part.scenario], part.instance),
  );
  return { objective, noise, constants: 'certified' as const };
}

/** Real data follow no power law. Their bound is tested only if the constants are certified and the values are exact. */
function applicableFailures(
  failures: readonly RuleFailure[],
  reversed: Reproduction['reversed'],
  data: Reproduction['data'],
): readonly RuleFailure[] {
  if (data)
    return failures.filter(({ rule }) => rule === 'bound' && data.constants === 'certified' && !data.approximate);
  return reversed?.outcome === 'passes' ? [{ rule: 'reversed-step', message: reversed.reason }] : failures;
}

function statusOf(failures: readonly RuleFailure[], data: Reproduction['data']): Reproduction['status'] {
  if (failures.some(({ rule }) => rule === 'bound')) return 'bound-exceeded';
  if (data) return 'not-tested';
  return failures.length > 0 ? 'not-reproduced' : 'reproduced';
}

function tryReversed(demo: Demo, options: SweepOptions): Reproduction['reversed'] {
  const skipped = demo.spec.skipReversal ?? (demo.underTest.theorem.method ? undefined : 'the theorem has no method');
  if (skipped !== undefined) return { outcome: 'skipped', reason: skipped };
  const reason = refuteReversed(demo, options);
  return reason === undefined
    ? { outcome: 'passes', reason: 'the method shows the same rate with its step reversed' }
    : { outcome: 'fails', reason };
}

function labelsOf({ spec, swept, claim, underTest }: Demo): Pick<Reproduction, 'variable' | 'xLabel' | 'yLabel'> {
  const { symbolInfo, measures } = underTest.theorem;
  const variable = spec.against ?? swept;
  const description = standardSymbol(variable, symbolInfo)?.description;
  const title =
    measures.find(({ symbol }) => symbol === soleSymbol(claim.left))?.title ?? formulaText(claim.left, claim.notation);
  // Titles are written for the iteration k. Other sweeps measure at the end of a run.
  const measured = swept === 'k' ? title : title.replace(/(?<![A-Za-z])k\b/g, 'T');
  return {
    variable,
    xLabel: spec.xLabel ?? (description ? `${variable} (${description})` : variable),
    yLabel:
      spec.yLabel ?? (spec.stepsTo ? `iterations to relative accuracy ${spec.stepsTo.toExponential()}` : measured),
  };
}

function problemOf(sweep: Sweep): Reproduction['problem'] {
  const { instance } = sweep.lastTestCase();
  return AXES.flatMap((axis) => instance[axis] ?? []).map(({ scenario, instance }) => ({
    scenario,
    title: sweep.demo.underTest.library.scenarios[scenario].title,
    instance,
  }));
}
