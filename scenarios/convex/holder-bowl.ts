import { scenario } from 'boundlab/define';
import { generic, positive, real, record, type Scalar } from 'boundlab/functions';
import { radialInstance, radialPower } from '../shared/radialPower.ts';

/** `f(x) = weight*|x|^(1 + nu)/(1 + nu)`. For nu < 1, it is not smooth at its minimizer 0. @experimental */
export const holderBowl = scenario({
  title: 'Power of the norm',
  formula: 'f(x) = weight*|x|^(1 + nu)/(1 + nu)',
  satisfies: ['convex', 'holder-smooth(L, nu)', 'minimizer'],
  onlyFor: [['holder-smooth']],
  instance: radialInstance,

  build: ({ weight, nu, start }) => ({ ...radialPower(weight, nu, start), minimizer: start.map(() => 0), minimum: 0 }),
});

/**
 * From the start to the minimizer 0, its slope falls as fast as Hölder smoothness allows. So it attains the descent
 * lemma, and the bound on the gradient by the gap.
 * @experimental
 */
export const holderRamp = scenario({
  title: 'Slope that falls like a power',
  formula: "f(0) = 0, f'(x) = L*(start^nu - min(max(start - x, 0), start)^nu)",
  satisfies: ['convex', 'holder-smooth(L, nu)', 'minimizer'],
  onlyFor: [['holder-smooth']],
  instance: record({ L: positive(0.1, 10), nu: real(0.1, 1), start: positive(0.01, 4) }),

  build: ({ L, nu, start }) => ({
    dim: 1,
    start: [start],
    minimizer: [0],
    minimum: 0,
    objective: generic(1, (A) => {
      const zero = A.of(0);
      const exponent = A.add(A.of(1), A.of(nu));
      const isPositive = (x: Scalar): boolean => A.compare(x, zero) > 0;
      const powerOfRest = (x: Scalar, power: Scalar): Scalar => {
        const rest = A.sub(A.of(start), x);
        return isPositive(rest) ? A.pow(rest, power) : zero;
      };
      const fall = (x: Scalar, power: Scalar): Scalar => A.sub(powerOfRest(zero, power), powerOfRest(x, power));
      return {
        value([x]) {
          const linear = A.mul(powerOfRest(zero, A.of(nu)), x);
          return isPositive(x) ? A.mul(A.of(L), A.sub(linear, A.div(fall(x, exponent), exponent))) : zero;
        },
        gradient([x], out) {
          out[0] = isPositive(x) ? A.mul(A.of(L), fall(x, A.of(nu))) : zero;
        },
      };
    }),
    constants: { L, nu },
  }),
});
