/**
 * Removes the terms of a built-in method that its theorem switches off with a parameter of 0 or 1.
 *
 * Normalized gradient descent is a general method with a momentum β and a weight decay λ:
 *
 *     m_0 = 0
 *     m_{k+1} = ∇f(x_k) if k = 0 else β m_k + (1 - β) ∇f(x_k)
 *     x_{k+1} = (1 - η λ) x_k - η m_{k+1}/‖m_{k+1}‖,    with β = 0 and λ = 0
 *
 * After the values are substituted, m_{k+1} is only a name for ∇f(x_k), and nothing reads m_0. What remains is
 *
 *     x_{k+1} = x_k - η ∇f(x_k)/‖∇f(x_k)‖
 */

import { apply, literal } from '../../language/ir/build.ts';
import type { Expr, Reference, Statement } from '../../language/ir/nodes.ts';
import {
  indicesOf,
  isInitial,
  isLiteral,
  isSame,
  isScalar,
  keyOf,
  mapExpressions,
  references,
  rewrite,
  splitOffset,
} from '../../language/ir/traverse.ts';
import { formulasOf, mapFormulas, type Part, type PartOf, partsOfKind } from '../../model/definitions/parts.ts';

type Assignment = Extract<Statement, { kind: 'assign' }>;

export function withoutIdleTerms(parts: readonly Part[]): readonly Part[] {
  const switches = new Map(parts.flatMap((part) => (switchOf(part) ? [[part, switchOf(part)!] as const] : [])));
  const values = new Map([...switches.values()].map(({ name, value }) => [name, value]));
  const substituted = (formula: Expr): Expr =>
    references(formula).some((use) => values.has(use.variable.name))
      ? rewrite(formula, (part) => (part.op === 'variable' ? values.get(part.variable.name) : simplified(part)))
      : formula;
  const changed = parts.map((part): Part => {
    if (part.kind === 'setting') return { ...part, value: substituted(part.value) };
    const isLine = part.kind === 'step' && ['assign', 'repeat'].includes(part.statement.kind);
    return isLine ? { ...part, statement: mapExpressions(part.statement, substituted) } : part;
  });
  const textOf = (part: Part): string => formulasOf(part).map(keyOf).join();
  const isChanged = changed.some((part, i) => textOf(part) !== textOf(parts[i]));
  if (!isChanged) return parts;
  const touched = new Set(changed.filter((part, i) => textOf(part) !== textOf(parts[i])).map(({ text }) => text));
  // A setting such as c_k = 1 - β^(k + 1) may have become a number too.
  return withoutIdleTerms(withoutUnread(withNamesInlined(changed, touched), parts));
}

/** Reads a part that gives a parameter the value 0 or 1. */
function switchOf(part: Part): { name: string; value: Expr } | undefined {
  const [set, another] = part.kind === 'range' && !part.sizes?.length ? part.sets : [];
  const isSingle = set?.kind === 'values' && set.values.length === 1 && !another;
  const [symbol, value] =
    part.kind === 'setting'
      ? [part.target, part.value]
      : isSingle
        ? [(part as PartOf<'range'>).symbol, set.values[0]]
        : [];
  const isSwitch =
    symbol?.op === 'variable' &&
    symbol.variable.symbol !== 'x' &&
    value &&
    (isLiteral(value, 0) || isLiteral(value, 1));
  return isSwitch ? { name: symbol.variable.name, value } : undefined;
}

/** A zero keeps the type of the term that it replaces. */
const zeroLike = (term: Expr): Expr => ({ ...literal(0), type: term.type });

const isZero = (term: Expr): boolean => isLiteral(term, 0);
const isOne = (term: Expr): boolean => isLiteral(term, 1);

type Law = (operands: readonly Expr[], formula: Expr) => Expr | undefined;

const ofQuotient: Law = ([a, b], formula) => (isZero(a) ? zeroLike(formula) : isOne(b) ? a : undefined);
const keepsZero: Law = ([a]) => (isZero(a) ? a : undefined);

/** The laws of 0 and 1, by operation. */
const LAWS: Readonly<Record<string, Law>> = {
  add: ([a, b]) => (isZero(a) ? b : isZero(b) ? a : undefined),
  subtract: ([a, b]) =>
    isZero(b) ? a : isZero(a) ? apply('negate', [b]) : isOne(a) && isOne(b) ? literal(0) : undefined,
  multiply: ([a, b], formula) => (isZero(a) || isZero(b) ? zeroLike(formula) : isOne(a) ? b : isOne(b) ? a : undefined),
  divide: ofQuotient,
  divideOrZero: ofQuotient,
  power: ([a, b]) => (isOne(a) || isOne(b) || (isZero(a) && splitOffset(b).offset > 0) ? a : undefined),
  sqrt: ([a]) => (isZero(a) || isOne(a) ? a : undefined),
  negate: keepsZero,
  floor: keepsZero,
  mod: keepsZero,
};

/** Applies these laws to a formula whose operands are simplified. */
function simplified(formula: Expr): Expr | undefined {
  const { args } = formula;
  if (formula.op === 'if') return isSame(args[1], args[2]) ? args[1] : undefined;
  const result = formula.op === 'apply' && args.length <= 2 ? LAWS[formula.primitive]?.(args, formula) : undefined;
  // The sum of a number and a zero vector is a vector.
  return result && isScalar(result) === isScalar(formula) ? result : undefined;
}

const assignmentOf = (part: Part): Assignment | undefined =>
  part.kind === 'step' && part.statement.kind === 'assign' ? part.statement : undefined;

/** Returns the values that a part reads. */
function readBy(part: Part): Reference[] {
  const line = assignmentOf(part);
  const formulas = line ? [line.value, ...line.target.args] : part.kind === 'setting' ? [part.value] : formulasOf(part);
  return formulas.flatMap(references);
}

/** Replaces a variable by its value, if its line has become a single gradient and no earlier value of it is read. */
function withNamesInlined(parts: readonly Part[], touched: ReadonlySet<string>): readonly Part[] {
  const steps = partsOfKind(parts, 'step');
  // In a loop, one symbol has several values.
  if (steps.some(({ statement }) => statement.kind === 'repeat')) return parts;
  const isName = (step: PartOf<'step'>): boolean => {
    const line = assignmentOf(step);
    if (!line || !touched.has(step.text) || isInitial(line) || line.value.op !== 'oracle') return false;
    const { target } = line;
    const usesIn = (some: readonly Part[]): Reference[] =>
      some.flatMap(readBy).filter((use) => use.variable.name === target.variable.name);
    const isOwn = target.variable.symbol !== 'x' && indicesOf(target).length === 0;
    const uses = usesIn(steps);
    return isOwn && uses.length === usesIn(parts).length && uses.every((use) => isSame(use, target));
  };
  const name = steps.find(isName);
  if (!name) return parts;
  const { target, value } = assignmentOf(name)!;
  const inlined = (formula: Expr): Expr => rewrite(formula, (part) => (isSame(part, target) ? value : undefined));
  const others = parts.filter((part) => part !== name);
  return withNamesInlined(
    others.map((part) => (part.kind === 'step' ? mapFormulas(part, inlined) : part)),
    touched,
  );
}

/** Removes the lines, settings and values of 0 or 1 whose symbol was read in `original`, but is no longer. */
function withoutUnread(parts: readonly Part[], original: readonly Part[]): readonly Part[] {
  const nameOf = (part: Part): string | undefined => {
    const target = assignmentOf(part)?.target ?? (part.kind === 'setting' ? part.target : undefined);
    return target?.op === 'variable' && target.variable.symbol !== 'x' ? target.variable.name : switchOf(part)?.name;
  };
  const isRead = (part: Part, all: readonly Part[]): boolean => {
    const name = nameOf(part);
    const uses = all
      .flatMap((other) => (nameOf(other) === name && !isInitialValue(part) ? [] : readBy(other)))
      .filter((use) => use.variable.name === name);
    // An initial value is needed only if a line reads a value that it has not computed in the same iteration.
    const computed = all.flatMap((other) => (isInitialValue(other) ? [] : (assignmentOf(other)?.target ?? [])));
    const isOfSteps = all.every((other) => other.kind === 'step' || !readBy(other).some((use) => uses.includes(use)));
    const isComputed = (use: Reference): boolean => computed.some((target) => isSame(target, use));
    return isInitialValue(part) && isOfSteps ? !uses.every(isComputed) : uses.length > 0;
  };
  const kept = parts.filter((part) => nameOf(part) === undefined || isRead(part, parts) || !isRead(part, original));
  return kept.length === parts.length ? parts : withoutUnread(kept, original);
}

const isInitialValue = (part: Part): boolean => part.kind === 'step' && isInitial(part.statement);
