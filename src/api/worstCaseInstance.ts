/** Builds the worst-case function of a step-size schedule from the schedule's formula. */

import { againstSchedule } from '../../scenarios/index.ts';
import { parseFormula } from '../language/check/formula.ts';
import { compile } from '../language/ir/formula.ts';
import { tabulate } from '../model/library/computations/vectors.ts';
import type { ScenarioInstance } from '../model/problems/scenario.ts';
import { floatField } from '../numerics/spaces/float64.ts';

/**
 * Returns the worst convex function for the last iterate of the subgradient method with a schedule, for G = D = 1.
 *
 * @experimental
 * @param schedule - The step size in units of D/G, as a formula in k, T and other symbols.
 * @param symbols - The values of T and the other symbols.
 * @example
 * worstCaseInstanceFor('1/sqrt(T)', { T: 10 });
 */
export function worstCaseInstanceFor(
  schedule: string,
  symbols: { readonly T: number; readonly [name: string]: number },
): ScenarioInstance {
  const formula = compile(parseFormula(schedule, 'worstCaseInstanceFor'), floatField);
  const stepAt = (k: number): number => {
    const scope = Object.entries({ ...symbols, k }).map(([name, value]) => [name, floatField.of(value)]);
    return floatField.toNumber(formula(Object.fromEntries(scope)));
  };
  return againstSchedule({ steps: tabulate(symbols.T, (k) => Number(stepAt(k).toPrecision(6))) });
}
