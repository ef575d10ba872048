/**
 * Compares conditions by what they say, and not by how they are written.
 *
 * The slack of a comparison is its greater side minus its lesser side. Two comparisons match if one slack is a positive
 * multiple of the other, as exact sums of atoms. A search proposes the constants, and only that identity accepts them.
 *
 *     written      |∇f(x) - ∇f(y)|^2 <= K*|x - y|^2     slack  K*<x, x> - 2*K*<x, y> + ... - <∇f(y), ∇f(y)>
 *     definition   |∇f(x) - ∇f(y)| <= L*|x - y|         both sides are sizes, so their squares are compared too
 *     proposal     L^2 = K, from a linear system in the atoms, so L = sqrt(K)
 *     test         with that L, both slacks are the same sum
 *
 * A comparison at random points would be simpler. But it cannot see a `max` that acts only far away, and it gives no
 * formula for a constant.
 */

import { type CheckedCondition, mapCondition } from '../../../language/check/condition.ts';
import { apply, literal, reference, variable } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { isApply, isScalar, isVariable, mentions, rewrite, subexpressions } from '../../../language/ir/traverse.ts';
import * as Q from '../../../numerics/exact/rational.ts';
import * as N from './normalForm.ts';
import { pointsIn } from './targets.ts';

const varying = ({ powers }: N.Monomial) => powers.filter(({ atom }) => !N.isConstant(atom.base));
export const atomOf = (term: N.Monomial): string => N.productKey(varying(term));
const coefficientIn = (sum: N.Sum, atom: string): N.Sum =>
  sum
    .filter((term) => atomOf(term) === atom)
    .map((term) => ({ ...term, powers: term.powers.filter((power) => N.isConstant(power.atom.base)) }));

const keyOf = (formula: Expr): string => N.sumKey(N.flattened(N.expanded(formula)));

const kindOf = (holds: Expr): string => (holds.op === 'apply' ? holds.primitive.replace('>', '<') : '');

/** Returns the slack without positive divisors. If it compares two products of sizes, also that of their roots. */
export function slacksOf(holds: Expr): N.Sum[] {
  if (!isApply(holds, '<', '<=', '>', '>=', '=') || (kindOf(holds) !== '=' && !holds.args.every(isScalar))) return [];
  const [lesser, greater] = (holds.primitive.startsWith('>') ? holds.args.toReversed() : holds.args).map(N.expanded);
  const cleared = (sum: N.Sum): N.Sum => {
    const divisor = sum
      .flatMap(({ powers }) => powers)
      .find(({ atom, exponent }) => atom.isSize && N.isPositive(N.negated(exponent)));
    return divisor ? cleared(N.over(sum, [{ number: Q.ONE, powers: [divisor] }])) : sum;
  };
  const slack = cleared(N.plus(greater, N.negated(lesser)));
  const sides = [slack, N.negated(slack)].map((terms) => terms.filter((term) => N.isPositive([term])));
  const areProducts = slack.length === 2 && sides.every((side) => side.length === 1);
  // Each size in turn gets the exponent with which it is written in a definition.
  const roots = (areProducts ? slack.flatMap(varying) : []).flatMap(({ atom, exponent }) => {
    const power = N.over(N.numeral(Q.ratio(atom.root?.degree ?? 1n, 1n)), exponent);
    return N.isPositive(power) ? [N.plus(N.raised(sides[0], power), N.negated(N.raised(sides[1], power)))] : [];
  });
  return [slack, ...roots].map(N.flattened);
}

/** Finds the formulas of constants w_j with `target = w_1*column_1 + w_2*column_2 + ...`, by Gaussian elimination. */
export function weightsOf(target: N.Sum, columns: readonly N.Sum[]): N.Sum[] | undefined {
  const [first, ...others] = columns;
  if (!first) return target.length === 0 ? [] : undefined;
  if (first.length === 0) return undefined;
  const pivot = atomOf(first[0]);
  const weightIn = (sum: N.Sum): N.Sum => N.over(coefficientIn(sum, pivot), coefficientIn(first, pivot));
  const reduced = (sum: N.Sum): N.Sum => N.plus(sum, N.negated(N.times(weightIn(sum), first)));
  const rest = weightsOf(reduced(target), others.map(reduced));
  return rest && [N.plus(weightIn(target), ...rest.map((w, j) => N.negated(N.times(w, weightIn(others[j]))))), ...rest];
}

/** Tests whether two slacks have the same sign everywhere, or for equations the same zeros. */
function areProportional(a: N.Sum, b: N.Sum, isEquation: boolean): boolean {
  const pivot = atomOf(a[0]);
  const u = coefficientIn(a, pivot);
  const v = coefficientIn(b, pivot);
  const ratio = N.times(u, v);
  const isDefinite = N.isPositive(ratio) || (isEquation && N.isPositive(N.negated(ratio)));
  if (N.sumKey(N.flattened(N.times(a, v))) !== N.sumKey(N.flattened(N.times(b, u)))) return false;
  // The coefficient of the first atom may have no clear sign, as 1 - mu/L has.
  const others = a.filter((term) => atomOf(term) !== pivot);
  const rest = b.filter((term) => atomOf(term) !== pivot);
  return isDefinite || (v.length > 0 && others.length > 0 && areProportional(others, rest, isEquation));
}

function areEquivalent(a: Expr | undefined, b: Expr | undefined): boolean {
  if (!a || !b) return a === b;
  if (isApply(a, 'and') && isApply(b, 'and')) return a.args.every((part, j) => areEquivalent(part, b.args[j]));
  const others = kindOf(a) === kindOf(b) ? slacksOf(b) : [];
  return slacksOf(a).some((u) => u.length > 0 && others.some((v) => areProportional(u, v, kindOf(a) === '=')));
}

/** Returns every way to choose one item of each list. */
export const choices = <T>(lists: readonly (readonly T[])[]): T[][] =>
  lists.reduce<T[][]>((partial, list) => partial.flatMap((chosen) => list.map((item) => [...chosen, item])), [[]]);

const distinctChoices = <T>(count: number, items: readonly T[]): T[][] =>
  choices(Array<readonly T[]>(count).fill(items)).filter((chosen) => new Set(chosen).size === count);

const replacing = (from: readonly Variable[], to: readonly Expr[]) => (part: Expr) =>
  part.op === 'variable' ? to[from.indexOf(part.variable)] : undefined;

/** Returns a condition for each way to replace its points by different ones from a list. */
export function renamings(condition: CheckedCondition, points: readonly Variable[]): CheckedCondition[] {
  const own = pointsIn(condition);
  return distinctChoices(own.length, points).map((chosen) =>
    mapCondition(
      condition,
      replacing(
        own,
        chosen.map((point) => reference(point)),
      ),
    ),
  );
}

/** The operands in which a slack is not linear: exponents, and the arguments of exp. */
const nonlinearParts = (expr: Expr): Expr[] =>
  subexpressions(expr).flatMap((part) =>
    isApply(part, 'power') ? part.args[1] : isApply(part, 'exp') ? part.args : [],
  );

/** Proposes constants for a definition. Those in exponents are guessed, and the others solve a linear system. */
function* proposals({ holds, constants: written }: CheckedCondition, definition: CheckedCondition): Generator<Expr[]> {
  const { constants } = definition;
  const plain = written.map((constant) => reference(constant));
  if (plain.length === constants.length) yield* distinctChoices(plain.length, plain);
  const unknowns = constants.map(({ name }) => variable(`#${name}`, 'parameter'));
  const targets = slacksOf(holds);
  const exponents = targets
    .flat()
    .flatMap(varying)
    .map(({ exponent }) => N.formulaOf(exponent));
  const guesses = [...nonlinearParts(holds), ...exponents]
    .filter(N.isConstant)
    .flatMap((exponent) => [exponent, apply('divide', [exponent, literal(2)])]);
  const distinct = [...new Map([...guesses, ...plain].map((guess) => [keyOf(guess), guess])).values()];
  const isGuessed = (constant: Variable) => nonlinearParts(definition.holds).some((part) => mentions(part, constant));
  const options = constants.map((constant, j) => (isGuessed(constant) ? distinct : [reference(unknowns[j])]));
  const isUnknown = ({ atom }: N.Monomial['powers'][number]) => unknowns.some((item) => isVariable(atom.base, item));
  for (const values of choices(options))
    for (const slack of slacksOf(rewrite(definition.holds, replacing(constants, values)))) {
      const groups = [...Map.groupBy(slack, ({ powers }) => N.productKey(powers.filter(isUnknown))).values()];
      const products = groups.map(([{ powers }]) => powers.filter(isUnknown));
      const columns = groups.map((group) =>
        group.map((term) => ({ ...term, powers: term.powers.filter((item) => !isUnknown(item)) })),
      );
      for (const weights of targets.map((target) => weightsOf(target, columns))) {
        const scale = weights?.[products.findIndex((product) => product.length === 0)];
        if (!scale || !N.isPositive(scale)) continue;
        yield values.map((value, j) => {
          const at = products.findIndex(([item, other]) => item && !other && isVariable(item.atom.base, unknowns[j]));
          if (at < 0) return value;
          return N.formulaOf(
            N.flattened(N.raised(N.over(weights[at], scale), N.over(N.ONE, products[at][0].exponent))),
          );
        });
      }
    }
}

const queriesOf = ({ holds }: CheckedCondition): Set<string> =>
  new Set(subexpressions(holds).flatMap((part) => (part.op === 'oracle' ? `${part.query} ${part.indexCount}` : [])));

/** Returns the formulas for the constants of a definition with which it is equivalent to a condition. */
export function match(condition: CheckedCondition, definition: CheckedCondition): Expr[] | undefined {
  const points = pointsIn(condition);
  const isComparable =
    kindOf(condition.holds) === kindOf(definition.holds) && points.length === pointsIn(definition).length;
  if (!isComparable || !queriesOf(condition).isSubsetOf(queriesOf(definition))) return undefined;
  const asWritten = (value: Expr): Expr =>
    subexpressions(condition.holds).findLast((part) => N.isConstant(part) && keyOf(part) === keyOf(value)) ??
    N.formulaOf(N.flattened(N.expanded(value)));
  for (const renamed of renamings(definition, points))
    for (const values of proposals(condition, renamed)) {
      const { holds, when } = mapCondition(renamed, replacing(definition.constants, values));
      if (areEquivalent(condition.holds, holds) && areEquivalent(condition.when, when)) return values.map(asWritten);
    }
  return undefined;
}
