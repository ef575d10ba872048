/**
 * Rewrites a condition for another "target", which is the function that it is about: f, each component f_i, another
 * function, or an operator. An assumption names its target after an @, as in `smooth(L)@each`. An "oracle" is a call
 * of a function in a formula, such as f(x) or ∇f(x).
 */

import type { CheckedCondition } from '../../../language/check/condition.ts';
import { COMPONENT, mapCondition, partsOfCondition, quantifiedIn } from '../../../language/check/condition.ts';
import { functionNamed } from '../../../language/check/oracleFunctions.ts';
import { NOW, oracle, oracleIndices, reference } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, OracleFunction, Variable } from '../../../language/ir/nodes.ts';
import { isVariable, subexpressions } from '../../../language/ir/traverse.ts';

type Oracle = ExprOf<'oracle'>;

export const oraclesIn = (condition: CheckedCondition): Oracle[] =>
  partsOfCondition(condition)
    .flatMap((expr) => subexpressions(expr))
    .filter((part) => part.op === 'oracle');

/** Returns the points and directions that a condition is quantified over. */
export const pointsIn = (condition: CheckedCondition): Variable[] =>
  quantifiedIn(condition).flatMap(({ kind, variable }) => (kind === 'point' || kind === 'direction' ? variable : []));

function withFunction(call: Oracle, of: OracleFunction, indices: readonly Expr[] = []): Expr {
  const args = call.args.slice(0, call.args.length - call.indexCount);
  return oracle(call.query, args, { of, indices, type: call.type, span: call.span });
}

const mapOracles = (condition: CheckedCondition, replace: (call: Oracle) => Expr | undefined): CheckedCondition =>
  mapCondition(condition, (part) => (part.op === 'oracle' ? replace(part) : undefined));

/**
 * Turns a condition on f into one on each component or on another function, and one on an operator into one on another.
 *
 * @param target - What follows the @ of an assumption. The empty string and 'set' change nothing.
 */
export function withTarget(condition: CheckedCondition, target: string): CheckedCondition {
  if (target === '' || target === 'set') return condition;
  const of = functionNamed(target === 'each' ? 'f' : target);
  const indices = target === 'each' ? [reference(COMPONENT)] : of.role === 'loss' ? [NOW] : [];
  return mapOracles(condition, (call) => {
    const isReplaced =
      of.role === 'operator'
        ? call.of?.role === 'operator' && call.of.symbol !== 'B'
        : call.of?.role === 'objective' && call.indexCount === 0 && (target === 'each' || call.query !== 'minimum');
    return isReplaced ? withFunction(call, of, indices) : undefined;
  });
}

/** A condition rewritten for f or the operator A (`plain`), and the target of the original condition. */
export interface PlainCondition {
  readonly target: string;
  readonly plain: CheckedCondition;
}

/** Rewrites a condition on a single function of the user's, such as p, as one on f. */
export function aboutObjective(condition: CheckedCondition): PlainCondition | undefined {
  const [first, ...others] = oraclesIn(condition).filter(({ query }) => query !== 'minimizer');
  const isOfFirst = (call: Oracle): boolean => call.of?.symbol === first.of?.symbol && call.indexCount === 0;
  if (first?.of?.role !== 'other' || ![first, ...others].every(isOfFirst)) return undefined;
  const plain = mapOracles(condition, (call) => call.of && withFunction(call, functionNamed('f')));
  return { target: first.of.name, plain };
}

/** Undoes `withTarget`. */
export function withoutTarget(condition: CheckedCondition): PlainCondition {
  const calls = oraclesIn(condition);
  const [operator, other] = new Set(calls.flatMap(({ of }) => (of?.role === 'operator' ? of.symbol : [])));
  if (operator && !other && pointsIn(condition).length > 1) {
    const plain = mapOracles(condition, (call) =>
      call.of?.role === 'operator' ? withFunction(call, functionNamed('A')) : undefined,
    );
    return { target: operator, plain };
  }
  const isOfEach = (call: Oracle): boolean =>
    call.of?.role === 'objective' && oracleIndices(call).some((index) => isVariable(index, COMPONENT));
  if (!calls.some(isOfEach)) return aboutObjective(condition) ?? { target: '', plain: condition };
  // A condition that relates f_i to f or to f* is not about each component alone.
  if (calls.some((call) => call.of?.role === 'objective' && !isOfEach(call))) return { target: '', plain: condition };
  return {
    target: 'each',
    plain: mapOracles(condition, (call) => (isOfEach(call) ? withFunction(call, call.of!) : undefined)),
  };
}
