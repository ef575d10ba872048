/** Recognizes a written-out condition for which a function class has stronger interpolation conditions. */

import { isVariable } from '../../../language/ir/traverse.ts';
import { conditionAssumption, isCondition, type Requirement } from '../../../model/problems/assumption.ts';
import { mapConditionIn } from '../../../model/problems/conditions/linearMaps.ts';
import { match } from '../../../model/problems/conditions/matching.ts';
import { FUNCTION_CLASSES } from './functions.ts';

const conditionOf = (text: string) => conditionAssumption(text).holds![0];

/**
 * Replaces a condition by the equivalent text under which a function class lists it. Any other assumption is unchanged.
 */
export function asClassCondition(need: Requirement): Requirement {
  if (!isCondition(need.property) || mapConditionIn(conditionOf(need.property))) return need;
  const own = conditionOf(need.property);
  for (const text of FUNCTION_CLASSES.flatMap(({ needs }) => needs.filter(isCondition))) {
    const positions = match(own, conditionOf(text))?.map((value) =>
      own.constants.findIndex((of) => isVariable(value, of)),
    );
    if (!positions || positions.includes(-1) || new Set(positions).size < positions.length) continue;
    const symbols = positions.map((position) => need.symbols[position]);
    return { ...need, property: text, symbols, fact: need.target ? `${text}@${need.target}` : text };
  }
  return need;
}
