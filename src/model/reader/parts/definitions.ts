/** Lists the definitions of a theorem as parts: its own function, its recurrences, and the other names of `where`. */

import { ownValue } from '../../../common/records.ts';
import type { CheckedClaim } from '../../../language/check/claim.ts';
import { functionNamed } from '../../../language/check/oracleFunctions.ts';
import { type CheckedSequence, checkSequence } from '../../../language/check/sequence.ts';
import { HORIZON, literal, NOW, oracle, POINT, reference, SCALAR, variable } from '../../../language/ir/build.ts';
import { symbolic } from '../../../language/ir/formula.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { contains, plus, references, subexpressions } from '../../../language/ir/traverse.ts';
import { PHRASES } from '../../../language/print/phrases.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';
import { type Equality, formulasOf, type Part } from '../../definitions/parts.ts';
import { recurrenceOf } from '../runs/formulas.ts';
import type { Run } from '../runs/run.ts';
import type { OwnFunction } from '../subjects/customFunction.ts';
import { RECURRENCES } from '../subjects/libraryQuantities.ts';
import { definingLines } from '../subjects/subject.ts';
import type { PartsPrinter } from './partsPrinter.ts';

export function equationPart(name: string, { target, value }: Equality, { print }: PartsPrinter): Part {
  const text = `${print(target)} ${value.op === 'draw' ? '~' : '='} ${print(value)}`;
  return { kind: 'definition', text, name, equations: [{ target, value }] };
}

/** @param claims - In a theorem about a method, only the names are listed that these or the hypotheses need. */
export function definitionParts(claims: readonly CheckedClaim[] | undefined, printer: PartsPrinter): Part[] {
  const { run, ownFunction, subject, numbers, definition } = printer.context;
  const all = definingLines(subject.definitions);
  if (!run)
    return Object.entries(all).flatMap(([name, lines]) => lines.map((line) => equationPart(name, line, printer)));
  const isShown = (name: string): boolean =>
    !printer.hidden.includes(name) &&
    !(
      Object.hasOwn(run.method.method.parameters, name) &&
      !run.declarations.schedules.some((schedule) => schedule.name === name)
    );
  const parts = [...(ownFunction ? ownFunctionParts(ownFunction) : []), ...partsAsWritten(run, printer)];
  const texts = [...Object.values(numbers.declared).map(String), ...parts.map(({ text }) => text)];
  const used = new Set([
    // A line such as `n = 200` is shown even if nothing uses it.
    ...(definition.unusedDefinitions ?? []).filter((name) => ownValue(all, name)?.[0].target.args.length === 0),
    ...(claims ? [] : Object.keys(all)),
    ...(claims ?? [])
      .flatMap(({ left, right, sense }) => [left, right, ...(sense.kind === 'probability' ? [sense.failure] : [])])
      .flatMap(definedNamesIn),
    ...numbers.statement.hypotheses.flatMap(({ original }) => definedNamesIn(original)),
    ...texts.flatMap((text) => tokenize({ text, where: 'where' })).map((token) => token.text),
  ]);
  for (const name of used)
    for (const { target, value } of isShown(name) ? (ownValue(all, name) ?? []) : []) {
      const body = printer.withNames(value);
      for (const other of definedNamesIn(body)) used.add(other);
      parts.push(equationPart(name, { target, value: body }, printer));
    }
  return parts;
}

const definedNamesIn = (formula: Expr): string[] => namesIn(formula, ({ equations }) => equations !== undefined);

const namesIn = (formula: Expr, isListed: (of: Variable) => boolean): string[] =>
  subexpressions(formula).flatMap((part) => {
    if (part.op === 'call' || part.op === 'derivative') return part.callee.name;
    return part.op === 'variable' && isListed(part.variable) ? part.variable.name : [];
  });

/** Leaves out the definitions that only other claims need. */
export function withoutUnusedDefinitions(parts: readonly Part[]): Part[] {
  const nameOf = (part: Part): string | undefined => (part.kind === 'definition' ? part.name : undefined);
  const isFree = ({ role }: Variable): boolean => role !== 'index' && role !== 'argument';
  const needed = new Set(parts.filter((part) => nameOf(part) === undefined));
  for (const part of needed) {
    const names = formulasOf(part).flatMap((formula) => namesIn(formula, isFree));
    for (const other of parts) if (names.includes(nameOf(other)!)) needed.add(other);
  }
  return parts.filter((part) => needed.has(part));
}

/** The recurrences, and the functions that are composed of others, keep the text of their author. */
function partsAsWritten(run: Run, { context: { definition, functions }, withNames }: PartsPrinter): Part[] {
  return Object.entries(definition.where ?? {}).flatMap(([key, { kind, text }]): Part[] => {
    if (kind === 'recurrence') {
      const of = [...run.sequences.keys()].find(({ name }) => name === key)!;
      const lines = run.sequences.get(of)!;
      const equations = recurrenceEquations(of, checkSequence(of, lines, run.scope, withNames));
      return [{ kind: 'definition', text: `${key}: ${text.replaceAll(';', ',')}`, name: key, equations }];
    }
    const [name] = key.split('(');
    if (!Object.hasOwn(functions, name)) return [];
    const equations = [{ target: valueAtPoint(name), value: functions[name] }];
    return [{ kind: 'definition', text: `${key} = ${text}`, equations }];
  });
}

const recurrenceEquations = (of: Variable, { isForward, boundary, rule }: CheckedSequence): Equality[] => [
  { target: reference(of, [isForward ? literal(0) : reference(HORIZON)]), value: boundary },
  { target: reference(of, [plus(NOW, Number(isForward))]), value: rule },
];

/** Defines what the formula language leaves implicit: a sequence such as `tk`, and the f of a method without one. */
export function impliedDefinitions(run: Run, parts: readonly Part[], { print }: PartsPrinter): Part[] {
  const names = new Set(
    parts.flatMap(formulasOf).flatMap((formula) => references(formula).map((use) => use.variable.name)),
  );
  const sequences = [...run.measures.variables].flatMap(([name, of]): Part[] => {
    if (!names.has(name) || !RECURRENCES.has(run.measures.named(name))) return [];
    const equations = recurrenceEquations(of, recurrenceOf(run, of)!);
    const text = equations.map(({ target, value }) => `${print(target)} = ${print(value)}`).join('; ');
    return [{ kind: 'definition', text, name, equations }];
  });
  const hasNoFunction = run.spec.ownFunction?.fieldTexts.every(([field]) => field !== 'f(x)');
  const asksOracle = parts.flatMap(formulasOf).some((formula) => contains(formula, ({ op }) => op === 'oracle'));
  const zero: Part = {
    kind: 'definition',
    text: 'f(x) = 0',
    equations: [{ target: valueAtPoint('f'), value: literal(0) }],
  };
  return hasNoFunction && asksOracle ? [...sequences, zero] : sequences;
}

const ARGUMENT = reference(variable('x', 'argument', { type: POINT }));

const valueAtPoint = (name: string): Expr =>
  oracle('value', [ARGUMENT], { of: functionNamed(name), type: SCALAR, span: ARGUMENT.span });

function ownFunctionParts(own: OwnFunction): Part[] {
  const { value, minimizer, minimum } = own.checked;
  const { span } = value;
  const equations: Readonly<Record<string, Equality>> = {
    'f(x)': { target: valueAtPoint('f'), value },
    'x*': { target: oracle('minimizer', [], { type: POINT, span }), value: minimizer! },
    'f*': { target: oracle('minimum', [], { of: functionNamed('f'), type: SCALAR, span }), value: minimum! },
  };
  return [
    ...own.fieldTexts.map(
      ([field, text]): Part => ({ kind: 'definition', text: `${field} = ${text}`, equations: [equations[field]] }),
    ),
    ...own.estimatedConstants().map(
      ([symbol, estimate]): Part => ({
        kind: 'estimate',
        text: `${symbol}${estimate === undefined ? '' : ` = ${estimate}`}${PHRASES.estimated}`,
        symbol: symbolic(symbol),
        value: estimate === undefined ? undefined : literal(estimate),
      }),
    ),
  ];
}
