import { scenario } from 'boundlab/define';
import {
  type Link,
  linear,
  list,
  meanObjective,
  real,
  record,
  roundedUp,
  separable,
  sumObjective,
} from 'boundlab/functions';

/** -sqrt(1 + t^2): a hilltop, smooth with constant 1, Lipschitz with constant 1. */
const hilltop: Link = {
  value: (t) => -Math.sqrt(1 + t * t),
  slope: (t) => -t / Math.sqrt(1 + t * t),
  inArithmetic: (A) => ({
    value: (t) => A.neg(A.sqrt(A.add(A.of(1), A.mul(t, t)))),
    slope: (t) => A.neg(A.div(t, A.sqrt(A.add(A.of(1), A.mul(t, t))))),
  }),
};

/**
 * `f_i(w) = -sqrt(1 + w^2) + linearTerms_i*w`. The components are smooth, Lipschitz and nonconvex, and two runs near
 * the maximum separate.
 * @experimental
 */
export const hilltops = scenario({
  title: 'Tilted hilltops',
  formula: 'f_i(x) = -sqrt(1 + x^2) + linearTerms_i*x',
  satisfies: ['finite-sum(n)', 'smooth(L)@each', 'lipschitz(G)@each', 'dissimilarity(zeta2)'],
  instance: record({ linearTerms: list('n', real(-1, 1)), start: real(-1, 1) }, { n: [2, 4] }),

  build({ linearTerms, start }) {
    const components = linearTerms.map((linearTerm) => sumObjective([separable(hilltop, [1]), linear([linearTerm])]));
    const average = (all: readonly number[]): number => all.reduce((total, term) => total + term) / all.length;
    const spread = average(linearTerms.map((linearTerm) => (linearTerm - average(linearTerms)) ** 2));
    return {
      dim: 1,
      start: [start],
      objective: meanObjective(components),
      components,
      constants: {
        n: linearTerms.length,
        L: 1,
        G: 1 + Math.max(...linearTerms.map(Math.abs)),
        zeta2: roundedUp(spread),
      },
    };
  },
});
