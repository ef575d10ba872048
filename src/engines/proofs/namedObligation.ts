/** Creates an obligation together with the formulas of its coordinates. */

import { Obligation, type Setting, type Stage } from './checker/obligation.ts';
import { EmptyRegion } from './checker/region.ts';
import { CoordinateNames } from './notation.ts';
import { type Observer, parametrize } from './parametrization.ts';

/** An obligation whose coordinates can be printed. */
export interface NamedObligation {
  readonly obligation: Obligation;
  readonly names: CoordinateNames;
}

/** Returns undefined if the region of the obligation is empty. */
export function namedObligation(setting: Setting, stage: Stage): NamedObligation | undefined {
  let names!: CoordinateNames;
  try {
    const observer: Observer = {
      region: (region) => void (names = new CoordinateNames(region, setting)),
      change: (change) => names.follow(change),
    };
    const obligation = new Obligation(setting, stage, (created) => parametrize(created, observer));
    return { obligation, names };
  } catch (error) {
    if (error instanceof EmptyRegion) return undefined;
    throw error;
  }
}
