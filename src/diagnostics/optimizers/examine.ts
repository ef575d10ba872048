/**
 * Tests the implementation of an optimizer. It is run on the probes, which are fixed sequences of gradients
 * (probes.ts). The weights that it returns identify its update rule, and further runs check its robustness. In the
 * question that a caller asks, `as` names the optimizer that the implementation is expected to be.
 */

import { isApply } from '../../language/ir/traverse.js';
import { ExternalError } from './error.js';
import { type ObservedRun, ROUNDING } from './firstMismatch.js';
import { spacingOf } from './floatPrecision.js';
import { identify } from './identify.js';
import { BFLOAT16_TOLERANCE, identifyMatrix, MATRIX_PROBES } from './identifyMatrix.js';
import { MATRIX_OPTIMIZERS } from './matrixOptimizers.js';
import type { OptimizerRule, RunWeights } from './openRun.js';
import { IRRATIONAL_RUN, PROBES } from './probes.js';
import type { Implementation } from './program.js';
import { namedOptimizer } from './referenceUpdateRules.js';
import {
  checkRobustness,
  precisionDefects,
  type RuleProperties,
  reproducibilityDefects,
  VECTOR_RUN,
} from './robustnessChecks.js';
import { hasTimeOf, INITIAL, isMagnitude, isNamed, nodesOf } from './ruleLines.js';
import {
  matrixVerdict,
  type OptimizerQuestion,
  type OptimizerVerdict,
  type UpdateVerdict,
  untestableVerdict,
  vectorVerdict,
} from './verdict.js';

export type { OptimizerVerdict };

/** The behavior of an optimizer, in enough detail to test it again without running it. */
export interface OptimizerRecording extends OptimizerQuestion {
  readonly schema: 'boundlab/recording@1';
  /** The library and its version, such as 'torch 2.10.0'. */
  readonly library?: string;
  /** Whether the weights are those on the matrix probes instead of the vector probes. */
  readonly isMatrix?: boolean;
  /** The weights after the first steps of each probe. Empty if the optimizer cannot be tested. */
  readonly weights: readonly RunWeights[];
  /** The relative spacing of the weights, if they are not float64. */
  readonly spacing?: number;
  /** The defects that the robustness checks found. */
  readonly diagnostics: readonly string[];
  readonly passedChecks?: readonly string[];
}

export interface Examination {
  readonly verdict: OptimizerVerdict;
  readonly recording: OptimizerRecording;
}

/** The number of steps of each vector probe that a recording keeps. */
const RECORDED_STEPS = 12;
/** The run that the checks of an optimizer on matrices start from. */
const MATRIX_RUN = { ...MATRIX_PROBES.at(-1)!, gradients: MATRIX_PROBES.at(-1)!.gradients.slice(1, 9) };

/**
 * Tests an optimizer.
 *
 * @throws ExternalError if the expected optimizer is unknown, or the implementation does not answer.
 */
export async function examine(implementation: Implementation, question: OptimizerQuestion): Promise<Examination> {
  const { as, schedule } = question;
  if (as !== undefined) namedOptimizer(as);
  const onMatrices = () => examineOn(implementation, question, true);
  const shapes =
    as !== undefined && as in MATRIX_OPTIMIZERS ? 'only matrices' : await dependenceOnShape(implementation);
  if (shapes === 'only matrices') {
    if (schedule)
      throw new ExternalError({
        where: '--schedule',
        problem: 'schedules cannot be tested for optimizers on matrices',
      });
    return onMatrices();
  }
  const matrix = shapes === 'depends' && !schedule ? await onMatrices() : undefined;
  if (matrix?.verdict.matrix?.features.length) return matrix;
  const vector = await examineOn(implementation, question, false);
  // Adafactor does not factor small matrices in some libraries, so it may ignore the shape.
  return vector.verdict.verdict === 'unknown' && shapes === 'independent' && !schedule
    ? onMatrices().then((result) => (result.verdict.verdict === 'same' ? result : vector))
    : vector;
}

/** Runs the same numbers as a vector and as a matrix. */
async function dependenceOnShape(
  implementation: Implementation,
): Promise<'independent' | 'depends' | 'only matrices' | 'only vectors'> {
  if (!implementation.adapter) return 'only vectors';
  const attempt = (shape: typeof MATRIX_RUN.shape | undefined) =>
    implementation.run([{ ...MATRIX_RUN, shape }]).then(
      (weights) => weights.flat(2),
      (error) => (error instanceof ExternalError ? undefined : Promise.reject(error)),
    );
  const matrix = await attempt(MATRIX_RUN.shape);
  if (!matrix) return 'only vectors';
  const vector = await attempt(undefined);
  if (!vector) return 'only matrices';
  return matrix.some((x, i) => Math.abs(x - vector[i]) > 1e-6 * Math.abs(x)) ? 'depends' : 'independent';
}

async function examineOn(
  implementation: Implementation,
  question: OptimizerQuestion,
  isMatrix: boolean,
): Promise<Examination> {
  const { adapter } = implementation;
  const base = isMatrix ? MATRIX_RUN : VECTOR_RUN;
  const weights = await implementation.run(isMatrix ? MATRIX_PROBES : PROBES);
  const digits = (await implementation.run([isMatrix ? base : IRRATIONAL_RUN])).flat(2);
  const irreproducible = await reproducibilityDefects(implementation, base);
  const obstacles = irreproducible.length > 0 ? irreproducible : precisionDefects(digits);
  const spacing = spacingOf(digits) > ROUNDING ? spacingOf(digits) : undefined;
  const observed = {
    ...question,
    isMatrix: isMatrix || undefined,
    weights: obstacles.length > 0 ? [] : weights,
    spacing,
  };
  const { verdict, rule, defects } = compareUpdates(observed);
  const checks =
    adapter && rule
      ? await checkRobustness(adapter, base, rule, spacing !== undefined)
      : { passed: [], defects: obstacles };
  return {
    verdict: { ...verdict, diagnostics: [...defects, ...checks.defects], passedChecks: checks.passed },
    recording: {
      schema: 'boundlab/recording@1',
      ...observed,
      weights: isMatrix ? observed.weights : observed.weights.map((run) => run.slice(0, RECORDED_STEPS)),
      library: await adapter?.library(),
      diagnostics: checks.defects,
      passedChecks: checks.passed,
    },
  };
}

/** Tests an optimizer from a recording. */
export function examineRecording(recording: OptimizerRecording): OptimizerVerdict {
  // JSON stores numbers that are not finite as null.
  const weights = recording.weights.map((run) => run.map((x) => x.map((xi) => xi ?? Number.NaN)));
  const { verdict, defects } = compareUpdates({ ...recording, weights });
  return {
    ...verdict,
    diagnostics: [...defects, ...recording.diagnostics],
    passedChecks: recording.passedChecks ?? [],
  };
}

interface Comparison {
  readonly verdict: UpdateVerdict;
  /** Missing if there is no rule to base the robustness checks on. */
  readonly rule?: RuleProperties;
  readonly defects: readonly string[];
}

function compareUpdates(observed: Omit<OptimizerRecording, 'schema' | 'diagnostics'>): Comparison {
  const { weights, spacing, settings, as, schedule } = observed;
  if (weights.length === 0) return { verdict: untestableVerdict(observed), defects: [] };
  if (observed.isMatrix) {
    const identity = identifyMatrix(weights, settings, as, spacing);
    const float32Tolerance = identity.isBfloat16 ? BFLOAT16_TOLERANCE : FLOAT32_TOLERANCE;
    return {
      verdict: matrixVerdict(observed, identity, spacing !== undefined),
      rule: identity.match && { lr: identity.match.settings.lr, coupling: 'tensor', float32Tolerance },
      defects: [],
    };
  }
  const { runs, defects } = finiteRuns(weights, spacing);
  const identity = identify(runs, settings, as, schedule !== undefined || 'T' in settings);
  const rule = identity.changed ?? identity.paper;
  return { verdict: vectorVerdict(observed, runs, identity), rule: rule && ruleProperties(rule), defects };
}

const FLOAT32_TOLERANCE = 1e-3;

function ruleProperties({ lines, settings }: OptimizerRule): RuleProperties {
  const usesRate = lines.some(
    ({ target, value }) => !hasTimeOf(target, INITIAL) && nodesOf(value).some((part) => isNamed(part, 'lr')),
  );
  const hasNorm = lines.some(({ value }) => nodesOf(value).some((part) => isMagnitude(part) || isApply(part, 'inner')));
  return {
    lr: usesRate ? settings.lr : undefined,
    coupling: hasNorm ? 'unknown' : 'entry',
    float32Tolerance: FLOAT32_TOLERANCE,
  };
}

/**
 * Ends each run before its first weight that is not finite, and reports the shortest such run. Otherwise a single 0/0 would prevent
 * the identification. The first probe is ordinary and stays complete.
 */
function finiteRuns(weights: readonly RunWeights[], spacing?: number): { runs: ObservedRun[]; defects: string[] } {
  const runs = weights.map((all, i) => {
    const end = i === 0 ? -1 : all.findIndex((x) => !x.every(Number.isFinite));
    const finite = end < 0 ? all : all.slice(0, end);
    return { run: { ...PROBES[i], gradients: PROBES[i].gradients.slice(0, finite.length) }, weights: finite, spacing };
  });
  const size = (i: number): number => (runs[i].weights.length + 1) * PROBES[i].start.length;
  const failed = [...runs.keys()].filter((i) => runs[i].weights.length < weights[i].length);
  const defects = failed
    .toSorted((a, b) => size(a) - size(b))
    .slice(0, 1)
    .map((i) => {
      const step = runs[i].weights.length;
      const [start, gradient] = [PROBES[i].start, PROBES[i].gradients[step]].map((x) =>
        x.length > 1 ? `[${x.join(', ')}]` : x[0],
      );
      return `the weights become NaN or infinite in step ${step + 1} from x = ${start}, at the gradient ${gradient}`;
    });
  return { runs, defects };
}
