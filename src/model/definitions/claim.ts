/** A claim: a relation between two formulas, and the sense in which it holds. */

import type { CheckedClaim, Sense } from '../../language/check/claim.ts';
import { unfold } from '../../language/ir/formula.ts';
import type { Expr, Notation } from '../../language/ir/nodes.ts';
import { isApply, isLiteral } from '../../language/ir/traverse.ts';
import type { Requirement } from '../problems/assumption.ts';
import type { Proof } from './proof.ts';
import type { DeclaredStanding } from './standing.ts';

/**
 * In which sense a claim holds.
 *
 * - every-run: in every row of every run.
 * - in-expectation: for the expectation of `left` in each row. Upper bounds need left >= 0. Lower bounds and equalities
 * need an exact expectation, or a declared `range`, `secondMoment` bound or `variance` bound for sampling.
 * - with-probability: it fails with probability at most `delta` in each row, or in any row of a run if `simultaneous`.
 * `over` is the index of those rows, by default k.
 * - almost-surely: for the infinite run. The formulas describe a finite event of probability at most `delta`, which
 * `surrogate` explains in words.
 * - limit: left converges to right. They are compared late in the run, where `when` holds, to the claim's tolerance.
 * @experimental
 */
export type Quantifier<F = Expr> =
  | { readonly kind: 'every-run' }
  | {
      readonly kind: 'in-expectation';
      /**
       * Whether the quantity may be negative. Without a declared range, only its exact mean can then be compared.
       * @internal
       */
      readonly isSigned?: true;
      readonly range?: readonly [F, F];
      readonly secondMoment?: F;
      readonly variance?: F;
      /** Whether the right side is an expectation too. Such a claim is tested only with exact expectations. */
      readonly isOfBothSides?: boolean;
      /** The condition of a conditional expectation: the whole run before the last iteration. */
      readonly given?: 'previous-state';
      /**
       * For `min_j E[a_j] <= b`. The left side is then the mean of `min_j a_j`, which is smaller, so a violation of it
       * is one of the claim. `term` is a_k, and the minimum at iteration k is over the iterations `first` to k - `lag`.
       */
      readonly least?: {
        readonly term: Expr;
        readonly first: number;
        readonly lag: number;
        readonly isSampled?: boolean;
      };
    }
  | {
      readonly kind: 'with-probability';
      readonly delta: F;
      readonly simultaneous?: boolean;
      readonly over?: string;
    }
  | { readonly kind: 'almost-surely'; readonly delta: F; readonly surrogate: string }
  | { readonly kind: 'limit'; readonly isOfMean?: boolean };

/** Tests whether a claim must hold for each history of the run up to the last iteration. */
export const isConditional = ({ quantifier }: Pick<Claim, 'quantifier'>): boolean =>
  quantifier.kind === 'in-expectation' && quantifier.given !== undefined;

/** Converts the formulas of a quantifier. */
export function mapQuantifier<F, G>(quantifier: Quantifier<F>, convert: (formula: F) => G): Quantifier<G> {
  if ('delta' in quantifier) return { ...quantifier, delta: convert(quantifier.delta) };
  if (quantifier.kind !== 'in-expectation') return quantifier;
  const { range, secondMoment, variance, ...others } = quantifier;
  return {
    ...others,
    ...(range && { range: [convert(range[0]), convert(range[1])] }),
    ...(secondMoment && { secondMoment: convert(secondMoment) }),
    ...(variance && { variance: convert(variance) }),
  };
}

export const everyRun: Quantifier = { kind: 'every-run' };

/** The sides of a claim of which the mean is taken. */
export const averagedIn = ({
  left,
  right,
  quantifier,
}: Pick<Claim, 'left' | 'right' | 'quantifier'>): readonly Expr[] =>
  quantifier.kind === 'in-expectation' && quantifier.isOfBothSides ? [left, right] : [left];

/**
 * Tests for two expectations, or for one of a quantity with either sign and no known range. Samples cannot decide such
 * a claim, since the values that matter may be too rare to show.
 */
export function needsExactMeans(claim: Pick<Claim, 'left' | 'right' | 'quantifier'>): boolean {
  const { quantifier: q } = claim;
  return averagedIn(claim).length > 1 || (q.kind === 'in-expectation' && !!q.isSigned && !hasSamplingBound(claim));
}

/** Tests whether a claim declares a range or a moment of the quantity in its expectation. */
export const hasSamplingBound = ({ quantifier: q }: Pick<Claim, 'quantifier'>): boolean =>
  q.kind === 'in-expectation' && (q.range ?? q.secondMoment ?? q.variance) !== undefined;

/** Tests for a limit that does not say from which iteration and how closely it holds. No finite run contradicts it. */
export const isQualitativeLimit = ({ quantifier, when, tolerance }: Claim): boolean =>
  quantifier.kind === 'limit' && (when === undefined || tolerance === undefined);

/**
 * The sign between the sides of a claim, such as '<=' in `E[gap] <= nu/(gamma + k + 1)`. '<=>' compares two conditions.
 */
export type Relation = '<=' | '>=' | '=' | '<=>';

/**
 * One assertion of a theorem. Its sides are scalar formulas (`language/ir/formula.ts`) of the constants, parameters and
 * measures. `E[gap] <= nu/(gamma + k + 1)` loses its expectation to the quantifier, and nu is replaced by its
 * definition:
 *
 *     { left: gap, is: '<=', right: max(beta^2*L*sigma2/(2*(beta*mu - 1)), (gamma + 1)*Delta)/(gamma + k + 1),
 *       quantifier: { kind: 'in-expectation' }, expected: 'holds', nonNegative: true }
 * @experimental
 */
export interface Claim {
  /** The symbols in which the claim is printed. */
  readonly notation?: Notation;
  /** The name of the claim in a theorem with several. Unlike its position, it is stable under edits. */
  readonly name?: string;
  /**
   * The claim as its author wrote it, and the parts it was parsed to. Reports use it as long as the parts are
   * unchanged.
   */
  readonly original?: { readonly text: string } & Pick<Claim, 'left' | 'is' | 'right' | 'when'>;
  readonly left: Expr;
  /** '<=>' compares two conditions. */
  readonly is: Relation;
  readonly right: Expr;
  /** The condition under which the claim applies to a row. Default: all rows. */
  readonly when?: Expr;
  /**
   * Set if the claim looks ahead. `f(x_{k+1}) <= f(x_k)` has the lead 1: the engines compare f(x_k) with f(x_{k-1}), so
   * their k is that of the author plus 1.
   */
  readonly lead?: number;
  /** The assumptions of this claim in addition to the theorem's, such as 'quadratic'. */
  readonly assumes: readonly Requirement[];
  readonly quantifier: Quantifier;
  /** The scale to which the tolerance of an equality is relative. Default: max(|left|, |right|). */
  readonly scale?: Expr;
  /** The relative tolerance of an equality. Default: the rounding tolerance of float64. */
  readonly tolerance?: number;
  readonly expected: 'holds' | 'violated';
  /** Whether the left side is a measure that is never negative. */
  readonly nonNegative: boolean;
  /** One line in words, for readers. */
  readonly summary?: string;
  readonly standing?: DeclaredStanding;
  readonly proof?: Proof;
  /** The author's sketch of a proof. */
  readonly proofSketch?: readonly ReasonedLine[];
}

/** Undoes the conversion of a claim for the engines. Its definitions stay expanded. */
export function checkedForm(claim: Claim): CheckedClaim {
  const { left, is, right, when, quantifier } = claim;
  return { sense: senseOf(quantifier), left, relation: is, right, when, vectors: equalVectors(claim) };
}

function senseOf(quantifier: Quantifier): Sense {
  switch (quantifier.kind) {
    case 'every-run':
      return { kind: 'always' };
    case 'in-expectation': {
      const { isOfBothSides = false, given, least } = quantifier;
      const condition = given && { offset: -1, isOnRight: isOfBothSides };
      return { kind: 'expectation', isOfBothSides, isLeast: least !== undefined, given: condition };
    }
    case 'with-probability':
      return {
        kind: 'probability',
        failure: quantifier.delta,
        over: quantifier.simultaneous ? (quantifier.over ?? 'k') : undefined,
      };
    case 'almost-surely':
      return { kind: 'probability', failure: quantifier.delta };
    case 'limit':
      return quantifier;
  }
}

/** Returns the sides of an equality of vectors or matrices, which is tested as `|a - b| = 0`. */
function equalVectors({ left, is, right, quantifier }: Claim): [Expr, Expr] | undefined {
  const distance = unfold(left);
  if (is !== '=' || !isLiteral(right, 0) || quantifier.kind !== 'every-run' || distance.op !== 'norm') return undefined;
  const [difference] = distance.args;
  return isApply(difference, 'subtract') ? [difference.args[0], difference.args[1]] : [difference, right];
}

/** Returns the field `lead` of a result about a claim, which is left out if there is none. */
export const leadOf = ({ lead }: Pick<Claim, 'lead'>): Pick<Claim, 'lead'> => (lead ? { lead } : {});

/** Returns the author's k for the comparison after some iterations. */
export const ownIteration = ({ lead = 0 }: Pick<Claim, 'lead'>, iterations: number): number => iterations - lead;

/** One step of a proof sketch. It is parsed and typeset, but not verified. */
export interface ReasonedLine {
  /** '|∇f(x)|^2 >= 2*mu*(f(x) - f*)' */
  readonly statement: string;
  /** Its reason in words, with LaTeX between dollars. */
  readonly reason: string;
  /** The names of the assumptions that the step uses. */
  readonly uses?: readonly string[];
}

/** A claim about the exact worst case over the whole class, at the best value of a parameter where one is chosen. */
export interface WorstCaseClaim {
  readonly name?: string;
  /** 'min[c] sup[gap] <= 1.036*D*G/sqrt(T + 1)' */
  readonly text: string;
  /** The parameter that is chosen best, for this horizon and these constants. */
  readonly best?: string;
  readonly left: Expr;
  readonly is: Relation;
  readonly right: Expr;
  readonly summary?: string;
  readonly standing?: DeclaredStanding;
  /** False right sides, each with the reason why it is false. */
  readonly mutants: readonly { readonly right: Expr; readonly why: string }[];
}

/** A claim with an unspecified constant: `gap = O(L*D^2/k)` or `gap <= eps after O(L*D^2/eps) steps`. */
export interface AsymptoticClaim {
  /** The claim as its author wrote it. */
  readonly text: string;
  readonly summary?: string;
  readonly standing?: DeclaredStanding;
  readonly notation: 'O' | 'Õ' | 'Θ';
  /** For an iteration complexity: the symbol of the accuracy. The bound is then a number of iterations. */
  readonly accuracy?: string;
  /** The left side, and the argument of O(...) as the right side. */
  readonly claim: Claim;
  /** The same for each summand of that argument. */
  readonly terms: readonly Claim[];
  /** Returns the ordinary inequality that says that a given constant suffices. */
  withConstant(constant: number): Claim;
  readonly mutants: readonly { readonly claim: AsymptoticClaim; readonly reason: string }[];
}
