import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import type { Subject, Trial } from '../../simulation/experiment.js';
import { seriesOf } from '../seriesData.js';
import { type Slider, valueAt } from './control.js';
import { turned } from './controls.js';

/** Both sides of a claim where a slider stands at different places, all else as it is: in each the row closest to the bound. */
export interface Sweep {
  readonly key: string;
  readonly at: readonly number[];
  readonly measured: readonly number[];
  readonly bound: readonly number[];
  readonly broken: readonly boolean[];
  /** Whether it is broken only where the theorem does not speak. */
  readonly isBeside: boolean;
}

interface Options {
  readonly claim: number;
  readonly seed: number;
  readonly runs: number;
}

const POINTS = 21;

/** Points that can't be run are left out. */
export function sweepOf(about: Subject, trial: Trial, control: Slider, options: Options): Sweep {
  const places = Array.from({ length: POINTS }, (_, i) => valueAt(control, i / (POINTS - 1)));
  const seen = [...new Set(places)].flatMap((value) => {
    const point = rowAt(about, turned(about, trial, { [control.key]: value }), options);
    return point ? [{ value, ...point }] : [];
  });
  return {
    key: control.key,
    at: seen.map(({ value }) => value),
    measured: seen.map(({ measured }) => measured),
    bound: seen.map(({ bound }) => bound),
    broken: seen.map(({ broken }) => broken),
    isBeside: seen.every(({ broken, isOutside }) => !broken || isOutside),
  };
}

interface Row {
  readonly measured: number;
  readonly bound: number;
  readonly broken: boolean;
  readonly isOutside: boolean;
}

function rowAt({ id, theorem, library }: Subject, { instance, parameters }: Trial, options: Options): Row | undefined {
  try {
    const given = { instance, params: parameters, outside: true, faint: 0, ...options };
    const { ratio, measured, bound, broken, outside } = seriesOf(id, theorem, library, given);
    if (ratio.length === 0) return undefined;
    const worst = ratio.reduce((best, value, i) => (value > ratio[best] ? i : best), 0);
    return {
      measured: measured.values[worst],
      bound: bound[worst],
      broken: broken.includes(true),
      isOutside: outside !== undefined,
    };
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
