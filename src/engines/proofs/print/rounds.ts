/**
 * Distinguishes the rounds of an inner loop that has invariants. For `y = x; M times: y = y - eta*g(y)`, the checker
 * has one variable y for three values. A printed proof calls them x before the loop, y after some round, and y' one
 * round later.
 */

import { literal, reference, variable } from '../../../language/ir/build.ts';
import type { Expr, Reference, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { ROUND, type Round } from '../checker/loops.ts';

const loopOf = ({ statements }: UpdateRule) => statements.find((line) => line.kind === 'repeat');

export const isOfLoop = (expr: Expr, rule: UpdateRule): expr is Reference =>
  !!loopOf(rule)
    ?.body.flatMap(IR.targetsOf)
    .some((target) => IR.isVariable(expr, target.variable));

const primes = new WeakMap<Variable, Variable>();

/** Returns y' for y. */
export function primed({ variable: of, args }: Reference): Expr {
  if (!primes.has(of)) primes.set(of, variable(`${of.name}'`, of.role, { axes: of.axes, type: of.type }));
  return reference(primes.get(of)!, args);
}

/** Returns the instance of a loop invariant in a round. */
export function inRound(invariant: Expr, round: Round, rule: UpdateRule): Expr {
  const rounds = {
    first: literal(0),
    any: reference(ROUND),
    next: IR.plus(reference(ROUND), 1),
    last: loopOf(rule)!.count,
  };
  const initial = (use: Reference): Expr | undefined => {
    const line = rule.statements.find((earlier) =>
      IR.targetsOf(earlier).some((target) => target.variable === use.variable),
    );
    return line?.kind === 'assign' ? inRound(line.value, 'first', rule) : undefined;
  };
  return IR.rewrite(IR.substitute(invariant, ROUND, rounds[round]), (part) => {
    if (!isOfLoop(part, rule)) return undefined;
    if (round === 'first') return initial(part);
    return round === 'next' ? primed(part) : undefined;
  });
}
