/** Checks products and powers, where the types of the operands decide how the text is read. */

import { append } from '../../common/arrays.ts';
import { apply, oracle, SCALAR, variable } from '../ir/build.ts';
import type { Expr, ExprOf, Variable } from '../ir/nodes.ts';
import { constantIndex, contains, hasTime, isApply, isScalar } from '../ir/traverse.ts';
import { allNodes, bareName, type Factor, type Node, type NodeOf, soleArgument } from '../syntax/ast.ts';
import { isFreeIn } from '../syntax/extent.ts';
import { isLatex } from '../syntax/lexer.ts';
import { fail, replacing, type Span, spanning, spanText } from '../syntax/source.ts';
import { tokenize } from '../syntax/tokenStream.ts';
import { checkCall, isFunctionName, isProjection } from './calls.ts';
import { isIntegerValued } from './integers.ts';
import {
  divide,
  entry,
  entrywise,
  expectScalar,
  inner,
  isColumn,
  isOneDimensional,
  isSquare,
  multiply,
  power,
  transpose,
} from './operators.ts';
import { checkName, dependsOnIteration, isEulersNumber, isIteration, resolveName } from './references.ts';
import type { Scope, Time } from './scope.ts';
import { scriptsOf } from './targets.ts';

interface Operand {
  readonly operator: Factor['operator'];
  readonly value: Expr;
}

/** Checks the factors of a product, and multiplies them from left to right. */
export function checkProduct(written: readonly Factor[], scope: Scope): Expr {
  const factors = withPowersOfCalls(written, scope);
  const operands: Operand[] = [];
  for (let i = 0; i < factors.length; i++) {
    const { operator, operand, isCross } = factors[i];
    rejectStarMinus(operand, factors[i + 1], scope);
    const isMean = bareName(operand) === 'E' && !scope.value('E') && factors[i + 1]?.operator === '';
    const hasPartner = i + 1 < factors.length || operands.some(({ value }) => !isScalar(value));
    const values = isMean
      ? [expectation(factors[++i].operand, operand, scope)]
      : juxtaposed(operand, scope, hasPartner);
    if (isCross && values.some(isVector) && operands.some(({ value }) => isVector(value)))
      fail(
        operand.span,
        'the cross product is not supported',
        'Write <u, v> for the inner product, or u ⊙ v for the entrywise product.',
      );
    // f'(x)(v) is the derivative in the direction v.
    const isDirection = operator === '' && operand.kind === 'group' && factors[i - 1]?.operand.kind === 'derivative';
    append(
      operands,
      values.map((value, j): Operand => ({ operator: j > 0 ? '' : isDirection ? '·' : operator, value })),
    );
  }
  return operands.reduce((product, operand, i) => {
    if (i === 0) return product;
    if (operand.operator === '') expectClearDivisor(product, operands[i - 1], operand.value);
    rejectInnerProductAsDivisor(operands[i - 1], operand);
    return combine(
      product,
      isCoordinateStep(operands[i - 1], operand) ? { ...operand, operator: '*' } : operand,
      scope,
    );
  }, operands[0].value);
}

/** Reads `f^2(x)` and `λ_min^2(A)` as the power of a function's value. */
function withPowersOfCalls(factors: readonly Factor[], scope: Scope): readonly Factor[] {
  for (const [i, { operator, operand }] of factors.entries()) {
    const next = factors[i + 1];
    if (operand.kind !== 'power' || next?.operator !== '' || next.operand.kind !== 'group') continue;
    const { base: callee, exponent } = operand;
    if (callee.kind !== 'name' || !isFunctionName(callee, scope)) continue;
    const span = spanning(operand.span, next.operand.span);
    const base: Node = { kind: 'call', callee, args: [next.operand.operand], isTight: true, span };
    if (exponent.kind !== 'number' || !isScalar(scope.check(base)))
      fail(
        span,
        `it is not clear whether this is a power of the value of ${callee.name}, or an inverse or a composition`,
        `Write ${callee.name}(...)^2 or ${callee.name}(${callee.name}(...)).`,
      );
    return withPowersOfCalls(factors.toSpliced(i, 2, { operator, operand: { ...operand, base, span } }), scope);
  }
  return factors;
}

/** Tests for `\frac{eta}{sqrt(v)} g`, where the vector v gives each coordinate its own step size. */
const isCoordinateStep = ({ value }: Operand, { operator }: Operand): boolean =>
  operator === '' && isApply(value, 'divide', 'divideOrZero') && isScalar(value.args[0]) && isColumn(value);

/** Rejects `x*-y`, which is a product if x is a number, and `x* - y` if x is the iterate. */
function rejectStarMinus(operand: Node, next: Factor | undefined, scope: Scope): void {
  const name = bareName(operand);
  const isGlued =
    next?.operator === '*' && next.operand.kind === 'negate' && next.operand.span.from === operand.span.to + 1;
  if (
    isGlued &&
    name &&
    (scope.value(`${name}*`) || (scope.function(name) && !scope.value(name) && name === scope.context.objective))
  )
    fail(
      spanning(operand.span, next.operand.span),
      `"${name}*-" could be a difference or a product`,
      `Write ${name}* - ... or ${name}*(-...).`,
    );
}

/** Rejects `a/b c` for numbers, which some read as a/(b c). `1/2 c` and `1/L ∇f(x)` are clear. */
function expectClearDivisor(quotient: Expr, divisor: Operand, next: Expr): void {
  if (divisor.operator !== '/' || (!isScalar(next) && !isOneDimensional(next.type))) return;
  const isFraction = quotient.args.every(({ op }) => op === 'literal') && divisor.value.span.to < next.span.from;
  const text = spanText(next.span);
  const both = spanning(divisor.value.span, next.span);
  if (!isFraction)
    fail(
      next.span,
      `it is not clear whether "${text}" is part of the divisor`,
      'Write a/(b*c) if it is, or a/b*c if it is not.',
      replacing(both, `(${spanText(both)})`, 'if it is'),
      replacing(both, `${spanText(divisor.value.span)}*${text}`, 'if it is not'),
    );
}

/** Rejects `a/u'v` and `a/u·v`. From left to right they would divide by u entry by entry, which nobody means. */
function rejectInnerProductAsDivisor({ operator, value }: Operand, next: Operand): void {
  if (operator !== '/' || value.type.kind !== 'vector' || isScalar(next.value)) return;
  if (value.type.isRow || next.operator === '·')
    fail(
      spanning(value.span, next.value.span),
      'a product of vectors in a divisor needs parentheses',
      "Write a/(u'*v) or a/<u, v>.",
    );
}

const isVector = (expr: Expr): boolean => isColumn(expr) && !isOneDimensional(expr.type);

function combine(left: Expr, { operator, value }: Operand, scope: Scope): Expr {
  const span = spanning(left.span, value.span);
  const areVectors = isVector(left) && isVector(value);
  switch (operator) {
    case '/':
      return divide(
        scope.context.isZeroSafe && dependsOnRun(value, Boolean(scope.context.system)) ? 'divideOrZero' : 'divide',
        left,
        value,
      );
    case 'mod':
      return entrywise('mod', [left, value], span);
    case '⊙':
      return entrywise('multiply', [left, value], span);
    case '·':
      if (areVectors) return inner(left, value, span);
      // u·Av is u'Av.
      return multiply(isVector(left) && value.type.kind === 'matrix' ? transpose(left, left.span) : left, value);
    case '':
      if (areVectors)
        fail(
          span,
          'it is not clear which product of two vectors this is',
          'Write <u, v> for the inner product, or u ⊙ v for the entrywise product.',
          replacing(span, `<${spanText(left.span)}, ${spanText(value.span)}>`, 'for the inner product'),
          replacing(span, `${spanText(left.span)} ⊙ ${spanText(value.span)}`, 'for the entrywise product'),
        );
      return multiply(left, value);
    case '*':
      return multiply(left, value);
  }
}

const dependsOnRun = (expr: Expr, isIndexed: boolean): boolean =>
  contains(
    expr,
    (part) =>
      part.op === 'oracle' ||
      (part.op === 'variable' && (part.variable.role === 'state' || part.variable.role === 'local')) ||
      (isIndexed && part.op === 'variable' && part.variable.role === 'definition' && part.args.length > 0),
  );

/**
 * Checks the operand of an E. If nothing defines the i of an `f_i` in it, the expectation is the mean over the
 * components.
 */
function expectation(operand: Node, sign: Node, scope: Scope): Expr {
  const span = spanning(sign.span, operand.span);
  const variable = allNodes(operand)
    .flatMap((node) => (node.kind === 'call' || node.kind === 'derivative' ? node.callee : []))
    .flatMap(({ name, subscripts }) => (scope.context.point && scope.function(name) ? subscripts : []))
    .find(
      (index) => index.kind === 'name' && isFreeIn(index.name, operand) && bareName(index) && !scope.value(index.name),
    );
  const isOverComponents = variable?.kind === 'name';
  const of = scope.check(
    isOverComponents ? { kind: 'reduce', operator: 'mean', binder: { variable }, body: operand, span } : operand,
  );
  if (isOverComponents && !contains(of, (part) => part.op === 'variable' && part.args.length > 0)) return of;
  return { op: 'statistic', statistic: 'expectation', args: [of], type: of.type, span };
}

/**
 * Checks one operand of a product. It gives two factors if it has the form `a(b)` for a number a. A power or a
 * transpose then applies to the second factor.
 *
 * @param hasPartner - Whether the product has another factor that a transpose could be multiplied with.
 */
function juxtaposed(node: Node, scope: Scope, hasPartner: boolean): Expr[] {
  switch (node.kind) {
    case 'call':
      if (!isExpectation(node, scope)) return checkCall(node, scope);
      return [expectation(node.args[0], node, scope)];
    case 'bracket':
      return checkBracket(node, scope);
    case 'negate': {
      const [first, ...others] = juxtaposed(node.operand, scope, hasPartner);
      return [
        apply('negate', [first], first.type, spanning({ ...node.span, to: node.span.from }, first.span)),
        ...others,
      ];
    }
    case 'prime': {
      const derivative = scope.context.timeDerivative?.(node.operand, scope);
      if (derivative) return [{ ...derivative, span: node.span }];
      const primed = node.operand.kind === 'name' && {
        ...node.operand,
        name: `${node.operand.name}'`,
        span: node.span,
      };
      if (primed && scope.value(primed.name)) return [checkName(primed, scope)];
      const factors = juxtaposed(node.operand, scope, hasPartner);
      return factors.with(-1, transpose(factors.at(-1)!, { ...node.span, from: factors.at(-1)!.span.from }));
    }
    case 'power':
      return checkPower(node, scope, hasPartner);
    default:
      return [scope.check(node)];
  }
}

const isExpectation = (node: Node, scope: Scope): boolean =>
  node.kind === 'call' &&
  bareName(node.callee) === 'E' &&
  node.args.length === 1 &&
  !scope.value('E') &&
  !scope.function('E');

function checkPower(node: NodeOf<'power'>, scope: Scope, hasPartner: boolean): Expr[] {
  const { base, exponent } = node;
  if (isExpectation(base, scope) || (bareName(base) === 'E' && !scope.value('E') && !scope.context.isDeclared?.('E')))
    fail(node.span, 'it is not clear whether the power is inside the expectation', 'Write E[z^2] or E[z]^2.');
  if (isEulersNumber(base, scope)) return [exponential(node, scope)];
  const isT = bareName(exponent.kind === 'negate' ? exponent.operand : exponent) === 'T';
  const timed = isT && hasPartner && !scope.context.time?.hasSuperscripts ? undefined : withSuperscript(node, scope);
  if (timed) return [timed];
  const factors = juxtaposed(base, scope, false);
  const last = factors.at(-1)!;
  const span = { ...node.span, from: last.span.from };
  if (!isT || isScalar(last) || isOneDimensional(last.type))
    return factors.with(-1, power(last, checkExponent(exponent, scope), span));
  // Only a square matrix has powers.
  if (exponent.kind === 'negate' || (isSquare(last.type) && scope.value('T'))) {
    const script = { ...node.span, from: node.span.source.text.lastIndexOf('^', exponent.span.from) };
    const isWritten = script.from >= base.span.to;
    const transposed = isLatex(node.span.source.text) ? '^\\top ' : "'";
    fail(
      span,
      'it is not clear whether ^T is a transpose or a power',
      "Write A' for the transpose, or A^(T) for the power.",
      isWritten && exponent.kind !== 'negate' ? replacing(script, transposed, 'for the transpose') : undefined,
      isWritten ? replacing(script, `^{(${spanText(exponent.span)})}`, 'for the power') : undefined,
    );
  }
  return factors.with(-1, transpose(last, span));
}

/** Checks `e^a` where nothing declares e. In e^k next to x^k, it may be an error term instead. */
function exponential({ exponent, span }: NodeOf<'power'>, scope: Scope): Expr {
  const value = checkExponent(exponent, scope);
  if (scope.context.time?.hasSuperscripts && isIteration(value))
    fail(
      span,
      "it is not clear whether e is Euler's number or a symbol that is not defined",
      'Write exp(a) for e^a, or define e.',
    );
  return entrywise('exp', [expectScalar(value)], span);
}

/** Rejects `a^b(c + 1)` for a number b. */
function checkExponent(node: Node, scope: Scope): Expr {
  const [exponent, factor] = juxtaposed(node, scope, false);
  if (factor)
    fail(factor.span, 'it is not clear whether this factor is part of the exponent', 'Write a^(b*c) or a^b*c.');
  return exponent;
}

/** Checks `x^{k+1}` as x in iteration k + 1. Returns undefined if the superscript is an exponent. */
function withSuperscript({ base, exponent, span }: NodeOf<'power'>, scope: Scope): Expr | undefined {
  const { time } = scope.context;
  if (!time || base.kind !== 'name' || base.mark) return undefined;
  const resolved = resolveName(base, scope);
  const variables =
    resolved && 'variables' in resolved.binding && resolved.suffix === undefined ? resolved.binding.variables : [];
  if (variables[0]?.role === 'definition' && 'prepare' in resolved!.binding)
    resolved!.binding.prepare?.(variables[0], span);
  const [of] = variables.filter(
    (variable) => hasTime(variable) && ['state', 'local', 'measure', 'definition'].includes(variable.role),
  );
  if (!of && (resolved || !time.hasSuperscripts || !scope.context.implicitValue)) return undefined;
  if (exponent.kind === 'number' && Number(exponent.digits) > 1) {
    if (of) expectPower(base, exponent.digits, of, time, span);
    return undefined;
  }
  const index = scope.check(exponent);
  if (!of && isIteration(index)) rejectSuperscript(base, exponent, span);
  if (!of) return undefined;
  // The numeral of x^{(2)} is an iteration. So is the superscript of x^{2k}, if the method writes iterations there.
  const isWritten =
    exponent.kind === 'group' ? constantIndex(index) !== undefined : time.hasSuperscripts && dependsOnIteration(index);
  if (!isWritten && !isIteration(index) && constantIndex(index) !== 0 && constantIndex(index) !== 1) return undefined;
  return time.hasSuperscripts || isIterationAbove({ base, exponent, span }, of, index, scope)
    ? checkName({ ...base, span }, scope, index)
    : undefined;
}

/** Decides whether a superscript is an iteration, in a theorem whose method writes iterations as subscripts. */
function isIterationAbove(
  { base, exponent, span }: { base: NodeOf<'name'>; exponent: Node; span: Span },
  of: Variable,
  index: Expr,
  scope: Scope,
): boolean {
  const value = checkName(base, scope);
  if (!isScalar(value) && !isOneDimensional(value.type)) return true;
  // A number of the method, as in beta^k, has an exponent, unless it is a point on the line. So has one whose iteration
  // is in its subscript.
  const hasSubscript = resolveName(base, scope)!.subscripts.length > 0;
  const isNumberOfMethod = (of.role === 'state' || of.role === 'local') && of.type.kind !== 'vector';
  if (isNumberOfMethod || hasSubscript || !isIteration(index)) return false;
  const isParenthesized = exponent.kind === 'group' && isLatex(span.source.text);
  return isParenthesized || rejectSuperscript(base, exponent, span);
}

export const rejectSuperscript = (base: Node, exponent: Node, span: Span): never =>
  fail(
    span,
    `it is not clear whether the superscript of ${scriptsOf(base)!.head.name} is an iteration or an exponent`,
    'An iteration is a subscript, and the base of such a power needs parentheses.',
    replacing(span, `${spanText(base.span)}_{${spanText(exponent.span)}}`, 'for the value in an iteration'),
    replacing(span, `(${spanText(base.span)})^{${spanText(exponent.span)}}`, 'for a power'),
  );

/** Rejects `x^2` if it may also mean the value of x in iteration 2. */
function expectPower(base: NodeOf<'name'>, digits: string, of: Variable, time: Time, span: Span): void {
  // The subscript of α_i^2 is its iteration.
  const isTimed = time.hasSuperscripts && (base.subscripts.length === 0 || of.role !== 'definition');
  if (isTimed || (base.subscripts.length === 0 && of.type.kind === 'vector' && hasIterationAbove(base, time.counter)))
    fail(
      span,
      `it is not clear whether the superscript of ${base.name} is an iteration or an exponent`,
      'An iteration is a subscript, and the base of a power needs parentheses.',
      replacing(span, `${spanText(base.span)}_{${digits}}`, 'for the value in an iteration'),
      replacing(span, `(${spanText(base.span)}^{${time.counter}})^{${digits}}`, 'for a power'),
    );
}

/** Tests whether a formula also writes x^0 or x^k. */
function hasIterationAbove({ name, span }: NodeOf<'name'>, counter: string): boolean {
  const texts = tokenize(span.source, true).flatMap(({ text }) => (text === '{' ? [] : text));
  return texts.some((text, i) => text === name && texts[i + 1] === '^' && ['0', '1', counter].includes(texts[i + 2]));
}

const STATISTICS = new Map<string, ExprOf<'statistic'>['statistic']>([
  ['E', 'expectation'],
  ['P', 'probability'],
  ['Var', 'variance'],
]);

/** Checks `E[z]`, `P[z > 0]`, `Var[x]`, the coordinate `x[1]`, or the product `a[b + c]`. */
function checkBracket(node: NodeOf<'bracket'>, scope: Scope): Expr[] {
  const { callee, args, span } = node;
  const statistic = isProjection(callee, scope) ? undefined : STATISTICS.get(callee.name);
  if (statistic) {
    const operand = soleArgument(node);
    if (statistic === 'expectation') return [expectation(operand, node, scope)];
    // Var[x_i] is the variance of any one x_i.
    const [free] =
      statistic === 'variance' && operand.kind === 'name'
        ? operand.subscripts.flatMap((subscript) => bareName(subscript) ?? [])
        : [];
    const of = scope.with(free ? [variable(free, 'index', { isInteger: true, sort: 'component' })] : []).check(operand);
    return [{ op: 'statistic', statistic, args: [of], type: SCALAR, span }];
  }
  if (isProjection(callee, scope)) return checkCall({ kind: 'call', callee, args, isTight: true, span }, scope);
  const whole = checkName(callee, scope.child({ hasScalarPoints: false }));
  const indices = args.map((arg) => scope.check(arg));
  if (isScalar(whole) && indices.length === 1 && (indices[0].op === 'apply' || !isIntegerValued(indices[0])))
    return [whole, indices[0]];
  return [indices.reduce((of, index) => entry(of, index, span), whole)];
}

/**
 * Checks the weight `W_ij` with which node i averages the vector of node j, and the random `W_{i,j,k}` of iteration k.
 */
export function mixingWeight(node: NodeOf<'name'>, scope: Scope): Expr | undefined {
  const { point, system } = scope.context;
  if (node.name !== 'W' || ![2, 3].includes(node.subscripts.length) || node.mark || !point || system) return undefined;
  const indices = node.subscripts.map((subscript) => expectScalar(scope.check(subscript)));
  const query = indices.length === 2 ? 'mixingWeight' : 'randomMixingWeight';
  return oracle(query, [], { indices, type: SCALAR, span: node.span });
}
