/** Summarizes the runs of a test case in each row, by the statistic that the claim's quantifier asks for. */

import { UnsupportedError } from '../../common/errors.ts';
import {
  exceedsBound,
  failingSides,
  MEAN,
  meanInterval,
  summarize,
} from '../../engines/reproduce/experiment/statistics.ts';
import { CLEAR_FACTOR } from '../../engines/reproduce/rate/excess.ts';
import type { Row } from '../../engines/reproduce/record/recordCurve.ts';
import { compile } from '../../language/ir/formula.ts';
import { averagedIn, type Claim } from '../../model/definitions/claim.ts';
import { comparisonRecords, rowIndices } from '../../model/simulation/compare/comparisonRecords.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import { byPosition, type Recording } from './recordTestCase.ts';

/** Both sides of a claim in one row, that is, in one recorded iteration of a run. */
export interface RunSides {
  readonly left: number;
  readonly right: number;
  readonly ratio: number;
}

/** One entry for each row of a run. It is undefined where the claim does not apply. */
export type ByRow<T> = readonly (T | undefined)[];

/** A claim in one row, summarized over all runs. */
export interface RowSummary extends RunSides {
  readonly at: Readonly<Record<string, number>>;
  readonly violated: boolean;
  readonly band?: readonly [lower: number, upper: number];
  /** For a claim with a probability: the fraction of the runs that violate it, against the allowed fraction. */
  readonly failures?: RunSides;
}

export interface ClaimSummary {
  /** For a claim that may fail with probability delta, this is the 1 - delta quantile of the runs. */
  readonly statistic: 'single-run' | 'worst-run' | 'mean' | 'expectation' | 'quantile';
  /** The same in words, such as 'mean of 200 runs'. */
  readonly estimator: string;
  readonly rows: ByRow<RowSummary>;
}

/** Summarizes a claim in each row by the worst run, the exact or sampled mean, or a quantile. */
export function summarizeRows(recording: Recording, claim: Claim): ClaimSummary {
  const { runs } = recording;
  const { kind } = claim.quantifier;
  const inEachRow = (summaryOf: (samples: readonly Row[]) => RowSummary): ByRow<RowSummary> =>
    byPosition(recording, claim).map((all) => {
      const samples = all.filter(({ applies }) => applies);
      return samples.length > 0 ? summaryOf(samples) : undefined;
    });
  if (kind === 'in-expectation')
    return (
      exactExpectation(recording, claim) ?? {
        statistic: 'mean',
        estimator: `mean of ${runs} runs`,
        rows: inEachRow((samples) => meanOf(claim, samples)),
      }
    );
  if (kind === 'with-probability' || kind === 'almost-surely') {
    const rows = inEachRow((samples) => quantileOf(samples, failureProbability(claim, samples[0]), runs));
    return { statistic: 'quantile', estimator: `1 − δ quantile of ${runs} runs`, rows };
  }
  const rows = inEachRow((samples) => ranked(samples, 0));
  if (runs === 1) return { statistic: 'single-run', estimator: 'one run', rows };
  return { statistic: 'worst-run', estimator: `the worst of ${runs} runs`, rows };
}

export const sidesOf = ({ value, bound, ratio }: Row): RunSides => ({ left: value, right: bound, ratio });

/** Selects the run with the largest ratio, after leaving out `skipped` worse ones. */
function ranked(samples: readonly Row[], skipped: number): RowSummary {
  const row = samples.toSorted((a, b) => a.ratio - b.ratio)[samples.length - 1 - skipped];
  return { at: rowIndices(row.measurements, floatField), ...sidesOf(row), violated: row.exceeds };
}

/** Returns the comparisons that `check` makes without sampling, or undefined if it cannot. */
function exactExpectation(
  { runner, testCase, scenario, brokenHypothesis }: Recording,
  claim: Claim,
): ClaimSummary | undefined {
  const exact = runner.exact(testCase, averagedIn(claim));
  if (exact instanceof UnsupportedError) return undefined;
  const options = { run: 0, mode: 'expectation', ignoresHypotheses: brokenHypothesis !== undefined } as const;
  const rows: RowSummary[] = [];
  for (const { index, at, comparison } of comparisonRecords(
    runner,
    claim,
    { testCase, scenario, origin: 'case' },
    options,
  )) {
    const { left, right, ratio, outcome } = comparison;
    rows[index] = { at, left, right, ratio, violated: outcome === 'violated' };
  }
  return { statistic: 'expectation', estimator: `exact expectation by ${exact.technique}`, rows };
}

function meanOf(claim: Claim, samples: readonly Row[]): RowSummary {
  const { measured: left, bound: right } = summarize(samples);
  const ratio = claim.is === '>=' ? right / left : left / right;
  const interval = meanInterval(samples);
  // Runs with a heavy tail have a large standard error, which must not excuse a large excess.
  const isClear = claim.is !== '=' && left > 0 && right > 0 && ratio > CLEAR_FACTOR;
  const violated = isClear || failingSides(claim, samples).some((side) => exceedsBound(side, MEAN));
  const band = interval && ([interval.low, interval.high] as const);
  return { at: rowIndices(samples[0].measurements, floatField), left, right, ratio, band, violated };
}

const failureProbability = ({ quantifier }: Claim, { scope }: Row): number =>
  'delta' in quantifier ? floatField.toNumber(compile(quantifier.delta, floatField)(scope)) : 0;

/** Returns the 1 - `allowed` quantile of the runs. */
function quantileOf(samples: readonly Row[], allowed: number, runs: number): RowSummary {
  const fraction = samples.filter(({ exceeds }) => exceeds).length / runs;
  const failures = { left: fraction, right: allowed, ratio: fraction / allowed };
  const violated = fraction > allowed && exceedsBound(samples, { kind: 'quantile', failureProbability: allowed });
  return { ...ranked(samples, Math.min(samples.length - 1, Math.floor(allowed * runs))), failures, violated };
}
