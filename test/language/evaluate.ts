/** Evaluates formulas in small theorems whose values are easy to compute by hand. */

import { on, theorem } from 'boundlab';
import { quadratic } from 'boundlab/scenarios';
import { expect } from 'vitest';
import { simulateTestCase } from '../../src/api/experiments/simulateTestCase.ts';
import { BoundlabError } from '../../src/common/errors.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** A claim about n = 2, c = 3, u = (1, -2), v = (3, 4) and the matrix A with the rows (1, 2) and (3, 4). */
export const aboutData = (claim: string, where?: Fields): Theorem =>
  theorem({
    parameters: { n: '2..2', c: '[0, 9]', u: '[-9, 9]^n', v: '[-9, 9]^n', A: '[-9, 9]^(n x n)' },
    where,
    claim,
    // biome-ignore format: a matrix on one line
    examples: on({ c: 3, u: [1, -2], v: [3, 4], A: [[1, 2], [3, 4]] }),
  } as never);

export const valueOnData = (formula: string, where?: Fields): number =>
  simulateTestCase(aboutData('-|u| <= value', { ...where, value: formula }), { tight: true }).rows[0].claims[0]!.right;

/**
 * By default, the method halves x on f(x) = |x|^2/2 from (4.8, 6.4), so the norms of the iterates are 8, 4, 2 and 1.
 */
export const aboutRun = (fields: Fields): Theorem =>
  theorem({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: 'x_{k+1} = x_k - ∇f(x_k)/2',
    claim: 'gap <= Delta',
    examples: on(quadratic({ spectrum: [1, 1], start: [4.8, 6.4] }), { T: 3 }),
    ...fields,
  } as never);

/** Returns the value of a formula after the last of three iterations. */
export const valueOnRun = (formula: string, fields?: Fields): number =>
  simulateTestCase(aboutRun({ claim: `${formula} <= 1`, ...fields }), { tight: true }).rows.at(-1)!.claims[0]!.left;

/** Returns the lines after "Read as". */
export const readingOf = (fields: Fields): readonly string[] => aboutRun({ examples: undefined, ...fields }).reading();

/** Requires an error for invalid input, as opposed to a crash, that contains a text. */
export function expectRejection(attempt: () => unknown, message: string): void {
  let outcome: unknown;
  try {
    outcome = attempt();
  } catch (error) {
    if (!(error instanceof BoundlabError)) throw error;
    expect(error.message).toContain(message);
    return;
  }
  expect.fail(`accepted: ${JSON.stringify(outcome)}`);
}
