/** Prints the equations of a system for "Read as". */

import { reference } from '../../../language/ir/build.js';
import type { Equation, Expr, Variable } from '../../../language/ir/nodes.js';
import { mentions, plus } from '../../../language/ir/traverse.js';
import type { TextPrinter } from '../../../language/print/text.js';
import { definingLines } from '../subject.js';
import type { IndexedSystem } from './subject.js';

/** @param hidden - The definitions that are left out. */
export function systemTexts(
  { spec, definitions, start }: IndexedSystem,
  printer: TextPrinter,
  hidden: readonly string[],
): { method: string; definitions: string[] } {
  const { first, notation, variables, startsAtPoint } = spec;
  const print = (expr: Expr): string => printer.expression(expr);
  const lines = definingLines(definitions);
  const textsOf = (name: string): string[] => {
    const defined = definitions.variables.find((variable) => variable.name === name);
    if (!defined) return (lines[name] ?? []).map(({ target, value }) => `${print(target)} = ${print(value)}`);
    const isImplied = ({ value }: Equation): boolean => name === startsAtPoint && mentions(value, start);
    return defined.equations!.flatMap((equation) =>
      isImplied(equation) ? [] : equationText(defined, equation, print, variables.includes(name)),
    );
  };
  const names = [...new Set(definitions.names)].filter((name) => !hidden.includes(name));
  const method = variables.filter((name) => names.includes(name)).flatMap(textsOf);
  return {
    method: `${method.join('; ')}; ${notation.counter} = ${first}, ${first + 1}, ...`,
    definitions: names.filter((name) => !variables.includes(name)).flatMap(textsOf),
  };
}

/**
 * The range of an index follows a line of the method. A definition and a draw have it in the subscript, as in
 * `z_{i <= n}`.
 */
function equationText(
  defined: Variable,
  { pattern, value }: Equation,
  print: (expr: Expr) => string,
  isOfMethod: boolean,
): string {
  const isInline = !isOfMethod || (value.op === 'draw' && !value.arbitrary);
  const ranges: string[] = [];
  const indices = pattern.map((index, axis) => {
    if (typeof index === 'number') return `${index}`;
    const text = print(plus(reference(index.index), index.offset));
    const { size, isDeclared } = defined.axes[axis];
    if (!size || !isDeclared) return text;
    if (isInline) return `${text} <= ${print(size)}`;
    let from = 1;
    while (defined.equations!.some((other) => other.pattern[axis] === from)) from++;
    ranges.push(`, ${text} = ${from}..${print(size)}`);
    return text;
  });
  const target =
    defined.name +
    (indices.length === 0 ? '' : indices.join().length === 1 ? `_${indices[0]}` : `_{${indices.join(', ')}}`);
  if (value.op !== 'draw') return `${target} = ${print(value)}${ranges.join('')}`;
  const radius = value.distribution === 'ball' ? `, |${target}| <= ${print(value.args[0])}` : '';
  return `${target} ${value.arbitrary ? 'in' : '~'} ${print(value)}${radius}${ranges.join('')}`;
}
