/** Infers whether a theorem counts its iterations from 0 or from 1. */

import { allNodes, type NameNode, type Node, type StatementNode } from '../syntax/ast.js';
import { fail } from '../syntax/source.js';
import { flattened, operandNodes, readTargets, symbolsOfStatement, targetNodes } from './targets.js';

/** Built-in constants of the initial point. They do not tell what its index is. */
const OF_INITIAL_POINT = ['D', 'Delta'];

/**
 * Returns 1 if the method writes its counter, as `x_{t+1} = ...` does, and x_1 is the earliest value that is mentioned.
 * Otherwise it returns undefined, and the method's own lines decide.
 *
 * @param formulas - The claims and definitions of the theorem.
 * @throws {@link FormulaError} if x_1 could be the initial point as well as the result of the first iteration.
 */
export function inferFirstIndex(method: readonly StatementNode[], formulas: readonly Node[]): 1 | undefined {
  const statements = flattened(method);
  const { counter, targets } = readTargets(statements);
  // In `x_t = x_{t-1} - ...` the first iteration computes x_1.
  const looksAhead = [...targets.values()].some(({ offset = 0 }) => offset > 0);
  if (!looksAhead || !statements.flatMap(symbolsOfStatement).includes(counter)) return undefined;
  const sequences = new Set(
    [...targets.values()].flatMap(({ name, offset, index }) => (offset === undefined || index ? [] : name)),
  );
  const names = [...statements.flatMap((one) => [...targetNodes(one), ...operandNodes(one)]), ...formulas]
    .flatMap((node) => allNodes(node))
    .filter((node) => node.kind === 'name');
  const isAt =
    (index: string) =>
    ({ name, subscripts: [first] }: NameNode): boolean =>
      first
        ? sequences.has(name) && first.kind === 'number' && first.digits === index
        : name.endsWith(index) && sequences.has(name.slice(0, -1));
  const atOne = names.find(isAt('1'));
  if (!atOne || names.some(isAt('0'))) return undefined;
  const setsInitialValue = [...targets.values()].some(({ start }) => start === 1);
  if (!setsInitialValue && names.some(({ name }) => OF_INITIAL_POINT.includes(name)))
    fail(
      atOne.span,
      'it is not clear whether this is the initial value or the result of the first iteration',
      'Add notation: { first: 1 } or notation: { first: 0 }.',
    );
  return 1;
}
