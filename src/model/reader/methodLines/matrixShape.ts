/**
 * Finds the hypotheses that make the points of the problem matrices. Papers have three forms:
 *
 *     W_0 ∈ ℝ^(m x n)            the initial point
 *     ..., ∀ X, Y ∈ ℝ^(m x n)    the points of an assumption
 *     f: ℝ^(m x n) -> ℝ          the domain of the objective
 *
 * An update rule with such a shape is read as a system (`../system/shape.ts`), which computes with matrices. A method
 * in code and a lemma keep their points as vectors of entries (`language/check/storedMatrices.ts`).
 */

import { offsetOf } from '../../../language/check/targets.ts';
import { bareName, type Node, nameNode, structureOf } from '../../../language/syntax/ast.ts';
import { fail } from '../../../language/syntax/source.ts';
import type { Shape } from '../../problems/oracles/matrixShapes.ts';
import type { Relation } from '../formulas/relations.ts';

/** Returns the two sizes of `A ∈ ℝ^(m x n)`, and none for any other relation. */
export const matrixSizes = (relation: Relation): readonly Node[] =>
  relation.kind === 'member' &&
  relation.set.kind === 'named' &&
  relation.set.name === 'Reals' &&
  relation.set.sizes.length === 2
    ? relation.set.sizes
    : [];

export const isMatrixDeclaration = (relation: Relation): boolean => matrixSizes(relation).length > 0;

/**
 * Returns the shape that some declarations of points have in common.
 *
 * @param isTaken - Tests for a symbol that already has a meaning.
 * @throws {@link FormulaError} if they differ, or a size is neither a new symbol nor a numeral.
 */
export function commonShape(declarations: readonly Relation[], isTaken: (name: string) => boolean): Shape | undefined {
  const [first] = declarations;
  if (!first) return undefined;
  const keyOf = (relation: Relation): string => matrixSizes(relation).map(structureOf).join();
  const other = declarations.find((relation) => keyOf(relation) !== keyOf(first));
  if (other)
    fail(other.span, 'all points of the problem must have the same shape', 'Several layers are not supported.');
  const [rows, columns] = matrixSizes(first).map((size) => {
    const name = bareName(size);
    if (name && isTaken(name))
      fail(size.span, `${name} is a size of the iterate, and cannot have a second meaning`, 'Rename one of them.');
    const { symbol, offset = 0 } = offsetOf(size) ?? {};
    return name ?? (!symbol && offset >= 1 ? offset : fail(size.span, 'a size must be a symbol or a positive integer'));
  });
  return [rows, columns];
}

/** Declares the vector that stores a matrix, in place of the matrix. */
export const asStoredVector = (relation: Relation): Relation =>
  relation.kind === 'member' && relation.set.kind === 'named' && isMatrixDeclaration(relation)
    ? { ...relation, set: { ...relation.set, sizes: [nameNode('d', relation.span)] } }
    : relation;
