/**
 * Precomputes the figure that a theorem's page shows before its worker has started. The figure is the answer of a
 * `Session`, which runs the test cases of interactive figures, reduced in size. Its `series` has both sides of the
 * claim at each iteration, and its `picture` shows the iterates on the objective.
 */

import { mainSlider } from '../session/control.js';
import type { LiveAnswer } from '../session/protocol.js';
import type { Session } from '../session/session.js';
import { groupOf } from '../session/testCaseGroup.js';
import { downsample } from './downsample.js';
import { rounded, roundedPicture } from './rounded.js';

/** The number of rows of the stored figure. The worker computes more. */
const ROWS = 60;
/** The number of single runs that are kept. */
const RUNS = 6;
/** The number of iterates that are kept of each run in a picture with several runs. */
const POINTS = 41;

/** Returns the initial figure of a claim, or the reason why there is none. */
export function initialFigure(
  id: string,
  claim: number,
  session: Session,
  seed: number,
): LiveAnswer | { readonly none: string } {
  const request = { number: 0, theorem: id, seed, runs: 50, claim, controlValues: {}, isBrief: true };
  const first = session.answer(request);
  // A claim with a single comparison is plotted along a slider.
  const along = first.kind === 'answer' && first.series.at.length === 1 ? mainSlider(first.controls) : undefined;
  const reply = along ? session.answer({ ...request, sweep: along.key }) : first;
  if (reply.kind === 'failure') return { none: reply.message };
  const { series, picture, sweep } = reply;
  const few = { ...series, runs: series.runs.slice(0, RUNS) };
  return {
    ...reply,
    seconds: 0,
    testCases: fewTestCases(reply),
    // The ratios are dropped to save space, since `reading` has the largest.
    series: { ...downsample(few, ROWS), ratio: [] },
    sweep: sweep && { ...sweep, measured: sweep.measured.map(rounded), bound: sweep.bound.map(rounded) },
    computed: reply.computed.map((one) => ({ ...one, value: rounded(one.value) })),
    reading: { ...reply.reading, worst: reply.reading.worst && roundedWorst(reply.reading.worst) },
    picture: picture && roundedPicture(shortened(picture)),
  };
}

/** The largest number of test cases that merely satisfy the assumptions. */
const MAX_FITTING_CASES = 3;

/** Keeps the test cases that attain or violate the bound, and a few others. */
function fewTestCases({ testCases, testCase }: LiveAnswer): LiveAnswer['testCases'] {
  const fitting = testCases.filter((one) => groupOf(one) === 'fits');
  const offered = new Set(fitting.slice(0, MAX_FITTING_CASES));
  return testCases.filter((one) => one.key === testCase || groupOf(one) !== 'fits' || offered.has(one));
}

const roundedWorst = ({ ratio, at }: { ratio: number; at: number }): { ratio: number; at: number } => ({
  ratio: rounded(ratio),
  at,
});

function shortened(picture: NonNullable<LiveAnswer['picture']>): typeof picture {
  if (picture.kind === 'curve' && picture.runs.length > 1)
    return { ...picture, runs: picture.runs.slice(0, RUNS).map((run) => run.slice(0, POINTS)) };
  return picture;
}
