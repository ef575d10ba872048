/**
 * Compares a few standard methods on a data set. The guarantee of a method is the smallest number of iterations after
 * which one of its theorems promises a target accuracy. Each method is then run with the parameters of that guarantee.
 */

import { soleSymbol } from '../../language/ir/formula.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { Measure } from '../../model/definitions/measure.ts';
import type { Measurements } from '../../model/definitions/subject.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { distanceSquared } from '../../model/library/measures/distances.ts';
import { averageGap, averageIterateGap, gap } from '../../model/library/measures/gaps.ts';
import { prepare } from '../../model/simulation/run/prepareRuns.ts';
import type { Library } from '../../model/simulation/setup/registry.ts';
import { theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { claimText } from '../../model/simulation/text/describe.ts';
import { seededStreams } from '../../numerics/random.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { CertifiedModel } from './constants.ts';
import { LIMITS } from './dataset.ts';
import { bestGuarantee, type Guarantee } from './guarantees.ts';
import { type DataScenarios, instanceFor, unmetAssumptions } from './scenarios.ts';

/** The optimality gap f(x) - f*, or the squared norm of the gradient if no minimizer is certified. */
export type Quantity = 'gap' | 'gradSquared';

export interface MethodComparison {
  readonly method: string;
  /** The id of the theorem, and the claim that gives the guarantee. */
  readonly theorem: string;
  readonly claim: string;
  /** The chosen values of the theorem's free parameters. */
  readonly parameters: Readonly<Record<string, number>>;
  readonly stepSize: number;
  /** What is compared with the target, such as 'optimality gap'. */
  readonly measure: string;
  /** Whether an iteration samples one row. The guarantee is then about the expectation. */
  readonly stochastic: boolean;
  /** The number of iterations after which the theorem guarantees the target, and their cost in passes over the data. */
  readonly guaranteed: number;
  readonly passes: number;
  /** The first iteration of one run at which the target was seen; null if the run ended before that. */
  readonly observed: number | null;
  /** The length of that run, which is limited by a fixed amount of work. */
  readonly iterationsRun: number;
  readonly run: Curve;
  readonly bound: Curve;
}

/** Values at iterations that are spaced geometrically. */
export interface Curve {
  readonly k: readonly number[];
  readonly values: readonly number[];
}

/** A method that takes part in the comparison. */
interface Candidate {
  readonly method: string;
  /** The method is shown with the best guarantee among the first claims of these theorems. */
  readonly theorems: readonly string[];
  readonly stochastic?: boolean;
  /** Whether it stores a gradient for each row. */
  readonly hasTable?: boolean;
}

const CANDIDATES: Readonly<Record<Quantity, readonly Candidate[]>> = {
  gap: [
    { method: 'gradient descent', theorems: ['gd/pl-linear', 'gd/convex-last-iterate-exact'] },
    { method: 'Nesterov', theorems: ['momentum/nesterov-strongly-convex', 'momentum/nesterov-convex'] },
    { method: 'SGD', theorems: ['sgd/needell-ward-srebro', 'sgd/smooth-convex-average-fixed-step'], stochastic: true },
    {
      method: 'SAGA',
      theorems: ['variance-reduction/saga-strongly-convex', 'variance-reduction/saga-convex'],
      stochastic: true,
      hasTable: true,
    },
  ],
  gradSquared: [
    { method: 'gradient descent', theorems: ['gd/nonconvex-min-gradient'] },
    { method: 'SGD', theorems: ['sgd/nonconvex-fixed-step'], stochastic: true },
  ],
};

/**
 * Returns the measure, that is, the observed quantity to compare with the target. It is at most `factor` times the left
 * side of the claim.
 */
function boundedMeasure({ measures }: Theorem, { left }: Claim, L: number): { measure: Measure; factor: number } {
  const own = measures.find(({ symbol }) => symbol === soleSymbol(left))!;
  // By Jensen's inequality, and by smoothness.
  if (own === averageGap) return { measure: averageIterateGap, factor: 1 };
  return own === distanceSquared ? { measure: gap, factor: L / 2 } : { measure: own, factor: 1 };
}

export interface ComparisonSetting {
  readonly certified: CertifiedModel;
  readonly data: DataScenarios;
  /** It includes the scenarios of `data`. */
  readonly library: Library;
  readonly quantity: Quantity;
  readonly target: number;
  readonly seed: number;
  readonly report: (message: string) => void;
}

/** The guarantee that the theorem `id` gives. `measure` is at most `factor` times the left side of `claim`. */
interface Prescription {
  readonly id: string;
  readonly claim: Claim;
  readonly measure: Measure;
  readonly factor: number;
  readonly guarantee: Guarantee;
}

/** Returns the methods that have a guarantee, with the fewest passes first, and the names of the others. */
export function compareMethods(setting: ComparisonSetting): { methods: MethodComparison[]; without: string[] } {
  const methods: MethodComparison[] = [];
  const without: string[] = [];
  for (const candidate of CANDIDATES[setting.quantity]) {
    const [best] = candidate.theorems
      .flatMap((id) => prescriptions(id, setting))
      .sort((a, b) => a.guarantee.iterations - b.guarantee.iterations);
    if (best) methods.push(compare(candidate, best, setting));
    else without.push(candidate.method);
  }
  return { methods: methods.sort((a, b) => a.passes - b.passes), without };
}

function prescriptions(id: string, { certified, data, library, target }: ComparisonSetting): Prescription[] {
  const theorem = library.theorems[id];
  if (unmetAssumptions(theorem, library, data).length > 0) return [];
  const { L, D, Delta } = certified.constants;
  // The simulator would compute D and Delta from the approximate minimizer. A guarantee needs their upper bounds.
  const extraConstants = { Delta, ...(D !== undefined && { D }) };
  const setup = {
    problem: { ...data.problem, objective: undefined, minimizer: undefined, extraConstants },
    noise: data.sampling,
  };
  const [claim] = theorem.claims;
  const { measure, factor } = boundedMeasure(theorem, claim, L);
  const guarantee = bestGuarantee(theoremUnderTest(id, theorem, library), claim, setup, target / factor);
  return guarantee ? [{ id, claim, measure, factor, guarantee }] : [];
}

function compare(candidate: Candidate, prescription: Prescription, setting: ComparisonSetting): MethodComparison {
  const { method, stochastic = false, hasTable = false } = candidate;
  const { id, claim, measure, factor, guarantee } = prescription;
  const { iterations, free, parameters } = guarantee;
  const { k, values } = simulate(candidate, prescription, setting);
  const iterationsRun = k.at(-1) ?? 0;
  const plotted = new Set(geometricSteps(iterationsRun, 1.05));
  const boundSteps = geometricSteps(iterations, 1.1).filter((step) => Number.isFinite(guarantee.bound(step)));
  return {
    method,
    theorem: id,
    claim: claimText(claim),
    parameters: free,
    stepSize: parameters.eta,
    measure: measure.title,
    stochastic,
    guaranteed: iterations,
    passes: stochastic ? iterations / setting.certified.model.matrix.rows + Number(hasTable) : iterations,
    observed: values.at(-1)! <= setting.target ? iterationsRun : null,
    iterationsRun,
    run: { k: k.filter((step) => plotted.has(step)), values: values.filter((_, i) => plotted.has(k[i])) },
    bound: { k: boundSteps, values: boundSteps.map((step) => factor * guarantee.bound(step)) },
  };
}

/** The work of one run in multiplications, about five seconds, and the largest number of its iterations. */
const MAX_WORK = 6e9;
const MAX_STEPS = { deterministic: 20_000, stochastic: 1_000_000 };

/** Runs the method until it reaches the target, the guaranteed number of iterations, or the limit on the work. */
function simulate(
  { method, stochastic, hasTable }: Candidate,
  prescription: Prescription,
  setting: ComparisonSetting,
): Curve {
  const { id, measure, guarantee } = prescription;
  const { certified, data, library, quantity, target, seed, report } = setting;
  const { rows, columns, entries, isSparse } = certified.model.matrix;
  if (hasTable && rows * columns > LIMITS['stored entries']) return { k: [], values: [] };
  // The gap of a stochastic method is evaluated only now and then. An average over all gradients needs every iterate.
  const isThinned = stochastic && quantity === 'gap';
  const work = 20 * columns + (isThinned ? 0 : (isSparse ? 9 : 3) * entries + 100 * rows);
  const limit = Math.min(MAX_STEPS[isThinned ? 'stochastic' : 'deterministic'], Math.ceil(MAX_WORK / work));
  const T = Math.min(guarantee.iterations, limit);
  const theorem = { ...library.theorems[id], measures: [measure] };
  const testCase = { instance: instanceFor(theorem, library, data), parameters: { ...guarantee.parameters, T } };
  const k = isThinned ? geometricSteps(T, 1.05) : Array.from({ length: T }, (_, i) => i + 1);
  const read = (measurements: Measurements): number => floatField.toNumber(measurements[measure.symbol] as never);
  const isReached = (measurements: Measurements): boolean => {
    report(`running ${method}`);
    return read(measurements) <= target;
  };
  const run = prepare(theoremUnderTest(id, theorem, library), testCase, 'float64').run(
    seededStreams(seed, id),
    k,
    true,
    isReached,
  );
  return { k: k.slice(0, run.rows.length), values: run.rows.map(read) };
}

/** Returns integers from 1 to `last` that grow by about the given ratio. */
function geometricSteps(last: number, ratio: number): number[] {
  const steps: number[] = [];
  for (let k = 1; k < last; k = Math.max(k + 1, Math.floor(k * ratio))) steps.push(k);
  return last > 0 ? [...steps, last] : [];
}
