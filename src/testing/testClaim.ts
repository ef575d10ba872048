import { UnsupportedError } from '../common/errors.js';
import { type ComparedRow, comparedRows, type Directness } from '../simulation/comparedRows.js';
import { drawPool } from '../simulation/testCasePool.js';
import type { Entry, TestRunner } from '../simulation/testRunner.js';
import { averagedIn, type Claim } from '../simulation/theorem.js';
import { auditTrial } from '../simulation/validateScenario.js';
import { type Finding, FLOAT_DIGITS, type PlaceTally, placeOf, type Refuting, UNMET } from './claimResult.js';
import { decide, PRECISE_DIGITS } from './confirm.js';
import { judgeSampled } from './sampled.js';

/** The finding where nothing was compared at all. */
const NOTHING: Finding = { ...UNMET, how: [], flags: [], places: new Map() };

/** Judges a claim by the strongest route its quantifier has: exact comparisons first, sampling last. */
export function testClaim(runner: TestRunner, claim: Claim, entries: readonly Entry[]): Finding {
  switch (claim.quantifier.kind) {
    case 'every-run':
    case 'limit':
    case 'rate':
      return judgeDirectly(runner, claim, entries, 'every-run');
    case 'in-expectation': {
      const exact: Entry[] = [];
      const others: Entry[] = [];
      for (const entry of entries)
        (runner.exact(entry.trial, averagedIn(claim)) instanceof UnsupportedError ? others : exact).push(entry);
      const direct = exact.length > 0 ? judgeDirectly(runner, claim, exact, 'expectation') : undefined;
      if (direct?.verdict === 'violated') return direct;
      const judged = judgeSampled(runner, claim, bySpread(others), runner.effort.sampled);
      if (!judged) return direct ?? NOTHING;
      return direct && !direct.unmet ? combined(direct, judged) : judged;
    }
    case 'with-probability':
    case 'almost-surely':
      return judgeSampled(runner, claim, bySpread(entries), runner.effort.sampled) ?? NOTHING;
  }
}

/** How often other trials are drawn for a claim whose condition none has met, or none in which anything moved. */
const ROUNDS = 10;

/** A finding, or where no trial has met the condition of the claim that on other trials. */
export function whereMet(runner: TestRunner, claim: Claim, first: Finding): Finding {
  const { subject, seed, effort } = runner;
  let finding = first;
  for (let round = 1; finding.unmet && round <= ROUNDS; round++)
    finding = testClaim(runner, claim, drawPool(subject, seed, effort, round));
  return finding;
}

/**
 * Those first whose own data have most values that none before had: few trials are sampled, and of a size that is 1, 5 or 50 they
 * should meet all three.
 */
function unlikeFirst(entries: readonly Entry[]): Entry[] {
  const left = entries.map((entry) => ({
    entry,
    values: Object.entries(entry.trial.instance.own ?? {}).map((field) => JSON.stringify(field)),
  }));
  const met = new Set<string>();
  return entries.map(() => {
    const news = left.map(({ values }) => values.filter((value) => !met.has(value)).length);
    const [next] = left.splice(news.indexOf(Math.max(...news)), 1);
    for (const value of next.values) met.add(value);
    return next.entry;
  });
}

/** The order in which trials are sampled: cases first, then one drawn trial of each place, then another of each. */
function bySpread(entries: readonly Entry[]): Entry[] {
  const written = entries.filter(({ origin }) => origin === 'tight' || origin === 'case');
  const met = new Map<string, number>();
  const drawn = unlikeFirst(entries.filter(({ origin }) => origin === 'drawn')).map((entry) => {
    const round = met.get(entry.place) ?? 0;
    met.set(entry.place, round + 1);
    return { entry, round };
  });
  drawn.sort((a, b) => a.round - b.round);
  return [...written, ...drawn.map(({ entry }) => entry)];
}

function combined(direct: Finding, sampled: Finding): Finding {
  const verdict =
    sampled.verdict === 'violated' ? 'violated' : sampled.verdict === 'holds' ? direct.verdict : 'inconclusive';
  return {
    verdict,
    how: [...direct.how, ...sampled.how],
    best: direct.best,
    envelope: direct.envelope,
    refuting: sampled.refuting,
    flags: [...new Set([...direct.flags, ...sampled.flags])],
    reason: sampled.reason ?? direct.reason,
    unmet: sampled.unmet,
    places: joined(direct.places, sampled.places),
    sampled: sampled.sampled,
  };
}

function joined(exact: Finding['places'], sampled: Finding['places']): Map<string, PlaceTally> {
  const all = new Map([...exact].map(([name, place]) => [name, { ...place }]));
  for (const [name, place] of sampled) {
    const old = all.get(name) ?? { instances: 0, runs: 0, comparisons: 0, maxRatio: 0 };
    all.set(name, {
      instances: old.instances + place.instances,
      runs: old.runs + place.runs,
      comparisons: old.comparisons + place.comparisons,
      maxRatio: Math.max(old.maxRatio, place.maxRatio),
    });
  }
  return all;
}

/** Compares without statistics, and decides close calls and violations with many digits. */
function judgeDirectly(runner: TestRunner, claim: Claim, entries: readonly Entry[], as: Directness): Finding {
  const places = new Map<string, PlaceTally>();
  const how = new Set<string>();
  const suspected: ComparedRow[] = [];
  const close: ComparedRow[] = [];
  const envelope = new Map<number, number>();
  let best: ComparedRow | undefined;
  let skipped: ComparedRow | undefined;
  let comparisons = 0;
  for (const entry of entries) {
    const runs = as === 'every-run' && runner.isRandom(entry.trial) ? runner.effort.runs : 1;
    how.add(howOf(runner, claim, entry, as));
    const place = placeOf(places, entry);
    place.instances++;
    for (let run = 0; run < runs; run++) {
      place.runs++;
      for (const seen of comparedRows(runner, claim, entry, { run, as })) {
        const { outcome, ratio } = seen.comparison;
        if (outcome === 'skipped') {
          skipped = seen;
          continue;
        }
        if (outcome === 'undefined') {
          suspected.push(seen);
          continue;
        }
        // An infinite bound can't fail.
        if (Number.isFinite(seen.comparison.right)) comparisons++;
        place.comparisons++;
        if (outcome === 'violated') suspected.push(seen);
        else if (seen.at.k !== 0) place.maxRatio = Math.max(place.maxRatio, ratio);
        if (seen.at.k >= 1) envelope.set(seen.at.k, Math.max(ratio, envelope.get(seen.at.k) ?? 0));
        if (outcome === 'close') close.push(seen);
        // At k = 0 many bounds are attained by definition, which says nothing of how tight they are.
        if (outcome !== 'violated' && seen.at.k !== 0 && !(ratio <= (best?.comparison.ratio ?? -1))) best = seen;
      }
    }
  }
  const finding = { how: [...how], best, envelope, places };
  const byRatio = (a: ComparedRow, b: ComparedRow): number => b.comparison.ratio - a.comparison.ratio || 0;
  const flags: string[] = [];
  let open: string | undefined;
  let refuting: Refuting | undefined;
  let roundings = 0;
  let notFinite = 0;
  const runs = byRun(suspected.sort(byRatio));
  for (const [worst, ...others] of runs.slice(0, runner.effort.suspects))
    for (const suspects of [[worst], others]) {
      if (suspects.length === 0) continue;
      // Runs without a finite excess come last. Few are repeated once the claim is open: overflow needs one, and NaN stays NaN.
      if (open && worst.comparison.outcome === 'undefined' && ++notFinite > runner.effort.precise) continue;
      const decided = decide(runner, claim, suspects, as);
      if (decided.outcome === 'violated') {
        refuting ??= decided.refuting;
        // One that many digits confirm is worth more than a larger one in float64.
        if (decided.refuting.digits > FLOAT_DIGITS)
          return { ...finding, verdict: 'violated', refuting: decided.refuting, flags };
      } else if (decided.outcome === 'holds') roundings += suspects.length;
      else open ??= decided.reason;
    }
  if (refuting) return { ...finding, verdict: 'violated', refuting, flags };
  if (runs.length > runner.effort.suspects && !open)
    open = `${runs.length} runs exceed the bound in float64, and the ${runner.effort.suspects} that do most by rounding only; a higher --level looks at more of them`;
  if (roundings > 0) flags.push(`${roundings} float64 excesses were rounding, decided with ${PRECISE_DIGITS} digits`);

  const watched = [...close.sort(byRatio).slice(0, runner.effort.precise), ...(skipped ? [skipped] : [])];
  for (const call of watched) {
    const decided = decide(runner, claim, [call], as);
    if (decided.outcome === 'violated') return { ...finding, verdict: 'violated', refuting: decided.refuting, flags };
    if (decided.outcome !== 'unknown') continue;
    flags.push(decided.reason);
    if (comparisons === 0) open ??= decided.reason;
  }
  // NaN may be the fault of the scenario.
  const notANumber = open && suspected.find(({ comparison }) => comparison.outcome === 'undefined');
  if (notANumber && notANumber.entry.origin !== 'case') auditTrial(runner.subject, notANumber.entry.trial);
  if (open) return { ...finding, verdict: 'inconclusive', flags: unique(flags), reason: open };
  if (comparisons + roundings === 0 && watched.length === 0) return { ...finding, flags, ...UNMET };
  return { ...finding, verdict: 'holds', flags: unique(flags) };
}

/** Comparisons of the same run together, in the order of the first of each. */
function byRun(seen: readonly ComparedRow[]): ComparedRow[][] {
  const groups: ComparedRow[][] = [];
  const known = new Map<Entry, ComparedRow[][]>();
  for (const comparedRow of seen) {
    const { entry, run } = comparedRow;
    const runs = known.get(entry) ?? [];
    known.set(entry, runs);
    if (!runs[run]) groups.push((runs[run] = []));
    runs[run].push(comparedRow);
  }
  return groups;
}

function unique(flags: readonly string[]): string[] {
  return [...new Set(flags)];
}

function howOf(runner: TestRunner, claim: Claim, { trial }: Entry, as: Directness): string {
  if (as === 'every-run') return claim.quantifier.kind === 'rate' ? 'fitted slope' : 'every run';
  const exact = runner.exact(trial, averagedIn(claim));
  return exact instanceof UnsupportedError ? 'sampled' : `exact expectation by ${exact.how}`;
}
