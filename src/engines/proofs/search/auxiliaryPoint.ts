/**
 * Finds the auxiliary point z of a method with one state vector m besides its iterate: the point whose step does not
 * depend on m. If x+ = x + a*m + ... and m+ = b*m + ..., then z = x + a/(1 - b)*m.
 *
 *     m+ = beta*m + g;  x+ = x - eta*m+           z = x - eta*beta/(1 - beta)*m      z+ = z - eta/(1 - beta)*g
 *     c = C(eta*g + e);  x+ = x - c;  e+ = ...    z = x - e                          z+ = z - eta*g
 *
 * The descent lemma at z is the usual proof for momentum and for error feedback on non-convex functions.
 */

import { apply } from '../../../language/ir/build.ts';
import type { Expr, Reference } from '../../../language/ir/nodes.ts';
import type { ProofCase } from '../../../model/definitions/proof.ts';
import { casesOf } from '../checker/check.ts';
import { negate, ONE } from '../checker/field.ts';
import type { ProofVector } from '../checker/space.ts';
import type { ProofStatement } from '../checker/statement.ts';
import { namedObligation } from '../namedObligation.ts';
import { printerOf } from '../notation.ts';
import { unlessCheckerRejects } from '../rejections.ts';

/**
 * @param part - The conditions of the case.
 * @param states - The vectors that the method carries from one iteration to the next. The iterate is the first.
 */
export function auxiliaryPoint(statement: ProofStatement, part: ProofCase, states: readonly Expr[]): Expr | undefined {
  const [x, state] = states as Reference[];
  if (states.length !== 2 || state.args.length > 1) return undefined;
  const print = printerOf(statement);
  const m = state.variable.isPosition ? apply('subtract', [state, x]) : state;
  return unlessCheckerRejects(() => {
    const [{ setting }] = casesOf(statement, [part]).cases;
    const step = namedObligation(setting, { kind: 'step', first: 0, history: 0 });
    if (!step) return undefined;
    const { obligation, names } = step;
    const { region, space, k } = obligation;
    const vectorOf = (expr: Expr, time = k): ProofVector =>
      obligation.withCoins(() => obligation.runs[0].vector(expr, obligation.environment(time)));
    const changeOf = (expr: Expr): ProofVector => space.subtract(vectorOf(expr, region.add(k, ONE)), vectorOf(expr));
    const basis = [...vectorOf(state).keys()].find((vector) => !vectorOf(x).has(vector));
    const a = basis && changeOf(x).get(basis);
    const decay = basis && changeOf(m).get(basis);
    const inverse = decay && region.inverse(decay);
    if (!a || !inverse) return undefined;
    const weight = region.multiply(a, inverse);
    const isAdded = region.sign(negate(weight)) !== undefined;
    const size = names.factored(isAdded ? negate(weight) : weight, () => false);
    return obligation.parse(`${print(x)} ${isAdded ? '+' : '-'} ${size === '1' ? '' : `(${size})*`}(${print(m)})`);
  });
}
