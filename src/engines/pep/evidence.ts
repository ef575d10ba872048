/**
 * The stage of `check` that compares each claim with its exact worst case, at several horizons and parameter values.
 *
 * Each worst case is the value of a performance estimation problem (PEP), a semidefinite program (SDP). A draw is one
 * choice of values for the constants and parameters (`query/symbols.ts`). Some PEPs are only relaxations, whose value
 * may exceed the true worst case. A violation counts only with a witness: a function on which a run exceeds the bound.
 */

import { InstanceError, UnsupportedError } from '../../common/errors.js';
import { steps } from '../../common/pluralize.js';
import { inUserSymbols } from '../../language/print/notation.js';
import { derivedValues, statedValues } from '../../model/simulation/describe.js';
import type { Level } from '../../model/simulation/effort.js';
import { isOfFamily } from '../../model/simulation/hypotheses.js';
import type { TestCase, TheoremUnderTest } from '../../model/simulation/prepareTestCase.js';
import { claimNumber } from '../../model/simulation/userTestCase.js';
import type { Sdp } from '../../numerics/sdp/sdp.js';
import type { ExactRecord } from '../testing/verdict.js';
import {
  type CertificateResult,
  noPepReason,
  type WorstCaseAnswer,
  type WorstCaseResult,
} from '../testing/worstCaseStage.js';
import { certify } from './certificate/certify.js';
import { attempts } from './feasibility/attempts.js';
import { pose } from './formulate.js';
import type { Declared } from './functions/noNoise.js';
import { searchParameterBox } from './parameterBox.js';
import { applicableHorizons } from './query/horizons.js';
import type { WorstCaseQuery } from './query/query.js';
import { DRAWS, type Draw } from './query/symbols.js';
import { answer, type SolvedWorstCase, type WorstCase } from './worstCase.js';
import { worstFunction } from './worstCaseFunction/worstFunction.js';

/** The horizons and parameter values at which worst cases are computed. */
interface Grid {
  readonly horizons: readonly number[];
  readonly draws: readonly Draw[];
  /** The largest number of interpolation conditions. An SDP with more than a thousand takes minutes. */
  readonly most: number;
}

/** The limit on every grid. The moments of noise can add thousands of constraints to few interpolation conditions. */
const MAX_CONSTRAINTS = 2000;

const GRIDS: Readonly<Record<Level, Grid>> = {
  default: { horizons: [1, 2], draws: DRAWS.slice(0, 1), most: 400 },
  full: { horizons: [1, 2, 5, 10], draws: DRAWS, most: 1000 },
  deep: { horizons: [1, 2, 3, 5, 10, 20], draws: DRAWS, most: 1000 },
};
/**
 * Added for stochastic claims. With constants of similar size, a noise floor such as sigma2/mu does not hide the other
 * terms.
 */
const BALANCED_CONSTANTS: Grid = { horizons: [2], draws: DRAWS.slice(1, 2), most: 150 };
/** Added at the default level if a claim is tighter after two steps than after one. */
const LONGER_HORIZON: Grid = { horizons: [10], draws: DRAWS.slice(0, 1), most: 300 };
/** Added at the default level if a worst case exceeds the fraction `NEARLY_TIGHT` of the bound. */
const MIDDLE_HORIZONS: Grid = { horizons: [3, 5], draws: DRAWS.slice(0, 1), most: 150 };
const NEARLY_TIGHT = 0.9;
/** The relative accuracy of a comparison with a bound. */
const ACCURACY = 1e-6;

/**
 * Compares each claim of a theorem with its worst cases. Above the default level, it also certifies an upper bound on
 * each worst case in exact arithmetic.
 */
export const exactEvidence = (underTest: TheoremUnderTest, level: Level, isThorough = false): WorstCaseAnswer[] =>
  underTest.theorem.claims.map(({ expected }, claim) => {
    const first = checkClaim(underTest, claim, level);
    const isUnchallenged =
      'verdict' in first && (first.verdict === 'holds' || first.unresolved?.hasSignOfViolation === false);
    const isUndecided = isThorough && expected === 'holds' && isUnchallenged;
    const found = isUndecided ? acrossRanges(underTest, claim, first) : first;
    return (
      ('verdict' in found && found.verdict === 'violated' ? undefined : refuteWithoutNoise(underTest, claim)) ?? found
    );
  });

/** Extends a result without a violation to the ends of the parameter ranges, and to longer horizons. */
function acrossRanges(underTest: TheoremUnderTest, claim: number, first: WorstCaseResult): WorstCaseResult {
  const { points, crossing } = searchParameterBox(underTest, claim, (draw, horizon, most) => {
    const [applicable] = applicableHorizons(underTest, claim, [horizon]);
    const worstCase = solvedIfSmall(underTest, { horizon: applicable, claim, draw, most });
    // At a degenerate corner the solver may fail, and a relaxation may be loose. Neither is evidence against the claim.
    const isReliable = worstCase?.worst.status === 'solved' && !worstCase.solution.faint && !isLoose(worstCase.worst);
    return isReliable && verdictOf(worstCase.worst) !== 'inconclusive'
      ? { worstCase, draw, ratio: Math.max(0, ratioToBound(worstCase)) || 0 }
      : undefined;
  });
  const records = [...first.worst, ...points.map(({ worstCase }) => recordOf(underTest, worstCase))];
  const worst = [
    ...new Map(records.map((record) => [JSON.stringify([record.horizon, record.symbols]), record])).values(),
  ];
  const [excess] = points
    .filter(({ worstCase }) => verdictOf(worstCase.worst) === 'violated')
    .sort((a, b) => b.ratio - a.ratio);
  if (excess) {
    const { verdict, witness } = confirmWithRun(underTest, excess.worstCase);
    if (verdict !== 'violated')
      return { verdict, worst, reason: reasonOf(underTest, excess.worstCase, 'inconclusive') };
    const sameSymbols = points.filter(({ draw }) => draw === excess.draw).map(({ worstCase }) => worstCase);
    const earliest = earliestViolation(underTest, claim, sameSymbols, excess.worstCase, excess.draw) ?? {
      found: excess.worstCase,
      witness,
    };
    const reason = reasonOf(underTest, earliest.found, verdict);
    return { verdict, worst: [...worst, recordOf(underTest, earliest.found)], reason, witness: earliest.witness };
  }
  if (!crossing) return { ...first, worst };
  const { last, horizon } = crossing;
  const size = isDifference(last.worstCase) ? 'is below' : `is ${Number(last.ratio.toPrecision(3))} of`;
  const reason = `${locationOf(underTest, last.worstCase.worst)}, the worst case ${size} the bound, and rises so fast that it may exceed it after about ${steps(horizon)}`;
  return { ...first, worst, suspicion: { ratio: last.ratio, reason } };
}

/** Stops the solver before it starts on a larger SDP. */
const sizeLimit = (maxConstraints: number, maxOrder = Number.POSITIVE_INFINITY) => ({
  onProgram({ constraints, order }: Sdp) {
    if (constraints.length > maxConstraints || order > maxOrder) throw new UnsupportedError('the PEP is too large');
  },
  iterated() {},
});

/** Solves a PEP unless it has many more constraints than the given number, or a Gram matrix that is large for them. */
function solvedIfSmall(
  underTest: TheoremUnderTest,
  query: WorstCaseQuery & { readonly most: number },
): SolvedWorstCase | undefined {
  const watch = sizeLimit(1.5 * query.most, 3 * Math.sqrt(query.most));
  try {
    return answer(underTest, query, { watch });
  } catch (error) {
    if (error instanceof UnsupportedError || error instanceof InstanceError) return undefined;
    throw error;
  }
}

/** The horizons at which stochastic claims are tested without noise. */
const NOISELESS: Grid = { horizons: [1, 2], draws: DRAWS.slice(0, 1), most: 150 };

/**
 * Tries to refute a stochastic claim with exact gradients. A noiseless worst case below the bound says nothing about
 * noisy ones, so it is not reported.
 */
function refuteWithoutNoise(underTest: TheoremUnderTest, claim: number): WorstCaseResult | undefined {
  for (const silent of [0, 1] as const) {
    const { answers } = solveOnGrid(underTest, claim, NOISELESS, { construct: 'rough', silent });
    for (const found of answers) {
      const { verdict, witness } = confirmWithRun(underTest, found);
      if (verdict === 'violated')
        return { verdict, worst: [], reason: `even without noise, ${reasonOf(underTest, found, verdict)}`, witness };
    }
    if (answers.length > 0) return undefined;
  }
  return undefined;
}

/** Constructs worst-case functions without simplifying them. */
const ROUGH = { construct: 'rough' } as const;

/** Solves the PEPs of a claim on a grid. `why` is the first reason for which one could not be solved. */
function solveOnGrid(
  underTest: TheoremUnderTest,
  claim: number,
  { horizons, draws, most }: Grid,
  { construct, silent }: { readonly construct?: 'rough'; readonly silent?: Declared } = {},
): { answers: SolvedWorstCase[]; why: string } {
  const answers: SolvedWorstCase[] = [];
  const applicable = applicableHorizons(underTest, claim, horizons);
  let why = applicable.length > 0 ? '' : 'the claim applies to none of the tested horizons';
  const watch = sizeLimit(MAX_CONSTRAINTS);
  for (const draw of draws)
    for (const horizon of applicable)
      try {
        answers.push(answer(underTest, { horizon, claim, draw, most, silent }, { construct, watch }));
      } catch (error) {
        if (!(error instanceof UnsupportedError || error instanceof InstanceError)) throw error;
        why ||= error instanceof UnsupportedError ? error.reason : error.message;
      }
  return { answers, why };
}

/** Tests for each claim whether it has a PEP at a horizon of the default level. Solves nothing. */
export function claimsWithPep(underTest: TheoremUnderTest): boolean[] {
  const [draw] = DRAWS;
  return underTest.theorem.claims.map((_, claim) =>
    applicableHorizons(underTest, claim, GRIDS.default.horizons).some((horizon) => {
      try {
        pose(underTest, { horizon, claim, draw, most: GRIDS.full.most });
        return true;
      } catch (error) {
        if (error instanceof UnsupportedError || error instanceof InstanceError) return false;
        throw error;
      }
    }),
  );
}

/** PEPs that are small enough to be solved without a noticeable delay. */
const PREVIEW: Grid = { horizons: [1, 2, 5], draws: DRAWS.slice(0, 1), most: 150 };

export interface WorstCasePreview {
  readonly worstCases: readonly ExactRecord[];
  readonly whyNoWorstCases?: string;
}

/** Computes a few worst cases of each claim for display, or gives the reason why there are none. */
export function previewWorstCases(underTest: TheoremUnderTest): WorstCasePreview {
  const claims = underTest.theorem.claims.map((_, claim) => solveOnGrid(underTest, claim, PREVIEW));
  const solved = claims.flatMap(({ answers }) => answers).filter(({ worst }) => worst.status === 'solved');
  if (solved.length > 0) return { worstCases: solved.map((found) => recordOf(underTest, found)) };
  return { worstCases: [], whyNoWorstCases: noPepReason(claims.map(({ why }) => why || 'the solver did not finish')) };
}

function checkClaim(underTest: TheoremUnderTest, claim: number, level: Level): WorstCaseResult | { why: string } {
  const { answers: all, why } = solveOnGrid(underTest, claim, GRIDS[level], ROUGH);
  if (all.length === 0) return { why };
  if (level === 'default')
    all.push(
      ...furtherGrids(underTest, claim, all).flatMap((grid) => solveOnGrid(underTest, claim, grid, ROUGH).answers),
    );
  const modelError = findInfeasibleRun(underTest, claim) ?? findContradiction(all.map(({ worst }) => worst));
  if (modelError) return { verdict: 'inconclusive', worst: [], modelError };
  // A worst case below the solver's accuracy cannot be decided. It is discarded, unless all are of this kind.
  const resolved = all.filter(({ solution, worst }) => !solution.faint || verdictOf(worst) !== 'inconclusive');
  const answers = resolved.length > 0 ? resolved : all;
  const discarded = all.find((found) => !answers.includes(found));
  const worst = answers.map((found) => found.worst);
  const [loosest] = worst.filter(isLoose).sort((a, b) => a.boundOverWorst - b.boundOverWorst);
  if (loosest && !(loosest.boundOverWorst > 0))
    return { why: `no upper bound on the worst case was found: ${loosest.relaxationReason}` };
  if (loosest) {
    const upTo = answers.some(isDifference)
      ? 'a violation'
      : `up to ${Number((1 / loosest.boundOverWorst).toPrecision(3))} times the bound`;
    return {
      verdict: 'inconclusive',
      worst: answers.map((found) => recordOf(underTest, found)),
      reason: `a relaxation allows ${upTo}; ${loosest.relaxationReason}`,
      unresolved: { hasSignOfViolation: true },
    };
  }
  const unresolved = unresolvedResult(underTest, answers);
  if (unresolved) return unresolved;
  // Confirming a violation takes many runs, and one counterexample is enough.
  const confirmed: ReturnType<typeof confirmWithRun>[] = [];
  for (const found of answers) {
    confirmed.push(confirmWithRun(underTest, found));
    if (confirmed.at(-1)!.verdict === 'violated') break;
  }
  const verdicts = confirmed.map(({ verdict }) => verdict);
  const earlier =
    verdicts.at(-1) === 'violated' && earliestViolation(underTest, claim, answers, answers[verdicts.length - 1]);
  if (earlier) {
    const all = [...answers, earlier.found].map((found) => recordOf(underTest, found));
    return {
      verdict: 'violated',
      worst: all,
      reason: reasonOf(underTest, earlier.found, 'violated'),
      witness: earlier.witness,
    };
  }
  const verdict = (['violated', 'inconclusive'] as const).find((outcome) => verdicts.includes(outcome)) ?? 'holds';
  const decisive = verdicts.indexOf(verdict);
  return {
    verdict,
    worst: answers.map((found) => recordOf(underTest, found)),
    reason:
      verdict !== 'holds'
        ? reasonOf(underTest, answers[decisive], verdict)
        : discarded && describeDiscarded(discarded.worst, all, answers),
    witness: confirmed[decisive].witness,
    certified: verdict === 'holds' ? certificates(underTest, answers, level) : undefined,
  };
}

/** Returns a result if the only worst cases that are not within the bound are those that the solver left open. */
function unresolvedResult(
  underTest: TheoremUnderTest,
  answers: readonly SolvedWorstCase[],
): WorstCaseResult | undefined {
  const open = answers.filter(({ worst }) => verdictOf(worst) !== 'holds');
  const isUnresolved = ({ worst }: SolvedWorstCase): boolean =>
    worst.status === 'inconclusive' && verdictOf(worst) === 'inconclusive';
  if (open.length === 0 || !open.every(isUnresolved)) return undefined;
  const suspect = open.find(({ worst }) => violates(worst, worst.value));
  const { worst } = suspect ?? open[0];
  const sign = suspect ? ', and its last estimate violates the bound' : '';
  return {
    verdict: 'inconclusive',
    worst: answers.filter((found) => !open.includes(found)).map((found) => recordOf(underTest, found)),
    reason: `${locationOf(underTest, worst)}, the solver did not resolve the worst case${sign}; ${worst.reason}`,
    unresolved: { hasSignOfViolation: suspect !== undefined },
  };
}

/** Chooses the grids that the default level adds after seeing the first worst cases. */
function furtherGrids(underTest: TheoremUnderTest, claim: number, first: readonly SolvedWorstCase[]): Grid[] {
  const { kind } = claimNumber(underTest, claim).quantifier;
  return [
    ...(isTightening(first) ? [LONGER_HORIZON] : isNear(first) ? [MIDDLE_HORIZONS] : []),
    ...(kind === 'in-expectation' ? [BALANCED_CONSTANTS] : []),
  ];
}

/**
 * Bisects for the smallest horizon at which a worst-case function violates the bound. Returns undefined if the given
 * violation is the earliest.
 */
function earliestViolation(
  underTest: TheoremUnderTest,
  claim: number,
  answers: readonly SolvedWorstCase[],
  { worst: violated }: SolvedWorstCase,
  draw = DRAWS[0],
): { readonly found: SolvedWorstCase; readonly witness: TestCase } | undefined {
  const satisfied = answers.filter(({ worst }) => verdictOf(worst) === 'holds').map(({ worst }) => worst.horizon);
  let above = violated.horizon;
  let below = Math.max(underTest.theorem.horizon[0] - 1, 0, ...satisfied.filter((horizon) => horizon < above));
  let best: { found: SolvedWorstCase; witness: TestCase } | undefined;
  while (above - below > 1) {
    const middle = Math.floor((above + below) / 2);
    const points = { horizons: [middle], draws: [draw], most: GRIDS.default.most };
    const [found] = solveOnGrid(underTest, claim, points, ROUGH).answers;
    const confirmed = found?.worst.horizon === middle ? confirmWithRun(underTest, found) : undefined;
    if (confirmed?.verdict === 'violated' && confirmed.witness) {
      best = { found, witness: confirmed.witness };
      above = middle;
    } else below = middle;
  }
  return best;
}

/** The number of simulated runs that are substituted into the PEP as a check of its formulation. */
const FEASIBILITY_RUNS = 3;

/**
 * Describes a simulated run that is not feasible for the PEP. Such a run shows that the PEP does not model the theorem.
 */
function findInfeasibleRun(underTest: TheoremUnderTest, claim: number): string | undefined {
  for (const horizon of applicableHorizons(underTest, claim, GRIDS.default.horizons)) {
    const embeddings = take(attempts(underTest, claim, horizon), FEASIBILITY_RUNS);
    const found = embeddings.find(({ infeasibility: fault }) => fault);
    if (found)
      return `a run of ${horizon} steps on ${found.scenario} is not feasible for the PEP: ${found.infeasibility!.constraint}`;
    if (embeddings.length > 0) return undefined;
  }
  return undefined;
}

function findContradiction(all: readonly WorstCase[]): string | undefined {
  const found = all.find(({ exactness }) => exactness === 'contradiction');
  return (
    found &&
    `after ${steps(found.horizon)} a run measures ${found.worstFunction?.simulated}, and the worst case is computed to be ${found.limit}`
  );
}

/** Tests whether the PEP is only a relaxation, and its value is above the bound. */
function isLoose({ relaxationReason, least, lower, upper, bound }: WorstCase): boolean {
  const above = least ? bound - lower : upper - bound;
  return relaxationReason !== undefined && above > ACCURACY * Math.abs(bound);
}

function take<T>(from: Iterable<T>, count: number): T[] {
  const items: T[] = [];
  for (const entry of from) if (items.push(entry) === count) break;
  return items;
}

/** The ratio of the worst case to the bound. It is above 1 for a violation. */
const ratioToBound = ({ worst: { least, value, bound } }: SolvedWorstCase): number =>
  least ? bound / value : value / bound;

/** Whether the worst case comes closer to the bound from one horizon to the next, without being there yet. */
function isTightening(answers: readonly SolvedWorstCase[]): boolean {
  const [first, second] = answers.map(ratioToBound);
  return second > first * (1 + ACCURACY) && second < 1 - ACCURACY;
}

/** Whether some worst case is close to its bound, and none above it. */
function isNear(answers: readonly SolvedWorstCase[]): boolean {
  const largest = Math.max(...answers.map(ratioToBound));
  return largest > NEARLY_TIGHT && largest <= 1 + ACCURACY;
}

function describeDiscarded(
  { horizon, reason }: WorstCase,
  all: readonly SolvedWorstCase[],
  remaining: readonly SolvedWorstCase[],
): string {
  return `${all.length - remaining.length} of ${all.length} worst cases were discarded: after ${steps(horizon)} ${reason}`;
}

/**
 * Returns the solver's verdict, but `violated` only if a run on the worst-case function exceeds the bound. The solver's
 * values are floating-point estimates, and refute nothing by themselves.
 */
function confirmWithRun(
  underTest: TheoremUnderTest,
  found: SolvedWorstCase,
): { verdict: WorstCaseResult['verdict']; witness?: TestCase } {
  const { worst, pep, solution } = found;
  const verdict = verdictOf(worst);
  if (verdict !== 'violated' || solution.status !== 'solved') return { verdict: withoutRefutation(verdict) };
  try {
    const { simulated, trial: testCase } = worstFunction(underTest, pep, solution);
    if (violates(worst, simulated)) return { verdict, witness: testCase };
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
  }
  return { verdict: 'inconclusive' };
}

/** Turns a violation that no run has confirmed into `inconclusive`. */
function withoutRefutation(verdict: WorstCaseResult['verdict']): WorstCaseResult['verdict'] {
  return verdict === 'violated' ? 'inconclusive' : verdict;
}

/**
 * Certifies upper bounds on the worst cases in exact arithmetic. One that is at most the bound proves the claim at that
 * horizon and those parameters.
 */
function certificates(
  underTest: TheoremUnderTest,
  answers: readonly SolvedWorstCase[],
  level: Level,
): CertificateResult {
  if (level === 'default')
    return { attempts: 0, records: [], reason: 'certificates are computed only with --level full' };
  let reason: string | undefined;
  const records = answers.flatMap((found) => {
    const { claim, horizon, symbols, bound } = found.worst;
    const certificate = certify(underTest, found);
    if (certificate.status === 'verified' && certificate.claim.proved)
      return [{ claim, horizon, symbols, upper: certificate.upper, quantity: certificate.bounds, bound }];
    reason ??=
      certificate.status === 'verified'
        ? `the proved upper bound ${certificate.decimal} is above the bound`
        : certificate.why;
    return [];
  });
  return { attempts: answers.length, records, reason };
}

/** Compares the solver's estimates with the bound of the claim. For a claim `>=`, the worst case is the smallest value. */
export function verdictOf({
  status,
  least,
  lower,
  upper,
  bound,
  relaxationReason,
}: WorstCase): WorstCaseResult['verdict'] {
  const slack = ACCURACY * Math.abs(bound);
  if (least ? lower >= bound - slack : upper <= bound + slack) return 'holds';
  const isBeyond = least ? upper < bound - slack : lower > bound + slack;
  return isBeyond || (status === 'unbounded' && !relaxationReason) ? 'violated' : 'inconclusive';
}

/** Decides a claim at one horizon. The solver alone refutes nothing: a run on the worst-case function must violate the bound. */
export function confirmedVerdict(worst: WorstCase): WorstCaseResult['verdict'] {
  if (worst.exactness === 'contradiction') return 'inconclusive';
  const verdict = verdictOf(worst);
  const isConfirmed =
    worst.status === 'solved' && worst.worstFunction && violates(worst, worst.worstFunction.simulated);
  return isConfirmed ? verdict : withoutRefutation(verdict);
}

function violates({ least, bound }: WorstCase, measured: number): boolean {
  return (least ? bound - measured : measured - bound) > ACCURACY * Math.abs(bound);
}

/** Whether the PEP maximizes left - right plus an arbitrary offset, so that its value and bound are not the sides of the claim. */
const isDifference = ({ pep }: SolvedWorstCase): boolean => pep.measuredRight === 'difference';

function recordOf({ theorem }: TheoremUnderTest, found: SolvedWorstCase): ExactRecord {
  const { claim, horizon, symbols, value, bound, boundOverWorst, exactness, relaxationReason } = found.worst;
  return {
    claim,
    horizon,
    symbols: statedValues(theorem, symbols),
    value,
    bound,
    boundOverWorst,
    exactness,
    ...(relaxationReason !== undefined && { relaxationReason }),
    ...(isDifference(found) && { isDifference: true }),
  };
}

function locationOf({ theorem }: TheoremUnderTest, { horizon, symbols }: WorstCase): string {
  const values = Object.entries({ ...inUserSymbols(symbols), ...derivedValues(theorem, { ...symbols, T: horizon }) })
    .filter(([symbol]) => symbol !== 'T' && !isOfFamily(theorem, symbol))
    .map(([symbol, x]) => `${symbol} = ${Number(x.toPrecision(6))}`);
  return `after ${steps(horizon)}, with ${values.join(', ')}`;
}

function reasonOf(underTest: TheoremUnderTest, found: SolvedWorstCase, verdict: 'violated' | 'inconclusive'): string {
  const { value, bound, lower, upper, status, relaxationReason, reason, classes } = found.worst;
  const start = `${locationOf(underTest, found.worst)}, the worst case`;
  const functions = classes.join(' + ');
  if (status === 'unbounded')
    return `${start} over ${functions} seems unbounded, but no counterexample was constructed`;
  const caveat = reason ?? relaxationReason;
  if (isDifference(found))
    return verdict === 'violated'
      ? `${start} over ${functions} violates the claim`
      : `${start} may violate the claim; ${caveat ?? 'no counterexample was constructed'}`;
  // More than 6 digits are printed only to distinguish the worst case from the bound.
  const digits = value.toPrecision(6) === bound.toPrecision(6) ? 10 : 6;
  const rounded = (x: number): number => Number(x.toPrecision(digits));
  const isRatio = found.pep.measuredRight === 'ratio';
  const comparison = isRatio ? ' times the right side' : `, the bound ${rounded(bound)}`;
  if (verdict === 'violated') return `${start} over ${functions} is ${rounded(value)}${comparison}`;
  const why = caveat ?? `no counterexample was constructed (lower estimate ${rounded(lower)})`;
  return `${start} is estimated to be at most ${rounded(upper)}${comparison}; ${why}`;
}
