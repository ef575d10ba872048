/**
 * Rewrites the two kinds of recurrence whose initial value or whose use does not fit the iteration that computes them.
 */

import { type Node, nameNode, replaceNodes, type StatementNode } from '../syntax/ast.ts';
import { flattened, offsetOf, offsetsUsed, operandNodes, readTargets, scriptsOf, type Target } from './targets.ts';

type Assignment = Extract<StatementNode, { kind: 'assign' }>;

/**
 * Applies to a rule with a line `x_{k+1} = ...`, in which a line `d_k = ...` computes d_k in every iteration k.
 *
 * If d_0 is given too, the two lines are one definition by cases. If d_{-1} is given and d_{k+1} is used, d is computed
 * one iteration ahead.
 *
 * @param first - The index of the initial point.
 */
export function withRecurrencesAligned(
  statements: readonly StatementNode[],
  counter: string,
  first: number,
): readonly StatementNode[] {
  const { targets } = readTargets(flattened(statements), counter);
  if (![...targets.values()].some(({ offset = 0 }) => offset > 0)) return statements;
  const assignments = statements.filter((statement) => statement.kind === 'assign');
  const targetOf = ({ target }: Assignment): Target => targets.get(target)!;
  for (const rule of assignments.filter(
    (assignment) => targetOf(assignment).offset === 0 && !targetOf(assignment).index,
  )) {
    const { name } = targetOf(rule);
    const [initial, another] = assignments.filter(
      (assignment) => assignment !== rule && targetOf(assignment).name === name,
    );
    const start = initial && !another && !targetOf(initial).index ? targetOf(initial).start : undefined;
    const isUsedAhead = offsetsUsed(name, counter, flattened(statements).flatMap(operandNodes)).includes(1);
    const lines =
      start === first && !isUsedAhead
        ? [byCases(rule, initial, counter, first)]
        : isUsedAhead && (start === first || start === first - 1)
          ? oneAhead(rule, initial, { name, counter, first, start })
          : undefined;
    if (!lines) continue;
    const others = statements.flatMap((statement) =>
      statement === initial ? [] : statement === rule ? lines : statement,
    );
    return withRecurrencesAligned(others, counter, first);
  }
  return statements;
}

const numeral = (value: number, at: Node): Node =>
  value < 0
    ? { kind: 'negate', operand: numeral(-value, at), span: at.span }
    : { kind: 'number', digits: `${value}`, subscripts: [], span: at.span };

/** Returns `d_k = (a if k = 0 else b)` for the lines `d_0 = a` and `d_k = b`. */
function byCases(rule: Assignment, initial: Assignment, counter: string, first: number): Assignment {
  const { span } = rule.value;
  const test: Node = {
    kind: 'binary',
    operator: '=',
    left: nameNode(counter, span),
    right: numeral(first, rule.value),
    span,
  };
  return { ...rule, value: { kind: 'if', test, yes: initial.value, no: rule.value, span } };
}

/** Returns the lines for d_0 and d_{k+1}. */
function oneAhead(
  rule: Assignment,
  initial: Assignment,
  { name, counter, first, start }: { name: string; counter: string; first: number; start: number },
): Assignment[] {
  const withCounter = <T>(tree: T, value: (offset: number, at: Node) => Node): T =>
    replaceNodes(tree, (node) => {
      const index = node.kind === 'group' ? undefined : offsetOf(node);
      return index?.symbol === counter ? value(index.offset, node) : undefined;
    });
  const next = withCounter(rule, (offset, at) => {
    const { span } = at;
    const right = numeral(Math.abs(offset + 1), at);
    const operand: Node = {
      kind: 'binary',
      operator: offset < -1 ? '-' : '+',
      left: nameNode(counter, span),
      right,
      span,
    };
    return offset === -1 ? nameNode(counter, span) : { kind: 'group', operand, span };
  });
  if (start === first) return [initial, next];
  const value = replaceNodes(rule.value, (node) => {
    const isPrevious =
      scriptsOf(node)?.head.name === name && node.kind === 'name' && offsetsUsed(name, counter, [node])[0] === -1;
    return isPrevious ? { kind: 'group', operand: initial.value, span: node.span } : undefined;
  });
  return [withCounter({ ...rule, value }, (offset, at) => numeral(first + offset, at)), next];
}
