/** Reads an initial value that the hypotheses only limit, as in `b_0 > 0`. It becomes the parameter bInitial. */

import { steppedSymbols } from '../../../language/check/counter.ts';
import { splitIndexSuffix } from '../../../language/check/references.ts';
import { flattened, offsetOf, scriptsOf, targetNodes } from '../../../language/check/targets.ts';
import type { UpdateRule } from '../../../language/ir/nodes.ts';
import { allStatements, expressionsOf } from '../../../language/ir/traverse.ts';
import { type Node, nameNode, replaceNodes, type StatementNode } from '../../../language/syntax/ast.ts';
import { adding, fail, replacing, spanText } from '../../../language/syntax/source.ts';
import { namesIn, nodesIn, pointsOfOracles, unusedName } from '../formulas/nodes.ts';
import {
  headOf,
  isEquation,
  isPointMembership,
  linksOf,
  type Relation,
  sidesOf,
  statementOf,
} from '../formulas/relations.ts';

export interface InitialParameter {
  /** The variable, and the index of its first term. */
  readonly name: string;
  readonly index: number;
  readonly parameter: string;
}

type Term = Pick<InitialParameter, 'name' | 'index'>;

/** Returns the variable and the index of b_0 or b0. */
export function numberedTerm(node: Node): Term | undefined {
  if (node.kind !== 'name' || node.mark || node.subscripts.length > 1) return undefined;
  if (node.subscripts.length === 0) {
    const parts = splitIndexSuffix(node.name);
    return parts && { name: parts.base, index: Number(parts.suffix) };
  }
  const index = offsetOf(node.subscripts[0]);
  return index && !index.symbol ? { name: node.name, index: index.offset } : undefined;
}

const isTerm = (node: Node, { name, index }: Term): boolean =>
  numberedTerm(node)?.name === name && numberedTerm(node)?.index === index;

/** Tests for a member of ℝ or of a half-line. */
export const isInReals = (relation: Relation): boolean =>
  relation.kind === 'member' &&
  relation.set.kind === 'named' &&
  relation.set.name !== 'Naturals' &&
  !isPointMembership(relation);

/** Tests whether a term is one side of an inequality, or is a real number. */
export const limitsTerm = (relation: Relation, term: Term): boolean =>
  relation.kind === 'inequality'
    ? sidesOf(relation).some((side) => isTerm(side, term))
    : isInReals(relation) && isTerm(relation.left, term);

/** @param nodes - All nodes of the theorem. */
export const initialParameter = (term: Term, nodes: readonly Node[]): InitialParameter => ({
  name: term.name,
  index: term.index,
  parameter: unusedName([`${term.name}Initial`], nodes),
});

/** Replaces each such term by its parameter. */
export function withInitialParameters<T>(tree: T, parameters: readonly InitialParameter[]): T {
  if (parameters.length === 0) return tree;
  return replaceNodes(tree, (node) => {
    const found = parameters.find((term) => isTerm(node, term));
    return found && nameNode(found.parameter, node.span);
  });
}

/** Returns the conditions of a line that is no assignment. */
export const conditionsOfLine = (line: StatementNode): Relation[] =>
  line.kind === 'suppose' ? linksOf(line.condition) : [];

/**
 * Finds the first terms of an update rule that have limits and no value.
 *
 * @param nodes - All nodes of the theorem.
 */
export function initialParametersOf(
  method: readonly StatementNode[],
  where: readonly Relation[],
  nodes: readonly Node[],
): InitialParameter[] {
  if (method.length === 0) return [];
  const relations = [...method.flatMap(conditionsOfLine), ...where];
  const lines = [...method, ...where.filter(isEquation).map(statementOf)];
  const given = [
    ...flattened(method).flatMap(targetNodes),
    ...relations.flatMap(({ kind, left }) => (kind === 'inequality' ? [] : left)),
  ].flatMap((target) => numberedTerm(target)?.name ?? []);
  const points = namesIn(pointsOfOracles(nodes)).map(({ name }) => name);
  const states = new Set(lines.flatMap((line) => (line.kind === 'assign' && isStep(line) ? headOf(line.target)! : [])));
  return [...states].flatMap((name) => {
    const terms = [0, 1].map((index) => ({ name, index }));
    const first = terms.find((term) => nodes.some((node) => isTerm(node, term)));
    const isOpen = !given.includes(name) && !points.includes(name);
    return first && isOpen && relations.some((relation) => limitsTerm(relation, first))
      ? initialParameter(first, nodes)
      : [];
  });
}

/** Tests for `b+ = ...`, `b_{k+1} = ...` and `b_k = b_{k-1} + ...`. */
export function isStep({ target, value }: Extract<StatementNode, { kind: 'assign' }>): boolean {
  const use = scriptsOf(target);
  if (use?.head.mark === '+') return use.scripts.length === 0;
  return use?.scripts.length === 1 && steppedSymbols([{ left: target, right: value }]).length > 0;
}

/** Rejects `b_3 >= 1` for some variables of a method. That b_3 would otherwise be a parameter of its own. */
export function expectNoLimitedTerm(relations: readonly Relation[], names: readonly string[]): void {
  for (const relation of relations) {
    const sides = relation.kind === 'inequality' ? sidesOf(relation) : [];
    const term = sides.find((side) => side.kind === 'name' && names.includes(side.name) && numberedTerm(side));
    const name = unusedName([...'cbaq'], nodesIn(relations));
    if (term)
      fail(
        relation.span,
        `a limit on ${spanText(term.span)} is not supported`,
        'To limit an initial value, set it to a new symbol, and limit that. A condition on the run follows the claim, after "when".',
        {
          edits: [replacing(term.span, name), adding('method', `${spanText(term.span)} = ${name}`)].flatMap(
            ({ edits }) => edits,
          ),
          condition: 'for an initial value',
        },
      );
  }
}

/** Rejects `v_0 > 0` for a vector, whose entries would all get the same value. */
export function expectInitialNumbers({ statements }: UpdateRule, parameters: readonly InitialParameter[]): void {
  for (const value of allStatements(statements).flatMap(expressionsOf)) {
    const entry = value.op === 'fill' ? value.args[0] : undefined;
    const found = parameters.find(({ parameter }) => entry?.op === 'variable' && entry.variable.name === parameter);
    if (found)
      fail(
        value.span,
        `${found.name} is not a number, so its initial value cannot have limits`,
        `If all entries start at the same value, add the line ${found.name}_${found.index} = c*1_d to the method, and limit c.`,
      );
  }
}
