/**
 * Selects the smallest function class of performance estimation that covers the assumptions of a theorem. A fact is a
 * property of a function, such as 'smooth', with the values of its constants.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import { isCondition } from '../../../model/problems/assumption.ts';
import type { Facts } from '../../../model/problems/facts.ts';
import { Affine } from '../gram/affine.ts';
import type { CustomConditions } from './customConditions.ts';
import type { FunctionClass, InterpolationConditions } from './functionClass.ts';

/** A class with its constants. */
export interface Chosen {
  readonly of: FunctionClass;
  readonly conditions: InterpolationConditions;
}

/** Arbitrary functions that are bounded below by f*. */
const ANY: FunctionClass = {
  title: 'functions',
  needs: [],
  source: 'no condition',
  of: () => ({ floor: (a) => new Affine().plus(-1, a.f), nonConvex: true, setValued: true }),
};

/**
 * Returns the class of a function or operator.
 *
 * @param facts - All its properties, including the implied ones.
 * @param declared - The properties that the theorem assumes.
 * @param covers - Tests whether the defining properties of a class imply a declared one.
 * @param among - The candidates, the smallest first.
 * @param custom - Returns the conditions of an assumption that no class covers.
 * @throws {@link UnsupportedError} if an assumption has no interpolation condition.
 */
export function classOf(
  facts: Facts,
  declared: readonly string[],
  covers: (needs: readonly string[], fact: string) => boolean,
  among: readonly FunctionClass[],
  custom: (fact: string) => CustomConditions | undefined = () => undefined,
): Chosen {
  const fitting = among.filter(({ needs }) => needs.every((fact) => fact in facts));
  const found = fitting.find(({ needs }) => declared.every((fact) => covers(needs, fact)));
  if (found) return chosen(found, facts);
  const own = new Map(declared.map((fact) => [fact, custom(fact)]));
  const others = [...fitting, ANY].flatMap((functionClass) => {
    const rest = declared.filter((fact) => !covers(functionClass.needs, fact));
    return rest.every((fact) => own.get(fact)) ? [{ functionClass, rest }] : [];
  });
  const [closest] = others.sort((a, b) => a.rest.length - b.rest.length);
  if (closest && declared.length > 0) return withCustomConditions(closest.functionClass, facts, closest.rest, own);
  const target = declared.length > 1 ? `${declared.join(', ')} together have` : `${declared[0] ?? 'any function'} has`;
  const available = among.map(({ needs }) => needs.join(' + ')).join(', ');
  throw new UnsupportedError(
    `${target} no known interpolation condition`,
    `Interpolation conditions are available for ${available}`,
  );
}

/** Adds the conditions of further assumptions to a class. */
function withCustomConditions(
  of: FunctionClass,
  facts: Facts,
  names: readonly string[],
  custom: ReadonlyMap<string, CustomConditions | undefined>,
): Chosen {
  const all = names.map((name) => custom.get(name)!);
  const source = of === ANY && all.length === 1 ? all[0].source : undefined;
  const { curvature: _, quadratic: __, ...conditions } = chosen(of, facts).conditions;
  return {
    of: {
      ...of,
      title: [
        ...names.filter((name) => !isCondition(name)),
        of.title,
        ...names.filter(isCondition).map((text, i) => `${i === 0 ? 'with' : 'and'} ${text}`),
      ].join(' '),
      needs: [...of.needs, ...names],
      source: source ?? 'necessary by definition',
      relaxed: source ? undefined : `the conditions of ${names.join(', ')} are necessary, and not known to suffice`,
    },
    conditions: {
      ...conditions,
      each: (a) => [...(conditions.each?.(a) ?? []), ...all.flatMap(({ at }) => at(a))],
      unshifted: (a, b) => all.flatMap(({ at }) => at(a, b)),
      hasNoInterpolant: true,
    },
  };
}

export function chosen(of: FunctionClass, facts: Facts): Chosen {
  return { of, conditions: of.of(...of.needs.map((fact) => facts[fact] ?? [])) };
}
