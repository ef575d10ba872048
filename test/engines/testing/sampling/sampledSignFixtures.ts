/** Definitions that sampledSign.slow.ts and sampledSign.release.ts share. */

import { check } from '../../../../src/api/check.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

export const checked = (quantity: string, where: readonly string[] = [], samplingBound?: string) =>
  check(
    theorem({
      parameters: { a: '[1, 2]', w: '[1, 2]^d', d: '1..2' },
      where: ['z ~ N(0, 1)', ...where],
      claim: `E[${quantity}] <= 0.1`,
      samplingBound,
    }),
    { quick: true },
  );
