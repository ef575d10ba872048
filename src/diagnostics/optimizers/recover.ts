/**
 * Recovers the update rule of an optimizer's implementation, by searching among edits of a published rule. An edit is
 * one small change, such as another hyperparameter or a missing factor (singleEdits.ts). A rule matches if it gives the
 * observed weights on the same gradients, within the tolerance SINGLE (single precision) or ROUNDING (float64).
 */

import { changesOf } from './changes.js';
import { firstMismatch, type Mismatch, type ObservedRun, ROUNDING, reproduces, SINGLE } from './firstMismatch.js';
import type { OptimizerRule } from './openRun.js';
import { isNamed, nodesOf } from './ruleLines.js';
import { repeatedEdits, singleEditVariants } from './singleEdits.js';

/**
 * The numbers of rules to test with two and with three edits. A count, unlike a time limit, gives the same result on
 * any machine.
 */
const BUDGETS = [100_000, 30_000];
/** The number of rules with two edits that receive a third. */
const BEAM_WIDTH = 60;

/**
 * Edits a rule until it reproduces the observed runs. Yields the best match, or undefined, after one, two and three
 * edits. Among several matches, the one with the shortest description of its changes is best.
 */
export function* recoverRule(
  rule: OptimizerRule,
  observed: readonly ObservedRun[],
): Generator<OptimizerRule | undefined, undefined> {
  const search = new Search(rule, observed);
  const singleEdits = [...singleEditVariants(rule)];
  search.test(singleEdits);
  yield search.best();
  search.test(repeatedEdits(rule, singleEdits));
  search.expand(search.takeClosest(), BUDGETS[0]);
  yield search.best();
  search.expand(search.takeClosest(BEAM_WIDTH), BUDGETS[1]);
  yield search.best();
}

/** Tests edited rules. It keeps those that match, and scores the others by how close they come. */
class Search {
  private readonly matches: OptimizerRule[] = [];
  private candidates: { readonly rule: OptimizerRule; readonly score: number }[] = [];

  constructor(
    private readonly paper: OptimizerRule,
    private readonly observed: readonly ObservedRun[],
  ) {}

  test(rules: Iterable<OptimizerRule>): void {
    const [first, ...others] = this.observed;
    for (const rule of rules) {
      const mismatch = firstMismatch(rule, first, SINGLE);
      if (!mismatch && reproduces(rule, others, SINGLE)) this.matches.push(rule);
      else this.candidates.push({ rule, score: mismatch ? agreement(mismatch) : Infinity });
    }
  }

  /** Tests the single edits of each rule in turn, until one matches or `limit` rules have been tested. */
  expand(rules: readonly OptimizerRule[], limit: number): void {
    let count = 0;
    for (const rule of rules) {
      if (this.matches.length > 0 || count > limit) return;
      const next = [...singleEditVariants(rule)];
      this.test(next);
      count += next.length;
    }
  }

  /** Removes and returns the rules that failed since the last call, with the closest first. */
  takeClosest(limit?: number): OptimizerRule[] {
    const all = this.candidates.toSorted((a, b) => b.score - a.score).slice(0, limit);
    this.candidates = [];
    return all.map(({ rule }) => rule);
  }

  best(): OptimizerRule | undefined {
    const exact = this.matches.filter((rule) => reproduces(rule, this.observed, ROUNDING));
    const length = (rule: OptimizerRule): number =>
      changesOf(this.paper, rule).reduce(
        (sum, { paper, implementation }) => sum + Math.max(implementation.length - paper.length, 0) + 1,
        0,
      );
    return (exact.length > 0 ? exact : this.matches).toSorted(
      (a, b) => unusedLines(a) - unusedLines(b) || length(a) - length(b),
    )[0];
  }
}

/**
 * Counts the lines whose result is never read. Real code rarely has such lines, so a match without them is more
 * plausible.
 */
const unusedLines = ({ lines }: OptimizerRule): number =>
  lines.filter(
    ({ target: { variable } }) =>
      variable.name !== 'x' &&
      !lines.some(
        ({ target, value }) =>
          !isNamed(target, variable.name) && nodesOf(value).some((part) => isNamed(part, variable.name)),
      ),
  ).length;

/**
 * Scores a failed rule by the number of correct steps, and then by the size of its error. The rounding keeps near ties
 * in order.
 */
const agreement = ({ k, distance }: Mismatch): number =>
  k + Math.round(-0.8 * Math.log10(Math.min(1, distance) + 1e-12)) / 10;
