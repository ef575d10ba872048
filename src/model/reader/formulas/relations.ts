/** Splits a list of hypotheses, such as `0 < η ≤ 1/L` and `κ = L/μ`, into single definitions and comparisons. */

import { append } from '../../../common/arrays.ts';
import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import {
  allNodes,
  bareName,
  type Comparison,
  type DistributionNode,
  type Node,
  type NodeOf,
  type SetNode,
  type StatementNode,
  structureOf,
} from '../../../language/syntax/ast.ts';
import { fail, type Source, type Span, spanning } from '../../../language/syntax/source.ts';
import { type Item, parseQuantified } from '../../../language/syntax/statements.ts';

export type Relation = {
  readonly span: Span;
  /** Set for the `k >= 3` of `∀ k >= 3`. */
  readonly isQuantifier?: boolean;
  /** The symbols in the quantifiers of the same text. */
  readonly quantified?: readonly string[];
} & (
  | { readonly kind: 'equation'; readonly left: Node; readonly right: Node }
  /** `left < right` or `left <= right`. */
  | {
      readonly kind: 'inequality';
      readonly left: Node;
      readonly right: Node;
      readonly isStrict: boolean;
      readonly isSemidefinite?: true;
    }
  | { readonly kind: 'member'; readonly left: Node; readonly set: Exclude<SetNode, { kind: 'interval' }> }
  | { readonly kind: 'draw'; readonly left: Node; readonly distribution: DistributionNode }
  /** Any other condition, such as `a != b`. */
  | { readonly kind: 'other'; readonly left: Node }
);

export type Equation = Extract<Relation, { kind: 'equation' | 'draw' }>;

export const isEquation = (relation: Relation): relation is Equation =>
  relation.kind === 'equation' || relation.kind === 'draw';

/**
 * Tests for `η_0 = 1` next to a rule `η_k = 1/k`. If the rule uses η_0, as `η_k = η_0/k` does, that is a constant
 * instead.
 */
export function isSpecialValue(
  { left }: Equation,
  all: readonly Equation[],
  { counter }: { counter: string },
): boolean {
  const indexOf = (node: Node) =>
    scriptsOf(node)?.scripts.length === 1 ? offsetOf(scriptsOf(node)!.scripts[0]) : undefined;
  const index = indexOf(left);
  if (!index || index.symbol || (left.kind === 'power' && index.offset > 1)) return false;
  const ofSequence = all.filter((relation) => headOf(relation.left) === headOf(left));
  const rules = ofSequence.filter((relation) => indexOf(relation.left)?.symbol === counter);
  const uses = (node: Node): boolean => structureOf(node) === structureOf(left);
  return rules.length > 0 && !rules.some((rule) => rule.kind === 'equation' && allNodes(rule.right).some(uses));
}

/** Next to `κ = L/μ`, the equation `κ = 10` is the condition L/μ = 10. */
export function withValuesAsConditions(relations: readonly Relation[]): Relation[] {
  const equations = relations.filter((relation) => relation.kind === 'equation');
  const isFormula = (node: Node): boolean => allNodes(node).some(({ kind }) => kind === 'name');
  return relations.map((relation) => {
    const name = relation.kind === 'equation' && !isFormula(relation.right) && bareName(relation.left);
    const definition = name && equations.find(({ left, right }) => bareName(left) === name && isFormula(right));
    return definition ? { ...relation, left: definition.right } : relation;
  });
}

export const NUMBER_SETS: readonly string[] = ['Reals', 'NonNegativeReals', 'PositiveReals', 'Naturals'];

/** Returns the name of a symbol or a call, without its indices. */
export const headOf = (node: Node): string | undefined =>
  node.kind === 'call' ? node.callee.name : scriptsOf(node)?.head.name;

/** @throws {@link FormulaError} if the text is not a list of definitions and conditions. */
export const parseRelations = (source: Source): Relation[] => relationsIn(parseQuantified(source));

/** Returns the relations in one entry of a list of hypotheses. */
export function relationsIn(items: readonly Item[]): Relation[] {
  const quantified = items.flatMap((item) => (item.kind === 'quantifier' ? item.symbols : []));
  const statements = items.flatMap((item) => (item.kind === 'quantifier' ? (item.domain ?? []) : item));
  const relations: Relation[] = [];
  /** The a and b of `a, b, c > 0`. */
  let sharing: Node[] = [];
  for (const [i, statement] of statements.entries()) {
    const condition = statement.kind === 'suppose' ? statement.condition : undefined;
    if (condition?.kind === 'name') {
      sharing.push(condition);
      continue;
    }
    const isQuantifier = !items.includes(statements[i - sharing.length]);
    if (!isQuantifier) rejectSharedChain(statements[i - sharing.length - 1], statement);
    const subject = condition?.kind === 'member' ? condition.element : condition?.kind === 'binary' && condition.left;
    const own = relationsOf(statement).map((relation) => ({ ...relation, isQuantifier, quantified }));
    for (const name of sharing)
      append(
        relations,
        own.map((relation) => {
          const side = relation.left === subject || !('right' in relation) ? 'left' : 'right';
          return { ...relation, [side]: name };
        }),
      );
    append(relations, own);
    sharing = [];
  }
  const hint = 'Write a definition such as kappa = L/mu, or a condition such as eta <= 1/L.';
  return sharing.length > 0 ? fail(sharing[0].span, 'this is neither a definition nor a condition', hint) : relations;
}

function inequalityIn(line: StatementNode | undefined): NodeOf<'binary'> | undefined {
  if (line?.kind !== 'suppose' || line.condition.kind !== 'binary') return undefined;
  return ['<', '>'].includes(line.condition.operator[0]) ? line.condition : undefined;
}

/** Rejects `p <= a, b <= q`. */
function rejectSharedChain(before: StatementNode | undefined, statement: StatementNode): void {
  const a = inequalityIn(before);
  const b = inequalityIn(statement);
  if (
    a &&
    a.operator[0] === b?.operator[0] &&
    !allNodes(a.left).some(({ kind }) => kind === 'bars' || kind === 'call' || kind === 'bracket') &&
    headOf(a.left) !== headOf(a.right) &&
    a.right.kind === 'name' &&
    b.left.kind === 'name' &&
    structureOf(a.right) !== structureOf(b.left)
  )
    fail(
      spanning(a.span, b.span),
      'it is not clear whether both limits apply to both symbols',
      'Give each symbol its own limits, or an interval as in a, b ∈ (0, 1).',
    );
}

function relationsOf(statement: StatementNode): Relation[] {
  const { span } = statement;
  switch (statement.kind) {
    case 'assign':
      return [{ kind: 'equation', left: statement.target, right: statement.value, span }];
    case 'range': {
      const { target, first, last } = statement;
      return [{ kind: 'member', left: target, set: { kind: 'integers', first, last }, span }];
    }
    case 'draw':
      return [{ kind: 'draw', left: statement.target, distribution: statement.distribution, span }];
    case 'suppose':
      return linksOf(statement.condition);
    case 'choose':
    case 'repeat':
      return fail(span, 'this line belongs to the method');
  }
}

/** Returns the links of a chain such as `0 < a <= b`, and the two limits of an interval. */
export function linksOf(node: Node): Relation[] {
  const { span } = node;
  if (node.kind === 'member') {
    const { element, set } = node;
    if (set.kind !== 'interval') return [{ kind: 'member', left: element, set, span }];
    return [
      { kind: 'inequality', left: set.lower.value, right: element, isStrict: set.lower.isStrict, span },
      { kind: 'inequality', left: element, right: set.upper.value, isStrict: set.upper.isStrict, span },
    ];
  }
  if (node.kind !== 'binary') return [{ kind: 'other', left: node, span }];
  const { operator, left, right, isSemidefinite } = node;
  if (operator === 'and') return [left, right].flatMap(linksOf);
  if (operator === '=') return [{ kind: 'equation', left, right, span }];
  if (!['<', '<=', '>', '>='].includes(operator)) return [{ kind: 'other', left: node, span }];
  const [lesser, greater] = operator.startsWith('<') ? [left, right] : [right, left];
  return [
    { kind: 'inequality', left: lesser, right: greater, isStrict: !operator.endsWith('='), isSemidefinite, span },
  ];
}

/** Returns the formulas of a relation. A range of integers is kept whole. */
export function sidesOf(relation: Relation): Node[] {
  const { left, span } = relation;
  if ('right' in relation) return [left, relation.right];
  if (relation.kind === 'member') return [{ kind: 'member', element: left, set: relation.set, span }];
  if (relation.kind === 'other') return [left];
  if (relation.distribution.kind === 'named') return [left, ...relation.distribution.args];
  const { first, last } = relation.distribution;
  return [{ kind: 'member', element: left, set: { kind: 'integers', first, last }, span }];
}

/** Turns an equation into a line of a method. */
export function statementOf(equation: Equation): StatementNode {
  const { left, span } = equation;
  if (equation.kind === 'draw') return { kind: 'draw', target: left, distribution: equation.distribution, span };
  if (left.kind === 'call') return { kind: 'suppose', condition: comparison('=', left, equation.right, span), span };
  return { kind: 'assign', target: left, value: equation.right, span };
}

export const isExpectation = (node: Node): boolean =>
  node.kind === 'conditionalMean' || (node.kind === 'bracket' ? node.callee.name : headOf(node)) === 'E';

/** Tests for an expectation, a probability or a variance. */
export const isRandomQuantity = (node: Node): boolean =>
  isExpectation(node) || (node.kind === 'bracket' && ['P', 'Var'].includes(node.callee.name));

/** Tests whether a relation says that a point lies in the space or in the feasible set. */
export const isPointMembership = (relation: Relation): boolean =>
  relation.kind === 'member' &&
  relation.set.kind === 'named' &&
  (relation.set.isDomain || relation.set.sizes.length > 0 || !NUMBER_SETS.includes(relation.set.name));

export const comparison = (operator: Comparison, left: Node, right: Node, span: Span): Node => ({
  kind: 'binary',
  operator,
  left,
  right,
  span,
});

export const numeral = (value: number, span: Span): Node => ({
  kind: 'number',
  digits: String(value),
  subscripts: [],
  span,
});
