/** The use case `ask`: infers a formula for each `?` in a theorem from its worst cases. */

import { type Control, reporter } from '../common/control.ts';
import { InstanceError, UnsupportedError } from '../common/errors.ts';
import { expectSize } from '../common/limits.ts';
import { didYouMean } from '../common/suggestions.ts';
import type { Answer } from '../engines/inference/answer.ts';
import { type AnsweredQuestion, answerQuestions } from '../engines/inference/answers.ts';
import type { ResultCache } from '../engines/inference/cache.ts';
import { hasChoice, isQuestion } from '../engines/inference/unknown.ts';
import { unfold } from '../language/ir/formula.ts';
import type { Expr, Notation } from '../language/ir/nodes.ts';
import { UNKNOWN } from '../language/ir/solve.ts';
import { userName } from '../language/ir/symbols.ts';
import { references, rewrite } from '../language/ir/traverse.ts';
import { notationField } from '../language/print/notation.ts';
import { withParameters } from '../model/definitions/applyChange.ts';
import { leadOf } from '../model/definitions/claim.ts';
import type { Theorem } from '../model/definitions/theorem.ts';
import { bindParameters, definedParameters } from '../model/simulation/cases/bindParameters.ts';
import { expectWholeClasses, isOfFamily } from '../model/simulation/setup/hypotheses.ts';
import { theoremUnderTest } from '../model/simulation/setup/theoremUnderTest.ts';
import { inEngineSymbols, parameterText } from '../model/simulation/text/describe.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.ts';

/** Stores solved worst cases by key, so that an interrupted `ask` can resume. A `Map` is one. */
export type WorstCaseCache = ResultCache;

/** The options of {@link ask}. @experimental */
export interface AskOptions extends UserDefinitions {
  /** The index of the claim, from 0. Default: every claim with a `?`, or else the first claim. */
  readonly claimIndex?: number;
  /** Fixed values of constants and parameters. The value `'?'` requests the best value of a parameter. */
  readonly set?: Readonly<Record<string, number | '?'>>;
  /** The longest horizon for a schedule `?_k` (default 5) or for several unknown parameters (default 8). */
  readonly steps?: number;
  /** Whether to search for a proof of the formula, which takes longest. Default true. */
  readonly proof?: boolean;
  /** Use one cache for one theorem and one value of `set` only. */
  readonly cache?: WorstCaseCache;
}

/** One answer of {@link ask}: the inferred formula and the evidence for it. @experimental */
export interface AskResult extends Answer {
  /** `failed` if the theorem's bound was refuted; `inconclusive` if that is undecided or no formula was found. */
  readonly outcome: 'passed' | 'failed' | 'inconclusive';
  /** Whether the command would exit with 0 for this result. */
  readonly passed: boolean;
  /** The theorem's own symbols. The formulas use them, and `k` in the other fields is the number of iterations done. */
  readonly notation?: Notation;
  /** For a claim about x_{k+1}, this is 1: the k of the answer is that of the claim plus this. */
  readonly lead?: number;
}

const OPTION_NAMES = ['claimIndex', 'set', 'steps', 'proof', 'cache'];

/**
 * Infers a tight formula for each `?` in a theorem: a bound, a constant, a step size or a schedule.
 *
 * Solves the PEP at sample points, fits a formula, certifies it at one point, and searches for a proof. If the theorem
 * has no `?`, the formula is compared with its bound (see `published`).
 *
 * @experimental
 * @param theorem - The id of a handbook theorem, or a theorem.
 * @param options - The claim, the fixed values, and whether to search for a proof.
 * @param control - Receives each solved PEP and each step of the proof search, and can cancel.
 * @returns One answer for each query, parameters first. Only the `status` `proved` holds for every k.
 * @throws {@link UnsupportedError} if no PEP can be formulated for the claim.
 * @throws {@link InstanceError} if `set` names an unknown parameter, or `steps` does not apply.
 * @example
 * const query = theorem({
 *   assumes: ['convex', 'smooth(L)', 'minimizer'],
 *   method: 'x+ = x - ∇f(x)/L',
 *   claim: 'gap <= ?',
 * });
 * ask(query)[0].result; // 'gap <= L*D^2/(4*k + 2)'
 */
export function ask<Id extends string>(
  theorem: TheoremInput<Id>,
  options: AskOptions = {},
  control?: Control,
): AskResult[] {
  return answerUnknowns(theorem, options, control).map(({ question, answer }) => ({
    ...answer,
    ...notationField(question.underTest.theorem.notation),
    ...leadOf(question.underTest.theorem.claims[question.claim]),
    outcome: decideOutcome(answer),
    passed: decideOutcome(answer) === 'passed',
  }));
}

/** Returns the answers of {@link ask} with their queries, from which the page computes its figures. */
export function answerUnknowns(theorem: TheoremInput, options: AskOptions, control?: Control): AnsweredQuestion[] {
  const { displayName, ...underTest } = resolveTheorem(theorem, withoutUnknowns(options), OPTION_NAMES);
  expectWholeClasses(underTest.theorem);
  const { claimIndex, steps, proof } = options;
  const set = inEngineSymbols(underTest.theorem, options.set);
  const query = withUnknownParameters(withoutFamilies(underTest.theorem), underTest.id, set);
  if (steps !== undefined && !hasChoice(query))
    throw new InstanceError({
      where: '--steps',
      problem: `this flag applies only to a query for a schedule (?_k) or for several parameters, and ${underTest.id} is neither`,
      advice: 'Remove the flag, or write ?_k for the step size.',
    });
  expectSize(
    '--steps',
    'it asks for',
    steps ?? 0,
    'steps of a schedule',
    'Ask for fewer: each step needs a larger search.',
  );
  return answerQuestions(theoremUnderTest(underTest.id, query, underTest.library), {
    claim: claimIndex,
    symbols: bindFixedValues(underTest.id, query, fixedValues(set)),
    steps,
    proof,
    cache: options.cache,
    displayName,
    report: reporter(control),
  });
}

/** Tests whether a theorem contains a `?`, or `set` adds one. */
export const hasUnknowns = (theorem: Theorem, set: AskOptions['set'] = {}): boolean =>
  isQuestion(theorem) || Object.values(set).includes('?');

function fixedValues(set: NonNullable<AskOptions['set']>): Record<string, number> {
  return Object.fromEntries(Object.entries(set).filter((entry): entry is [string, number] => entry[1] !== '?'));
}

/** A query ranges over all symbols without a value, so the given values alone must satisfy a definition. */
function bindFixedValues(
  id: string,
  { parameters, notation }: Theorem,
  given: Record<string, number>,
): Record<string, number> {
  const bound = bindParameters(parameters, given, {});
  const [name] = definedParameters(parameters, bound);
  if (name === undefined) return bound;
  throw new InstanceError({
    where: `theorem ${id}`,
    problem: `the theorem requires ${parameterText(name, parameters[name], notation)}, which the given values do not imply`,
    advice: 'Set the symbols on the right side of the definition instead.',
  });
}

/** Only `ask` accepts a `?` in `set`, so the common validation gets the options without them. */
function withoutUnknowns(options: AskOptions): AskOptions {
  return Object.values(options?.set ?? {}).includes('?') ? { ...options, set: fixedValues(options.set!) } : options;
}

function decideOutcome({ status, published }: Answer): AskResult['outcome'] {
  if (published?.verdict === 'violated' && published.expected !== 'violated') return 'failed';
  return status === 'none' || published?.verdict === 'inconclusive' ? 'inconclusive' : 'passed';
}

/** A formula is fitted to the values of parameters, and those of a family would mean nothing to the author. */
function withoutFamilies(theorem: Theorem): Theorem {
  const { families } = theorem.proposals;
  if (families.length === 0) return theorem;
  const rules = Object.entries(theorem.parameters).filter(([name]) => !isOfFamily(theorem, name));
  const ofRules = rules.flatMap(([, rule]) =>
    rule.kind === 'range' ? [rule.low, rule.high] : rule.kind === 'formula' ? rule.formula : [],
  );
  // A bound in the R of `|x_0 - x*| <= R` is tightest if R is that distance, which is the second factor of its family.
  const atDistance = (part: Expr): Expr | undefined =>
    part.standsFor?.indices.length === 0 ? part.args[1] : undefined;
  const claims = theorem.claims.map((claim) => ({ ...claim, right: rewrite(claim.right, atDistance) }));
  const used = [
    ...Object.values(theorem.methodArguments),
    ...theorem.conditions,
    ...ofRules,
    ...claims.flatMap(({ left, right, when }) => [left, right, when ?? []].flat()),
  ];
  const symbols = used
    .map(unfold)
    .flatMap(references)
    .map(({ variable }) => variable.symbol);
  const family = families.find(({ parameters }) => parameters.some((name) => symbols.includes(name)));
  if (family?.isSequence)
    throw new UnsupportedError(
      `no formula can be inferred for an arbitrary sequence; give ${family.name} a formula or a constant value`,
    );
  if (family)
    throw new UnsupportedError(
      `no formula can be inferred for an arbitrary bound; define ${family.name} by an equation, as in ${family.name} = |x_0 - x*|`,
    );
  const hypotheses = theorem.statement.hypotheses.filter(
    ({ restricts = '' }) => !families.some(({ name }) => name === userName(restricts)),
  );
  return { ...theorem, claims, parameters: Object.fromEntries(rules), statement: { ...theorem.statement, hypotheses } };
}

function withUnknownParameters(theorem: Theorem, id: string, set: NonNullable<AskOptions['set']>): Theorem {
  const requested = Object.keys(set).filter((name) => set[name] === '?');
  const names = Object.keys(theorem.parameters);
  const missing = requested.find((name) => !names.includes(name));
  if (missing !== undefined)
    throw new InstanceError({
      where: `theorem ${id}`,
      problem: `the theorem has no parameter "${missing}"`,
      advice: didYouMean(missing, names).trim() || `Its parameters are: ${names.join(', ') || 'none'}.`,
    });
  const unknowns = Object.fromEntries(requested.map((name) => [name, { kind: 'formula', formula: UNKNOWN } as const]));
  return requested.length > 0 ? withParameters(theorem, unknowns) : theorem;
}
