import { hash } from '../numerics/random.js';
import { AXES } from '../problems/assumption.js';
import { type ComparedRow, comparedRows, type Directness } from '../simulation/comparedRows.js';
import { type Composed, placeName, type Subject, type Trial } from '../simulation/experiment.js';
import { admissible } from '../simulation/generateTestCase.js';
import { scenarioNamed } from '../simulation/registry.js';
import { type Entry, TestRunner } from '../simulation/testRunner.js';
import type { Claim } from '../simulation/theorem.js';
import { auditTrial } from '../simulation/validateScenario.js';
import type { Refuting } from './claimResult.js';
import { decide } from './confirm.js';
import { samplesOf } from './costModel.js';
import { soonest, VISIBLE } from './earliestViolation.js';
import { attempt } from './perturbTestCase.js';
import { glimpse, testBySampling } from './sampled.js';

/** Steps of a run that costs twice as much as setting it up. */
const ORDINARY = 40;
/** Runs of each look at a sampled place, standard errors by which it must exceed the bound there, and the work of all looks. */
const SAMPLED = { runs: 256, errors: 4, work: 2000 } as const;

/**
 * Makes a violation one that teaches: fewest steps first, then a visible excess, then fewer coordinates, rounder numbers and no loosened
 * constants, as long as the claim stays violated, with many digits where there are some.
 *
 * @param trials  how many are made with many digits; long runs get fewer
 */
export function shrink(runner: TestRunner, claim: Claim, refuting: Refuting, trials: number): Refuting {
  const { as } = refuting;
  if (as === 'sampled') return shrinkSampled(runner, claim, refuting);
  const budget = Math.ceil(trials / (1 + (refuting.comparedRow.at.k ?? 0) / ORDINARY));
  const sooner = soonest(runner, claim, refuting, as, budget / 2);
  const least = Math.min(VISIBLE, 1 + (sooner.comparedRow.comparison.ratio - 1) / 2);
  return simplified(runner.subject, sooner, budget, (trial, { comparedRow }) => {
    const smaller = stillViolated(runner, claim, trial, comparedRow, as);
    return smaller && !(smaller.comparedRow.comparison.ratio < least) ? smaller : undefined;
  });
}

/** The same for a violation that only samples show: a simpler place is kept where a few runs are clear, and judged again in the end. */
function shrinkSampled({ subject, seed, effort }: TestRunner, claim: Claim, refuting: Refuting): Refuting {
  const { entry } = refuting.comparedRow;
  const looks = Math.ceil(SAMPLED.work / samplesOf(subject, entry.trial, SAMPLED.runs));
  const small = simplified(subject, refuting, looks, (trial, current) => {
    if (!admissible(subject, trial)) return undefined;
    const next: Entry = { trial, place: placeName(trial.instance), origin: entry.origin };
    const seen = glimpse(new TestRunner(subject, seed, effort), claim, next, SAMPLED.runs, SAMPLED.errors);
    const isClear = seen.some(({ height }) => height > 1);
    return isClear ? { ...current, comparedRow: { ...current.comparedRow, entry: next } } : undefined;
  });
  if (small === refuting) return refuting;
  const fresh = new TestRunner(subject, hash(seed, 'small'), effort);
  return attempt(() => testBySampling(fresh, claim, [small.comparedRow.entry], 1, true))?.refuting ?? refuting;
}

/** Takes simpler trials, the simplest first, as long as they still refute. */
function simplified(
  subject: Subject,
  refuting: Refuting,
  budget: number,
  still: (trial: Trial, current: Refuting) => Refuting | undefined,
): Refuting {
  let current = refuting;
  let spent = 0;
  for (let improved = true; improved && spent < budget; ) {
    improved = false;
    for (const trial of simplerTrials(subject, current.comparedRow.entry.trial)) {
      if (spent++ >= budget) break;
      const smaller = attempt(() => still(trial, current));
      if (!smaller) continue;
      current = smaller;
      improved = true;
      break;
    }
  }
  return current;
}

function stillViolated(
  runner: TestRunner,
  claim: Claim,
  trial: Trial,
  { run, entry: old }: ComparedRow,
  as: Directness,
): Refuting | undefined {
  const { subject } = runner;
  if (old.origin !== 'case' && !admissible(subject, trial)) return undefined;
  const alone = new TestRunner(subject, runner.seed, runner.effort);
  const entry: Entry = { trial, place: placeName(trial.instance), origin: old.origin };
  const worst = comparedRows(alone, claim, entry, { run, as })
    .filter(({ comparison }) => comparison.outcome === 'violated')
    .sort((a, b) => b.comparison.ratio - a.comparison.ratio || 0)[0];
  const decided = worst && decide(alone, claim, [worst], as);
  if (decided?.outcome !== 'violated') return undefined;
  // Where little is left of it, a problem may not be what its scenario says.
  if (old.origin !== 'case') auditTrial(subject, trial);
  return decided.refuting;
}

/** Trials with one thing made simpler, the biggest simplifications first. */
function* simplerTrials({ library, theorem }: Subject, trial: Trial): Generator<Trial> {
  const { instance, parameters } = trial;
  if (instance.slack) yield { ...trial, instance: { ...instance, slack: undefined } };
  const { T } = parameters;
  if (T !== undefined)
    for (const shorter of [...new Set([theorem.horizon[0], Math.floor(T / 2), T - 1])])
      if (shorter < T && shorter >= theorem.horizon[0]) yield { ...trial, parameters: { ...parameters, T: shorter } };
  for (const axis of AXES) {
    const located = instance[axis];
    if (!located) continue;
    for (const simple of scenarioNamed(library, located.scenario, axis).instance.simpler(located.instance))
      yield { ...trial, instance: { ...instance, [axis]: { ...located, instance: simple } } as Composed };
  }
  if (theorem.instance)
    for (const simple of theorem.instance.simpler(instance.own))
      yield { ...trial, instance: { ...instance, own: simple } };
  for (const [name, value] of Object.entries(parameters)) {
    if (name === 'T') continue;
    const rounder = [1, 2, 3].map((digits) => Number(value.toPrecision(digits)));
    for (const simple of [1, ...rounder])
      if (String(simple).length < String(value).length)
        yield { ...trial, parameters: { ...parameters, [name]: simple } };
  }
}
