/**
 * Strengthens the evidence for a formula that `ask` has fitted to worst cases: by an exact certificate at one sample
 * point, and by a proof for all k.
 *
 * Each worst case is the value of a performance estimation problem (PEP). The formula was fitted with up to two
 * constants, such as L and D, normalized to 1. These are called its units.
 */

import { WORK_PER_SECOND } from '../../common/work.ts';
import { conjunction, literal, NOW } from '../../language/ir/build.ts';
import { freeSymbols, mapLeaves, operation, symbolic, valueKey, withValue } from '../../language/ir/formula.ts';
import type { Expr, Reference } from '../../language/ir/nodes.ts';
import { fromIteration } from '../../language/ir/schedule.ts';
import { withParameters } from '../../model/definitions/applyChange.ts';
import type { Claim } from '../../model/definitions/claim.ts';
import type { ParameterRule } from '../../model/definitions/theorem.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import { certify } from '../pep/certificate/certify.ts';
import { STARTS, type Symbols } from '../pep/query/symbols.ts';
import { answer } from '../pep/worstCase.ts';
import { checkClaim, proveClaim } from '../proofs/prove.ts';
import type { Answer, AnswerCheck } from './answer.ts';
import { featureSets, sumOf } from './features.ts';
import type { Question } from './query.ts';
import { SampleSpace } from './samplePoints.ts';

/** The horizons at which a formula is certified. Short ones are fast, but k = 1 shows too little. */
const MIN_HORIZON = 2;
const MAX_HORIZON = 5;

/** The relative distance within which a bound counts as attained. */
const TIGHTNESS_TOLERANCE = 5e-6;

/** Checks a fitted formula at one sample point: from above by a certificate, and from below by a run. */
export function certified(question: Question, found: Answer, displayName?: string): Answer {
  const point = found.values.findLast(({ k }) => k >= MIN_HORIZON && k <= MAX_HORIZON);
  if (!point || found.bound === undefined) return found;
  const { k, at } = point;
  const underTest = stated(question, withNumbers(question, found, at, k));
  const solved = answer(
    underTest,
    { horizon: k, claim: question.claim, symbols: at },
    { construct: true, displayName },
  );
  const certificate = certify(underTest, solved);
  const { worstFunction, exactness, boundOverWorst } = solved.worst;
  const bounded = certificate.status === 'verified' && certificate.claim.proved;
  const isTight = Math.abs(boundOverWorst - 1) <= TIGHTNESS_TOLERANCE;
  const attained = isTight && exactness === 'exact' && worstFunction ? worstFunction : undefined;
  const checked: AnswerCheck = {
    k,
    at,
    bounded,
    // A claim with a `?` cannot be replayed.
    ...(attained && {
      attained: { dimension: attained.dimension, ...(question.published && { replay: attained.replay }) },
    }),
  };
  return { ...found, status: bounded && attained ? 'certified' : found.status, checked };
}

/** Returns the region to which an answer applies. */
export function spaceOf({ underTest, claim }: Question, { where = {} }: Answer): SampleSpace {
  const all = new SampleSpace(underTest, underTest.theorem.claims[claim]);
  const restricted = Object.entries(where).filter(
    ([name, [low]]) => name !== 'k' && !(low === 1 && all.units.names.includes(name)),
  );
  const given = Object.fromEntries(restricted.flatMap(([name, [low, high]]) => (low === high ? [[name, low]] : [])));
  const narrow = Object.fromEntries(restricted.filter(([, [low, high]]) => low !== high));
  return all.with({ given, narrow, isWide: true });
}

/** The budget of the proof search. */
const PROOF_WORK = 15 * WORK_PER_SECOND;

/** Searches for a proof of a fitted formula for every k. The proofs in the theorem's file are tried first. */
export function proved(question: Question, found: Answer, report?: (line: string) => void): Answer {
  if (found.bound === undefined) return found;
  const [introduced] = Object.keys(found.symbols ?? {});
  if (introduced !== undefined) return withoutProof(found, `the symbol ${introduced}`);
  const { theorem } = stated(question, question.underTest.theorem.parse(found.bound), found);
  const claim = theorem.claims[question.claim];
  for (const { proof } of question.underTest.theorem.claims) {
    const result = proof && checkClaim(theorem, { ...claim, proof });
    if (result?.status === 'proved') return { ...found, status: 'proved', proof, region: result.region };
  }
  const { status, proof, region, why } = proveClaim(theorem, claim, { work: PROOF_WORK, report, partial: false });
  return status === 'proved' ? { ...found, status, proof, region } : { ...found, unproved: why };
}

const withoutProof = (found: Answer, unsupported: string): Answer => ({
  ...found,
  unproved: `the prover does not support ${unsupported}`,
});

/** Returns the theorem with the bound that was found, restricted to the ranges in which it was found. */
export function stated(
  { underTest, claim }: Question,
  right: Expr,
  { where = {}, when: condition }: Pick<Answer, 'where' | 'when'> = {},
): TheoremUnderTest {
  const { id, theorem, library } = underTest;
  const [first = 0] = where.k ?? [];
  const claims = theorem.claims.map((stated, i): Claim => {
    const when = conjunction([
      first > 1 ? fromIteration(first) : undefined,
      condition ? theorem.parse(condition) : stated.when,
    ]);
    // An answer restates the claim with k as the number of iterations, so it has no lead.
    return i === claim ? { ...stated, right, when, lead: undefined, proof: undefined } : stated;
  });
  const fixedValue = ({ variable: { symbol } }: Reference): Expr | undefined => {
    const [low, high] = theorem.parameters[symbol]?.kind === 'range' ? (where[symbol] ?? []) : [];
    return low !== undefined && low === high ? literal(low) : undefined;
  };
  const parameters = Object.entries(theorem.parameters).map(([name, rule]): [string, ParameterRule] => {
    if (rule.kind === 'formula') return [name, { ...rule, formula: mapLeaves(rule.formula, fixedValue) }];
    const [low, high] = where[name] ?? [];
    if (low === undefined || high === undefined || rule.kind !== 'range') return [name, rule];
    return low === high
      ? [name, { kind: 'formula', formula: literal(low) }]
      : [name, { ...rule, low: literal(low), high: literal(high), hypothesis: undefined }];
  });
  const changes = parameters.filter(([name, rule]) => rule !== theorem.parameters[name]);
  return theoremUnderTest(id, { ...withParameters(theorem, Object.fromEntries(changes)), claims }, library);
}

/**
 * Returns the bound of an answer for one sample point. Symbols that the answer introduces are replaced by their values.
 */
export function withNumbers(question: Question, found: Answer, at: Symbols, k: number): Expr {
  const { symbols = {}, sums = {} } = found;
  const { parse } = question.underTest.theorem;
  const bound = parse(found.bound!, Object.keys(symbols));
  // A PEP takes its initial condition from the bound, so the bound must mention D or Delta if the sample point has
  // them.
  const unmentioned = STARTS.filter((name) => name in at && !freeSymbols(bound).includes(name));
  if (Object.keys(symbols).length + unmentioned.length === 0) return bound;
  const space = spaceOf(question, found);
  const features = [
    ...Object.entries(sums).map(([name, term]) => sumOf(name, withValue(parse(term, ['j']), 'j', NOW), space)),
    ...[...featureSets(question, space)].flat(),
  ];
  const extended = unmentioned.reduce(
    (sum, name) => operation('add', sum, operation('multiply', 0, symbolic(name))),
    bound,
  );
  return mapLeaves(extended, (use) => {
    const feature = features.find(({ name }) => name in symbols && name === valueKey(use));
    return feature && literal(feature.at(at, k));
  });
}
