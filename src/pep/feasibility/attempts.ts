import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import { stream } from '../../numerics/random.js';
import { placeName, type Subject } from '../../simulation/experiment.js';
import { drawTrial, settings } from '../../simulation/generateTestCase.js';
import { embed } from './embed.js';
import type { EmbeddingFault } from './unknowns.js';

/** A run that was put into the program of its theorem. */
export interface Attempt {
  readonly place: string;
  readonly fault?: EmbeddingFault;
}

/** Orders of magnitude, in powers of two, over which units are drawn. */
const VALUES = 40;
const LENGTHS = 10;

/**
 * Random runs of a claim that are put into its program, each in units of its own: one on each setting that a theorem is tried in,
 * then again. Where there is no program for an instance, the next one is taken.
 */
export function* attempts(about: Subject, claim: number, horizon: number, seed = 1): Generator<Attempt> {
  const places = possible(() => settings(about)) ?? [];
  for (let draw = 1; places.length > 0; draw++) {
    let any = false;
    for (const setting of places) {
      const random = stream(seed, 'units', about.id, setting.name, draw);
      const power = (most: number): number => 2 ** (random.index(2 * most + 1) - most);
      const units = { value: power(VALUES), length: power(LENGTHS) };
      const found = possible(() => {
        const trial = drawTrial(about, setting, seed, draw, [horizon, horizon]);
        return { place: placeName(trial.instance), fault: embed(about, trial, claim, draw, units).fault };
      });
      any ||= found !== undefined;
      if (found) yield found;
    }
    if (!any) return;
  }
}

/** What a theorem or a draw does not have is no fault of the program. */
function possible<T>(make: () => T): T | undefined {
  try {
    return make();
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
