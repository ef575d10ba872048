/**
 * Combines the samples of all test cases and iterations into one verdict on a claim about a mean or a probability.
 *
 * A cell is the sample for one test case and one iteration. Its evidence against the claim is an e-value
 * (`betting.ts`). It holds to the resolution rho if its confidence limit exceeds the bound by at most that fraction.
 */

import { DefinitionError } from '../../../common/errors.ts';
import { ALPHA_CHECK, RHO } from '../../../model/simulation/samplingSchedule.ts';
import type { Assessment, SampledClaim } from './assessment.ts';
import { averageLogE } from './betting.ts';

/**
 * The verdict, with the assessment of the decisive cell: the one with the most evidence against it, or the least
 * resolved one.
 */
export interface TestOutcome extends Omit<Assessment, 'runsNeeded'> {
  readonly verdict: 'holds' | 'violated' | 'inconclusive';
  /** Natural logarithm of the average e-value of all cells; `violated` from ln(1/alpha) on. */
  readonly logE: number;
  readonly cell: number;
  /** The sample size of that cell that would decide an inconclusive claim, if there is one. */
  readonly runsNeeded?: number;
}

export interface TestLevels {
  /** Resolution that `holds` needs, in units of the bound. */
  readonly rho?: number;
  /** The probability of reporting a true claim as violated, however often the test is applied. */
  readonly alpha?: number;
}

/** Returns the total evidence, and the cell with the most. A sampler may use only this to choose its next batch. */
export function monitor(cells: readonly SampledClaim[]): { logE: number; cell: number } {
  if (cells.length === 0) {
    throw new DefinitionError({ where: 'statistical test', problem: 'there is no comparison to test' });
  }
  const logs = cells.map((cell) => cell.logE());
  return { logE: averageLogE(logs), cell: indexOfLargest(logs) };
}

/**
 * The verdict is `violated` if the mean e-value of the cells reaches 1/alpha. For a true claim this has probability at
 * most alpha, at any stopping time and for any distribution.
 *
 * It is `holds` if every cell holds to the resolution rho. Cells whose measure stayed far below the bound in many runs
 * are excused, provided that another cell holds.
 */
export function testCells(
  cells: readonly SampledClaim[],
  { rho = RHO, alpha = ALPHA_CHECK }: TestLevels = {},
): TestOutcome {
  const { logE, cell: suspect } = monitor(cells);
  if (logE >= -Math.log(alpha)) {
    const { runsNeeded: _, ...assessment } = cells[suspect]!.assess(rho);
    return { verdict: 'violated', logE, cell: suspect, ...assessment, reason: cells[suspect]!.alternative };
  }
  const assessments = cells.map((cell) => cell.assess(rho));
  const isAnyDecided = assessments.some(({ reason }) => reason === undefined);
  const isOpen = ({ reason, isNegligible }: Assessment): boolean =>
    reason !== undefined && !(isNegligible && isAnyDecided);
  if (!assessments.some(isOpen)) {
    const cell = indexOfLargest(assessments.map(({ resolution }) => resolution));
    const { runsNeeded: _, ...assessment } = assessments[cell]!;
    return { verdict: 'holds', logE, cell, ...assessment };
  }
  const cell = indexOfLargest(assessments.map((assessment) => (isOpen(assessment) ? assessment.runsNeeded : 0)));
  const { runsNeeded, ...assessment } = assessments[cell]!;
  const estimate = Number.isFinite(runsNeeded) ? { runsNeeded } : {};
  return { verdict: 'inconclusive', logE, cell, ...assessment, ...estimate };
}

function indexOfLargest(values: readonly number[]): number {
  let best = 0;
  values.forEach((value, i) => {
    if (value > values[best]!) best = i;
  });
  return best;
}
