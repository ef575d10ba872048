import type { Condition } from '../classes/functionClass.js';
import { Affine } from './affine.js';
import type { GramSpace, GramUnits } from './gramSpace.js';

/** What is maximized, and under which conditions. */
export interface AffineProgram {
  readonly objective: Affine;
  readonly conditions: readonly Condition[];
  /** The number by which all unknowns are multiplied, among the function values; missing where it is 1. */
  readonly scale?: number;
}

/** The condition that says how large an instance is where its size makes no difference. */
export const SIZE = 'the size of the instance';

const isHomogeneous = ({ objective, conditions }: AffineProgram): boolean =>
  [objective, ...conditions.map(({ form }) => form)].every(({ constant }) => constant === 0);

/**
 * Maximizes objective/unit instead of the objective: all unknowns are multiplied by one more, t >= 0, and with them the
 * constants that say how large something is, such as the variance of noise or the diameter of a set; t unit <= 1.
 *
 * source  Charnes & Cooper, Programming with linear fractional functionals, 1962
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
 * Maximizes an objective of which the sign alone matters, and adds a number of its size, so that accuracy can be relative.
 * Where nothing says how large an instance is, its unknown vectors are about as large as their units.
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

/** About how large a form is where the unknowns are as large as their units: a power of two, which divides exactly. */
function sizeOf(form: Affine, { value: height }: GramUnits): number {
  const terms = [
    Math.abs(form.constant),
    ...form.entries().map(([, , value]) => Math.abs(value)),
    ...[...form.free.values()].map((value) => Math.abs(value) * height),
  ];
  return 2 ** Math.round(Math.log2(Math.max(...terms) || 1));
}
