/** Skips a proposed test case that cannot be built or run. */

import {
  DefinitionError,
  FormulaError,
  InstanceError,
  MissingSamplingBound,
  RecursionDepthError,
  ScenarioError,
  UnsupportedError,
} from '../../../common/errors.ts';
import { AttemptsExhausted } from '../../../model/simulation/cases/generateTestCase.ts';
import { overflowCount } from '../../../numerics/overflow.ts';

const SKIPPED_ERRORS = [
  UnsupportedError,
  InstanceError,
  AttemptsExhausted,
  ScenarioError,
  RecursionDepthError,
  MissingSamplingBound,
];

const isOfFormula = (error: unknown): error is Error =>
  error instanceof DefinitionError || error instanceof FormulaError;

/**
 * Returns undefined if a test case turns out to be unsupported or invalid, or if a formula fails after an overflow, so
 * that a search can skip it. Other errors propagate.
 *
 * @param otherwise - Computes another result for such a test case.
 */
export function attempt<T>(make: () => T | undefined, otherwise?: (error: Error) => T): T | undefined {
  const overflows = overflowCount();
  try {
    return make();
  } catch (error) {
    const isOverflow = isOfFormula(error) && overflowCount() > overflows;
    if (isOverflow || SKIPPED_ERRORS.some((kind) => error instanceof kind)) return otherwise?.(error as Error);
    throw error;
  }
}

/**
 * The same far from the test ranges, where a bound, a function or a subscript that overflows is no error in the
 * theorem.
 */
export function attemptFarOut<T>(make: () => T | undefined, otherwise?: (error: Error) => T): T | undefined {
  try {
    return attempt(make, otherwise);
  } catch (error) {
    if (isOfFormula(error)) return otherwise?.(error);
    throw error;
  }
}
