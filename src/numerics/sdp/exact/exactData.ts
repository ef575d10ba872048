import { exactly, over, type Rational, ratio, times } from '../../exact/rational.js';
import { fractionOf } from '../../exact/scaledFraction.js';
import { type LinearForm, type Sdp, unitOf } from '../sdp.js';
import type { ExactForm, ExactProgram } from './exactProgram.js';

/** The program that a posed one stands for: a coefficient is the simple fraction that it is the rounding of, or else the double that it is. */
export const exactProgram = (sdp: Sdp): ExactProgram => programWith(sdp, meant);

/** The program whose coefficients are the doubles of this one, each as exactly the number it is. */
export const programAsGiven = (sdp: Sdp): ExactProgram => programWith(sdp, exactly);

/** What a coefficient is that is given in some unit. */
type Reading = (value: number, unit: number) => Rational;

function programWith({ order, free, objective, constraints }: Sdp, read: Reading): ExactProgram {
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

function meant(value: number, unit: number): Rational {
  const found = fractionOf(value / unit);
  if (!found) return exactly(value);
  const { numerator, denominator, exponent } = found;
  const fraction = times(exactly(unit), ratio(BigInt(numerator), BigInt(denominator)));
  return exponent < 0 ? over(fraction, exactly(2 ** -exponent)) : times(fraction, exactly(2 ** exponent));
}
