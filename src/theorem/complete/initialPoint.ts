/**
 * Removes the line that sets the initial point, which the problem provides. The classes of problems are invariant under
 * translation, so `w_1 = 0` only gives the origin a name: `|w*|` is then `|w_1 - w*|`.
 */

import { flattened, offsetOf, readTargets, scriptsOf } from '../../language/check/targets.js';
import { allNodes, childNodes, type Node, type StatementNode } from '../../language/syntax/ast.js';
import { fail, type Source, type Span } from '../../language/syntax/source.js';
import { parseStatements } from '../../language/syntax/statements.js';
import { edited, nodesOfStatement, statementsOfSource } from './sourceEdits.js';

export interface InitialPoint {
  /** The line `w_1 = 0`. */
  readonly origin: Span;
  /** Returns a formula of the theorem without that line, and with its norms of points measured from the initial point. */
  readonly rewrite: (source: Source) => string;
}

/** @param formulas - The nodes of the claims, in which the iterate is the symbol that has a star. */
export function initialPointOf(
  method: readonly Source[],
  where: readonly Source[],
  formulas: readonly Node[],
): InitialPoint | undefined {
  const statements = [...method, ...where].flatMap(parseStatements);
  const starred = [...formulas.flatMap((node) => allNodes(node)), ...statements.flatMap(nodesOfStatement)].flatMap(
    (node) => (node.kind === 'name' && node.mark === '*' ? node.name : []),
  );
  const startOf = (statement: StatementNode): { name: string; index: number } | undefined => {
    const use =
      statement.kind === 'assign' && statement.value.kind === 'number' && statement.value.digits === '0'
        ? scriptsOf(statement.target)
        : undefined;
    const index = use?.scripts.length === 1 ? offsetOf(use.scripts[0]) : undefined;
    return index && !index.symbol && starred.includes(use!.head.name)
      ? { name: use!.head.name, index: index.offset }
      : undefined;
  };
  const line = statements.find(startOf);
  if (!line) return undefined;
  const { counter } = readTargets(flattened(method.flatMap(parseStatements)));
  const { name, index } = startOf(line)!;
  const isPoint = (node: Node): boolean => {
    const use = scriptsOf(node);
    return use !== undefined && [name, `${name}bar`, `${name}hat`].includes(use.head.name);
  };
  /** How far a formula moves if all points move by 1. It is NaN for a multiple of a point. */
  const weightOf = (node: Node): number => {
    if (isPoint(node)) return 1;
    const weights = childNodes(node).map(weightOf);
    if (node.kind === 'group') return weights[0];
    if (node.kind === 'negate') return -weights[0];
    if (node.kind === 'product') return weights.every((weight) => weight === 0) ? 0 : Number.NaN;
    if (node.kind !== 'binary') return 0;
    // The other term of a difference may be a point with another name, such as an average.
    return node.operator === '-' ? 0 * (weights[0] + weights[1]) : weights[0] + weights[1];
  };
  const rewrite = (source: Source): string => {
    const edits = statementsOfSource(source).flatMap((statement) => {
      if (startOf(statement)) return { ...statement.span, text: `${counter} >= ${index}` };
      return nodesOfStatement(statement).flatMap((node) => {
        if (node.kind === 'inner' && [node.left, node.right].some(isPoint))
          fail(node.span, 'an inner product with a point is not supported', `Write ${name} - ${name}_${index}.`);
        if (node.kind !== 'bars' || weightOf(node.operand) === 0) return [];
        if (!isPoint(node.operand))
          fail(
            node.span,
            'with a fixed initial point, only the norms of a point and of a difference of points are supported',
          );
        const { from } = node.operand.span;
        return { from, to: from, text: ` ${name}_{${index}} - ` };
      });
    });
    return edited(source, edits);
  };
  return { origin: line.span, rewrite };
}
