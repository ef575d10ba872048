/** Reads the length of a run from the options `steps`, `gradients`, `passes` and `rounds`. */

import { DefinitionError } from '../../../common/errors.ts';
import type { CostUnit } from '../experiment/cost.ts';
import type { Budget } from './budget.ts';

/** The length of each run, in one of four units. Default: 1000 steps. */
export interface RunLength {
  /** The number of iterations T. */
  readonly steps?: number;
  /** The number of gradients of single examples. A full gradient of n examples counts n. */
  readonly gradients?: number;
  /** The number of passes over the data, each of which is n gradients. */
  readonly passes?: number;
  /** The number of rounds of communication. */
  readonly rounds?: number;
}

/** The unit of each option that sets the length. */
export const UNITS: Readonly<Record<keyof RunLength, CostUnit>> = {
  steps: 'iterations',
  gradients: 'gradients',
  passes: 'passes',
  rounds: 'rounds',
};

export const LENGTH_OPTIONS = Object.keys(UNITS) as (keyof RunLength)[];

export const AXIS_LABELS: Readonly<Record<CostUnit, string>> = {
  iterations: 'k (iteration)',
  gradients: 'gradient evaluations',
  passes: 'passes over the data',
  rounds: 'rounds of communication',
};

const DEFAULT_STEPS = 1000;

/** @throws {@link DefinitionError} if the length is given in two units, or is 0. */
export function budgetOf(length: RunLength): Budget {
  const [name = 'steps', other] = LENGTH_OPTIONS.filter((option) => length[option] !== undefined);
  if (other)
    throw new DefinitionError({
      where: `${name} and ${other}`,
      problem: 'a run has one length',
      advice: `Give one of them. To plot against another cost, add axis: '${UNITS[other]}'.`,
    });
  const amount = length[name] ?? DEFAULT_STEPS;
  if (amount === 0) throw new DefinitionError({ where: name, expected: 'an integer >= 1', received: '0' });
  return { unit: UNITS[name], amount };
}
