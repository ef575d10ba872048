import { scenario } from 'boundlab/define';
import { generic, positive, real, record, type Scalar, safelyAbove } from 'boundlab/functions';
import { pow } from 'boundlab/math';
import { radialInstance, radialPower } from '../shared/radialPower.ts';

/** `f(x) = -weight*|x|^(1 + nu)/(1 + nu)`. Its gradient grows along a descent step. @experimental */
export const holderHill = scenario({
  title: 'Negative power of the norm',
  formula: 'f(x) = -weight*|x|^(1 + nu)/(1 + nu)',
  satisfies: ['holder-smooth(L, nu)'],
  onlyFor: [['holder-smooth']],
  instance: radialInstance,

  build: ({ weight, nu, start }) => radialPower(-weight, nu, start),
});

/** The slope rises like a power up to |x| = width, and falls in the same way to a plateau. @experimental */
export const holderWell = scenario({
  title: 'Well with a plateau, whose slope is a power',
  formula: "f(0) = 0, f'(x) = weight*sign(x)*max(min(|x|, 2*width - |x|), 0)^nu",
  satisfies: ['holder-smooth(L, nu)', 'minimizer'],
  onlyFor: [['holder-smooth']],
  instance: record({ weight: positive(0.1, 10), nu: real(0.1, 1), width: positive(0.1, 10), start: real(-2, 2) }),

  build: ({ weight, nu, width, start }) => ({
    dim: 1,
    start: [start * width],
    minimizer: [0],
    minimum: 0,
    objective: generic(1, (A) => {
      const zero = A.of(0);
      const slope = (t: Scalar): Scalar => (A.compare(t, zero) > 0 ? A.mul(A.of(weight), A.pow(t, A.of(nu))) : zero);
      const rise = (t: Scalar): Scalar => A.div(A.mul(t, slope(t)), A.add(A.of(1), A.of(nu)));
      const isInner = (x: Scalar): boolean => A.compare(A.abs(x), A.of(width)) <= 0;
      const toPlateau = (x: Scalar): Scalar => A.sub(A.of(2 * width), A.abs(x));
      return {
        value: ([x]) => (isInner(x) ? rise(A.abs(x)) : A.sub(A.mul(A.of(2), rise(A.of(width))), rise(toPlateau(x)))),
        gradient([x], out) {
          out[0] = A.mul(A.of(A.compare(x, zero)), slope(isInner(x) ? A.abs(x) : toPlateau(x)));
        },
      };
    }),
    constants: { L: safelyAbove(weight * pow(2, 1 - nu)), nu },
  }),
});
