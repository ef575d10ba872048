/** Refuses assumptions whose norms do not fit the shape of the points. */

import { DECLARE_SHAPE } from '../../../language/check/operators.ts';
import { isStoredNorm } from '../../../language/check/storedMatrices.ts';
import { contains } from '../../../language/ir/traverse.ts';
import { fail, type Span, wholeSpan } from '../../../language/syntax/source.ts';
import { conditionAssumption, isCondition, requirement } from '../../problems/assumption.ts';
import type { Shape } from '../../problems/oracles/matrixShapes.ts';
import type { Property } from '../assumptions/assumptions.ts';
import type { SortedTheorem } from '../sorting/sort.ts';

/** These assumptions leave the norm to the problem, whereas a theorem about matrices names each of its norms. */
const OF_ANY_NORM = ['norm-smooth', 'curvature', 'dual-ratio'];

/**
 * Formulas with the norms of matrices need a shape. With a shape, each formula must have been checked on matrices.
 *
 * @throws {@link FormulaError} if an assumption would be about another norm than its author means.
 */
export function expectNormsOfShape({ spec, parsed, at }: SortedTheorem): void {
  const ofClaims = Object.entries(spec.claims ?? {}).flatMap(([name, { assumes = [] }]) =>
    assumes.map((text) => ({ assumption: text, span: wholeSpan({ text, where: at(`claims.${name}.assumes`) }) })),
  );
  for (const { assumption, span } of [...parsed.named, ...ofClaims]) expectNorms(assumption, span, parsed.shape);
}

function expectNorms(assumption: Property | string, span: Span, shape: Shape | undefined): void {
  if (!shape && (typeof assumption !== 'string' || !/_\{?[a-z]{2}/.test(assumption))) return;
  const name = typeof assumption === 'string' ? requirement(assumption).property : assumption.name;
  if (shape && OF_ANY_NORM.includes(name))
    fail(span, `${name} does not say which norm it is about`, 'Write |∇f(X) - ∇f(Y)|_* <= L*|X - Y|_op.');
  if (!isCondition(name)) return;
  if (shape)
    fail(
      span,
      'a formula about matrices must be an assumption of the whole theorem, at all points',
      'Move it there, and leave out the words after it.',
    );
  if (conditionAssumption(name).holds!.some(({ holds }) => contains(holds, isStoredNorm)))
    fail(span, 'this assumption has the norm of a matrix', DECLARE_SHAPE);
}
