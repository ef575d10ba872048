import { scenario } from 'boundlab/define';
import {
  absolute,
  boxSet,
  diagonalQuadratic,
  linear,
  list,
  positive,
  real,
  record,
  ridges,
  roundedUp,
  sumObjective,
} from 'boundlab/functions';

/**
 * The nonsmooth strongly convex function `f(x) = sum_i (mu/2*x_i^2 + kink*|x_i| + asymmetry*kink*x_i)` on the box
 * `[-radius, radius]^d`, with the minimizer 0. `start` is in units of the radius.
 * @experimental
 */
export const stronglyConvexOnBox = scenario({
  title: 'Strongly convex with a kink, on a box',
  formula: 'f(x) = sum_i (mu*x_i^2/2 + kink*|x_i| + asymmetry*kink*x_i) for |x_i| <= radius',
  satisfies: [
    'strongly-convex(mu)',
    'lipschitz(G)@set',
    'constrained',
    'box(Dinf)',
    'bounded-set(diam)',
    'feasible-radius(R)',
    'minimizer',
  ],
  instance: record(
    {
      mu: positive(0.1, 10),
      radius: positive(0.1, 10),
      kink: real(0, 4),
      asymmetry: real(-1, 1),
      start: list('d', real(-1, 1)),
    },
    { d: [1, 3] },
  ),

  build({ mu, radius, kink, asymmetry, start }) {
    const dim = start.length;
    const root = dim === 1 ? 1 : roundedUp(Math.sqrt(dim));
    const all = <V>(value: V): V[] => start.map(() => value);
    const axes = start.map((_, i) => start.map((_, j) => Number(i === j)));
    return {
      dim,
      start: start.map((s) => radius * s),
      minimizer: all(0),
      minimum: 0,
      objective: sumObjective(
        [diagonalQuadratic(all(mu)), ridges(absolute(), axes), linear(all(asymmetry * kink))],
        [1, kink, 1],
      ),
      proximal: boxSet(all(-radius), all(radius)),
      constants: {
        mu,
        G: roundedUp(mu * radius + kink * (1 + Math.abs(asymmetry))) * root,
        Dinf: 2 * radius,
        diam: 2 * radius * root,
        R: radius * root,
      },
    };
  },
});
