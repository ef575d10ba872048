/** Reads a constant for each component: `L_i-smooth@each` with `L = 1/n*sum_{i=1}^n L_i` or `L = max_i L_i`. */

import { ownValue } from '../../../common/records.ts';
import { offsetOf } from '../../../language/check/targets.ts';
import { allNodes, bareName, type Node, ungrouped } from '../../../language/syntax/ast.ts';
import { fail, spanText } from '../../../language/syntax/source.ts';
import { type Relation, sidesOf } from '../formulas/relations.ts';
import { checkNumbers, printed, symbolOf } from '../formulas/scalars.ts';
import type { Property } from './assumptions.ts';

/**
 * For a property of each component: the equivalent assumption whose constant is the mean or the extreme of their
 * constants.
 */
const AGGREGATES: Readonly<Record<string, Readonly<Record<string, Pick<Property, 'name' | 'target'>>>>> = {
  smooth: { max: { name: 'smooth', target: 'each' }, mean: { name: 'mean-smooth' } },
  'strongly-convex': { min: { name: 'strongly-convex', target: 'each' } },
  lipschitz: { max: { name: 'lipschitz', target: 'each' } },
};

/**
 * Replaces each such assumption and its definition by one assumption with the defined constant.
 *
 * @throws {@link FormulaError} if the hypotheses use the constants of the components in any other way.
 */
export function withComponentConstants<T extends { readonly assumption: Property | string }>(
  named: readonly T[],
  relations: readonly Relation[],
): { named: T[]; relations: Relation[] } {
  const properties = named.map(({ assumption }) => assumption).filter((assumption) => typeof assumption !== 'string');
  const count = properties.find(({ name }) => name === 'finite-sum')?.constants[0];
  const absorbed = new Set<Relation>();
  const replaced = named.map((entry) => {
    const { assumption } = entry;
    const [constant] = typeof assumption === 'string' || assumption.target !== 'each' ? [] : assumption.constants;
    if (typeof assumption === 'string' || constant?.op !== 'variable') return entry;
    const { name } = constant.variable;
    const uses = relations.filter((relation) => sidesOf(relation).some((side) => isReduced(side, name)));
    if (uses.length === 0) return entry;
    const [definition, second] = uses;
    const isDefinition = definition.kind === 'equation' && symbolOf(definition.left) !== undefined;
    const kind = isDefinition ? aggregateOf(definition.right, name, count ? printed(count) : 'n') : undefined;
    const kinds = ownValue(AGGREGATES, assumption.name) ?? {};
    const property = kind && ownValue(kinds, kind);
    if (!property || second)
      fail(
        (second ?? definition).span,
        `this use of the constants ${spanText(constant.span)} of the components is not supported`,
        'Define one symbol as their maximum, as their mean if they are of smoothness, or as their minimum if they are of strong convexity. For the mean of their squares, assume mean-squared-smooth(L).',
      );
    absorbed.add(definition);
    return { ...entry, assumption: { ...property, constants: [checkNumbers(definition.left)!] } };
  });
  return { named: replaced, relations: relations.filter((relation) => !absorbed.has(relation)) };
}

/** Tests whether a formula has a sum, a mean or an extreme over the subscript of a symbol. */
const isReduced = (formula: Node, symbol: string): boolean =>
  allNodes(formula).some(
    (node) =>
      node.kind === 'reduce' && allNodes(node.body).some((part) => isMember(part, symbol, node.binder.variable.name)),
  );

const isMember = (node: Node, symbol: string, index: string): boolean =>
  node.kind === 'name' && symbolOf(node) === symbol && bareName(node.subscripts.at(-1)) === index;

/** Returns 'max', 'min' or 'mean' if a formula is exactly that of a symbol over all components. */
function aggregateOf(formula: Node, symbol: string, count: string): string | undefined {
  const node = ungrouped(formula);
  const factors = node.kind === 'product' ? node.factors : [];
  const reduction = ungrouped(factors.at(-1)?.operand ?? node);
  if (reduction.kind !== 'reduce' || factors.at(-1)?.operator === '/') return undefined;
  const { variable, lower, upper, except, domain } = reduction.binder;
  const isFromOne =
    !lower || (!lower.isStrict && offsetOf(lower.value)?.offset === 1 && !offsetOf(lower.value)?.symbol);
  const isToEnd = !upper || (!upper.isStrict && bareName(ungrouped(upper.value)) === count);
  if (!isFromOne || !isToEnd || except || domain || !isMember(ungrouped(reduction.body), symbol, variable.name))
    return undefined;
  if (factors.length === 0) return reduction.operator === 'sum' ? undefined : reduction.operator;
  const weight = checkNumbers({ kind: 'product', factors: factors.slice(0, -1), span: node.span });
  return reduction.operator === 'sum' && weight && printed(weight) === `1/${count}` ? 'mean' : undefined;
}
