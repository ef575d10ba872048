/** Selects the free-form scenarios for a theorem. */

import type { Axis } from '../../problems/assumption.ts';
import type { ScenarioCombination } from '../cases/generateTestCase.ts';
import { candidates, impliedProperties, isTested, requirementsOf } from '../setup/registry.ts';
import type { TheoremUnderTest } from '../setup/theoremUnderTest.ts';
import { conditionsOnLine } from './conditions.ts';

const MAX_COMBINATIONS = 4;

/** Replaces the objective and the noise of the theorem's scenarios, if its assumptions can be fitted. */
export function freeFormCombinations(underTest: TheoremUnderTest): ScenarioCombination[] {
  const { library, theorem, id } = underTest;
  if (theorem.problem || theorem.training || theorem.computation) return [];
  const needs = requirementsOf(library, theorem, `theorem ${id}`);
  const assumed = impliedProperties(
    library,
    needs.map(({ requirement }) => requirement.fact),
  );
  const objective = assumed.has('finite-sum')
    ? 'sum-of-splines'
    : assumed.has('composite')
      ? 'spline-on-interval'
      : 'spline';
  const names: Record<string, string> = {
    objective: `free-form/${objective}`,
    noise: assumed.has('uniform-sampling') ? 'noise/uniform-sampling' : 'free-form/fitted-noise',
  };
  const isMet = (need: (typeof needs)[number]): boolean => {
    const name = names[need.assumption.axis];
    if (!name) return true;
    const declared = impliedProperties(library, library.scenarios[name].properties);
    return declared.has(need.requirement.fact) || conditionsOnLine(need) !== undefined;
  };
  const isAvailable = ([axis, name]: [string, string]): boolean =>
    name in library.scenarios && isTested(library, name, axis as Axis);
  if (!Object.entries(names).every(isAvailable) || !needs.every(isMet)) return [];
  // A network and a compressor keep their own scenarios.
  const axes = candidates(library, theorem, `theorem ${id}`);
  if (
    !axes.some(({ axis }) => axis === 'objective') ||
    axes.some(({ axis, scenarios }) => !names[axis] && !scenarios[0])
  )
    return [];
  const combinations = Array.from({ length: MAX_COMBINATIONS }, (_, i) => {
    const parts = axes.map(({ axis, scenarios }) => {
      const name = names[axis] ?? scenarios[i % scenarios.length][0];
      return [axis, name, library.scenarios[name]] as const;
    });
    return { name: parts.map(([, name]) => name).join(' + '), parts };
  });
  return [...new Map(combinations.map((combination) => [combination.name, combination])).values()];
}
