/** Prints the scalar formulas of the engines as text, in the user's symbols. */

import { DEFAULT_NOTATION } from '../check/prelude.ts';
import { COUNTER, reference } from '../ir/build.ts';
import { unfold } from '../ir/formula.ts';
import type { Expr, Notation } from '../ir/nodes.ts';
import { isApply, isLiteral, isVariable, plus, rewrite, timeOf } from '../ir/traverse.ts';
import { TextPrinter } from './text.ts';

/**
 * Prints a scalar formula. The result can be read again in the scope of its theorem.
 *
 * @example
 * formulaText(theorem.claims[0].right, theorem.notation); // 'L*D^2/(4*t + 2)'
 */
export function formulaText(formula: Expr, notation = DEFAULT_NOTATION): string {
  // The tests name their claim for every run.
  if (texts.get(formula)?.notation !== notation) texts.set(formula, { notation, text: print(formula, notation) });
  return texts.get(formula)!.text;
}

const texts = new WeakMap<Expr, { readonly notation: Notation; readonly text: string }>();

function print(formula: Expr, notation: Notation): string {
  // A measure or a parameter of the method needs no subscript for the current iteration.
  const short = rewrite(forDisplay(formula, notation), (part) => {
    const isNamed = part.op === 'variable' && (part.variable.role === 'measure' || part.variable.role === 'schedule');
    return isNamed && isVariable(timeOf(part) ?? part, COUNTER) ? reference({ ...part.variable, axes: [] }) : undefined;
  });
  return new TextPrinter(notation, () => true).expression(short);
}

/** Unfolds the quantities of a formula, and removes the conversions that the checker has inserted. */
export const forDisplay = (formula: Expr, notation: Notation): Expr =>
  withCounterAlone(
    rewrite(unfold(formula), (part) => {
      if (part.standsFor) return reference(part.standsFor.variable, part.standsFor.indices);
      const [first, second] = part.args;
      const hasOneEntry = ({ type }: Expr): boolean => type.kind === 'vector' && isLiteral(type.size, 1);
      if ((part.op === 'entry' && hasOneEntry(first)) || (part.op === 'list' && hasOneEntry(part))) return first;
      // A family that is used as a vector is written without its last subscript.
      if (part.op !== 'tabulate' || second.op !== 'variable' || !isVariable(second.args.at(-1) ?? second, part.index))
        return undefined;
      const { variable, args } = second;
      return reference({ ...variable, axes: variable.axes.slice(0, -1), type: part.type }, args.slice(0, -1));
    }),
    notation,
  );

/** If the user counts from 1, this makes the condition `k >= 1` print as `t >= 2`, and not as `t - 1 >= 1`. */
function withCounterAlone(expr: Expr, { first }: Notation): Expr {
  if (first === 0) return expr;
  return rewrite(expr, (part) => {
    if (!isApply(part, '<', '<=', '>', '>=', '=', '!=') || !isVariable(part.args[0], COUNTER)) return undefined;
    const [counter, limit] = part.args;
    return { ...part, args: [plus(counter, first), plus(limit, first)] };
  });
}
