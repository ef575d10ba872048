import { Refusal } from '../common/errors.js';
import { FormulaError } from '../language/check/formula.js';
import { changedSubject, singled } from '../simulation/applyMutant.js';
import { mutantText } from '../simulation/describe.js';
import type { Subject } from '../simulation/experiment.js';
import { caseEntries, drawPool } from '../simulation/testCasePool.js';
import { type Entry, refusable, TrialRunner } from '../simulation/testRunner.js';
import type { Change, Counterexample, Mutant, Rung } from '../simulation/theorem.js';
import type { Finding } from './claimResult.js';
import { refutedByClimbing } from './hillClimbing.js';
import { reject } from './reject.js';
import { finite } from './summary.js';
import { whereMet } from './testClaim.js';
import { misnamed } from './validateAblation.js';
import type { CounterexampleVerdict, MutantVerdict, RungOutcome } from './verdict.js';
import type { ExactRung } from './worstCaseStage.js';

/**
 * Judges a mutant by the engine that judges the theorem: on its own case, or on the runs already made, those where the
 * theorem is tight first. What survives them meets the worst function of its class.
 *
 * @param exact  the rung of exact worst cases, where there is one
 */
export function judgeMutant(
  about: Subject,
  mutant: Mutant,
  pool: readonly Entry[],
  runner: TrialRunner,
  exact?: (runner: TrialRunner) => ExactRung,
): MutantVerdict {
  return ofAnyClaim(about, mutant, (one) => {
    if (one.on !== undefined) return judgeOn(about, one, pool, runner);
    const tight = reruns(one) ? [] : pool.filter(({ origin }) => origin === 'tight');
    const first = tight.length > 0 ? judgeOn(about, one, tight, runner) : undefined;
    const seen = first?.verdict === 'violated' ? first : judgeOn(about, one, pool, runner, pursued);
    return seen.verdict === 'violated' || !exact ? seen : { ...seen, ...onWorstFunction(about, one, runner, exact) };
  });
}

const pursued: typeof refutedByClimbing = (runner, claim, finding) =>
  refutedByClimbing(runner, claim, whereMet(runner, claim, finding));

/** What the exact worst case of a mutant adds to its verdict: a function on which a run exceeds it, where there is one. */
function onWorstFunction(
  about: Subject,
  mutant: Mutant,
  { seed, effort }: TrialRunner,
  exact: (runner: TrialRunner) => ExactRung,
): Partial<MutantVerdict> {
  const refuting = exact(new TrialRunner(changedSubject(about, mutant), seed, effort)).refuted.get(0)?.refuting;
  if (!refuting) return {};
  const { comparison, entry } = refuting.comparedRow;
  const refuted = { verdict: 'violated', ratio: finite(comparison.ratio), scenario: entry.place } as const;
  // The worst function is the same on every seed: no draw has to hit it.
  return { ...refuted, refuters: undefined, reason: undefined };
}

/**
 * The verdict on a change to one claim; of a change to any of them the first that is refuted, or else the last. Claims that
 * speak of a constant which the place does not have are not about it.
 */
function ofAnyClaim<C extends Change, V extends { verdict: string }>(
  { theorem }: Subject,
  change: C,
  judge: (one: C) => V,
): V {
  if (!change.anyClaim) return judge(change);
  let verdict: V | undefined;
  for (const one of singled(theorem, change)) {
    verdict = meaningful(() => judge(one)) ?? verdict;
    if (verdict?.verdict === 'violated') break;
  }
  return verdict ?? judge({ ...change, anyClaim: false });
}

function meaningful<V>(attempt: () => V): V | undefined {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof FormulaError) return undefined;
    throw error;
  }
}

const reruns = ({ method, with: formulas, parameters, observe }: Change): boolean =>
  Boolean(method || formulas || parameters || observe);

/** @param further  what else is tried with a finding before a mutant survives */
function judgeOn(
  about: Subject,
  mutant: Mutant,
  pool: readonly Entry[],
  runner: TrialRunner,
  further: typeof refutedByClimbing = (_lab, _claim, finding) => finding,
): MutantVerdict {
  const other = changedSubject(about, mutant);
  const [claim] = other.theorem.claims;
  const sameSymbols = [...other.mentioned].every((symbol) => about.mentioned.has(symbol));
  const own = reruns(mutant) || !sameSymbols ? new TrialRunner(other, runner.seed, runner.effort) : runner;
  const entries =
    mutant.on === undefined
      ? reruns(mutant)
        ? drawPool(other, runner.seed, runner.effort)
        : pool
      : caseEntries(about.library, mutant.on);
  const said = { claim: mutantText(mutant, claim), why: mutant.why };
  const tried = refusable(() => reject(own, claim, entries));
  if (tried instanceof Refusal) return { ...said, ...notTried(tried) };
  const finding = further(own, claim, tried);
  return {
    ...said,
    verdict: finding.verdict,
    ratio: violationRatio(finding),
    scenario: finding.refuting?.comparedRow.entry.place,
    refuters: finding.refuters,
    reason: finding.verdict === 'violated' ? undefined : (finding.reason ?? 'no counterexample found'),
  };
}

/** Of a place where the method can't run: nothing is refuted there, and the reason says why. */
const notTried = ({ message }: Refusal) => ({ verdict: 'inconclusive', ratio: null, reason: message }) as const;

function violationRatio({ refuting, best }: Finding): number | null {
  return finite(refuting?.comparedRow.comparison.ratio ?? best?.comparison.ratio);
}

/** What happens without an assumption: the claim must fail there, and nothing else than what is named may be dropped. */
export function judgeCounterexample(
  about: Subject,
  example: Counterexample,
  runner: TrialRunner,
): CounterexampleVerdict {
  const verdict = ofAnyClaim(about, example, (one) => judgeExample(about, one, runner));
  const reason = verdict.verdict === 'violated' ? misnamed(about, example) : undefined;
  return reason ? { ...verdict, verdict: 'inconclusive', reason } : verdict;
}

function judgeExample(about: Subject, example: Counterexample, runner: TrialRunner): CounterexampleVerdict {
  const other = changedSubject(about, example);
  const said = { drops: example.drops, why: example.why };
  const finding = refusable(() =>
    reject(
      new TrialRunner(other, runner.seed, runner.effort),
      other.theorem.claims[0],
      caseEntries(about.library, example.on),
    ),
  );
  if (finding instanceof Refusal) return { ...said, ...notTried(finding) };
  return {
    ...said,
    verdict: finding.verdict,
    ratio: violationRatio(finding),
    reason: finding.verdict === 'violated' ? undefined : (finding.reason ?? 'the claim holds on the given test case'),
  };
}

export function sensitiveRung(
  mutants: readonly MutantVerdict[],
  counterexamples: readonly CounterexampleVerdict[],
  why: Partial<Record<Rung, string>>,
): RungOutcome {
  if (mutants.length === 0 && counterexamples.length === 0) {
    why.sensitive ??= 'the theorem declares no mutant';
    return 'not-applicable';
  }
  const survivors = [...mutants, ...counterexamples].filter(({ verdict }) => verdict !== 'violated');
  if (survivors.length === 0) return 'holds';
  why.sensitive = survivors
    .map((s) => `${'claim' in s ? `mutant "${s.claim}"` : `counterexample to "${s.drops}"`} survives: ${s.reason}`)
    .join('; ');
  return 'violated';
}
