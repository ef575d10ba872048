import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  absolutePower,
  absoluteQuadratic,
  doubleWell,
  exponentialGrowth,
  gaussianDipLink,
  minimaxConcave,
  quartic,
  wavySquare,
} from '../../../../scenarios/shared/functions/links.ts';
import { logCosh } from '../../../../scenarios/shared/functions/logCosh.ts';
import {
  absolute,
  cosine,
  huberLink,
  type Link,
  logistic,
  square,
} from '../../../../src/model/problems/functions/links.ts';
import { separable } from '../../../../src/model/problems/functions/ridges.ts';
import { stream } from '../../../../src/numerics/random.ts';
import { expectAgreement } from './expectAgreement.ts';

const links: Record<string, (parameter: number) => Link> = {
  square: () => square,
  absolute: () => absolute(),
  huberLink,
  logistic: () => logistic,
  cosine: () => cosine,
  wavySquare: () => wavySquare,
  gaussianDipLink: () => gaussianDipLink,
  exponentialGrowth: () => exponentialGrowth,
  quartic: () => quartic,
  doubleWell: () => doubleWell,
  absoluteQuadratic,
  minimaxConcave,
  absolutePower: (parameter) => absolutePower(1 + parameter / (1 + parameter)),
  logCosh: () => logCosh,
};

describe.each(Object.entries(links))('the link %s', (_name, link) => {
  it('has a float64 form that agrees with the generic one, and the slope of its values', async () => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const random = stream('links', seed);
        const t = random.normal() * 10 ** (1 - 3 * random.uniform());
        const f = link(Math.exp(random.normal()));
        expectAgreement(separable(f, [1]), [t], Math.max(1, Math.abs(f.value(t)), Math.abs(t * f.slope(t))));
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});

it.each([1e-150, -1e-9, 2 ** -10.01])('keeps the digits of exp(|t|) - 1 - |t| at t = %d', (t) => {
  const series = (t * t) / 2 + Math.abs(t) ** 3 / 6 + t ** 4 / 24 + Math.abs(t) ** 5 / 120;
  expect(exponentialGrowth.value(t) / series).toBeCloseTo(1, 13);
});
