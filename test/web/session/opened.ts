/** Helpers for tests of the page's figures. */

import { expect } from 'vitest';
import { library } from '../../../src/api/handbook.ts';
import type { LiveAnswer, Request } from '../../../src/web/session/protocol.ts';
import { Session } from '../../../src/web/session/session.ts';

export const session = new Session(library);

export function answer(theorem: string, more: Partial<Request> = {}, from = session): LiveAnswer {
  const reply = from.answer({ number: 1, theorem, seed: 1, runs: 20, claim: 0, controlValues: {}, ...more });
  if (reply.kind === 'failure') throw new Error(`${theorem}: ${reply.message}`);
  return reply;
}

/** Asserts that the opening figure of a theorem satisfies its hypotheses. */
export function expectWithin({ theorem, controls, dropped, series, testCase, testCases }: LiveAnswer): void {
  expect(controls.length, theorem).toBeLessThanOrEqual(8);
  expect(new Set(controls.map(({ key }) => key)).size, theorem).toBe(controls.length);
  expect(
    testCases.map(({ key }) => key),
    theorem,
  ).toContain(testCase);
  expect(series.at.length, theorem).toBeGreaterThan(0);
  expect(dropped, theorem).toEqual([]);
}
