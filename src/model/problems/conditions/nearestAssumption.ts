/** Finds the assumption whose definition has the most in common with a formula that matches none. */

import type { CheckedCondition } from '../../../language/check/condition.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isApply, subexpressions } from '../../../language/ir/traverse.ts';
import { type Assumption, conditionAssumption, signature } from '../assumption.ts';
import { oraclesIn, withoutTarget } from './targets.ts';

/** Lists the oracles and the points in a formula, without the names of the points. */
function leavesOf(expr: Expr): string[] {
  if (expr.op === 'oracle') return [`${expr.query} ${expr.indexCount}`];
  return expr.op === 'variable' && expr.type.kind === 'vector' ? ['point'] : expr.args.flatMap(leavesOf);
}

/** Describes what a condition measures and averages. It ignores the constants, the exponents and the kind of a norm. */
function featuresOf({ holds }: CheckedCondition): Set<string> {
  const features = subexpressions(holds).flatMap((part) => {
    if (part.op === 'statistic' || part.op === 'reduce') return part.op;
    if (part.op === 'oracle') return leavesOf(part);
    const kind = part.op === 'norm' ? 'norm' : isApply(part, 'inner') ? 'inner' : undefined;
    return kind ? `${kind} ${leavesOf(part).toSorted()}` : [];
  });
  return new Set(features);
}

const queriesOf = (condition: CheckedCondition): Set<string> =>
  new Set(oraclesIn(condition).map(({ query, of }) => `${query} ${of?.symbol}`));

/** Returns a sentence such as 'The nearest built-in assumption is smooth(L).' */
export function nearestAssumptionText(text: string, assumptions: Readonly<Record<string, Assumption>>): string {
  const { target, plain } = withoutTarget(conditionAssumption(text).holds![0]);
  const own = featuresOf(plain);
  const queries = queriesOf(plain);
  const candidates = Object.entries(assumptions).flatMap(([name, assumption]) => {
    const [definition, second] = (assumption.holds ?? []).filter((condition) => oraclesIn(condition).length > 0);
    if (!definition || second || definition.when || !queriesOf(definition).isSubsetOf(queries)) return [];
    const features = featuresOf(definition);
    const similarity = features.intersection(own).size / features.union(own).size;
    return { name, similarity, size: assumption.constants!.length };
  });
  const [nearest] = candidates.toSorted((a, b) => b.similarity - a.similarity || a.size - b.size);
  if (!nearest) return '`boundlab builtins assumptions` lists the built-in assumptions.';
  const name = signature(nearest.name, assumptions[nearest.name]);
  return `The nearest built-in assumption is ${name}${target && `@${target}`}.`;
}
