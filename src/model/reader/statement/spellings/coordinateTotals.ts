/**
 * Gives the sum of the constants of the coordinates its symbol. If an assumption has such constants L_i, then
 * `sum_{i=1}^d L_i` and `|L|_1` become LTotal in every other formula.
 */

import { DIMENSION } from '../../../../language/ir/build.ts';
import { allNodes, bareName, type NameNode, type Node, ungrouped } from '../../../../language/syntax/ast.ts';
import { fail, spanText } from '../../../../language/syntax/source.ts';
import {
  deviationIn,
  isMember,
  isOverCoordinates,
  totalOf,
  weightedSquares,
} from '../../assumptions/coordinateConstants.ts';
import { isExpectation } from '../../formulas/relations.ts';
import { type Entry, entriesOf, replacedIn } from '../entries.ts';
import type { Spelling } from '../rewrite.ts';

/** Returns the letters that have a constant for each coordinate in an assumption. */
function lettersIn({ nodes, source: { text } }: Entry): string[] {
  const ofCurvature = nodes.flatMap((node) => weightedSquares(node)?.weight.name ?? []);
  const hasCoordinates = new RegExp(`\\b${DIMENSION.name}\\b`).test(text);
  const ofNoise = nodes.flatMap((node) => {
    if (!hasCoordinates || node.kind !== 'binary' || node.operator !== '<=' || !isExpectation(node.left)) return [];
    const base = node.right.kind === 'power' && node.right.base.kind === 'name' ? node.right.base : undefined;
    const index = bareName(base?.subscripts[0]);
    const isEntry = allNodes(node.left).some((part) => index && bareName(part) === index);
    return (isEntry && deviationIn(node.right, index!)?.name) || [];
  });
  return [...ofCurvature, ...ofNoise];
}

const SEPARABLE = {
  method: 'x+ = x - eta*sign(∇f(x))',
  assumes: ['f(y) <= f(x) + <∇f(x), y - x> + 1/2*sum_{i=1}^d L_i*(y_i - x_i)^2'],
  where: ['eta > 0'],
};

export const coordinateTotals: Spelling = {
  example: [
    { ...SEPARABLE, claim: 'f(x+) <= f(x) + eta^2*|L|_1/2' },
    { ...SEPARABLE, claim: 'f(x+) <= f(x) + eta^2*LTotal/2' },
  ],
  plan(entries) {
    const defining = entriesOf(entries, 'assumes').filter((entry) => lettersIn(entry).length > 0);
    const letters = defining.flatMap(lettersIn);
    if (letters.length === 0) return undefined;
    const letterOfTotal = (node: Node): NameNode | undefined => {
      const isOneNorm = node.kind === 'bars' && node.subscript?.kind === 'number' && node.subscript.digits === '1';
      if (isOneNorm)
        return node.operand.kind === 'name' && letters.includes(bareName(node.operand)!) ? node.operand : undefined;
      if (!isOverCoordinates(node)) return undefined;
      const body = ungrouped(node.body);
      return isMember(body, node.binder.variable.name) && letters.includes(body.name) ? body : undefined;
    };
    const replace = (node: Node): Node | undefined => {
      if (node.kind === 'name' && letters.includes(node.name))
        fail(
          node.span,
          `only the sum of the constants of the coordinates can be used, and not ${spanText(node.span)}`,
          'Write sum_{i=1}^d L_i or |L|_1, and give any other constant another letter.',
        );
      const letter = letterOfTotal(node);
      return letter && totalOf({ ...letter, span: node.span });
    };
    return (entry) => (defining.some(({ source }) => source === entry.source) ? entry : replacedIn(entry, replace));
  },
};
