/**
 * Finds the index that counts the iterations of a method. It is one along which some line steps:
 *
 *     x_{t+1} = x_t - ...                                          t
 *     x_t = x_{t-1} - ...                                          t
 *     y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ...; x_{k+1} = y_{k,H}  k, since x belongs to no inner loop
 *     x_{r,j+1} = x_{r,j} - ...; x_{r+1,0} = x_{r,H}               r, since j starts again for each r
 *     x+ = x - ...                                                 none, and it is then called k
 */

import { allNodes, bareName, type Node, type StatementNode } from '../syntax/ast.ts';
import { fail } from '../syntax/source.ts';
import { DEFAULT_NOTATION } from './prelude.ts';
import { flattened, offsetOf, operandNodes, scriptsOf, targetNodes } from './targets.ts';

interface Line {
  readonly left: Node;
  readonly right?: Node;
}

function isBefore(index: Node, other: Node): boolean {
  const a = offsetOf(index);
  const b = offsetOf(other);
  return a?.symbol !== undefined && a.symbol === b?.symbol && a.offset < b.offset;
}

const isNumeral = (script?: Node): boolean => Boolean(script && offsetOf(script) && !offsetOf(script)!.symbol);

/** Returns the indices along which some lines step: the k of `x_{k+1} = ...`, and the i of `w_i = w_{i-1} - ...`. */
export function steppedSymbols(lines: readonly Line[]): string[] {
  const nodes = lines.flatMap(({ left, right }) => (right ? [left, right] : left)).flatMap((side) => allNodes(side));
  const uses = nodes.flatMap((node) => scriptsOf(node) ?? []);
  const symbols = lines.flatMap(({ left }) => {
    const { head, scripts = [] } = scriptsOf(left) ?? {};
    return scripts.flatMap((script) => {
      const { symbol, offset = 0 } = offsetOf(script) ?? {};
      // In y_{j,k+1} = y_{j-1,k}, the earlier j belongs to an earlier iteration, so there is no loop over j.
      const isOfOtherStep = (other: Node): boolean => scripts.some((own) => own !== script && isBefore(other, own));
      const isLagged = (): boolean =>
        uses.some(
          (use) =>
            use.head.name === head!.name &&
            use.scripts.some((other) => isBefore(other, script)) &&
            !use.scripts.some(isOfOtherStep),
        );
      return symbol && (offset > 0 || (!scripts.some(isNumeral) && isLagged())) ? symbol : [];
    });
  });
  return [...new Set(symbols)];
}

/**
 * Returns the indices that could be the counter. There are none if no line writes it.
 *
 * @param hypotheses - They may give an inner loop its range.
 */
export function countersOf(method: readonly StatementNode[], hypotheses: readonly StatementNode[] = []): string[] {
  const statements = flattened(method);
  const lines = statements.flatMap((line) => targetNodes(line).map((left) => ({ left, right: operandNodes(line)[0] })));
  const targets = lines.flatMap(({ left, right }) => (scriptsOf(left) ? { ...scriptsOf(left)!, right } : []));
  // The i of `z_i+ = z_{i-1}` is no counter, since the mark already says that the line steps.
  const unmarked = lines.filter(({ left }) => !scriptsOf(left)?.head.mark);
  const stepped = steppedSymbols(unmarked);
  const marked = targets.flatMap(({ head }) => (head.mark === '+' ? head.name : []));
  // An inner loop has an initial value for each value of another index, or one that is a current value such as x.
  const isRestarted = (symbol: string): boolean =>
    targets.some(({ head, scripts }) =>
      targets.some(
        (start) =>
          start.head.name === head.name &&
          start.scripts.length === scripts.length &&
          isNumeral(start.scripts[scripts.findIndex((script) => offsetOf(script)?.symbol === symbol)]) &&
          (start.scripts.some((script) => stepped.includes(offsetOf(script)?.symbol ?? '')) ||
            marked.includes(bareName(start.right) ?? '')),
      ),
    );
  const alone = steppedSymbols(unmarked.filter(({ left }) => scriptsOf(left)?.scripts.length === 1));
  const outer = alone.length > 0 && marked.length === 0 ? alone : stepped.filter((symbol) => !isRestarted(symbol));
  const ranged = [...statements, ...hypotheses].map((line) =>
    line.kind === 'range'
      ? bareName(line.target)
      : line.kind === 'suppose' && line.condition.kind === 'member' && bareName(line.condition.element),
  );
  const unbounded = outer.filter((symbol) => !ranged.includes(symbol));
  return unbounded.length > 0 ? unbounded : outer;
}

/** @throws {@link FormulaError} if two indices could be the counter. */
export function counterOf(
  method: readonly StatementNode[],
  [counter, another]: readonly string[] = countersOf(method),
): string {
  if (another)
    fail(
      method[0].span,
      `it is not clear whether ${counter} or ${another} counts the iterations`,
      'Give the inner loop its initial value, as in y_{r,0} = x_r.',
    );
  return counter ?? DEFAULT_NOTATION.counter;
}
