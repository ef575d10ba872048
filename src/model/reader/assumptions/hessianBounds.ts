/** Reads the bounds on the Hessian in the semidefinite order, which are equivalent to classes of the library. */

import { literal } from '../../../language/ir/build.ts';
import { isLiteral } from '../../../language/ir/traverse.ts';
import { childNodes, type NodeOf } from '../../../language/syntax/ast.ts';
import { checkNumbers, printed, symbolOf, symbolsIn } from '../formulas/scalars.ts';
import { consequencesOf, type Property } from './assumptions.ts';
import { isSameNode, STANDARD_SYMBOLS, standard } from './closedFormula.ts';

/** Stands for `∇²f(x) ⪯ LI` until the lower bound on the curvature is known. */
const UPPER_CURVATURE = 'upper curvature';

const IDENTITIES = ['I', 'Id'];

/** Reads `mI ⪯ ∇²f(x)`, `-ρI ⪯ ∇²f(x)` and `∇²f(x) ⪯ LI`. */
export function curvatureBoundOf({ left: lesser, right: greater }: NodeOf<'binary'>): Property | undefined {
  const hessian = [lesser, greater].find((node) => isSameNode(node, standard('∇²f(x)', node)));
  if (!hessian) return undefined;
  const multiple = hessian === lesser ? greater : lesser;
  const [first, ...others] =
    multiple.kind === 'product' ? multiple.factors : [{ operator: '' as const, operand: multiple }];
  const isNegative = hessian === greater && first.operand.kind === 'negate';
  const factors = [isNegative ? { ...first, operand: childNodes(first.operand)[0] } : first, ...others].filter(
    ({ operand }) => !IDENTITIES.includes(symbolOf(operand) ?? ''),
  );
  const constant = factors.length === 0 ? literal(1) : checkNumbers({ kind: 'product', factors, span: multiple.span });
  const symbols = factors.flatMap(({ operand }) => symbolsIn(operand));
  if (!constant || symbols.some((name) => name === 'I' || STANDARD_SYMBOLS.includes(name))) return undefined;
  if (hessian === lesser) return { name: UPPER_CURVATURE, constants: [constant] };
  if (isLiteral(constant, 0)) return { name: 'convex', constants: [] };
  return { name: isNegative ? 'weakly-convex' : 'strongly-convex', constants: [constant] };
}

/**
 * An upper bound L on the curvature is smoothness only together with the lower bound -L. Otherwise it gives only the
 * descent lemma.
 */
export function withSmoothness(
  found: readonly (Property | string)[],
  given: readonly (Property | string)[],
): (Property | string)[] {
  const properties = [...found, ...given].filter((assumption) => typeof assumption !== 'string');
  return found.map((assumption) => {
    if (typeof assumption === 'string' || assumption.name !== UPPER_CURVATURE) return assumption;
    const L = printed(assumption.constants[0]);
    const isBoundedBelow =
      consequencesOf(properties).has('convex') ||
      properties.some(
        ({ name, target, constants }) => name === 'weakly-convex' && !target && constants.map(printed).join() === L,
      );
    return isBoundedBelow ? { ...assumption, name: 'smooth' } : `f(y) <= f(x) + <∇f(x), y - x> + (${L})/2*|y - x|^2`;
  });
}
