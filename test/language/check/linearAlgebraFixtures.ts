/** Definitions that linearAlgebra.test.ts and linearAlgebra.slow.ts share. */

import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { check as judge } from '../../support/checkByTests.ts';
import { library } from '../../support/library.ts';

export const parameters = {
  n: '1..3',
  d: '1..3',
  k: '0..2000',
  A: '[-9, 9]^(n x n)',
  X: '[-9, 9]^(n x d)',
  y: '[-9, 9]^n',
  w: '[-9, 9]^d',
} as const;
export const A = [
  [2, 1],
  [1, 2],
];
export const X = [
  [1, 0, 2],
  [0, 3, 0],
];
export const own = { A, X, y: [1, -2], w: [1, 1, 0], k: 3 };

export const check = (said: Theorem) => judge('test/matrices', said, library);

/** The value of a formula on these data. */
export function value(formula: string, where: Record<string, string> = {}, changed: object = {}): number {
  const said = theorem({ parameters, where, claim: `${formula} <= 1` });
  return simulateTestCase(said, { instance: { own: { ...own, ...changed } } }).rows[0].claims[0]!.left as number;
}
