import { scenario } from 'boundlab/define';
import { boxSet, choice, positive, record } from 'boundlab/functions';
import { linearLosses } from '../shared/functions/linearLosses.ts';

/**
 * The counterexample to Adam: the losses `slope*C*x`, `-slope*x`, `-slope*x` repeat on `[-radius, radius]`, from the
 * right end. The left end is best for C > 2, but a method that forgets the large gradient moves right. The slope is a
 * power of two, so its product with C is exact.
 *
 * @experimental
 * @see Reddi, Kale and Kumar (2018), arXiv:1904.09237.
 */
export const reddiLosses = scenario({
  title: 'One large gradient in three (Reddi, Kale & Kumar)',
  formula: 'the losses C*slope*x, -slope*x, -slope*x repeat, for |x| <= radius',
  satisfies: [
    'online-losses',
    'unconstrained-losses',
    'box(Dinf)',
    'bounded-set(diam)',
    'lipschitz-losses(G)',
    'coordinate-lipschitz-losses(Ginf)',
    'rare-large-gradient(C, slope, radius)',
  ],
  instance: record({ C: positive(2.05, 20), slope: choice(1, 0.125, 8), radius: positive(0.1, 10) }),

  build({ C, slope, radius }) {
    const side = 2 * radius;
    const gradientBound = slope * C * (1 + 2 * Number.EPSILON);
    return {
      dim: 1,
      start: [radius],
      proximal: boxSet([-radius], [radius]),
      losses: linearLosses([[C * slope], [-slope], [-slope]], (A, [total]) => A.neg(A.mul(A.of(radius), A.abs(total)))),
      constants: { Dinf: side, diam: side, G: gradientBound, Ginf: gradientBound, C, slope, radius },
    };
  },
});
