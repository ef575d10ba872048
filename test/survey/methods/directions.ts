/** The pseudocode of normalized descent, sign descent and Lion. */
import { addScaled, meanVector, norm, tabulate } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import { combine, type Point, randomOf, sample, times, ZERO } from './problem.ts';
import { onProblem, pseudocode, write } from './pseudocode.ts';

const signs = (g: Point): Point => g.map(Math.sign);

/** Maximizes <g, s> over the unit ball of the 1-norm. */
const largestCoordinate = (g: Point): Point => {
  const largest = Math.max(...g.map(Math.abs));
  return g.map((gj) => (Math.abs(gj) === largest ? Math.sign(gj) : 0));
};

/** The problem with the norm in which `ascent` gives the steepest direction. */
const withNorm = (ascent: (g: Point) => Point) => ({
  oracles: { steepest: (g: Point, out: Point) => write(out, times(-1, ascent(g))) },
});

export const DIRECTIONS = [
  pseudocode(methods.normalizedGradientDescent, { eta: 0.3, beta: 0.7, lambda: 0.2 }, ({ eta, beta, lambda }) => {
    let m: Point | undefined;
    return (x, _k, random) => {
      const g = sample(x, random);
      m = combine([beta, 1 - beta], [m ?? g, g]);
      return combine([1, -eta / norm(m), -eta * lambda], [x, m, x]);
    };
  }),

  pseudocode(methods.signDescent, { eta: 0.3, beta: 0.7, lambda: 0.2 }, ({ eta, beta, lambda }) => {
    let m = ZERO;
    return (x, _k, random) => {
      m = combine([beta, 1 - beta], [m, sample(x, random)]);
      return combine([1, -eta, -eta * lambda], [x, signs(m), x]);
    };
  }),

  pseudocode(methods.signSgd, { eta: 0.3, b: 3 }, ({ eta, b }) => {
    const streams = tabulate(b, randomOf);
    return (x) => {
      const g = meanVector(streams.map((stream) => sample(x, stream)));
      return addScaled(x, -eta, signs(g));
    };
  }),

  // An even number of workers allows ties.
  pseudocode(methods.majorityVote, { eta: 0.3, M: 4 }, ({ eta, M }) => {
    const streams = tabulate(M, randomOf);
    return (x) => {
      const votes = streams.map((stream) => signs(sample(x, stream)));
      return addScaled(x, -eta, signs(meanVector(votes)));
    };
  }),

  ...onProblem(withNorm(largestCoordinate), [
    pseudocode(methods.steepestDirection, { eta: 0.8, beta: 0.7, lambda: 0.2 }, ({ eta, beta, lambda }) => {
      let m: Point | undefined;
      return (x, _k, random) => {
        const g = sample(x, random);
        m = combine([beta, 1 - beta], [m ?? g, g]);
        return combine([1, -eta, -eta * lambda], [x, largestCoordinate(m), x]);
      };
    }),
  ]),

  // The algorithm of the authors' code, lion/lion_pytorch.py in google/automl. A long run makes the signs depend on
  // beta2.
  ...onProblem({ steps: 50 }, [
    pseudocode(methods.lion, { eta: 0.3, beta1: 0.6, beta2: 0.8, lambda: 0.2 }, ({ eta, beta1, beta2, lambda }) => {
      let m = ZERO;
      return (x, _k, random) => {
        const g = sample(x, random);
        const c = combine([beta1, 1 - beta1], [m, g]);
        m = combine([beta2, 1 - beta2], [m, g]);
        return addScaled(x, -eta, addScaled(signs(c), lambda, x));
      };
    }),
  ]),

  // The paper has the signs, which hide small errors in the momentum, and the Euclidean norm shows those errors.
  // The momentum starts at the first gradient, but in the paper it starts at 0.
  ...[signs, (g: Point) => times(1 / norm(g), g)].flatMap((ascent) =>
    onProblem(withNorm(ascent), [
      pseudocode(
        methods.warmStartLion,
        { eta: 0.3, beta1: 0.6, beta2: 0.8, lambda: 0.2 },
        ({ eta, beta1, beta2, lambda }) => {
          let m: Point | undefined;
          return (x, _k, random) => {
            const g = sample(x, random);
            m ??= g;
            const c = combine([beta1, 1 - beta1], [m, g]);
            m = combine([beta2, 1 - beta2], [m, g]);
            return addScaled(x, -eta, addScaled(ascent(c), lambda, x));
          };
        },
      ),
    ]),
  ),
];
