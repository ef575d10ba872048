/** The rational numbers as an `Arithmetic`, for evaluating formulas exactly. */

import { UnsupportedError } from '../../common/errors.ts';
import type { Arithmetic } from '../arithmetic.ts';
import * as Q from './rational.ts';

const irrational = (what: string) => (): never => {
  throw new UnsupportedError(`${what} is no rational`);
};

function power(a: Q.Rational, b: Q.Rational): Q.Rational {
  if (b.denominator === 2n) return power(root(a), { numerator: b.numerator, denominator: 1n });
  if (b.denominator !== 1n) return irrational('a root')();
  const exponent = b.numerator < 0n ? -b.numerator : b.numerator;
  const raised = Q.ratio(a.numerator ** exponent, a.denominator ** exponent);
  return b.numerator < 0n ? Q.over(Q.ONE, raised) : raised;
}

function root(a: Q.Rational): Q.Rational {
  return Q.root(a) ?? irrational('a root')();
}

/** Parses a decimal literal such as '0.25' or '1e-3' exactly. */
function literal(text: string): Q.Rational {
  const [, integerPart, fraction = '', exponent = '0'] = /^(\d+)(?:\.(\d*))?(?:e([+-]?\d+))?$/i.exec(text) ?? [];
  if (integerPart === undefined) return irrational(text)();
  const shift = Number(exponent) - fraction.length;
  const digits = BigInt(integerPart + fraction);
  return shift < 0 ? Q.ratio(digits, 10n ** BigInt(-shift)) : Q.ratio(digits * 10n ** BigInt(shift), 1n);
}

/** Throws an UnsupportedError if a result is not rational. */
export const rationals: Arithmetic<Q.Rational> = {
  name: 'rational',
  epsilon: 0,
  of: Q.exactly,
  literal,
  toNumber: Q.toNumber,
  add: Q.plus,
  sub: Q.minus,
  mul: Q.times,
  div: (a, b) => (Q.isZero(b) ? irrational('a division by 0')() : Q.over(a, b)),
  neg: Q.negated,
  pow: power,
  sqrt: root,
  abs: Q.absolute,
  exp: irrational('an exponential'),
  log: irrational('a logarithm'),
  sin: irrational('a sine'),
  cos: irrational('a cosine'),
  acos: irrational('an arc cosine'),
  floor({ numerator, denominator }) {
    const remainder = ((numerator % denominator) + denominator) % denominator;
    return { numerator: (numerator - remainder) / denominator, denominator: 1n };
  },
  compare: Q.compared,
  get pi(): Q.Rational {
    return irrational('pi')();
  },
};
