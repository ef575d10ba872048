/**
 * Builds a test case for a claim on stability, whose loss is curved only between the two runs.
 *
 * On linear losses, the runs of Nesterov's method on two neighboring training sets drift apart like k^2/n, and a
 * quadratic only pulls them together. Now let the common loss have the curvature L exactly between the two points at
 * which the runs take a gradient in iteration 10. A step of size 1/L then makes them meet, but with the momentum of
 * that jump they pass each other, and five iterations later they are twice as far apart as before. Repeating this
 * gives exponential growth (Attia and Koren, 2021). No random loss has its curvature in such places.
 *
 * Both runs move to the right, so a new ramp of curvature changes nothing that happened before it. The ramps are
 * therefore added one by one, each from a run on the earlier ones.
 */

import { BoundlabError, UnsupportedError } from '../../../common/errors.ts';
import { seededStreams } from '../../../numerics/random.ts';
import type { Objective } from '../../problems/problem.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { prepare } from '../run/prepareRuns.ts';
import type { TestCase } from '../setup/testCase.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';

export const RAMPED_LOSSES = 'learning/ramped-losses';

/**
 * The size of the training sets. The runs start 1/n apart in each step, and the ramps must fit within the slopes ±1.
 */
export const RESISTING_SIZE = 2048;
const SLOPE_RANGE = 2;
const FIRST_RAMP = 10;
/** The iterations between two ramps. With too few, the runs have no time to pass each other. */
const PERIODS = [3, 4, 5, 6, 8];
const MAX_RAMPS = 10;

/** The points at which the two runs take their gradients. */
interface Queries {
  readonly first: number[];
  readonly second: number[];
}

export const withKnots = ({ instance, parameters }: TestCase, knots: readonly number[], T: number): TestCase => ({
  instance: { ...instance, objective: { scenario: RAMPED_LOSSES, instance: { knots } } },
  parameters: { ...parameters, T },
});

/** Returns the loss (1 - share)*common + share*replacement, which records where its gradient is taken. */
function recordingLoss(common: Objective, share: number, points: number[]): Objective {
  return {
    dim: 1,
    float64(kernels) {
      const loss = common.float64(kernels);
      return {
        value: (x) => (1 - share) * loss.value(x) + share * x[0],
        gradient(x, out) {
          points.push(x[0]);
          loss.gradient(x, out);
          out[0] = (1 - share) * out[0] + share;
        },
      };
    },
  };
}

/** A method with full gradients sees only the mean loss. So each training set is replaced by one example, its mean. */
function recordQueries(underTest: TheoremUnderTest, testCase: TestCase): Queries {
  const queries: Queries = { first: [], second: [] };
  const withMeans = (setup: ProblemSetup): ProblemSetup => {
    const [common] = setup.problem!.components!;
    const components = [
      recordingLoss(common, 0, queries.first),
      recordingLoss(common, 1 / RESISTING_SIZE, queries.second),
    ];
    return { ...setup, problem: { ...setup.problem!, components } };
  };
  const single = { ...testCase, parameters: { ...testCase.parameters, n: 1 } };
  prepare(underTest, single, 'float64', withMeans).run(seededStreams('ramps'), [testCase.parameters.T], true);
  return queries;
}

const lastDistance = ({ first, second }: Queries): number => Math.abs(first.at(-1)! - second.at(-1)!);

/** Adds a ramp after each period, while the slope stays at most 1. The runs go on for two more periods. */
function addRamps(underTest: TheoremUnderTest, linear: TestCase, period: number): TestCase {
  const knots: number[] = [];
  let rise = 0;
  let T = FIRST_RAMP;
  while (knots.length < 2 * MAX_RAMPS) {
    const { first, second } = recordQueries(underTest, withKnots(linear, knots.length > 0 ? knots : [0, 0], T + 1));
    const from = Math.min(first.at(-1)!, second.at(-1)!);
    const to = Math.max(first.at(-1)!, second.at(-1)!);
    rise += to - from;
    if (!(rise < SLOPE_RANGE && from > (knots.at(-1) ?? 0))) break;
    knots.push(from, to);
    T += period;
  }
  return withKnots(linear, knots.length > 0 ? knots : [0, 0], T + period);
}

/**
 * Returns the test case whose ramps drive the runs farthest apart, if that is at least twice as far as without them.
 *
 * @param linear - A test case on losses without a ramp. The method must use full gradients.
 */
export function resistingCase(underTest: TheoremUnderTest, linear: TestCase): TestCase | undefined {
  const gainOf = (testCase: TestCase): number =>
    lastDistance(recordQueries(underTest, testCase)) /
    lastDistance(recordQueries(underTest, withKnots(linear, [0, 0], testCase.parameters.T)));
  try {
    const candidates = PERIODS.map((period) => addRamps(underTest, linear, period))
      .map((testCase) => ({ testCase, gain: gainOf(testCase) }))
      .filter(({ gain }) => gain > 2 && Number.isFinite(gain));
    return candidates.sort((a, b) => b.gain - a.gain).at(0)?.testCase;
  } catch (error) {
    // The method needs more than values and gradients, or a hypothesis excludes these horizons.
    if (error instanceof UnsupportedError || error instanceof BoundlabError) return undefined;
    throw error;
  }
}
