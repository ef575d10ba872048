/** Evaluates a claim along the range of one slider. */

import { seriesOf } from '../../api/experiments/seriesData.ts';
import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { abortingAfter, WORK_PER_SECOND } from '../../common/work.ts';
import type { TestCase } from '../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { type Slider, valueAt } from './control.ts';
import { withControlValues } from './controls.ts';

/** Both sides of a claim at several values of a slider, each at the iteration with the largest ratio. */
export interface Sweep {
  readonly key: string;
  readonly at: readonly number[];
  readonly measured: readonly number[];
  readonly bound: readonly number[];
  readonly violated: readonly boolean[];
  /** Whether all violations lie outside the theorem's hypotheses. */
  readonly isOutsideOnly: boolean;
}

interface Options {
  readonly claim: number;
  readonly seed: number;
  readonly runs: number;
}

const POINTS = 21;
const WORK_PER_POINT = 0.25 * WORK_PER_SECOND;

/** Computes a sweep. Values at which the test case cannot be run, or takes long, are omitted. */
export function sweepOf(underTest: TheoremUnderTest, testCase: TestCase, control: Slider, options: Options): Sweep {
  const grid = Array.from({ length: POINTS }, (_, i) => valueAt(control, i / (POINTS - 1)));
  // The grid can miss a violation that occurs only near the current value.
  const positions = [...grid, control.value].sort((a, b) => a - b);
  const rows = [...new Set(positions)].flatMap((value) => {
    const changed = withControlValues(underTest, testCase, { [control.key]: value });
    const point = abortingAfter(WORK_PER_POINT, () => rowAt(underTest, changed, options))?.value;
    return point ? [{ value, ...point }] : [];
  });
  return {
    key: control.key,
    at: rows.map(({ value }) => value),
    measured: rows.map(({ measured }) => measured),
    bound: rows.map(({ bound }) => bound),
    violated: rows.map(({ violated }) => violated),
    isOutsideOnly: rows.every(({ violated, isOutside }) => !violated || isOutside),
  };
}

interface Row {
  readonly measured: number;
  readonly bound: number;
  readonly violated: boolean;
  readonly isOutside: boolean;
}

function rowAt(
  { id, theorem, library }: TheoremUnderTest,
  { instance, parameters }: TestCase,
  options: Options,
): Row | undefined {
  try {
    const given = { instance, params: parameters, ignoresHypotheses: true, shownRuns: 0, ...options };
    const { ratio, measured, bound, violated, outside } = seriesOf(id, theorem, library, given);
    if (ratio.length === 0) return undefined;
    const worst = ratio.reduce((best, value, i) => (value > ratio[best] ? i : best), 0);
    // Among the many samples of a sweep, some exceed a true bound by chance.
    const isDoubtful =
      ['mean', 'quantile'].includes(measured.statistic) &&
      outside === undefined &&
      theorem.claims[options.claim].expected !== 'violated';
    return {
      measured: measured.values[worst],
      bound: bound[worst],
      violated: violated.includes(true) && !isDoubtful,
      isOutside: outside !== undefined,
    };
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
