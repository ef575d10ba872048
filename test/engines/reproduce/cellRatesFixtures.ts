/** Definitions that cellRates.slow.ts and cellRates.release.ts share. */
import type { Experiment } from '../../../src/engines/reproduce/experiment/experiment.ts';
import { listLeadingRates } from '../../support/leadingRates.ts';
import { library } from '../../support/library.ts';
import { selectedRows } from '../../support/selection.ts';
import { withChangedStep } from './runClass.ts';

/** The properties that would put the problem of a column in a smaller class. */
export const SMALLER_CLASSES: Readonly<Record<string, readonly string[]>> = {
  'strongly-convex': [],
  convex: ['strongly-convex'],
  pl: ['convex'],
  'non-convex': ['convex', 'pl'],
};
export const onConvergence = listLeadingRates(selectedRows).filter(({ setting }) => setting in SMALLER_CLASSES);
export const cells = onConvergence.filter(({ theorem }) => library.theorems[theorem].method);

export const stoppedAt = (last: number, experiment: Experiment) =>
  withChangedStep(experiment, (step) => (x, k) => (k < last ? step(x, k) : undefined));
