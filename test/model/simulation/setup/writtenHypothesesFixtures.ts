/** Definitions that writtenHypotheses.slow.ts and writtenHypotheses.release.ts share. */

import { expect } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';

export function verdictOf(spec: TheoremJson, isQuick = true) {
  const theorem = theoremFromJson(spec);
  expect(roundTripChanges(theorem)).toEqual([]);
  return check(theorem, { quick: isQuick });
}
