/** Chooses the hyperparameters that an optimizer under test is given. */

import { LONG_RUN, PLAIN_RUNS } from './probes.js';
import { namedOptimizer } from './referenceUpdateRules.js';

type Settings = Readonly<Record<string, number>>;

const DEFAULTS: Settings = {
  lr: 0.01,
  beta: 0.9,
  beta1: 0.9,
  beta2: 0.999,
  beta3: 0.9999,
  eps: 1e-8,
  decay: 0.01,
  alpha: 5,
  power: 0.75,
  first: 1e-6,
  trust: 0.001,
  T: PLAIN_RUNS[LONG_RUN].gradients.length,
};

/** Returns a value for every name: the given one, or the default of the expected optimizer, or a general default. */
export const availableSettings = (given: Settings, expected?: string): Settings => ({
  ...DEFAULTS,
  ...(expected === undefined ? {} : namedOptimizer(expected).settings),
  ...given,
});

/** Selects the hyperparameters that a Python expression uses, such as lr in "torch.optim.Adam(params, lr=lr)". */
export const settingsIn = (expression: string, available: Settings): Settings =>
  Object.fromEntries(Object.entries(available).filter(([name]) => usesName(expression, name)));

/** Returns whether a name is used as a value. The first lr of lr=lr is not. */
export const usesName = (expression: string, name: string): boolean =>
  new RegExp(`(?<![\\w.])${name}(?!\\w|\\s*=[^=])`).test(expression);
