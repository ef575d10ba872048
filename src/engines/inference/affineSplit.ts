/**
 * Splits a worst case that is affine in one variable, such as the noise variance, into its intercept and its slope.
 *
 * `ask` fits a formula to sampled worst cases, and two formulas with one variable less are easier to find than one. An
 * observation is the worst case at one point (the values of the parameters) after k iterations.
 */

import type { Symbols } from '../pep/query/symbols.ts';
import { ACCURACY, agree } from './regression/samples.ts';
import type { SampleSpace } from './samplePoints.ts';
import type { Observation, ValueSource } from './values.ts';

/** The relative accuracy of a difference of two worst cases, which is lower than that of each. */
const COARSE = 10 * ACCURACY;
/**
 * An intercept or a slope counts as 0 below the fraction `NEGLIGIBLE` of the worst case. Between that and `FEW_DIGITS`
 * it is too inaccurate to use.
 */
const NEGLIGIBLE = 1e-7;
const FEW_DIGITS = 1e-3;
/** The horizon at which the dependence on a variable is probed. */
const PROBE_HORIZON = 3;

/** Returns a variable in which the worst case is affine, or undefined. Only magnitudes such as a variance are tried. */
export function* affineVariable(values: ValueSource, space: SampleSpace): Generator<Observation, string | undefined> {
  const point = space.at(0);
  for (const name of point ? space.sizes : []) {
    const all: number[] = [];
    for (const value of [1, 2, 3]) {
      const found = yield* values.at({ ...point, [name]: value }, PROBE_HORIZON);
      if (found) all.push(found.value);
    }
    const [a, b, c] = all;
    if (all.length === 3 && !agree(a, b) && agree(c - b, b - a, COARSE)) return name;
  }
  return undefined;
}

/** Supplies the intercept (`rest`) or the slope of the worst case in one variable, from its values at 1 and 2. */
export class PartValues implements ValueSource {
  readonly accuracy = COARSE;
  private readonly source: ValueSource;
  private readonly variable: string;
  private readonly part: 'rest' | 'slope';

  constructor(source: ValueSource, variable: string, part: 'rest' | 'slope') {
    this.source = source;
    this.variable = variable;
    this.part = part;
  }

  *at(point: Symbols, k: number): Generator<Observation, Observation | undefined> {
    const atOne = yield* this.source.at({ ...point, [this.variable]: 1 }, k);
    const atTwo = atOne && (yield* this.source.at({ ...point, [this.variable]: 2 }, k));
    if (!atTwo) return undefined;
    const slope = atTwo.value - atOne.value;
    const value = this.part === 'slope' ? slope : atOne.value - slope;
    const fraction = Math.abs(value / atTwo.value);
    return fraction < NEGLIGIBLE ? { ...atOne, value: 0 } : fraction < FEW_DIGITS ? undefined : { ...atOne, value };
  }
}
