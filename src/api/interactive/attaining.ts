import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import type { Subject, Trial } from '../../simulation/experiment.js';
import { seriesOf } from '../seriesData.js';
import { type Curve, pictureOf } from './picture.js';

/** A function of one variable that is as bad as any after some steps, with the run on it. */
export interface AttainingCurve {
  readonly k: number;
  readonly picture: Curve;
}

/** Part of the bound that a run may miss: less than a picture shows. */
const MISSED = 1e-4;
/** Each leaves two thirds of the kinks to look among. */
const ROUNDS = 30;

/**
 * The Huber function, or the parabola, on which a sharp bound is attained after k steps; nothing where none is, or where the
 * theorem does not speak of them.
 */
export function attainingCurve(about: Subject, k: number): AttainingCurve | undefined {
  const { id, theorem, library } = about;
  const trialAt = (kink: number): Trial => ({
    instance: { objective: { scenario: 'convex/huber', instance: { L: 1, kink, start: 1 } } },
    parameters: { T: k },
  });
  const shareAt = (kink: number): number => {
    const { instance, parameters: params } = trialAt(kink);
    const { at, ratio } = seriesOf(id, theorem, library, { instance, params });
    return ratio[at.indexOf(k)];
  };
  try {
    let [low, high] = [1e-3, 1];
    for (let i = 0; i < ROUNDS; i++) {
      const third = (high - low) / 3;
      if (shareAt(low + third) < shareAt(high - third)) low += third;
      else high -= third;
    }
    // With its kink beyond the start it is a parabola.
    const kink = [low, 2].find((one) => Math.abs(shareAt(one) - 1) < MISSED);
    const picture = kink === undefined ? undefined : pictureOf(about, trialAt(kink), 1, false);
    return picture?.kind === 'curve' ? { k, picture } : undefined;
  } catch (error) {
    if (error instanceof BoundlabError || error instanceof UnsupportedError) return undefined;
    throw error;
  }
}
