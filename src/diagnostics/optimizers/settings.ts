import { LONG_RUN, PLAIN_RUNS } from './probes.js';
import { namedOptimizer } from './referenceUpdateRules.js';

/** What settings are where nobody says otherwise, by the names that an expression may use. */
const COMMON: Readonly<Record<string, number>> = {
  ...{ lr: 0.01, beta: 0.9, beta1: 0.9, beta2: 0.999, beta3: 0.9999, eps: 1e-8, decay: 0.01 },
  ...{ alpha: 5, power: 0.75, first: 1e-6, trust: 0.001 },
  T: PLAIN_RUNS[LONG_RUN].gradients.length,
};

/**
 * The settings that an expression speaks of: lr of "torch.optim.Adam(params, lr=lr)". Those that it doesn't are the library's
 * own, and are found out.
 *
 * @param set  those that are given
 * @param as   the optimizer whose usual settings the others get
 */
export function settingsFor(
  expression: string,
  set: Readonly<Record<string, number>>,
  as?: string,
): Readonly<Record<string, number>> {
  const usual = { ...COMMON, ...(as === undefined ? {} : namedOptimizer(as).settings), ...set };
  return Object.fromEntries(Object.entries(usual).filter(([name]) => speaksOf(expression, name)));
}

/** Whether a name is used as a value: the first lr of lr=lr is not. */
export const speaksOf = (expression: string, name: string): boolean =>
  new RegExp(`(?<![\\w.])${name}(?!\\w|\\s*=[^=])`).test(expression);
