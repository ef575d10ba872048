/** Finds the symbols that the formulas of a paper use and define. */

import { BoundlabError, FormulaError } from '../../common/errors.js';
import { allNodes, bareName, childNodes, type Node, type StatementNode } from '../syntax/ast.js';
import { parseStatements } from '../syntax/statements.js';
import { tokenize } from '../syntax/tokenStream.js';
import { isOfRun, type StatementSetting } from './statement.js';

/** The symbols that have a built-in meaning outside a paper, each with its definition. */
const BUILT_IN = { D: 'D = \\|x_0 - x^*\\|', Delta: '\\Delta = f(x_0) - f^*' };

/** Returns undefined instead of an error, which the reader of the theorem reports. */
export function unlessInvalid<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof FormulaError) return undefined;
    throw error;
  }
}

export const statementsIn = (text: string): readonly StatementNode[] =>
  unlessInvalid(() => parseStatements({ text, where: 'paper' })) ?? [];

/** Tests whether a formula or an assumption has a symbol. */
export function hasSymbol(text: string, name: string): boolean {
  const tokens = unlessInvalid(() => tokenize({ text: text.split('@')[0], where: 'paper' }, true)) ?? [];
  return tokens.some((token) => token.text === name);
}

/** @throws {@link BoundlabError} if a formula has D or Δ, but no hypothesis says what it is. */
export function expectOwnSymbols(
  { assumes, method = '', where }: StatementSetting,
  claims: readonly string[],
  at: string,
): void {
  const hypotheses = [...method.split('\n'), ...where].flatMap(statementsIn);
  const used = [...hypotheses, ...claims.flatMap(statementsIn)].flatMap(nodesOf).map(bareName);
  for (const [name, definition] of Object.entries(BUILT_IN)) {
    if (!used.includes(name) || assumes.some((text) => hasSymbol(text, name))) continue;
    if (hypotheses.some((hypothesis) => introduces(hypothesis, name))) continue;
    throw new BoundlabError({
      where: at,
      problem: `"${name}" is not defined`,
      advice: `State its meaning, as in % boundlab: where ${definition}`,
    });
  }
}

function nodesOf(statement: StatementNode): Node[] {
  if (statement.kind === 'assign') return [...allNodes(statement.target), ...allNodes(statement.value)];
  return statement.kind === 'suppose' ? allNodes(statement.condition) : [];
}

/** Tests for a definition of a symbol, a range for it, or its use as a bound on a quantity of the problem. */
function introduces(statement: StatementNode, name: string): boolean {
  const isIn = (nodes: readonly Node[]): boolean => nodes.map(bareName).includes(name);
  if (statement.kind === 'assign') return isIn(allNodes(statement.target));
  if (statement.kind !== 'suppose') return false;
  const isSide = (node: Node): boolean =>
    node.kind === 'binary' && node.operator === 'and'
      ? childNodes(node).some(isSide)
      : isIn([node, ...childNodes(node)]);
  const nodes = nodesOf(statement);
  return isSide(statement.condition) || (isIn(nodes) && nodes.some(isOfRun));
}
