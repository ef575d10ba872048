/** Evaluates a claim along the range of one slider. */

import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { positionOf, type Slider, valueAt } from './control.ts';
import { withControlValues } from './controls.ts';
import { brokenHypotheses } from './hypotheses.ts';
import { attempt, simulateWithin } from './simulate.ts';

/** Both sides of a claim at several values of a slider, each at the iteration with the largest ratio. */
export interface Sweep {
  readonly key: string;
  readonly at: readonly number[];
  readonly measured: readonly number[];
  readonly bound: readonly number[];
  readonly violated: readonly boolean[];
  /** Whether all violations lie outside the theorem's hypotheses. */
  readonly isOutsideOnly: boolean;
  /** The parts of the track on which all hypotheses hold, as positions in [0, 1]. */
  readonly covered: readonly (readonly [from: number, to: number])[];
}

interface Options {
  /** Whether the statement was changed, so that the theorem covers no value. */
  readonly isChanged: boolean;
  readonly claim: number;
  readonly seed: number;
  readonly runs: number;
}

const POINTS = 21;
const SECONDS_PER_POINT = 0.25;

/** Computes a sweep. Values at which the test case cannot be run, or takes long, are omitted. */
export function sweepOf(underTest: TheoremUnderTest, testCase: TestCase, control: Slider, options: Options): Sweep {
  const grid = Array.from({ length: POINTS }, (_, i) => valueAt(control, i / (POINTS - 1)));
  // The grid can miss a violation that occurs only near the current value.
  const positions = [...grid, control.value].sort((a, b) => a - b);
  const testCaseAt = (value: number): TestCase => withControlValues(underTest, testCase, { [control.key]: value });
  const isCovered = (value: number): boolean =>
    !options.isChanged && attempt(() => brokenHypotheses(underTest, options.claim, testCaseAt(value)))?.length === 0;
  const rows = [...new Set(positions)].flatMap((value) => {
    const isOutside = !isCovered(value);
    const series = simulateWithin(SECONDS_PER_POINT, underTest, testCaseAt(value), { ...options, shownRuns: 0 });
    if (!series?.ratio.length) return [];
    const { ratio, measured, bound, violated } = series;
    const worst = ratio.reduce((best, other, i) => (other > ratio[best] ? i : best), 0);
    // Among the many samples of a sweep, some exceed a true bound by chance.
    const isSampled = ['mean', 'quantile'].includes(measured.statistic);
    const isDoubtful = isSampled && !isOutside && underTest.theorem.claims[options.claim].expected !== 'violated';
    const sides = { measured: measured.values[worst], bound: bound[worst] };
    return { value, isOutside, ...sides, violated: violated.includes(true) && !isDoubtful };
  });
  return {
    key: control.key,
    at: rows.map(({ value }) => value),
    measured: rows.map(({ measured }) => measured),
    bound: rows.map(({ bound }) => bound),
    violated: rows.map(({ violated }) => violated),
    isOutsideOnly: rows.every(({ violated, isOutside }) => !violated || isOutside),
    covered: coveredParts(control, positions, isCovered),
  };
}

const BISECTIONS = 6;

/** Finds each border by bisection between two neighboring values, of which only one is covered. */
function coveredParts(control: Slider, values: readonly number[], isCovered: (value: number) => boolean) {
  const grid = values.map((value) => ({ position: positionOf(control, value), isInside: isCovered(value) }));
  const border = (inside: number, outside = inside, steps = BISECTIONS): number => {
    if (steps === 0 || inside === outside) return inside;
    const middle = (inside + outside) / 2;
    return isCovered(valueAt(control, middle)) ? border(middle, outside, steps - 1) : border(inside, middle, steps - 1);
  };
  const ends = (side: number): number[] =>
    grid.flatMap(({ position, isInside }, i) =>
      isInside && !grid[i + side]?.isInside ? border(position, grid[i + side]?.position) : [],
    );
  const upper = ends(1);
  return ends(-1).map((from, i) => [from, upper[i]] as const);
}
