/**
 * Identifies an optimizer on matrices, such as Muon. Each known optimizer has several variants, which differ in choices
 * such as the kind of momentum (matrixOptimizers.ts). Their hyperparameters are fitted to the updates that the
 * implementation makes on the probes, which are fixed sequences of gradients.
 */

import type { MethodContext, Step } from '../../definitions/methodContext.js';
import { seededStreams } from '../../numerics/random.js';
import type { MatrixShape } from '../../numerics/spaces/blocks.js';
import { fieldSpace } from '../../numerics/spaces/field.js';
import { floatField } from '../../numerics/spaces/float64.js';
import type { Vector } from '../../numerics/spaces/space.js';
import { SINGLE } from './firstMismatch.js';
import { minimizeResiduals, roundValues } from './fit.js';
import { FORMATS, roundedTo } from './floatPrecision.js';
import { MATRIX_OPTIMIZERS, type MatrixVariant } from './matrixOptimizers.js';
import type { OpenRun, RunWeights } from './openRun.js';
import { withNames } from './referenceUpdateRules.js';

type Settings = Readonly<Record<string, number>>;
type MatrixRun = Required<OpenRun>;

const stream = seededStreams('optimizer').of('matrices');

/** Samples Gaussian weights and gradients with the given standard deviations. */
function randomRun(shape: MatrixShape, weightSize: number, gradientSizes: readonly number[]): MatrixRun {
  const sample = (size: number): number[] =>
    Array.from({ length: shape[0] * shape[1] }, () => Number((size * stream.normal()).toPrecision(2)));
  return { shape, start: sample(weightSize), gradients: gradientSizes.map(sample) };
}

/** Some libraries treat matrices with fewer than four rows or columns as vectors. */
export const MATRIX_PROBES: readonly MatrixRun[] = [
  // A tall and a wide matrix distinguish the scalings by shape. A sudden large gradient triggers clipping.
  randomRun([6, 4], 0.1, [1, 1, 1, 5, 1]),
  randomRun([4, 8], 0.1, [1, 0.5, 1, 1]),
  // From zero, the weights are the update itself, with all its digits.
  randomRun([6, 4], 0, [1]),
  // Without gradients, only weight decay moves the weights.
  randomRun([6, 4], 1, [0]),
  // The momentum determines how fast a large gradient fades.
  randomRun([6, 4], 0.1, [20, ...new Array<number>(13).fill(1)]),
];
/** The index of the probe whose initial weights are zero. */
const FROM_ZERO = 2;

/** Runs a variant of an optimizer with the library's method, and returns the weights after each step. */
export function runVariant(id: string, variant: MatrixVariant, settings: Settings, run: MatrixRun): RunWeights {
  const space = fieldSpace(run.start.length, floatField);
  const { read, write, field } = space.coordinates;
  const x = space.zeros();
  write(x, run.start.map(field.of));
  let k = 0;
  const sample = (_: Vector, out: Vector): void => write(out, run.gradients[k].map(field.of));
  const oracle = { sample, matrixShapes: [run.shape] };
  const context = { space, oracle, start: x, streams: seededStreams('unused') } as unknown as MethodContext;
  const step = MATRIX_OPTIMIZERS[id].method.init(context, variant.parameters(settings, run.shape) as never) as Step;
  return run.gradients.map(() => {
    step(x, k);
    k++;
    return read(x).map(field.toNumber);
  });
}

/** A variant with hyperparameters, and how well it agrees with the implementation. */
interface Candidate {
  readonly id: string;
  readonly variant: MatrixVariant;
  readonly settings: Settings;
  /** The root mean square over the steps of the relative error of the update, in the Frobenius norm. */
  readonly error: number;
}

export interface MatrixIdentity {
  /** The variant that reproduces the updates. */
  readonly match?: Candidate;
  /** The closest variant of the expected optimizer, if it does not match. */
  readonly closest?: Candidate;
  /** Whether the implementation rounds its update to bfloat16. */
  readonly isBfloat16: boolean;
}

/**
 * The tolerance for updates in bfloat16. Each operation has a relative error of up to 2^-8, and Newton-Schulz steps amplify it:
 * the updates of PyTorch's Muon are about 2% from those in float64.
 */
export const BFLOAT16_TOLERANCE = 0.04;
/** The number of variants of each optimizer whose hyperparameters are fitted. */
const FITTED_VARIANTS = 3;
/** Variants whose first updates have a larger relative error are not fitted. */
const PLAUSIBLE = 0.5;

/**
 * Finds the optimizer that reproduces the weights on {@link MATRIX_PROBES}.
 *
 * @param given - The hyperparameters that the implementation was given. The others are inferred.
 * @param spacing - The relative spacing of the weights, if they are not float64.
 */
export function identifyMatrix(
  weights: readonly RunWeights[],
  given: Settings,
  expected?: string,
  spacing = 0,
): MatrixIdentity {
  const isBfloat16 = isScaledBfloat16(weights[FROM_ZERO][0]);
  const observed = new ObservedUpdates(weights, spacing);
  const candidates = Object.keys(MATRIX_OPTIMIZERS)
    .flatMap((id) => rankVariants(id, observed, given).slice(0, FITTED_VARIANTS))
    .filter(({ id, error }) => error < PLAUSIBLE || id === expected)
    .toSorted(byError);
  const fits: Candidate[] = [];
  for (const candidate of candidates) {
    fits.push(fitSettings(candidate, observed, given));
    if (fits.at(-1)!.error <= SINGLE) break;
  }
  const [best] = fits.sort(byError);
  if (best?.error <= (isBfloat16 ? BFLOAT16_TOLERANCE : SINGLE))
    return { match: roundSettings(best, observed, given), isBfloat16 };
  return { closest: fits.find(({ id }) => id === expected), isBfloat16 };
}

const byError = (a: Candidate, b: Candidate): number => a.error - b.error;
const freeSettings = ({ settings }: Candidate, given: Settings): string[] =>
  Object.keys(settings).filter((name) => !(name in given));

/** Ranks the variants by their first two updates of a tall and a wide matrix, with default hyperparameters. */
function rankVariants(id: string, observed: ObservedUpdates, given: Settings): Candidate[] {
  const { settings: defaults, variants } = MATRIX_OPTIMIZERS[id];
  const start = { ...defaults, ...withNames(given, Object.keys(defaults)) };
  const candidates = variants.map((variant) => {
    const lr = 'lr' in given ? start.lr : start.lr * observed.firstStepRatio({ id, variant, settings: start });
    const rule = { id, variant, settings: { ...start, lr } };
    return { ...rule, error: observed.error(rule, 2) };
  });
  return candidates.sort(byError);
}

function fitSettings(candidate: Candidate, observed: ObservedUpdates, given: Settings): Candidate {
  const settings = minimizeResiduals(candidate.settings, freeSettings(candidate, given), (trialSettings) =>
    observed.residuals({ ...candidate, settings: trialSettings }).flat(),
  );
  return { ...candidate, settings, error: observed.error({ ...candidate, settings }) };
}

/** Replaces each fitted hyperparameter by the simplest number that fits about as well. */
function roundSettings(fit: Candidate, observed: ObservedUpdates, given: Settings): Candidate {
  let best = fit;
  for (const name of freeSettings(fit, given))
    for (const value of roundValues(fit.settings[name], MATRIX_OPTIMIZERS[fit.id].settings[name])) {
      const rounded = { ...best, settings: { ...best.settings, [name]: value } };
      const error = observed.error(rounded);
      if (error > 1.05 * fit.error + SINGLE / 10) continue;
      best = { ...rounded, error };
      break;
    }
  return best;
}

/** Returns whether an update is a multiple of a bfloat16 matrix. Updates with few magnitudes, such as signs, do not count. */
function isScaledBfloat16(update: readonly number[]): boolean {
  const largest = Math.max(...update.map(Math.abs));
  const ratios = update.map((entry) => Math.abs(entry) / largest);
  if (new Set(ratios.map((ratio) => ratio.toPrecision(3))).size < update.length / 2) return false;
  const significands = Array.from({ length: 128 }, (_, i) => 128 + i);
  return significands.some((scale) =>
    ratios.every(
      (ratio) => Math.abs(roundedTo(FORMATS.bfloat16, scale * ratio) - scale * ratio) <= 1e-6 * scale * ratio,
    ),
  );
}

type Rule = Omit<Candidate, 'error'>;

const norm = (x: readonly number[]): number => Math.hypot(...x);
const updatesOf = ({ start }: OpenRun, weights: RunWeights): number[][] =>
  weights.map((x, k) => x.map((entry, i) => entry - (weights[k - 1] ?? start)[i]));

/** Compares updates rather than weights, so that the errors of different steps do not add up. */
class ObservedUpdates {
  private readonly steps: { update: number[]; size: number; rounding: number }[][];

  constructor(weights: readonly RunWeights[], spacing: number) {
    const updates = MATRIX_PROBES.map((run, i) => updatesOf(run, weights[i]));
    // An update of zero has no relative error, so it is measured against an ordinary update.
    const ordinary = norm(updates[0][0]);
    this.steps = updates.map((run, i) =>
      run.map((update, k) => {
        const size = norm(update) || ordinary;
        return { update, size, rounding: (2 * spacing * norm(weights[i][k])) / size };
      }),
    );
  }

  /** The relative errors of the entries, for each step. A `preview` uses that many steps of the first two runs. */
  residuals({ id, variant, settings }: Rule, preview?: number): number[][] {
    return MATRIX_PROBES.slice(0, preview && 2).flatMap((probe, i) => {
      const run = { ...probe, gradients: probe.gradients.slice(0, preview) };
      return updatesOf(run, runVariant(id, variant, settings, run)).map((update, k) =>
        update.map((entry, j) => (entry - this.steps[i][k].update[j]) / this.steps[i][k].size),
      );
    });
  }

  /** The root mean square of the relative errors of the steps, as far as rounding of the weights does not explain them. */
  error(rule: Rule, preview?: number): number {
    const steps = this.steps.flatMap((run) => run.slice(0, preview));
    const errors = this.residuals(rule, preview).map((step, k) => Math.max(0, norm(step) - steps[k].rounding));
    const error = norm(errors) / Math.sqrt(errors.length);
    return Number.isNaN(error) ? Number.MAX_VALUE : error;
  }

  /** The length of the first observed update, divided by that of the rule. */
  firstStepRatio({ id, variant, settings }: Rule): number {
    const run = { ...MATRIX_PROBES[0], gradients: MATRIX_PROBES[0].gradients.slice(0, 1) };
    return this.steps[0][0].size / norm(updatesOf(run, runVariant(id, variant, settings, run))[0]);
  }
}
