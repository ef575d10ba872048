/** Infers what the operators and proximal steps of a method denote, where their names do not determine it. */

import { proximalNames } from '../../../language/check/calls.ts';
import { functionNamed } from '../../../language/check/oracleFunctions.ts';
import type { Notation } from '../../../language/ir/nodes.ts';
import { allNodes, type Node } from '../../../language/syntax/ast.ts';
import { sidesOf } from '../formulas/relations.ts';
import type { ParsedTheorem } from '../sorting/parse.ts';
import type { Property } from './assumptions.ts';

const MONOTONE = ['monotone', 'strongly-monotone', 'cocoercive', 'skew'];

/** Returns the solution that the properties of an operator state or suggest, unless they suggest both kinds. */
export function solutionKind(properties: readonly Property[]): 'zero' | 'fixed-point' | undefined {
  const has = (name: string): boolean => properties.some((property) => property.name === name);
  const isStated = has('zero') || has('fixed-point');
  const isZero = isStated ? has('zero') : MONOTONE.some(has);
  const isFixedPoint = has(isStated ? 'fixed-point' : 'nonexpansive');
  if (isZero === isFixedPoint) return undefined;
  return isZero ? 'zero' : 'fixed-point';
}

/**
 * Adds the roles of the oracles to the notation of a theorem.
 *
 * @param ofClaims - The assumptions of single claims.
 */
export function withOracleRoles(parsed: ParsedTheorem, ofClaims: readonly string[]): ParsedTheorem {
  if (parsed.subject !== 'method') return parsed;
  const roles = { ...(ofClaims.length === 0 && operatorRole(parsed)), ...(isSplitting(parsed) && { isSplit: true }) };
  return { ...parsed, notation: { ...parsed.notation, ...roles }, roles: { ...parsed.roles, ...roles } };
}

/** Replaces the author's name for the operator of a property by the engines' symbol. */
export function withEngineTarget(property: Property, { map, operator }: Notation): Property {
  if (!property.target || property.target !== (map ?? operator)) return property;
  return { ...property, target: map ? 'T' : 'A' };
}

const isOperator = (name: string): boolean => functionNamed(name).role === 'operator';

const operatorsIn = (roots: readonly Node[]): string[] =>
  roots
    .flatMap((root) => allNodes(root))
    .flatMap((node) => (node.kind === 'call' ? [node.callee.name, ...proximalNames(node)] : []))
    .filter(isOperator);

/**
 * Finds the author's letter for a single operator. The engines use the name T for a map whose fixed point is sought,
 * and A for an operator whose zero is sought.
 */
function operatorRole({ lines, claims, formulas, assumptions, relations, declared }: ParsedTheorem): Partial<Notation> {
  const properties = assumptions.filter((assumption) => typeof assumption !== 'string');
  const [name] = operatorsIn(lines.nodes);
  if (!name) return {};
  const targets = properties.flatMap(({ target }) => target ?? []);
  const isAlone = [...operatorsIn([...lines.nodes, ...claims, ...formulas]), ...targets].every(
    (operator) => operator === name,
  );
  // A hypothesis that is a formula is read with the engines' symbols.
  const hypotheses = relations.filter(({ kind, left }) => kind !== 'equation' || left.kind !== 'name');
  const hasFormula = properties.length < assumptions.length || operatorsIn(hypotheses.flatMap(sidesOf)).length > 0;
  const isNumber = name !== 'T' && declared.includes(name);
  if (!isAlone || hasFormula || isNumber || properties.some((property) => property.name === 'splittable')) return {};
  const kind = solutionKind(properties);
  if (kind === 'fixed-point' && name !== 'T') return { map: name };
  return kind === 'zero' && name !== 'A' ? { operator: name } : {};
}

/** Tests whether the method takes a proximal step on f alone, although the problem has a nonsmooth term h. */
function isSplitting({ lines, functions, assumptions, roles }: ParsedTheorem): boolean {
  const { objective, regularizer = 'h' } = roles;
  const isComposite = assumptions.some(
    (assumption) => typeof assumption !== 'string' && assumption.name === 'composite',
  );
  const steps = lines.nodes.map(proximalNames);
  // In prox(h*A, x), h is a step size.
  const isOther = (name: string): boolean =>
    name !== regularizer && (name === objective || functions.includes(name) || isOperator(name));
  return (
    operatorsIn(lines.nodes).length === 0 &&
    steps.some((names) => names.includes(objective) && !names.includes(regularizer)) &&
    (isComposite || steps.some((names) => names.includes(regularizer) && !names.some(isOther)))
  );
}
