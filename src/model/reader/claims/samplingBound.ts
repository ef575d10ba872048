/** Reads the field `samplingBound`: a range or a moment of the quantity in a claim's expectation. */

import { expectScalar } from '../../../language/check/operators.ts';
import { literal } from '../../../language/ir/build.ts';
import { unfold } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isSame } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { Node } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { fail, type Source } from '../../../language/syntax/source.ts';
import type { Quantifier } from '../../definitions/claim.ts';
import type { TheoremSubject } from '../subjects/subject.ts';
import type { ReadClaim } from './claims.ts';

/** The parts of a sampling bound. `quantities` has each occurrence of X. */
interface WrittenBound {
  readonly quantities: readonly Node[];
  readonly range?: readonly [Node, Node];
  readonly variance?: Node;
  readonly secondMoment?: Node;
  readonly isNonNegative?: boolean;
}

const FORMS = "Write 'a <= X <= b', 'Var[X] <= v', 'E[X^2] <= m', or 'X >= 0 and E[X^2] <= m'.";

/**
 * Returns the quantifier of a claim with its sampling bound.
 *
 * @throws {@link FormulaError} unless the bound has a known form, and is about the quantity in the claim's expectation.
 */
export function withSamplingBound({ scope, prepare }: TheoremSubject, claim: ReadClaim, source: Source): Quantifier {
  const { quantifier, left } = claim.parts;
  const node = parseExpression(source);
  const written =
    matchMoment(node) ?? matchConjunction(node) ?? fail(node.span, 'this is not a bound for sampling', FORMS);
  if (quantifier.kind !== 'in-expectation')
    return fail(node.span, 'only a claim about an expectation can have a sampling bound', 'Remove it.');
  const read = (part: Node): Expr => claim.formulas.formula(expectScalar(prepare(scope.check(part))));
  const { quantities, range, variance, secondMoment, isNonNegative } = written;
  for (const quantity of quantities)
    if (!isSame(unfold(read(quantity)), unfold(left)))
      fail(
        quantity.span,
        'the sampling bound is not about the quantity in the expectation',
        `State a range or a moment of ${formulaText(left)}.`,
      );
  return {
    ...quantifier,
    ...(range && { range: [read(range[0]), read(range[1])] }),
    ...(isNonNegative && { range: [literal(0), literal(Infinity)] }),
    ...(variance && { variance: read(variance) }),
    ...(secondMoment && { secondMoment: read(secondMoment) }),
  };
}

/** Returns the smaller and the larger side of an inequality. */
function matchInequality(node: Node): readonly [Node, Node] | undefined {
  if (node.kind !== 'binary') return undefined;
  if (node.operator === '<=') return [node.left, node.right];
  return node.operator === '>=' ? [node.right, node.left] : undefined;
}

const isNumber = (node: Node, value: number): boolean => node.kind === 'number' && Number(node.digits) === value;

/** Matches Var[X] <= v and E[X^2] <= m. */
function matchMoment(node: Node): WrittenBound | undefined {
  const [moment, limit] = matchInequality(node) ?? [];
  if (moment?.kind !== 'bracket' || moment.args.length !== 1) return undefined;
  const [argument] = moment.args;
  if (moment.callee.name === 'Var') return { quantities: [argument], variance: limit };
  const isSecondMoment = moment.callee.name === 'E' && argument.kind === 'power' && isNumber(argument.exponent, 2);
  return isSecondMoment ? { quantities: [argument.base], secondMoment: limit } : undefined;
}

/** Matches a lower limit of X, followed by an upper limit or by the second moment of a nonnegative X. */
function matchConjunction(node: Node): WrittenBound | undefined {
  if (node.kind !== 'binary' || node.operator !== 'and') return undefined;
  const lower = matchInequality(node.left);
  const upper = matchInequality(node.right);
  if (!lower || !upper) return undefined;
  const moment = matchMoment(node.right);
  if (!moment) return { quantities: [lower[1], upper[0]], range: [lower[0], upper[1]] };
  if (!moment.secondMoment || !isNumber(lower[0], 0)) return undefined;
  return { ...moment, quantities: [lower[1], ...moment.quantities], isNonNegative: true };
}
