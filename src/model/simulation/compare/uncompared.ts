/** Reports the iterations at which the user's code kept a claim from being compared. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { formatCount, formatNumber, plural } from '../../../common/layout.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import type { Theorem } from '../../definitions/theorem.ts';

/** The hint for each failure of a solver with x_1 = x_0. */
export const REPEATS_START =
  'the first iterate of your solver is x_0, so it may record x before its step. Record each iterate after its step';

/** Returns a line for each bound function and each solver that has left some out, and starts a new count. */
export const takeUncompared = ({ claims, method }: Theorem): string[] => [
  ...claims.flatMap(({ right }) => takeTooLate(right)),
  ...takeExcused(method?.external?.excused),
];

function takeTooLate(bound: Expr): string[] {
  if (bound.op !== 'code' || bound.code.uncompared.size === 0) return [];
  const count = describeIterations([...bound.code.uncompared]);
  bound.code.uncompared.clear();
  return [
    `${bound.code.name}(...) was not compared at ${count}: a function is called only up to k = 2^20, and up to the depth of the stack`,
  ];
}

function takeExcused(excused?: Map<number, number>): string[] {
  if (!excused?.size) return [];
  const count = describeIterations([...excused.keys()]);
  const largest = maxOf(excused.values());
  excused.clear();
  const size = largest > -Infinity ? `; the left side there is up to ${formatNumber(largest, 3)}` : '';
  return [`the solver has stopped at a small gradient in some runs, which excuses ${count}${size}`];
}

const describeIterations = (iterations: readonly number[]): string =>
  `${plural(iterations.length, 'iteration')} from k = ${formatCount(minOf(iterations))} on`;
