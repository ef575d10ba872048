/** The use case `prove --best-rate`: the best linear convergence rate that a quadratic Lyapunov function gives. */

import { type Control, reporter } from '../common/control.ts';
import { type BestRate, searchBestRate } from '../engines/proofs/search/rate.ts';
import { evaluateGiven } from '../model/simulation/cases/givenValues.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.ts';
import { apartFromSet } from './optionFields.ts';

/** The options of {@link bestRate}. */
export interface BestRateOptions extends UserDefinitions {
  /** Values of the constants and of the method's parameters. Default: L = 1, mu = 0.1. */
  readonly set?: Readonly<Record<string, number | string>>;
}

/** The result of {@link bestRate}: the contraction factor for one iteration, at the given parameter values. */
export interface BestRateResult extends BestRate {
  readonly schema: 'boundlab/rate@3';
  readonly id: string;
  readonly symbols: Readonly<Record<string, number>>;
  readonly seconds: number;
}

/**
 * Computes the smallest factor by which a quadratic Lyapunov function of a method contracts in every iteration.
 *
 * The result is numerical, at most about 1e-7 too large, and is not a proof. The theorem's claim is not used.
 *
 * @param theorem - The id of a handbook theorem, or a theorem.
 * @param options - The values of the constants and parameters.
 * @param control - Can cancel before the search starts.
 * @throws {@link UnsupportedError} if the method or the class is not supported, or no such function contracts.
 * @throws {@link InstanceError} if a parameter of the method has no value.
 * @example
 * bestRate('gd/strongly-convex-distance', { set: { L: 4, mu: 1, eta: 0.25 } }).rate; // 0.5625
 * @see Taylor, Van Scoy and Lessard (2018).
 */
export function bestRate<Id extends string>(
  theorem: TheoremInput<Id>,
  options: BestRateOptions = {},
  control?: Control,
): BestRateResult {
  const loaded = resolveTheorem(theorem, apartFromSet(options), ['set']);
  const symbols = evaluateGiven(loaded.theorem, { L: 1, mu: 0.1, ...options.set }, () => ({}));
  reporter(control)('Searching for the best rate by bisection');
  const started = Date.now();
  const found = searchBestRate(loaded.theorem, symbols, () => control?.signal?.throwIfAborted());
  return { schema: 'boundlab/rate@3', id: loaded.id, symbols, ...found, seconds: (Date.now() - started) / 1000 };
}
