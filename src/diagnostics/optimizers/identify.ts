/**
 * Identifies the update rule and the hyperparameters (`settings`) that reproduce the observed runs of an optimizer on
 * vectors. The published rules (`paper`) are tried first. Then come variants of them: with a known programming error (a
 * bug), with transformed gradients, or with small changes to single lines (edits).
 */

import { changesOf } from './changes.js';
import { type ObservedRun, ROUNDING, reproduces, SINGLE } from './firstMismatch.js';
import { fitRule } from './fit.js';
import { withGradientTransforms } from './gradientTransforms.js';
import type { OptimizerRule } from './openRun.js';
import { OPTIMIZERS } from './optimizers.js';
import { LONG_RUN } from './probes.js';
import { inferRates } from './rates.js';
import { recoverRule } from './recover.js';
import { paperOf, withNames } from './referenceUpdateRules.js';
import { stateBugs } from './stateBugs.js';

/** The result of the identification. */
export interface Identity {
  /** The name of the optimizer. It is missing if no known optimizer is close. */
  readonly id?: string;
  /** The published rule, with the given and the inferred hyperparameters. */
  readonly paper?: OptimizerRule;
  /** The edited rule that reproduces the runs, if the published one does not. */
  readonly changed?: OptimizerRule;
  /** If the runs are those of another optimizer than expected: the error in the expected one that has the same effect. */
  readonly bug?: Identity;
  /** Whether an optimizer was expected, and no edit of its rule reproduces the runs. */
  readonly isUnexplained?: boolean;
  /** ROUNDING, or SINGLE if the runs agree only to single precision. */
  readonly tolerance: number;
}

/** The hyperparameters and learning rates that are not fitted. */
type Given = Pick<OptimizerRule, 'settings' | 'rates'>;
type Runs = readonly ObservedRun[];

const publishedRule = (id: string, { settings, rates }: Given): OptimizerRule => ({ ...paperOf(id, settings), rates });
const freeSettings = (rule: OptimizerRule, given: Given): string[] =>
  Object.keys(rule.settings).filter((name) => !(name in given.settings));

/**
 * Finds the optimizer that reproduces the runs.
 *
 * @param settings - The hyperparameters that the implementation was given. The others are inferred.
 * @param expected - The name of the optimizer that it should be.
 * @param isScheduled - Whether the learning rate is known to change. Otherwise a schedule is tried last, because many errors
 *   look like one.
 */
export function identify(
  runs: Runs,
  settings: OptimizerRule['settings'],
  expected?: string,
  isScheduled = false,
): Identity {
  const search = (given: Given): Identity =>
    expected === undefined ? identifyAny(runs, given) : identifyExpected(expected, runs, given);
  const scheduled = { settings: { lr: 1, ...settings }, rates: inferRates(runs[LONG_RUN]) };
  if (isScheduled) return search(scheduled);
  const constant = search({ settings });
  if (constant.id !== undefined && !constant.isUnexplained) return constant;
  const ids = expected === undefined ? Object.keys(OPTIMIZERS) : [expected];
  return matchPublished(ids, runs, scheduled) ?? matchTransformedGradients(ids, runs, scheduled) ?? constant;
}

function identifyAny(runs: Runs, given: Given): Identity {
  const ids = Object.keys(OPTIMIZERS);
  return (
    matchPublished(ids, runs, given) ??
    matchTransformedGradients(ids, runs, given) ??
    matchOneEdit(ids, runs, given) ??
    matchFloat32State(ids, runs, given) ?? { tolerance: ROUNDING }
  );
}

function identifyExpected(id: string, runs: Runs, given: Given): Identity {
  const match = matchPublished([id], runs, given);
  if (match) return match;
  const others = Object.keys(OPTIMIZERS).filter((other) => other !== id);
  const paper = publishedRule(id, given);
  const bugs = [...stateBugs(paper)];
  const free = freeSettings(paper, given);
  const bug = matchBugs(id, bugs, free, runs, given);
  const other = matchPublished(others, runs, given);
  if (other) return { ...other, bug };
  const search = recoverRule(paper, runs);
  const withOneMoreEdit = (): Identity | undefined => editedIdentity(id, paper, search.next().value, runs, given);
  // Two edits of the expected optimizer explain more than one edit of another, and that explains more than three edits.
  return (
    bug ??
    matchTransformedGradients([id], runs, given) ??
    withOneMoreEdit() ??
    matchFloat32State([id], runs, given) ??
    // There are hundreds of pairs of bugs, so only their learning rate is fitted.
    matchBugs(
      id,
      bugs.flatMap((rule) => [...stateBugs(rule)]),
      free.filter((name) => name === 'lr'),
      runs,
      given,
    ) ??
    withOneMoreEdit() ??
    matchOneEdit(others, runs, given) ??
    withOneMoreEdit() ?? { id, paper, isUnexplained: true, tolerance: ROUNDING }
  );
}

/** Tries the published rules, first with their default hyperparameters and then with fitted ones. */
function matchPublished(ids: readonly string[], runs: Runs, given: Given): Identity | undefined {
  const defaults = ids.flatMap((id) => matchDefaults(id, runs, given) ?? []);
  const best = simplest(defaults.length > 0 ? defaults : ids.flatMap((id) => matchFitted(id, runs, given) ?? []));
  if (best?.tolerance !== SINGLE || complexity(best) < 1) return best;
  // Adam with gradients that are scaled by 65536 looks like Adam with an odd eps.
  const scaled = matchTransformedGradients([best.id!], runs, given);
  return scaled?.tolerance === ROUNDING && complexity(scaled) < complexity(best) ? scaled : best;
}

function matchDefaults(id: string, runs: Runs, given: Given): Identity | undefined {
  const paper = publishedRule(id, given);
  const tolerance = [ROUNDING, SINGLE].find((candidate) => reproduces(paper, runs, candidate));
  return tolerance === undefined ? undefined : { id, paper, tolerance };
}

function matchFitted(id: string, runs: Runs, given: Given): Identity | undefined {
  const rule = publishedRule(id, given);
  const paper = fitRule(rule, freeSettings(rule, given), runs);
  return paper && { id, paper, tolerance: reproduces(paper, runs, ROUNDING) ? ROUNDING : SINGLE };
}

/** Allows for float32 state although the weights are float64. This comes after single edits, which may explain the runs exactly. */
function matchFloat32State(ids: readonly string[], runs: Runs, given: Given): Identity | undefined {
  if (runs[0].spacing) return undefined;
  return matchPublished(
    ids,
    runs.map((run) => ({ ...run, spacing: Number.EPSILON })),
    given,
  );
}

/** Fits the `free` hyperparameters of each faulty version of an optimizer. */
function matchBugs(
  id: string,
  bugs: readonly OptimizerRule[],
  free: readonly string[],
  runs: Runs,
  given: Given,
): Identity | undefined {
  const paper = publishedRule(id, given);
  const exact = bugs.find((rule) => reproduces(rule, runs, SINGLE));
  const rules = exact ? [exact] : bugs.flatMap((rule) => fitRule(rule, free, runs) ?? []);
  return simplest(rules.flatMap((rule) => editedIdentity(id, paper, rule, runs, given) ?? []));
}

/** Starting points for fitting the constant of a gradient transform, as multiples of its default. */
const STARTS = [1, 0.5, 0.2, 0.05, 5];

/** Tries the transforms that training loops apply to gradients, such as clipping. */
function matchTransformedGradients(ids: readonly string[], runs: Runs, given: Given): Identity | undefined {
  for (const id of ids) {
    const paper = publishedRule(id, given);
    for (const rule of withGradientTransforms(paper)) {
      const free = freeSettings(rule, given);
      const added = free.find((name) => !(name in paper.settings));
      // Several starting points are affordable only for a single optimizer.
      for (const start of added && ids.length === 1 ? STARTS : [1]) {
        const settings = added ? { ...rule.settings, [added]: start * rule.settings[added] } : rule.settings;
        const match = fitRule({ ...rule, settings }, free, runs);
        if (match) return editedIdentity(id, paper, match, runs, given);
      }
    }
  }
  return undefined;
}

/** Finds the optimizer that needs the shortest single edit. */
function matchOneEdit(ids: readonly string[], runs: Runs, given: Given): Identity | undefined {
  const matches = ids.flatMap((id) => {
    const paper = publishedRule(id, given);
    return editedIdentity(id, paper, recoverRule(paper, runs).next().value, runs, given) ?? [];
  });
  const length = ({ paper, changed }: Identity): number =>
    changed ? changesOf(paper!, changed)[0].implementation.length : 0;
  return matches.toSorted((a, b) => length(a) - length(b))[0];
}

const simplest = (matches: readonly Identity[]): Identity | undefined =>
  matches.toSorted((a, b) => complexity(a) - complexity(b))[0];

/** Counts the hyperparameters that are not defaults. Ties go to the rule with fewer: heavy ball with beta = 0 is gradient descent. */
function complexity({ id, paper }: Identity): number {
  const defaults = OPTIMIZERS[id!].settings;
  const all = Object.entries(paper!.settings).filter(([name]) => name in defaults);
  return all.filter(([name, value]) => name !== 'lr' && value !== defaults[name]).length + all.length / 100;
}

/** Describes an edited rule. Hyperparameters that the implementation chose itself do not count as edits. */
function editedIdentity(
  id: string,
  published: OptimizerRule,
  changed: OptimizerRule | undefined,
  runs: Runs,
  given: Given,
): Identity | undefined {
  if (!changed) return undefined;
  const settings = { ...changed.settings, ...withNames(published.settings, Object.keys(given.settings)) };
  const paper = { ...published, settings };
  const tolerance = reproduces(changed, runs, ROUNDING) ? ROUNDING : SINGLE;
  return changesOf(paper, changed).length === 0 ? { id, paper, tolerance } : { id, paper, changed, tolerance };
}
