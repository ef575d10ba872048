/**
 * Keeps the peaks and dips of a curve that is recorded at few iterations.
 *
 * The silver schedule takes its longest steps in the iterations 32, 64, 128, ..., and the gap jumps there for one step.
 * A fixed grid that has k = 120 and k = 131 misses the jump at 128. So a curve that goes up and down is recorded again
 * at every iteration, and each interval of the grid also keeps its largest and its smallest value.
 */

import { abortingAfter, WORK_PER_SECOND } from '../../../common/work.ts';
import { type PlannedRun, type SampledRuns, type SamplingOptions, sampleRuns } from './sampleRuns.ts';

type Points = SampledRuns['points'];

/** The limits on the second recording. A longer run gets a finer grid, and a costlier one keeps its first points. */
const MAX_POINTS = 2 ** 17;
const MAX_WORK = 2 * WORK_PER_SECOND;
/** A curve that rises by less than this fraction of its range only shows rounding errors. */
const ROUNDING = 1e-12;

/** Adds the extremes to a deterministic run. Those of a mean of random runs would be the extremes of its noise. */
export function withExtremes(planned: PlannedRun, runs: SampledRuns, options: SamplingOptions): SampledRuns {
  const { plan, points, isRandom } = runs;
  const hasGaps = points.at(-1)![0].x >= points.length;
  if (isRandom || planned.isApproximate || plan.underTest.theorem.training || !hasGaps || isMonotone(points))
    return runs;
  const record = () => sampleRuns({ ...planned, plan }, { ...options, maxPoints: MAX_POINTS }).points;
  const dense = abortingAfter(MAX_WORK, record)?.value;
  return dense ? { ...runs, points: addExtremes(points, dense) } : runs;
}

function isMonotone(points: Points): boolean {
  const values = points.map(([{ value }]) => value);
  const noise = ROUNDING * Math.max(Math.abs(values[0]), Math.abs(values[1]));
  const steps = values.slice(1).map((value, i) => value - values[i]);
  return !(steps.some((step) => step > noise) && steps.some((step) => step < -noise));
}

/** Inserts the largest and the smallest value between two points of the grid, if it lies beyond both of them. */
function addExtremes(grid: Points, dense: Points): Points {
  let next = 0;
  return grid.flatMap((end, i) => {
    const ends = [grid[i - 1] ?? end, end].map(([sample]) => sample);
    let [lowest, highest] = ends.toSorted((a, b) => a.value - b.value);
    for (; dense[next]?.[0].x < end[0].x; next++) {
      const [sample] = dense[next];
      if (sample.x <= ends[0].x) continue;
      if (sample.value < lowest.value) lowest = sample;
      if (sample.value > highest.value) highest = sample;
    }
    const extremes = [lowest, highest].filter((sample) => !ends.includes(sample)).sort((a, b) => a.x - b.x);
    return [...extremes.map((sample) => [{ ...sample, isExtreme: true }]), end];
  });
}
