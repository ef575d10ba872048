/**
 * Normalizes a performance estimation problem (PEP) whose bound depends on the run, as in `|x_{k+1} - x*|^2 <= rho*|x_k
 * - x*|^2`. Such a problem is often homogeneous: it has no constants, so any run can be scaled up.
 */

import { maxOf } from '../../../common/arrays.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Condition } from '../classes/functionClass.ts';
import { Affine } from './affine.ts';
import type { GramSpace, GramUnits } from './gramSpace.ts';

/** An objective to maximize, and its constraints. */
export interface AffineProgram {
  readonly objective: Affine;
  readonly conditions: readonly Condition[];
  /** The index of the scalar by which all variables are multiplied, if there is one. */
  readonly scale?: number;
}

/** The name of the constraint that fixes the scale of a homogeneous problem. */
export const SIZE = 'the size of the instance';

const isHomogeneous = ({ objective, conditions }: AffineProgram): boolean =>
  [objective, ...conditions.map(({ form }) => form)].every(({ constant }) => constant === 0);

/**
 * Maximizes objective/side by the Charnes-Cooper transformation. All variables are multiplied by a new one t >= 0, and
 * so are the constants of the constraints, such as a variance or a diameter. Then t*side <= 1 is imposed.
 *
 * @see Charnes and Cooper (1962), Programming with linear fractional functionals.
 */
export function divided(given: AffineProgram, side: Affine, space: GramSpace, units: GramUnits): AffineProgram {
  const size = sizeOf(side, units);
  const unit = new Affine().plus(1 / size, side);
  const program = { ...given, objective: new Affine().plus(1 / size, given.objective) };
  const sized = (form: Affine): Condition => ({ form: new Affine(-1).plus(1, form), is: '<=', name: SIZE });
  const { objective, conditions } = program;
  if (unit.constant === 0 && isHomogeneous(program)) return { objective, conditions: [...conditions, sized(unit)] };
  const t = space.freshValue();
  const times = (form: Affine): Affine => new Affine(-form.constant).plus(1, form).plus(form.constant, t);
  return {
    objective: times(objective),
    conditions: [
      ...conditions.map((condition) => ({ ...condition, form: times(condition.form) })),
      { form: new Affine().plus(-1, t), is: '<=', name: 'a scale' },
      sized(times(unit)),
    ],
    scale: [...t.free.keys()][0],
  };
}

/**
 * Prepares an objective of which only the sign matters. A constant of its size is added, so that a relative accuracy
 * has a meaning. A homogeneous problem also gets a bound on its vectors.
 */
export function compared(program: AffineProgram, units: GramUnits): AffineProgram & { readonly added: number } {
  const { objective, conditions } = program;
  const added = sizeOf(objective, units);
  const size = new Affine(-1);
  for (const i of new Set([objective, ...conditions.map(({ form }) => form)].flatMap((form) => [...form.basis()]))) {
    const vector = Array.from({ length: i + 1 }, (_, j) => (j === i ? 1 : 0));
    size.plusInner(1, vector, vector);
  }
  return {
    objective: new Affine(added).plus(1, objective),
    conditions: isHomogeneous(program) ? [...conditions, { form: size, is: '<=', name: SIZE }] : conditions,
    added,
  };
}

/** Estimates the size of a form at variables of typical size. It returns a power of two, which divides exactly. */
function sizeOf(form: Affine, { value: height }: GramUnits): number {
  const terms = [
    Math.abs(form.constant),
    ...form.entries().map(([, , value]) => Math.abs(value)),
    ...[...form.free.values()].map((value) => Math.abs(value) * height),
  ];
  return pow(2, Math.round(Math.log2(maxOf(terms) || 1)));
}
