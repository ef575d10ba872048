/** Definitions that region.test.ts and region.slow.ts share. */

import * as fc from 'fast-check';
import * as P from '../../../../src/numerics/exact/polynomial.ts';

export const polynomials = (degree: number) =>
  fc
    .array(fc.tuple(fc.nat(degree), fc.nat(degree), fc.integer({ min: -4, max: 6 })), { minLength: 1, maxLength: 4 })
    .map((terms) =>
      terms.reduce(
        (sum, [i, j, c]) => P.add(sum, P.term(P.monomial(0, i) + P.monomial(1, j), BigInt(c))),
        P.constant(0n),
      ),
    );
