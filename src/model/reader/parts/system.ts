/** Lists the equations of a system as parts. */

import { literal, reference } from '../../../language/ir/build.ts';
import type { Equation, Reference, Variable } from '../../../language/ir/nodes.ts';
import { mentions, plus } from '../../../language/ir/traverse.ts';
import type { Equality, IndexRange, Part } from '../../definitions/parts.ts';
import { definingLines } from '../subjects/subject.ts';
import type { IndexedSystem } from '../system/subject.ts';
import { equationPart } from './definitions.ts';
import type { PartsPrinter } from './partsPrinter.ts';

export function systemParts({ spec, definitions, start }: IndexedSystem, printer: PartsPrinter): Part[] {
  const { first, notation, variables, startsAtPoint } = spec;
  const lines = definingLines(definitions);
  const partsOf = (name: string): Part[] => {
    const defined = definitions.variables.find((variable) => variable.name === name);
    if (!defined) return (lines[name] ?? []).map((line) => equationPart(name, line, printer));
    const isImplied = ({ value }: Equation): boolean => name === startsAtPoint && mentions(value, start);
    return defined.equations!.flatMap((equation): Part[] => {
      if (isImplied(equation)) return [];
      const isOfMethod = variables.includes(name);
      const { text, ...equality } = equalityOf(defined, equation, printer, isOfMethod);
      if (!isOfMethod) return [{ kind: 'definition', text, name, equations: [equality] }];
      const { target, value, ranges } = equality;
      return [{ kind: 'step', text, statement: { kind: 'assign', target: target as Reference, value }, ranges }];
    });
  };
  const names = [...new Set(definitions.names)].filter((name) => !printer.hidden.includes(name));
  return [
    ...variables.filter((name) => names.includes(name)).flatMap(partsOf),
    { kind: 'counter', text: `${notation.counter} = ${first}, ${first + 1}, ...`, first, isOfSystem: true },
    ...names.filter((name) => !variables.includes(name)).flatMap(partsOf),
  ];
}

/**
 * In the text, the range of an index follows a line of the method. A definition and a draw have it in the subscript, as
 * in `z_{i <= n}`.
 */
function equalityOf(
  defined: Variable,
  { pattern, value }: Equation,
  { print }: PartsPrinter,
  isOfMethod: boolean,
): Equality & { readonly text: string } {
  const isInline = !isOfMethod || (value.op === 'draw' && !value.arbitrary);
  const indices = pattern.map((index) =>
    typeof index === 'number' ? literal(index) : plus(reference(index.index), index.offset),
  );
  const ranges = indices.map((index, axis): IndexRange | undefined => {
    const { size, isDeclared } = defined.axes[axis];
    if (typeof pattern[axis] === 'number' || !size || !isDeclared) return undefined;
    let from = 1;
    while (defined.equations!.some((other) => other.pattern[axis] === from)) from++;
    return { index, first: literal(from), last: size };
  });
  const subscripts = indices.map((index, axis) =>
    isInline && ranges[axis] ? `${print(index)} <= ${print(ranges[axis].last)}` : print(index),
  );
  const declared = ranges.filter((range) => range !== undefined);
  const ending = declared.map(({ index, first, last }) => `, ${print(index)} = ${print(first)}..${print(last)}`);
  const target =
    defined.name +
    (indices.length === 0 ? '' : subscripts.join().length === 1 ? `_${subscripts[0]}` : `_{${subscripts.join(', ')}}`);
  const sign = value.op !== 'draw' ? '=' : value.arbitrary ? 'in' : '~';
  const radius = value.op === 'draw' && value.distribution === 'ball' ? `, |${target}| <= ${print(value.args[0])}` : '';
  const text = `${target} ${sign} ${print(value)}${radius}${isInline ? '' : ending.join('')}`;
  return { text, target: reference(defined, indices), value, ranges: declared };
}
