import { stream } from '../numerics/random.js';
import { type ComparedRow, comparedRows, type Directness } from '../simulation/comparedRows.js';
import type { Trial } from '../simulation/experiment.js';
import { admissible } from '../simulation/generateTestCase.js';
import { type Entry, TestRunner } from '../simulation/testRunner.js';
import type { Claim } from '../simulation/theorem.js';
import type { Refuting } from './claimResult.js';
import { decide } from './confirm.js';
import { attempt, neighbour } from './perturbTestCase.js';

/** Numbers of steps after which a violation is looked for: what shows soonest teaches most. */
const STEPS = [1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 50, 100];
/** measured/bound that a reader sees to be above 1 without counting digits, and the least that is worth fewer steps. */
export const VISIBLE = 1.05;
const CLEAR = 1.001;

/**
 * A violation near the given one after as few steps as can be found, by a short climb at each number of steps; where it shows first, the
 * climb goes on until the excess is visible.
 *
 * @param budget  trials in all
 */
export function soonest(
  runner: TestRunner,
  claim: Claim,
  refuting: Refuting,
  as: Directness,
  budget: number,
): Refuting {
  const { entry, at } = refuting.comparedRow;
  const { theorem, id } = runner.subject;
  const { T } = entry.trial.parameters;
  if (T === undefined || entry.origin === 'case' || claim.quantifier.kind === 'rate') return refuting;
  const last = Math.max(at.k ?? T, theorem.horizon[0]);
  const fewer = STEPS.filter((steps) => steps < last && steps >= theorem.horizon[0]);
  const random = stream(runner.seed, id, 'soonest');
  const highestOf = (trial: Trial): ComparedRow | undefined =>
    attempt(() => (admissible(runner.subject, trial) ? highest(runner, claim, { ...entry, trial }, as) : undefined));
  for (const steps of [...fewer, last]) {
    let trial: Trial = { ...entry.trial, parameters: { ...entry.trial.parameters, T: steps } };
    let best = highestOf(trial);
    let reach = 0.3;
    for (let n = 0; n < budget / (fewer.length + 1) || isClear(best); n++) {
      if (n >= budget || (best && best.comparison.ratio >= VISIBLE)) break;
      const near = attempt(() => neighbour(runner.subject, trial, random, reach));
      const next = near && { ...near, parameters: { ...near.parameters, T: steps } };
      const seen = next && highestOf(next);
      const isHigher = seen !== undefined && !(seen.comparison.ratio <= (best?.comparison.ratio ?? -1));
      reach = isHigher ? Math.min(0.5, 1.5 * reach) : Math.max(1e-3, 0.93 * reach);
      if (isHigher) [trial, best] = [next!, seen];
    }
    const decided = isClear(best) ? attempt(() => decide(runner, claim, [best!], as)) : undefined;
    if (decided?.outcome === 'violated') return decided.refuting;
  }
  return refuting;
}

const isClear = (seen: ComparedRow | undefined): boolean =>
  seen?.comparison.outcome === 'violated' && seen.comparison.ratio > CLEAR;

function highest(
  { subject, seed, effort }: TestRunner,
  claim: Claim,
  entry: Entry,
  as: Directness,
): ComparedRow | undefined {
  const seen = comparedRows(new TestRunner(subject, seed, effort), claim, entry, { run: 0, as });
  return seen
    .filter(({ at, comparison }) => at.k !== 0 && comparison.outcome !== 'skipped')
    .sort((a, b) => b.comparison.ratio - a.comparison.ratio || 0)[0];
}
