/**
 * Finds the standard bound behind the bound for a tuned step size, so that one induction serves both regimes.
 *
 *     step size     eta = min(a, b/sqrt(T))
 *     claim         p/T + q/sqrt(T)
 *     bound         A/(eta*T) + B*eta, for every 0 < eta <= a
 *
 * Since 1/eta <= 1/a + sqrt(T)/b, the bound implies the claim if A = p*a and B = (q - A/b)/b. These constants are a
 * guess. If they are too small, the search proves each regime by itself.
 */

import { apply, COUNTER, HORIZON, literal, reference, variable } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { ProofCase } from '../../../model/definitions/proof.ts';
import { type Fraction, fraction } from '../checker/field.ts';
import { parseIn } from '../checker/obligation.ts';
import { canonicalKey, type ProofStatement } from '../checker/statement.ts';
import type { NamedObligation } from '../namedObligation.ts';
import { printerOf } from '../notation.ts';

export interface TunedStep {
  /** The standard bound for any step size up to a. Its symbol is printed as the minimum. */
  readonly general: ProofStatement;
  /** The fields that turn a proof of it into a proof of the claim. */
  readonly fields: Pick<ProofCase, 'bound' | 'each'>;
}

const hasHorizon = (expr: Expr): boolean => IR.mentions(expr, HORIZON);

const isTuned = (expr: Expr): boolean =>
  IR.isApply(expr, 'min') && expr.args.length === 2 && expr.args.filter(hasHorizon).length === 1;

/** Returns a statement in which a minimum is a parameter, of which only one upper limit is known. */
function withFreeStep(statement: ProofStatement, minimum: Expr, limit: Expr, bound: string): ProofStatement {
  const name = printerOf(statement)(minimum);
  const step = reference(variable(name, 'parameter', { symbol: name }));
  const key = canonicalKey(minimum);
  const freed = (expr: Expr): Expr =>
    IR.rewrite(expr, (part) => (IR.isApply(part, 'min') && canonicalKey(part) === key ? step : undefined));
  const claim = { ...statement.claim, args: [statement.claim.args[0], parseIn(statement, bound)].map(freed) };
  const range = [apply('<', [literal(0), step]), apply('<=', [step, limit])];
  const hypotheses = [...statement.hypotheses.map(freed), ...range];
  const statements = statement.rule.statements.map((line) => IR.mapExpressions(line, freed));
  const definitions = new Map([...statement.definitions].map(([symbol, value]) => [symbol, freed(value)]));
  return {
    ...statement,
    claim,
    hypotheses,
    definitions,
    rule: { ...statement.rule, statements },
    symbols: new Set([...statement.symbols, name]),
    expressions: [claim, ...statements.flatMap(IR.expressionsOf), ...definitions.values(), ...hypotheses],
    check: (node, variables) => freed(statement.check(node, variables)),
  };
}

/** @param named - An obligation of the statement, in which the constants are computed. */
export function tunedStep(statement: ProofStatement, { obligation, names }: NamedObligation): TunedStep | undefined {
  const { claim, expressions, withConstants } = statement;
  const minimum = expressions.flatMap((expr) => IR.subexpressions(expr)).find(isTuned);
  if (!minimum || !IR.isApply(claim, '<=') || IR.contains(claim, isTuned)) return undefined;
  const { region } = obligation;
  const print = printerOf(statement);
  const at = (expr: Expr, horizon: number): Fraction => {
    const fixed = [COUNTER, HORIZON].reduce((all, time) => IR.substitute(all, time, literal(horizon)), expr);
    return obligation.runs[0].number(withConstants(fixed), {});
  };
  const [limit, decaying] = minimum.args.toSorted((a, b) => Number(hasHorizon(a)) - Number(hasHorizon(b)));
  const inverse = region.inverse(at(decaying, 1));
  if (!inverse) return undefined;
  // The values of the claim at T = 1 and T = 4 give p and q.
  const sum = at(claim.args[1], 1);
  const q = region.subtract(region.multiply(fraction(4), at(claim.args[1], 4)), sum);
  const A = region.multiply(region.subtract(sum, q), at(limit, 1));
  const B = region.multiply(region.subtract(q, region.multiply(A, inverse)), inverse);
  const textOf = (value: Fraction): string => names.factored(value, () => false);
  const step = print(minimum);
  const bound = print(
    parseIn(statement, `(${textOf(A)})/(${step}*(${print(reference(HORIZON))})) + (${textOf(B)})*${step}`),
  );
  const each = [print(apply('<=', [limit, decaying]))];
  return { general: withFreeStep(statement, minimum, limit, bound), fields: { bound, each } };
}
