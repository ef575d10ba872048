/** Recognizes the step sizes of a method by their unit, whatever they are called. */

import { UnitInference } from '../../../language/check/unitInference.ts';
import { reference } from '../../../language/ir/build.ts';
import type { UpdateRule } from '../../../language/ir/nodes.ts';

/**
 * Returns the parameters that turn a gradient into a step, each with the smoothness constant as a divisor, or with ''.
 *
 * @param smoothness - The formula of the smoothness constant.
 */
export function stepSizesOf(rule: UpdateRule, smoothness: string | undefined): Map<string, string> {
  const units = new UnitInference((of) =>
    of.name === smoothness ? { F: 1, X: -2 } : of === rule.iterate ? { F: 0, X: 1 } : undefined,
  ).learn(rule.statements);
  const divisor = !smoothness || /^\w+$/.test(smoothness) ? (smoothness ?? '') : `(${smoothness})`;
  const isStep = (unit?: { F: number; X: number }): boolean => unit?.F === -1 && unit.X === 2;
  return new Map(
    rule.parameters.flatMap((parameter) =>
      isStep(units.dimensionOf(reference(parameter))) ? [[parameter.name, divisor]] : [],
    ),
  );
}
