/** Resolves a name, and assigns each of its subscripts to an iteration, a component or a coordinate. */

import { GREEK } from '../../common/greek.ts';
import { ownValue } from '../../common/records.ts';
import { correctionsOfName } from '../../common/suggestions.ts';
import { apply, COUNTER, literal, oracle, reference, SCALAR, variable } from '../ir/build.ts';
import type { Expr, Variable } from '../ir/nodes.ts';
import { isOfRun } from '../ir/time.ts';
import {
  constantIndex,
  freeVariables,
  hasTime,
  isLiteral,
  isQuery,
  mentions,
  plus,
  references,
  shiftOf,
  sizesOf,
  splitOffset,
} from '../ir/traverse.ts';
import { allNodes, bareName, type Mark, type NameNode, type Node, type NodeOf, nameNode } from '../syntax/ast.ts';
import { adding, fail, replacing, type Span, spanText } from '../syntax/source.ts';
import { entry, expectScalar, isOneDimensional, stacked, typeOfSizes } from './operators.ts';
import type { Binding, Scope, Time } from './scope.ts';

type VariableBinding = Extract<Binding, { variables: unknown }>;

/** A name that is in scope, with the parts of the node that are not part of the name. */
interface Resolved {
  readonly binding: Binding;
  readonly subscripts: readonly Node[];
  readonly mark?: Mark;
  /** The digits of `x0` or `z1`. */
  readonly suffix?: number;
}

/** Returns the part that a subscript adds to a name: `beta_1` is `beta1`, and `lambda_min` is `lambdaMin`. */
function namePart(subscript: Node | undefined, isDeclared: (name: string) => boolean): string | undefined {
  if (subscript?.kind === 'number') return /^\d+$/.test(subscript.digits) ? subscript.digits : undefined;
  const word = bareName(subscript);
  const isWord = word && word.length > 1 && !Object.hasOwn(GREEK, word) && !isDeclared(word);
  return isWord ? word[0].toUpperCase() + word.slice(1) : undefined;
}

/** Tests for a letter that can label a constant, as in η_l and σ_p. The others are usually indices. */
export const mayBeLabel = (letter = ''): boolean => /^[a-hlopqu-z]$/i.test(letter);

/** Returns the ways to split a name from its subscripts, the longest name first. */
export function spellings(
  { name, subscripts }: NameNode,
  isDeclared: (name: string) => boolean = () => false,
): { name: string; subscripts: readonly Node[] }[] {
  const all = [{ name, subscripts }];
  for (let part: string | undefined; (part = namePart(all[0].subscripts[0], isDeclared)) && !/\d$/.test(all[0].name);)
    all.unshift({ name: all[0].name + part, subscripts: all[0].subscripts.slice(1) });
  return all;
}

/** Splits a name that may end with an index, as `x0` and `z1` do. */
export function splitIndexSuffix(name: string): { base: string; suffix: string } | undefined {
  const [, base, suffix] = /^(.+?)(\d+)$/.exec(name) ?? [];
  return base === undefined ? undefined : { base, suffix };
}

/** Returns the name of a symbol in which every subscript is a label: `Lf` for `L_f`, and `sigma*` for `σ_*`. */
export function labelledName(node: NameNode): string | undefined {
  const [{ name, subscripts }] = spellings(node);
  const labels = subscripts.map(bareName);
  if (labels.includes(undefined) || node.mark === '+' || node.mark === '-') return undefined;
  return name + labels.join('') + (node.mark ?? '');
}

/** Joins a name with its subscripts if the theorem has declared the result, as it may have for `L_f` and `eta_0`. */
function asDeclared(node: NameNode, scope: Scope): NameNode {
  const name = node.subscripts.length > 0 ? labelledName({ ...node, mark: undefined }) : undefined;
  const isIndex = (label: Node): boolean => {
    const binding = label.kind === 'name' ? scope.value(label.name) : undefined;
    const value = binding && ('value' in binding ? binding.value : reference(binding.variables[0]));
    return value !== undefined && (isIteration(value) || (value.op === 'variable' && value.variable.role === 'index'));
  };
  const isDeclared =
    name && (scope.context.isDeclared?.(name) || scope.declares(name + (node.mark === '*' ? '*' : '')));
  return isDeclared && !node.subscripts.some(isIndex) ? { ...node, name, subscripts: [] } : node;
}

/** Finds the declaration of a name. It never declares a new one. */
export function resolveName(original: NameNode, scope: Scope): Resolved | undefined {
  const node = asDeclared(original, scope);
  if (!scope.value(node.name) && scope.context.isDeclared?.(node.name)) return undefined;
  for (const { name, subscripts } of spellings(node, (word) => scope.value(word) !== undefined)) {
    const starred = node.mark === '*' && scope.value(`${name}*`);
    if (starred) return { binding: starred, subscripts };
    const binding = node.mark !== '*' && scope.value(name);
    if (binding) return { binding, subscripts, mark: node.mark };
  }
  const { base, suffix } = splitIndexSuffix(node.name) ?? {};
  const binding = base !== undefined && !node.mark && scope.value(base);
  if (!binding || 'value' in binding) return undefined;
  const [first] = binding.variables;
  if (first.role === 'definition') binding.prepare?.(first, node.span);
  const isIndexed = first.axes.length > 0 || first.type.kind === 'vector' || first.type.kind === 'matrix';
  return isIndexed ? { binding, subscripts: node.subscripts, suffix: Number(suffix) } : undefined;
}

/**
 * Checks a use of a name.
 *
 * @param superscript - The iteration, if it is written as in x^{k+1}.
 */
export function checkName(node: NameNode, scope: Scope, superscript?: Expr): Expr {
  if (!superscript && isEulersNumber(node, scope)) return apply('exp', [literal(1)], SCALAR, node.span);
  const resolved = resolveName(node, scope) ?? implicitName(asDeclared(node, scope), scope);
  const result = resolved ? checkResolved(resolved, scope, node.span, superscript) : checkOptimalValue(node, scope);
  return scope.context.hasScalarPoints && isOneDimensional(result.type) ? entry(result, literal(1)) : result;
}

/** Tests for an e that the theorem does not define. */
export const isEulersNumber = (node: Node, scope: Scope): boolean =>
  bareName(node) === 'e' && !scope.value('e') && !scope.context.isDeclared?.('e');

function implicitName(node: NameNode, scope: Scope): Resolved | undefined {
  if (isOptimalValue(node) && scope.function(node.name)) return undefined;
  const [{ name, subscripts }] = spellings(node, (word) => scope.value(word) !== undefined);
  const label = bareName(subscripts[0]);
  const isLabelled = mayBeLabel(label) && !scope.value(label!) && Object.hasOwn(GREEK, name);
  const whole = isLabelled ? name + label : name;
  const binding = node.mark === '*' ? undefined : scope.context.implicitValue?.(whole, node.span);
  return binding && { binding, subscripts: subscripts.slice(Number(isLabelled)), mark: node.mark };
}

/** Tests for `f*`, `f_{inf}` and `f_{min}`. */
export const isOptimalValue = ({ mark, subscripts }: NameNode): boolean =>
  mark === '*' || (subscripts.length === 1 && ['inf', 'min'].includes(bareName(subscripts[0])!));

/** Checks `f*` and `f_i*`, and rejects every other name that is not declared. */
function checkOptimalValue(node: NameNode, scope: Scope): Expr {
  const of = scope.function(node.name);
  const isObjective = of && 'role' in of && (of.role === 'objective' || of.role === 'other');
  const subscripts = node.mark ? node.subscripts : [];
  if (isOptimalValue(node) && isObjective && subscripts.length <= Number(of.role === 'objective')) {
    const indices = subscripts.map((subscript) => expectScalar(scope.check(subscript)));
    rejectIteration(indices, node.span);
    return oracle('minimum', [], { of, indices, type: SCALAR, span: node.span });
  }
  if (isOptimalValue(node) && of && 'instantiate' in of && scope.context.point) {
    const point = variable('u', 'argument', { type: scope.context.point, isPosition: true });
    const callee = of.instantiate([point.type], node.span);
    const value: Expr = { op: 'call', callee, args: [reference(point)], type: callee.body.type, span: node.span };
    return {
      op: 'minimize',
      variable: point,
      gives: 'value',
      args: [expectScalar(value)],
      type: SCALAR,
      span: node.span,
    };
  }
  const text = spanText(node.span);
  if (node.mark === '*')
    return fail(
      node.span,
      `"${text}" is not defined`,
      `A star marks the minimizer or the minimum. Define any other starred symbol, as in ${node.name}* = f*. A product needs an operand after the *.`,
    );
  const [{ name }] = spellings(node);
  const declaredNames = scope.valueNames().filter((name) => !name.endsWith('*'));
  const hint =
    ownValue(scope.context.suggestions ?? {}, name) ??
    (of ? 'The value of a function needs an argument.' : UNDEFINED_SYMBOL_HINT);
  // The reader may have renamed the symbol, to tell it from a sequence with the same letter.
  const problem = `the symbol "${name.startsWith(text) ? text : name}" is not defined`;
  if (of) return fail(node.span, problem, hint, replacing(node.span, `${text}(x)`, 'for its value'));
  // To replace sigma by the similar name sigma2 would turn sigma^2 into its square.
  const square = `${name}2`;
  if (declaredNames.includes(square))
    return fail(node.span, problem, hint, adding('where', `${name} = sqrt(${square})`, `if ${square} is its square`));
  const nameSpan = { ...node.span, to: node.span.from + name.length };
  const corrections =
    spanText(nameSpan) === name
      ? correctionsOfName(
          name,
          declaredNames.filter((other) => other !== 'I'),
        )
      : [];
  return fail(node.span, problem, hint, ...corrections.map((other) => replacing(nameSpan, other)));
}

export const UNDEFINED_SYMBOL_HINT =
  'A constant of the problem, such as a diameter, needs an assumption that names it. Define any other symbol under `where`, or state its range there.';

function checkResolved(resolved: Resolved, scope: Scope, span: Span, superscript?: Expr): Expr {
  const { binding, subscripts, mark, suffix } = resolved;
  rejectOrderStatistic(resolved, span);
  if ('value' in binding) return checkFixedValue(binding.value, resolved, scope, span);
  const [first] = binding.variables;
  if (first.role === 'definition') binding.prepare?.(first, span);
  if (subscripts.length === 1 && sizesOf(first.type).length + first.axes.length === 2 && !hasTime(first))
    expectOneIndex(subscripts[0], span);
  const slice = subscripts.find((subscript) => subscript.kind === 'slice');
  if (slice) return checkSlice(resolved, slice, scope, span);
  const indices = subscripts.map((subscript) => expectScalar(scope.check(subscript)));
  const { time } = scope.context;
  if (time && hasTime(first)) {
    if (mark && superscript) fail(span, 'the iteration is given twice');
    return timedReference(binding, indices, writtenTime(resolved, first, time) ?? superscript, scope, span);
  }
  const isConstantSequence = binding.isSequence && time && first.axes.length === 0;
  if (mark && !isConstantSequence)
    fail(span, `${first.name} does not change between iterations`, `Put a space before the ${mark}.`);
  const own = isConstantSequence && indices.length === 1 && isIteration(indices[0]) ? [] : indices;
  if (own !== indices) expectConstantSequence(first, indices[0], span);
  return familyReference(first, suffix === undefined ? own : [literal(suffix, span), ...own], span);
}

/**
 * Returns the iteration of `x+`, `x-`, `x1` or `x0`. The last is the initial value however the iterations are counted.
 */
function writtenTime({ mark, suffix }: Resolved, of: Variable, { now, first }: Time): Expr | undefined {
  if (mark) return plus(now, mark === '+' ? 1 : -1);
  return suffix === undefined ? undefined : suffix === 0 ? plus(literal(first), -shiftOf(of)) : literal(suffix);
}

/** A constant can have the subscript k. For an average over the whole run, it would suggest the average so far. */
function expectConstantSequence({ name, equations = [] }: Variable, iteration: Expr, span: Span): void {
  if (mentions(iteration, COUNTER) && equations.some(({ value }) => references(value).some(isOfRun)))
    fail(span, `${name} has one value for the whole run`, `Leave out the subscript, or define ${name} with one.`);
}

/** Papers write x_k* and f_k* for the best point and value so far. */
function rejectIteration(indices: readonly Expr[], span: Span): void {
  if (indices.some(isIteration))
    fail(
      span,
      'the minimizer and the minimum do not depend on the iteration',
      'For the best value so far write min_{j<=k} f(x_j).',
    );
}

/** In statistics, `u_{(1)}` is the smallest entry of u. */
function rejectOrderStatistic({ binding, subscripts: [index] }: Resolved, span: Span): void {
  if (index?.kind !== 'group' || (index.operand.kind !== 'number' && !bareName(index.operand))) return;
  const of = 'value' in binding ? binding.value : binding.variables[0];
  if (of.type.kind === 'vector' && !('axes' in of && of.axes.length > 0))
    fail(
      span,
      'it is not clear whether the entries are sorted here',
      'Write u_i for an entry, or define s = sort(u) and write s_i.',
    );
}

/** Checks a name that stands for a fixed expression, with its subscripts. */
function checkFixedValue(expr: Expr, { subscripts, mark }: Resolved, scope: Scope, span: Span): Expr {
  if (mark) fail(span, `"${spanText(span)}" does not change between iterations`, `Put a space before the ${mark}.`);
  const value = { ...expr, span };
  if (value.type.kind === 'identity' && subscripts.length === 1)
    return filled(value, [subscripts[0], subscripts[0]], scope, span);
  const indices = subscripts.map((subscript) => scope.check(subscript));
  if (isQuery(value, 'minimizer')) rejectIteration(indices, span);
  return indices.reduce<Expr>((of, index) => entry(of, index, span), value);
}

/** The subscript of `B_{1j}` or `B_{12}` may be a row and a column. */
function expectOneIndex(subscript: Node, span: Span): void {
  const isAdjacent = (node: Node): boolean =>
    node.kind === 'product' && node.factors.slice(1).some(({ operator }) => operator === '');
  if (allNodes(subscript).some(isAdjacent) || (subscript.kind === 'number' && subscript.digits.length > 1))
    fail(
      span,
      'it is not clear whether this is an entry or a row',
      'Write B_{1,j} for an entry, or B_{(12)} and B_{2*j} for a row.',
    );
}

/** Checks `g_{1:t,i}`, the vector of the entries g_{1,i} to g_{t,i}. */
function checkSlice(resolved: Resolved, slice: NodeOf<'slice'>, scope: Scope, span: Span): Expr {
  if (scope.context.time)
    fail(
      slice.span,
      'a range of iterations is not supported as a subscript here',
      'Write a sum, or the Euclidean norm of one coordinate, as in |g_{1:T,i}|.',
    );
  if (!isLiteral(scope.check(slice.first), 1)) fail(slice.first.span, 'a range of entries must start at 1');
  const index = variable("j'", 'index', { isInteger: true, sort: 'component' });
  const subscripts = resolved.subscripts.map((subscript) =>
    subscript === slice ? nameNode(index.name, slice.span) : subscript,
  );
  const body = checkResolved({ ...resolved, subscripts }, scope.with([index]), span);
  const size = expectScalar(scope.check(slice.last));
  return { op: 'tabulate', index, args: [size, body], type: stacked(size, body.type, span), span };
}

/** Checks `0_d`, `1_{n,d}` or `I_n`. */
export function filled(value: Expr, sizes: readonly Node[], scope: Scope, span: Span): Expr {
  const checked = sizes.map((size) => scope.check(size));
  const other = checked.find((size) => !isSize(size));
  if (other)
    fail(
      other.span,
      `"${spanText(other.span)}" is not a size`,
      'A size is a positive integer or an integer parameter.',
    );
  return { op: 'fill', isWritten: true, args: [value], type: typeOfSizes(checked, span), span };
}

export const isSize = (expr: Expr): boolean =>
  expr.op === 'variable'
    ? expr.variable.isInteger === true && expr.variable.role !== 'index'
    : (constantIndex(expr) ?? 0) > 0;

/**
 * Fills the axes of a family in order. Further subscripts select entries, and missing ones make a vector or a matrix.
 */
function familyReference(of: Variable, indices: readonly Expr[], span: Span): Expr {
  if (indices.length >= of.axes.length) {
    const member: Expr = reference(of, indices.slice(0, of.axes.length), span);
    return indices.slice(of.axes.length).reduce((array, index) => entry(array, index, span), member);
  }
  const { size } = of.axes[indices.length];
  if (!size)
    return fail(
      span,
      `${of.name} needs ${of.axes.length === 1 ? 'a subscript' : `${of.axes.length} subscripts`}`,
      `Write its iteration or index. To use all members as one vector, give the size in the definition, as in ${of.name}_{i<=n}.`,
    );
  const index = variable('i', 'index', { isInteger: true, sort: 'component' });
  const body = familyReference(of, [...indices, reference(index)], span);
  return { op: 'tabulate', index, args: [size, body], type: stacked(size, body.type, span), span };
}

/** Tests whether an index is a counter of iterations plus a constant. */
export function isIteration(index: Expr): boolean {
  const { base } = splitOffset(index);
  return base?.op === 'variable' && base.variable.sort === 'iteration';
}

/**
 * Tests whether an index is computed from a counter of iterations. A variable that merely changes between them is not.
 */
export const dependsOnIteration = (index: Expr): boolean =>
  index.op === 'variable' ? index.variable.sort === 'iteration' : index.args.some(dependsOnIteration);

/**
 * Returns the position of the subscript that is the iteration, or -1. A numeral is an iteration unless an axis needs
 * it.
 */
function timePosition(indices: readonly Expr[], hasFamily: boolean, hasSingle: boolean, scope: Scope): number {
  const counted = indices.findLastIndex(isIteration);
  if (counted >= 0) return counted;
  const isCandidate = (index: Expr): boolean =>
    dependsOnIteration(index) || (constantIndex(index) !== undefined && !scope.context.numbersCoordinates);
  if (!hasFamily)
    return indices.length > 0 && isCandidate(indices[0]) ? 0 : indices.findIndex((index) => constantIndex(index) === 0);
  if (indices.length > 1) return isCandidate(indices[1]) ? 1 : -1;
  return hasSingle && indices.length === 1 && constantIndex(indices[0]) !== undefined ? 0 : -1;
}

function timedReference(
  binding: VariableBinding,
  subscripts: readonly Expr[],
  given: Expr | undefined,
  scope: Scope,
  span: Span,
): Expr {
  const { first, now } = scope.context.time!;
  const single = binding.variables.find(({ axes }) => axes.length === 1);
  const family = binding.variables.find(({ axes }) => axes.length === 2);
  const position = given ? -1 : timePosition(subscripts, family !== undefined, single !== undefined, scope);
  const explicitTime = given ?? subscripts[position];
  const indices = subscripts.filter((_, i) => i !== position);
  const of = (indices.length > 0 && family) || single;
  if (!of) return fail(span, `${family!.name} has one value for each component`, replacing(span, `${family!.name}_i`));
  const coordinates = indices.slice(of.axes.length - 1);
  if (coordinates.some(isIteration))
    fail(
      span,
      'the iteration is given twice',
      'The index of a coordinate needs a sum, a minimum or a maximum that binds it.',
    );
  if (of.role !== 'definition') binding.prepare?.(of, span);
  const unclear = coordinates.find((index) => [...freeVariables(index)].some(({ sort }) => !sort));
  if (unclear && !explicitTime && of.type.kind === 'vector')
    fail(
      span,
      `"${spanText(unclear.span)}" could be an iteration or a coordinate`,
      unclear.op === 'variable' && unclear.variable.role === 'parameter'
        ? `Add notation: { horizon: '${unclear.variable.name}' } if it is the number of iterations, or write ${of.name}[${unclear.variable.name}].`
        : `Write ${of.name}[i] for a coordinate, or count the iterations from 0 or up to ${scope.context.time!.counter}.`,
    );
  const shift = binding.ignoresShift ? 0 : shiftOf(of);
  const time = explicitTime
    ? plus(explicitTime, shift - first)
    : (binding.defaultTime?.(of) ?? plus(now, shift - first));
  // Counted from 0, x_{-1} is x_0 by convention. Any other early term needs a line that repeats the initial value.
  const lag = -(constantIndex(time) ?? 0);
  const isEarly = lag > 1 - first;
  if (isEarly && lag > (of.repeats ?? 0))
    fail(span, `"${spanText(span)}" is before the start`, `The initial value has the index ${first}.`);
  const member: Expr = reference(of, [...indices.slice(0, of.axes.length - 1), isEarly ? literal(0) : time], span);
  return coordinates.reduce((array, index) => entry(array, index, span), member);
}
