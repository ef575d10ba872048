import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cosineWaves } from '../../../../scenarios/second-order/cosine-waves.ts';
import { cubicBowl } from '../../../../scenarios/second-order/cubic-bowl.ts';
import { precise } from '../../../../src/numerics/arithmetic.ts';
import type { Field, Scalar } from '../../../../src/numerics/spaces/space.ts';

const A = precise as unknown as Field;
const number = (from: number, to: number) => fc.double({ min: from, max: to, noNaN: true });

describe('cubicStep', () => {
  it('solves its equation to the digits of the arithmetic: (H + M ||d|| / 2) d = -g', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(number(0.1, 10), number(-2, 2), number(0.01, 5)), { minLength: 1, maxLength: 4 }),
        number(0.1, 10),
        (coordinates, M) => {
          const curvatures = coordinates.map(([curvature]) => curvature);
          const x = coordinates.map(([, xi]) => A.of(xi));
          const g = coordinates.map(([, , gi]) => A.of(gi));
          const d: Scalar[] = g.map(() => A.of(0));
          const { cubicStep } = cubicBowl.build({ curvatures, M, start: curvatures.map(() => 1) });
          cubicStep!(A, x, g, A.of(M), d);
          const length = A.sqrt(d.reduce((sum, di) => A.add(sum, A.mul(di, di)), A.of(0)));
          const shift = A.div(A.mul(A.of(M), length), A.of(2));
          d.forEach((di, i) => {
            const H = A.add(A.of(curvatures[i]), A.mul(A.of(M), A.abs(x[i])));
            const residual = A.add(A.mul(A.add(H, shift), di), g[i]);
            expect(Math.abs(A.toNumber(residual))).toBeLessThan(1e-50);
          });
        },
      ),
      { numRuns: 100 },
    );
  });

  it('leaves maxima and saddles: H + M ||d|| / 2 is not negative', async () => {
    const anywhere = fc.array(fc.tuple(number(0.1, 10), fc.oneof(number(-6, 6), fc.constant(0))), {
      minLength: 1,
      maxLength: 4,
    });
    await fc.assert(
      fc.property(anywhere, number(0.1, 10), (coordinates, M) => {
        const weights = coordinates.map(([weight]) => weight);
        const x = coordinates.map(([, xi]) => A.of(xi));
        const { cubicStep, leastCurvature, objective } = cosineWaves.build({ weights, start: weights.map(() => 1) });
        const g: Scalar[] = x.map(() => A.of(0));
        const d: Scalar[] = x.map(() => A.of(0));
        objective!.inArithmetic!(A).gradient(x, g);
        cubicStep!(A, x, g, A.of(M), d);
        const length = Math.sqrt(d.reduce((sum, di) => sum + A.toNumber(di) ** 2, 0));
        expect(A.toNumber(leastCurvature!(A, x)) + (M * length) / 2).toBeGreaterThan(-1e-12);
      }),
      { numRuns: 100 },
    );
  });
});
