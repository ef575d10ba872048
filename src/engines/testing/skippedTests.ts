/** Lists the tests of an update rule that a system of indexed equations does not get. */

import type { TheoremStatement } from '../../model/definitions/theorem.js';
import { MAX_OUTCOMES } from '../../model/simulation/dense/conditionalMean.js';

/** The worst case and the proof are not listed, since their stages give their own reasons. */
export function listSkippedTests({ system }: TheoremStatement): string[] {
  if (!system) return [];
  const tests = [`units: the method has ${system.feature}`];
  if (!system.hasObjective) tests.push('search at large sizes: the method has no objective');
  if (!system.hasIterate) tests.push('test for vacuity: no variable is a point of the problem in each iteration');
  if (system.hasConditionalMeans)
    tests.push(
      `continuous noise, and conditional expectations with more than ${MAX_OUTCOMES} outcomes or a high cost: they are enumerated`,
    );
  return tests;
}
