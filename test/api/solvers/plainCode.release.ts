/** The costly cases of plainCode.slow.ts. */
import { describe, expect, it } from 'vitest';
import { property } from '../../../src/fast-check.ts';
import { loadTheorem, reproduce, type Solver, theorem } from '../../../src/index.ts';
import { runDetails } from '../../support/runDetails.ts';
import { CONVEX, descent, FORMS } from '../../support/solvers.ts';

const stated = (method: string | Solver, factor: number, offset = 2) =>
  theorem({ assumes: CONVEX, method, measure: 'gap', bound: ({ L, D, k }) => (L * D ** 2) / (factor * k + offset) });

describe('a bound function', () => {
  it('is a property together with a solver', async () => {
    const fails = async (factor: number) =>
      (await runDetails(property(stated(descent(), factor)), { seed: 1, numRuns: 50 })).failed;
    expect([await fails(4), await fails(40)]).toEqual([false, true]);
  });
});

describe('a solver', () => {
  it.each(Object.entries(FORMS))('has the rate of its cell if it %s', (_, wrap) => {
    const [mine, original] = reproduce(loadTheorem('gd:pl').withMethod(wrap(descent()))).curves;
    expect(mine.fitted).toBeCloseTo(original.fitted!, 6);
  });
});
