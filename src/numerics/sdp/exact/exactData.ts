/** Converts the float64 coefficients of an SDP to rationals. */

import { exactly, over, type Rational, ratio, times } from '../../exact/rational.ts';
import { fractionOf } from '../../exact/scaledFraction.ts';
import { pow } from '../../pow.ts';
import { type LinearForm, type Sdp, unitOf } from '../sdp.ts';
import type { ExactForm, ExactProgram } from './exactProgram.ts';

/** Replaces each coefficient by the simple fraction that rounds to it, or else by its exact float64 value. */
export const exactProgram = (sdp: Sdp): ExactProgram => programWith(sdp, intendedValue);

/** Replaces each coefficient by its exact float64 value. */
export const programAsGiven = (sdp: Sdp): ExactProgram => programWith(sdp, exactly);

/** Converts a coefficient that is expected to be a simple fraction times `unit`. */
type Conversion = (value: number, unit: number) => Rational;

function programWith({ order, free, objective, constraints }: Sdp, read: Conversion): ExactProgram {
  const exact = ({ constant, gram, free: scalars }: LinearForm, unit = 1): ExactForm => ({
    constant: read(constant, unit),
    gram: gram.map(([i, j, value]) => [i, j, read(value, unit)]),
    free: scalars.map(([index, value]) => [index, read(value, unit)]),
  });
  return {
    order,
    free,
    objective: exact(objective, unitOf(objective)),
    constraints: constraints.map(({ form, is, name }, k) => ({
      form: exact(form),
      is,
      name: name ?? `constraint ${k}`,
    })),
  };
}

function intendedValue(value: number, unit: number): Rational {
  const found = fractionOf(value / unit);
  if (!found) return exactly(value);
  const { numerator, denominator, exponent } = found;
  const fraction = times(exactly(unit), ratio(BigInt(numerator), BigInt(denominator)));
  return exponent < 0 ? over(fraction, exactly(pow(2, -exponent))) : times(fraction, exactly(pow(2, exponent)));
}
