import type { Formula } from '../../language/check/formula.js';
import { textOf } from '../../language/print/printer.js';
import { isPoint, type Line, parts } from '../../language/syntax/tree.js';
import { everyLine, partsIn } from './nameResolution.js';

const ARITHMETIC = new Set(['number', 'name', 'negative', '+', '-', '*', '/', '^']);
const known = new WeakMap<readonly Line[], readonly Formula[]>();

/** What the lines of a method divide by, where it is the same at every step: L of `x+ = x - ∇f(x)/L`. */
export function divisorsIn(lines: readonly Line[]): readonly Formula[] {
  let found = known.get(lines);
  if (!found) {
    const all = everyLine(lines)
      .flatMap(partsIn)
      .flatMap(({ is, args }) => (is === '/' ? args[1] : []))
      .filter((divisor) =>
        parts(divisor).every(
          ({ is, name = '', index, mark }) => ARITHMETIC.has(is) && !index && !mark && !isPoint(name) && name !== 'k',
        ),
      );
    known.set(lines, (found = [...new Set(all.map(textOf))]));
  }
  return found;
}
