/**
 * Converts type-checked claims to the form that the engines (testing, performance estimation and proofs) read.
 *
 * A checked claim may contain vectors, as in |x - x*|^2 <= D^2. In the engines' form, each side is a scalar formula in
 * constants and measured quantities, and a quantifier says whether the claim holds in every run, in expectation or with
 * some probability. The `subject` is the method or computation that the theorem is about, and converts the formulas.
 */

import { type CheckedClaim, checkClaim, checkVariant, minimumIn } from '../../../language/check/claim.ts';
import { apply, COUNTER, conjunction, literal, magnitude, NOW } from '../../../language/ir/build.ts';
import { leavesOf, previousKeys } from '../../../language/ir/formula.ts';
import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import { availableAfter, isOfRun } from '../../../language/ir/time.ts';
import {
  constantIndex,
  isSame,
  mentions,
  offsetFrom,
  references,
  rewrite,
  sizesOf,
  substitute,
} from '../../../language/ir/traverse.ts';
import type { ClaimNode } from '../../../language/syntax/ast.ts';
import { fail, type Source } from '../../../language/syntax/source.ts';
import { everyRun, type Quantifier, type Relation } from '../../definitions/claim.ts';
import { type ClaimFormulas, checkScalar, type TheoremSubject } from '../subjects/subject.ts';

/** The two sides of a claim, its condition, and the sense in which it holds. */
export interface ClaimParts {
  readonly left: Expr;
  readonly is: Relation;
  readonly right: Expr;
  readonly when?: Expr;
  readonly quantifier: Quantifier;
  readonly lead?: number;
}

/** A claim before (`checked`) and after (`parts`) its conversion by `formulas`. */
export interface ReadClaim {
  readonly tree: ClaimNode;
  readonly checked: CheckedClaim;
  readonly formulas: ClaimFormulas;
  readonly parts: ClaimParts;
  /** Whether the sides were swapped, to put the measured one on the left. */
  readonly isSwapped: boolean;
}

/** The condition of a claim that has none. */
const alwaysTrue = (): Expr => literal(1);

/** Tests for a vector or matrix, other than a broadcast scalar such as the 0 of `x = 0`. */
function isVectorSide(side: Expr): boolean {
  const isBroadcast = side.op === 'fill' && !side.isWritten;
  return sizesOf(side.type).length > 0 && !isBroadcast;
}

export class ClaimReader {
  /** Maps the engines' formula of each side that was read to its type-checked expression. */
  readonly sides = new Map<Expr, Expr>();
  /** The claims that were read, the known false ones included. */
  readonly claims: ReadClaim[] = [];
  private readonly subject: TheoremSubject;
  readonly parse: (source: Source) => ClaimNode;
  private readonly isMeasured: (use: Reference) => boolean;
  private readonly extraCondition: (parts: ClaimParts) => Expr | undefined;
  private readonly sharedCondition?: Expr;

  /**
   * @param isMeasured - Tests whether a variable of the engines' formulas depends on the run.
   * @param extraCondition - Returns a condition that a claim needs in addition to its own.
   * @param sharedCondition - A condition of every claim, such as k >= 3.
   */
  constructor(
    subject: TheoremSubject,
    parse: (source: Source) => ClaimNode,
    isMeasured: (use: Reference) => boolean,
    extraCondition: (parts: ClaimParts) => Expr | undefined,
    sharedCondition?: Expr,
  ) {
    this.subject = subject;
    this.parse = parse;
    this.isMeasured = isMeasured;
    this.extraCondition = extraCondition;
    this.sharedCondition = sharedCondition;
  }

  /** Type-checks and converts a claim. */
  read(tree: ClaimNode): ReadClaim {
    const checked = checkClaim(tree, this.subject.scope, this.subject.prepare);
    const claim = { tree, ...this.convert({ ...checked, when: conjunction([checked.when, this.sharedCondition]) }) };
    this.claims.push(claim);
    return claim;
  }

  /**
   * Reads a variant of a claim, such as a deliberately false bound, and returns the parts that differ from the claim.
   */
  readVariant(source: Source, claim: ReadClaim): Partial<ClaimParts> {
    const { claim: checked, isComplete } = checkVariant(
      this.parse(source),
      claim.checked,
      this.subject.scope,
      this.subject.prepare,
    );
    const { parts } = this.convert(checked);
    // A variant that is a whole claim also replaces the original condition.
    if (isComplete) return { ...parts, when: parts.when ?? (claim.parts.when && alwaysTrue()) };
    const changes: { left?: Expr; right?: Expr; when?: Expr; is?: Relation } = {};
    for (const field of ['left', 'right', 'when'] as const) {
      const before = claim.parts[field] ?? alwaysTrue();
      const after = parts[field] ?? alwaysTrue();
      if (!isSame(before, after)) changes[field] = after;
    }
    if (parts.is !== claim.parts.is) changes.is = parts.is;
    return changes;
  }

  /**
   * Returns the magnitude to which the rounding error of an equality is relative: a given formula, or the sum of the
   * norms of its two vectors.
   */
  roundingScale({ checked, formulas }: ReadClaim, source?: Source): Expr | undefined {
    if (source) return formulas.formula(checkScalar(this.subject, source));
    const vectors = checked.vectors?.filter(isVectorSide) ?? [];
    if (vectors.length === 0) return undefined;
    const sumOfNorms = vectors.map(magnitude).reduce((sum, norm) => apply('add', [sum, norm]));
    return formulas.formula(sumOfNorms);
  }

  /** Converts a type-checked claim. In an inequality for every run, the measured side is put on the left. */
  convert(checked: CheckedClaim, formulas = this.subject.claimFormulas(checked)): Omit<ReadClaim, 'tree'> {
    const left = formulas.formula(checked.left);
    const right = formulas.formula(checked.right);
    this.sides.set(left, formulas.reindex(checked.left));
    this.sides.set(right, formulas.reindex(checked.right));
    const baseParts = {
      left,
      is: checked.relation,
      right,
      when: formulas.condition([left, right]),
      quantifier: this.readQuantifier(checked, formulas, right),
    };
    const when = conjunction([baseParts.when, this.extraCondition(baseParts)]);
    const parts = { ...baseParts, when, ...(formulas.lead && { lead: formulas.lead }) };

    const isMeasured = (formula: Expr): boolean => leavesOf(formula).some(this.isMeasured);
    const isInequality = parts.is === '<=' || parts.is === '>=';
    const isSwapped = checked.sense.kind === 'always' && isInequality && !isMeasured(left) && isMeasured(right);
    if (!isSwapped) return { checked, formulas, isSwapped, parts };
    const reversed = parts.is === '<=' ? '>=' : '<=';
    return { checked, formulas, isSwapped, parts: { ...parts, left: right, is: reversed, right: left } };
  }

  /** Reads min_j E[term_j]: returns term_k, the first j, and how far the last j lags behind k. */
  private minimumOfExpectations(side: Expr): Extract<Quantifier, { kind: 'in-expectation' }>['least'] {
    const minimum = minimumIn(side)!;
    const [lowerLimit, upperLimit, body] = minimum.args;
    const first = constantIndex(lowerLimit);
    const offset = offsetFrom(upperLimit, COUNTER);
    const term = rewrite(side, (part) => (part === minimum ? substitute(body, minimum.index, NOW) : undefined));
    const usesLaterIterate = availableAfter(term).offset > 0;
    const usesCurrentIterate = references(body).some((use) => isOfRun(use) && mentions(use, COUNTER));
    if (first === undefined || offset === undefined || usesLaterIterate || usesCurrentIterate)
      return fail(
        minimum.span,
        'this minimum of expectations is not supported',
        'Its terms must be about the iterate x_j, from a fixed first iteration.',
      );
    return { term: this.subject.formula(term), first, lag: -offset };
  }

  /** @param bound - The converted right side. */
  private readQuantifier(checked: CheckedClaim, formulas: ClaimFormulas, bound: Expr): Quantifier {
    const { sense } = checked;
    switch (sense.kind) {
      case 'always':
      case 'worstCase':
        return everyRun;
      case 'limit':
        return sense;
      case 'expectation': {
        if (sense.isLeast) {
          const least = this.minimumOfExpectations(formulas.reindex(checked.left));
          return { kind: 'in-expectation', least };
        }
        // E[V+] <= c*V bounds the mean of the next value of V given the past.
        const isRecurrence = previousKeys(bound).length > 0;
        const isConditional = sense.given !== undefined || (isRecurrence && !sense.isOfBothSides);
        const bothSides = formulas.reindex(apply('subtract', [checked.left, checked.right]));
        const endsAtCurrentIteration = availableAfter(bothSides).offset === 0;
        const isGivenWholePast = typeof sense.given === 'object';
        if (isConditional && !(isGivenWholePast && endsAtCurrentIteration))
          fail(
            checked.left.span,
            'this expectation is not over the last step, given the whole past',
            'Write E_k[...] around the terms of iteration k + 1, and write the method as equations.',
          );
        return {
          kind: 'in-expectation',
          ...((sense.isOfBothSides || isRecurrence) && { isOfBothSides: true }),
          ...(isConditional && { given: 'previous-state' }),
        };
      }
      case 'probability': {
        // In `P[for all k: ...] >= 1 - delta`, `failure` is delta and `over` is k.
        const { failure, over } = sense;
        const isOverIterations = over === 'k' || over === this.subject.scope.context.time?.counter;
        return {
          kind: 'with-probability',
          delta: formulas.formula(failure),
          simultaneous: over !== undefined,
          ...(over && !isOverIterations && { over }),
        };
      }
    }
  }
}
