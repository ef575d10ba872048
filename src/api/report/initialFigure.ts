import { mainSlider } from '../interactive/control.js';
import type { LiveAnswer } from '../interactive/protocol.js';
import type { Session } from '../interactive/session.js';
import { groupOf } from '../interactive/testCaseGroup.js';
import { thinned } from './downsample.js';
import { rounded, roundedPicture } from './rounded.js';

/** Rows, single runs and points of each that a figure begins with; the engine gives more once it runs in the page. */
const ROWS = 60;
const FAINT = 6;
const POINTS = 41;

/** What the figure of a theorem shows before the engine runs in the page; or why there is none. */
export function openingOf(
  id: string,
  claim: number,
  session: Session,
  seed: number,
): LiveAnswer | { readonly none: string } {
  const request = { number: 0, theorem: id, seed, runs: 50, claim, turns: {}, isBrief: true };
  const first = session.answer(request);
  // A single comparison is shown among those along a slider.
  const along = first.kind === 'answer' && first.series.at.length === 1 ? mainSlider(first.controls) : undefined;
  const reply = along ? session.answer({ ...request, sweep: along.key }) : first;
  if (reply.kind === 'failure') return { none: reply.message };
  const { series, picture, sweep } = reply;
  const few = { ...series, runs: series.runs.slice(0, FAINT) };
  return {
    ...reply,
    seconds: 0,
    places: fewPlaces(reply),
    // The figure needs both sides, and the reading has their largest ratio.
    series: { ...thinned(few, ROWS), ratio: [] },
    sweep: sweep && { ...sweep, measured: sweep.measured.map(rounded), bound: sweep.bound.map(rounded) },
    computed: reply.computed.map((one) => ({ ...one, value: rounded(one.value) })),
    reading: { ...reply.reading, worst: reply.reading.worst && mappedWorst(reply.reading.worst) },
    picture: picture && roundedPicture(shortened(picture)),
  };
}

/** Most places that only satisfy what is assumed. */
const FITTING = 3;

/** All that attain the bound or break it, and a few others. */
function fewPlaces({ places, place }: LiveAnswer): LiveAnswer['places'] {
  const fitting = places.filter((one) => groupOf(one) === 'fits');
  const kept = new Set(fitting.slice(0, FITTING));
  return places.filter((one) => one.key === place || groupOf(one) !== 'fits' || kept.has(one));
}

const mappedWorst = ({ ratio, at }: { ratio: number; at: number }): { ratio: number; at: number } => ({
  ratio: rounded(ratio),
  at,
});

function shortened(picture: NonNullable<LiveAnswer['picture']>): typeof picture {
  if (picture.kind === 'curve' && picture.runs.length > 1)
    return { ...picture, runs: picture.runs.slice(0, FAINT).map((run) => run.slice(0, POINTS)) };
  return picture;
}
