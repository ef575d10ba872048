/** Replaces parts of a formula, which are found in its syntax tree. */

import { operandNodes, targetNodes } from '../../language/check/targets.js';
import { allNodes, type Node, type StatementNode } from '../../language/syntax/ast.js';
import type { Source } from '../../language/syntax/source.js';
import { parseStatements } from '../../language/syntax/statements.js';
import { tokenize } from '../../language/syntax/tokenStream.js';

/** Replaces the characters `from` (inclusive) to `to` (exclusive) by a text. */
export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** Applies edits that do not overlap. Of two that start at the same position, the later one counts. */
export const edited = ({ text }: Source, edits: readonly Edit[]): string =>
  [...new Map(edits.map((edit) => [edit.from, edit])).values()]
    .sort((a, b) => b.from - a.from)
    .reduce((result, edit) => result.slice(0, edit.from) + edit.text + result.slice(edit.to), text);

/** Parses a line of a method, a hypothesis or a claim. The keyword `when` separates two formulas, as a semicolon does. */
export function statementsOfSource(source: Source): StatementNode[] {
  const keywords = tokenize(source, true).filter(({ text }) => text === 'when');
  const edits = keywords.map(({ from, to }) => ({ from, to, text: ';'.padEnd(to - from) }));
  return parseStatements({ ...source, text: edited(source, edits) });
}

export const nodesOfStatement = (statement: StatementNode): Node[] =>
  [...targetNodes(statement), ...operandNodes(statement)].flatMap((node) => allNodes(node));

export const nodesOfSource = (source: Source): Node[] => statementsOfSource(source).flatMap(nodesOfStatement);
