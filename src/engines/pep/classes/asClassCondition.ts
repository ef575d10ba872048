/** Recognizes a written-out condition for which a function class has stronger interpolation conditions. */

import { memoizeByText } from '../../../common/lazy.js';
import { conditionAssumption, isCondition, type Requirement } from '../../../model/problems/assumption.js';
import { canonicalForm } from '../../../model/problems/conditions/canonicalForm.js';
import { mapConditionIn } from '../../../model/problems/conditions/linearMaps.js';
import { FUNCTION_CLASSES } from './functions.js';

/** The conditions of the classes, by the key of their canonical form. */
let classConditions: ReadonlyMap<string, string> | undefined;

const canonicalFormOf = memoizeByText((text) => canonicalForm(conditionAssumption(text).holds![0]));

const constantsOf = (text: string): string[] => conditionAssumption(text).constants!.map(({ symbol }) => symbol);

/**
 * Replaces a condition by the equivalent text under which a function class lists it. Any other assumption is unchanged.
 */
export function asClassCondition(need: Requirement): Requirement {
  if (!isCondition(need.property) || mapConditionIn(conditionAssumption(need.property).holds![0])) return need;
  classConditions ??= new Map(
    FUNCTION_CLASSES.flatMap(({ needs }) =>
      needs.filter(isCondition).map((text) => [canonicalFormOf(text).key, text] as const),
    ),
  );
  const { key, constants } = canonicalFormOf(need.property);
  const text = classConditions.get(key);
  if (text === undefined) return need;
  const order = canonicalFormOf(text).constants;
  const ownConstants = constantsOf(need.property);
  return {
    ...need,
    property: text,
    symbols: constantsOf(text).map((name) => need.symbols[ownConstants.indexOf(constants[order.indexOf(name)])]),
    fact: need.target ? `${text}@${need.target}` : text,
  };
}
