import type { Series } from '../seriesData.js';
import type { Control, ControlValues } from './control.js';
import type { Computed } from './controls.js';
import type { Picture } from './picture.js';
import type { Sweep } from './sweep.js';
import type { PlaceOption } from './testCases.js';

/** What the page asks of the engine: a theorem at a place, with what was turned there. */
export interface Request {
  /** Counts up; the reply bears it. */
  readonly number: number;
  readonly theorem: string;
  /** Key of a place; the theorem's first where missing. */
  readonly place?: string;
  /** Of the random numbers, and of the instance where the place draws one. */
  readonly seed: number;
  /** Runs of a random experiment. */
  readonly runs: number;
  /** Index of the claim that is shown. */
  readonly claim: number;
  readonly turns: ControlValues;
  /** Leaves out the places that lack an assumption, which take a run each to find. */
  readonly isBrief?: boolean;
  /** Key of a slider: both sides of the claim all along it are asked for too. */
  readonly sweep?: string;
}

/** What the engine answers. */
export interface LiveAnswer {
  readonly kind: 'answer';
  readonly number: number;
  readonly theorem: string;
  readonly place: string;
  readonly places: readonly PlaceOption[];
  readonly claim: number;
  readonly controls: readonly Control[];
  readonly computed: readonly Computed[];
  /** With the two lines between which 80 % of random runs stay, in the place of the runs. */
  readonly series: Series;
  /** What its rows are counted by, in words and with the letter. */
  readonly axis: string;
  /** What the theorem is about at this point; missing where there is nothing to draw. */
  readonly picture?: Picture;
  readonly sweep?: Sweep;
  /** Everything that is dropped here of what the theorem assumes; empty where it speaks. */
  readonly dropped: readonly string[];
  readonly reading: SeriesReading;
  /** Whether the place draws its instance. */
  readonly drawn: boolean;
  /** Whether the runs differ from each other. */
  readonly random: boolean;
  readonly seconds: number;
}

/** A point that can't be run: data that fit no instance, a constant that is missing. */
export interface Failure {
  readonly kind: 'failure';
  readonly number: number;
  readonly message: string;
  readonly seconds: number;
}

export type Reply = LiveAnswer | Failure;

/** Said once, when the engine has started. */
export interface Ready {
  readonly kind: 'ready';
}

/** What a series shows, in short. */
export interface SeriesReading {
  /** The largest measured/bound, and the row it was seen in; none where the claim speaks of no row. */
  readonly worst?: { readonly ratio: number; readonly at: number };
  /** The first row in which the bound is broken. */
  readonly broken?: number;
  /** Whether the bound is negative there. */
  readonly unmeetable?: boolean;
}
