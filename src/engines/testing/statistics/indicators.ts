/** The sequential test of a claim about a probability, by betting against it (see `betting.ts`). */

import { ALPHA_LIMIT, MIN_RUNS, RARE_EVENT } from '../../../model/simulation/samplingSchedule.ts';
import { FLOAT_SLACK } from '../../../model/simulation/tolerances.ts';
import { type Assessment, runsToSettle, type SampledClaim, tooFew, tooWide } from './assessment.ts';
import { averageLogE, LAMBDA } from './betting.ts';
import { clopperPearsonUpper } from './limits.ts';

/** The bet sizes of `BettingTest`, extended for rare events down to between delta/64 and delta/32. */
function bets(delta: number): number[] {
  const lambdas = [...LAMBDA];
  while (lambdas.at(-1)! > delta / 32) lambdas.push(lambdas.at(-1)! / 2);
  return lambdas;
}

/**
 * The counts of runs and of occurrences of an event, for the claim P(event) <= delta.
 *
 * This is the claim E[Y] <= 1 for Y = indicator / delta, for which the two counts are sufficient statistics.
 */
export class Tally implements SampledClaim {
  readonly alternative = 'the probability is above delta';

  /** The claimed probability, raised to the rounding error of float64: a tail bound may underflow or cancel to 0. */
  readonly delta: number;
  private readonly claimed: number;
  private runs;
  private hits;

  constructor(claimed: number, runs = 0, hits = 0) {
    this.claimed = claimed;
    this.runs = runs;
    this.hits = hits;
    this.delta = Math.max(claimed, Number.EPSILON);
  }

  add(hit: boolean): void {
    this.runs++;
    if (hit) this.hits++;
  }

  /** Average over lambda of hits ln(1 + lambda (1/delta - 1)) + (runs - hits) ln(1 - lambda). */
  logE(): number {
    const misses = this.runs - this.hits;
    return averageLogE(
      bets(this.delta).map((l) => this.hits * Math.log1p(l * (1 / this.delta - 1)) + misses * Math.log1p(-l)),
    );
  }

  /** Uses Clopper-Pearson limits. An indicator is bounded, so a sample without any occurrence is informative. */
  assess(rho: number): Assessment {
    const { runs, hits, delta } = this;
    const mean = hits / runs / delta;
    const upper = clopperPearsonUpper(hits, runs, ALPHA_LIMIT) / delta;
    const lower = (1 - clopperPearsonUpper(runs - hits, runs, ALPHA_LIMIT)) / delta;
    const resolution = upper - 1;
    const side = { excess: mean - 1, width: upper - mean, testable: true };
    const sd = Math.sqrt(mean * (1 / delta - mean));
    const isNegative = this.claimed < -FLOAT_SLACK;
    const isNegligible = !isNegative && delta < RARE_EVENT.probability && hits === 0 && runs >= RARE_EVENT.runs;
    return {
      runs,
      mean,
      lower,
      upper,
      resolution,
      flags: [],
      reason: obstacle(),
      isNegligible,
      isAdverse: isNegative || lower > 1,
      runsNeeded: Math.ceil(Math.max(MIN_RUNS, runsToSettle(side, { runs, sd, allowed: rho, tolerance: 0 }))),
    };

    function obstacle(): string | undefined {
      if (runs < MIN_RUNS) return tooFew(runs);
      if (isNegative) return 'the bound on the probability is negative';
      if (isNegligible)
        return `the event did not occur in ${runs} runs, but its bound is too small to confirm by sampling`;
      return resolution <= rho ? undefined : tooWide(resolution, rho);
    }
  }
}
