/**
 * Recognizes an assumption of the library in a condition that is written out.
 *
 * Conditions are compared by the `key` of their canonical form, which does not depend on the arrangement of the terms
 * or the names of the constants. The `target` of a condition is the function that it is about: 'each' for every
 * component f_i, or a name such as T.
 */

import { memoizeByText } from '../../../common/lazy.js';
import { ownValue } from '../../../common/records.js';
import { contains } from '../../../language/ir/traverse.js';
import { assumptions } from '../../library/assumptions.js';
import {
  type AssumedCondition,
  conditionAssumption,
  isCondition,
  type Requirement,
} from '../../problems/assumption.js';
import { canonicalForm } from '../../problems/conditions/canonicalForm.js';
import { withoutTarget } from '../../problems/conditions/targets.js';

interface NamedCondition {
  readonly name: string;
  /** The constants in the order of the name's arguments, and in the order of the canonical form. */
  readonly constants: readonly string[];
  readonly order: readonly string[];
}

let byKey: ReadonlyMap<string, NamedCondition> | undefined;

/**
 * Returns 'smooth(M)' for '|∇f(x) - ∇f(y)| <= M*|x - y|' in any arrangement, and 'smooth(M)@each' for the same
 * condition on f_i. Any other assumption is returned unchanged.
 */
export const namedAssumption = memoizeByText((text): string => {
  if (!isCondition(text)) return text;
  const [condition] = conditionAssumption(text).holds!;
  const { target, plain } = withoutTarget(condition);
  const { key, constants } = canonicalForm(plain);
  byKey ??= namedConditions();
  const ofComponents = target === 'each' ? byKey.get(componentKey(key)) : undefined;
  const found = ofComponents ?? byKey.get(key);
  if (!found) return text;
  const symbols = found.constants.map((name) => constants[found.order.indexOf(name)]);
  return `${found.name}${symbols.length > 0 ? `(${symbols.join(', ')})` : ''}${target && !ofComponents ? `@${target}` : ''}`;
});

/**
 * Some assumptions are defined for the components f_i, such as interpolation, ∇f_i(x*) = 0. They get a separate key,
 * since the same condition on f means less.
 */
const componentKey = (key: string): string => `each ${key}`;

/** The textbook forms of assumptions that the library defines without second derivatives. */
const EQUIVALENT_FORMULAS = { 'hessian-lipschitz': '|∇²f(x) - ∇²f(y)|_2 <= M*|x - y|' };

/** Indexes the assumptions that consist of one condition on points. */
function namedConditions(): ReadonlyMap<string, NamedCondition> {
  const equivalents = Object.entries(EQUIVALENT_FORMULAS).map(
    ([name, text]) => [name, conditionAssumption(text)] as const,
  );
  return new Map(
    [...Object.entries(assumptions), ...equivalents].flatMap(([name, { holds = [], constants = [] }]) => {
      const [first, ...others] = holds.filter(isAboutPoints);
      if (!first || others.length > 0) return [];
      const { target, plain } = withoutTarget(first);
      const { key, constants: order } = canonicalForm(plain);
      return [
        [
          target === 'each' ? componentKey(key) : key,
          { name, constants: constants.map(({ symbol }) => symbol), order },
        ] as const,
      ];
    }),
  );
}

const isAboutPoints = ({ holds }: AssumedCondition): boolean => contains(holds, ({ type }) => type.kind === 'vector');

/** Returns the constants of an assumption of the library, each with its unit. */
export function constantUnitsOf({ property, symbols, target }: Requirement): [symbol: string, unit: string][] {
  const { constants = [] } =
    (isCondition(property) ? conditionAssumption(property) : ownValue(assumptions, property)) ?? {};
  // A map T takes points to points, so a bound on its slope is a pure number.
  return symbols.flatMap((symbol, i) =>
    constants[i]?.dimension ? [[symbol, target === 'T' ? '1' : constants[i].dimension] as const] : [],
  ) as [string, string][];
}
