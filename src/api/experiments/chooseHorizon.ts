/**
 * Adapts a sweep over iterations to the size of the data, and lets its curve end it. See
 * `engines/reproduce/rate/horizon.ts`.
 */

import type { Control } from '../../common/control.ts';
import { changeExperiment } from '../../engines/reproduce/change/changeExperiment.ts';
import type { Request } from '../../engines/reproduce/change/request.ts';
import { FEWEST_POINTS, showsLinearRate, sweepsIterations } from '../../engines/reproduce/experiment/experiment.ts';
import type { ChangedExperiment } from '../../engines/reproduce/givenExperiment.ts';
import { countPasses, endAtAccuracy, followCurve, withDensePoints } from '../../engines/reproduce/rate/horizon.ts';
import type { ExperimentOptions } from './experimentOptions.ts';
import { chooseProblem } from './problemOfExperiment.ts';

/** One run may make this many passes over the data, and more until it has read `ENTRIES` numbers. */
const MOST_PASSES = 300;
const ENTRIES = 2e8;
/** A sweep is lengthened until the gradients of its longest run make this many passes. */
const FEWEST_PASSES = 2;
/** If an exact average of full gradients leaves a stochastic method fewer iterations, that average is approximated. */
const FEWEST_STOCHASTIC_STEPS = 1000;
/**
 * A linear rate is followed for this many iterations, or for as many as the most passes have, up to the second limit.
 */
const LONGEST = { usual: 100_000, onData: 2_000_000 };
/** The iterations on the built-in images. */
const ON_IMAGES = { exact: 1000, withBatches: 20_000 };

interface Limits {
  /** The range of the horizon, in iterations. */
  readonly fewest: number;
  readonly most: number;
  readonly isApproximate?: boolean;
}

function findLimits(experiment: ChangedExperiment): Limits {
  const { parts, on, plan, isApproximate: hasBatches } = experiment.last;
  if (parts.isLarge) return { fewest: 0, most: hasBatches ? ON_IMAGES.withBatches : ON_IMAGES.exact };
  if (parts.source === 'scenario' || plan.underTest.theorem.training) return { fewest: 0, most: Infinity };
  const passes = Math.max(MOST_PASSES, ENTRIES / ((parts.examples ?? 1) * on.dimension));
  const { gradients, losses, measure } = countPasses(experiment);
  const ofMethod = gradients + losses || 1;
  const isApproximate = ofMethod < 1 && passes < FEWEST_STOCHASTIC_STEPS * measure;
  const most = Math.min(LONGEST.onData, Math.ceil(passes / Math.max(ofMethod, isApproximate ? 0 : measure)));
  return { fewest: Math.ceil(FEWEST_PASSES / ofMethod), most, isApproximate };
}

/** Plans the experiment of a request, and chooses its horizon unless the user has done so. */
export function chooseHorizon(
  planned: ChangedExperiment,
  request: Request<ExperimentOptions>,
  control?: Control,
): ChangedExperiment {
  if (!sweepsIterations(planned)) return planned;
  if (request.keepsSweep) return endAtAccuracy(planned);
  // Tuned values are the best only for the horizon at which they were selected.
  if (request.options.sweep || request.horizon || request.options.tune) return endAtAccuracy(withDensePoints(planned));

  const { fewest, most, isApproximate } = findLimits(planned);
  const last = planned.values.at(-1)!;
  const horizon = Math.max(FEWEST_POINTS, Math.min(most, Math.max(fewest, last)));
  const isSame = horizon === last && !isApproximate;
  const experiment = isSame
    ? planned
    : changeExperiment({ ...request, horizon, isApproximate }, chooseProblem, control);
  if (!showsLinearRate(experiment)) return endAtAccuracy(experiment);
  return followCurve(experiment, Math.min(most, Math.max(LONGEST.usual, (fewest * MOST_PASSES) / FEWEST_PASSES)));
}
