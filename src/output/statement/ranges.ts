/** Typesets the range of a symbol. */

import { numeralValue } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { isLiteral, plus } from '../../language/ir/traverse.ts';
import { fenced } from '../../language/print/latexLayout.ts';
import type { NumberSet, PartOf } from '../../model/definitions/parts.ts';

type Typeset = (formula: Expr) => string;

const isInfinite = (end: Expr): boolean => Math.abs(numeralValue(end)) === Number.POSITIVE_INFINITY;

/** Returns 'h \\in (0, 1]', '\\alpha > 0', '\\eta = \\frac{h}{L}' or 'A \\in \\mathbb{R}^{n \\times d}'. */
export function rangeLatex({ symbol, sets, sizes = [] }: PartOf<'range'>, typeset: Typeset): string {
  const name = typeset(symbol);
  const [set] = sets;
  if (sizes.length > 0) return `${name} \\in ${setLatex(set, typeset)}^{${sizes.map(typeset).join(' \\times ')}}`;
  // One range of an initial point is that of each of its coordinates.
  if (sets.length === 1 && set.kind !== 'values' && symbol.type.kind === 'vector' && !isLiteral(symbol.type.size, 1))
    return `${name} \\in ${setLatex(set, typeset)}^{${typeset(symbol.type.size)}}`;
  const values = sets.flatMap((each) =>
    each.kind === 'values' && each.values.length === 1 ? typeset(each.values[0]) : [],
  );
  if (values.length === sets.length)
    return `${name} = ${values.length > 1 ? fenced('(', values.join(',\\, '), ')') : values[0]}`;
  if (sets.length === 1 && set.kind === 'interval' && isInfinite(set.low) !== isInfinite(set.high))
    return isInfinite(set.high)
      ? `${name} ${set.open.low ? '>' : '\\ge'} ${typeset(set.low)}`
      : `${name} ${set.open.high ? '<' : '\\le'} ${typeset(set.high)}`;
  return `${name} \\in ${sets.map((each) => setLatex(each, typeset)).join(' \\times ')}`;
}

function setLatex(set: NumberSet, typeset: Typeset): string {
  if (set.kind === 'values') return `\\{${set.values.map(typeset).join(', ')}\\}`;
  const { low, high } = set;
  if (isInfinite(low) && isInfinite(high)) return set.kind === 'integers' ? '\\mathbb{Z}' : '\\mathbb{R}';
  if (set.kind === 'interval')
    return fenced(set.open.low ? '(' : '[', `${typeset(low)},\\, ${typeset(high)}`, set.open.high ? ')' : ']');
  if (isInfinite(low)) return `\\{\\dots, ${typeset(plus(high, -1))}, ${typeset(high)}\\}`;
  if (isInfinite(high)) return `\\{${typeset(low)}, ${typeset(plus(low, 1))}, \\dots\\}`;
  const isPair = numeralValue(high) === numeralValue(low) + 1;
  return `\\{${typeset(low)}, ${isPair ? '' : '\\dots, '}${typeset(high)}\\}`;
}
