/** Assumptions on finite sums and their components. */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import type { Problem } from '../../problems/problem.ts';
import { difference, dot, rounding, sampledPoints } from './pairs.ts';

/** Returns the gradient of each component at the minimizer. */
export function gradientsAtMinimizer({ components = [], minimizer = [], dim }: Problem): Float64Array[] {
  const at = plainKernels.copyIn(minimizer);
  return components.map((component) => {
    const g = new Float64Array(dim);
    component.float64(plainKernels).gradient(at, g);
    return g;
  });
}

export const finiteSum = assumption({
  axis: 'objective',
  definition: 'Finite sum: f = (f_1 + ... + f_n)/n.',
  latex: 'f = \\tfrac1n \\sum_{i=1}^n f_i',
  constants: [{ symbol: 'n', dimension: '1', is: 'exact', isCount: true }],
  ranges: { n: 'n >= 1' },
  audit(setup, [n], stream) {
    const problem = setup.problem;
    if (problem?.components?.length !== n) return `there are ${problem?.components?.length ?? 0} components`;
    if (!problem.objective) return 'the problem has no objective';
    const components = problem.components.map((component) => component.float64(plainKernels));
    const part = new Float64Array(problem.dim);
    for (const { x, f, g } of sampledPoints(problem, problem.objective, stream, 20)) {
      const values = components.map((component) => component.value(x));
      const mean = values.reduce((sum, value) => sum + value, 0) / n;
      if (Math.abs(mean - f) > rounding(...values, f)) return `f = ${f}, but the mean of its components is ${mean}`;
      const off = g.map((gi) => -gi);
      let size = Math.sqrt(dot(g, g));
      for (const component of components) {
        component.gradient(x, part);
        size += Math.sqrt(dot(part, part)) / n;
        for (let i = 0; i < off.length; i++) off[i] += part[i] / n;
      }
      if (Math.sqrt(dot(off, off)) > rounding(size)) return `the mean gradient is off at ${JSON.stringify([...x])}`;
    }
    return undefined;
  },
});

export const interpolation = assumption({
  axis: 'objective',
  definition: 'Interpolation: x* is a stationary point of every component.',
  holds: '∇f_i(x*) = 0',
});

export const varianceAtMinimizer = assumption({
  axis: 'objective',
  definition: 'Bounded variance of the component gradients at the minimizer.',
  holds: 'mean_i |∇f_i(x*)|^2 <= sigma2',
  constants: { sigma2: 'upper' },
  ranges: { sigma2: 'sigma2 >= 0' },
  implies: [implication(['interpolation'], 'variance-at-minimizer', () => [0])],
});

export const storedPoints = assumption({
  axis: 'objective',
  definition:
    "Arbitrary initial table: a method's memory is filled from any points phi_1, ..., phi_n, one for each " +
    'component.',
  latex: '\\phi_1, \\dots, \\phi_n \\text{ arbitrary}',
  audit({ problem }) {
    const { stored, components, dim } = problem ?? {};
    if (!stored || stored.length !== components?.length) return 'there is not a point for each component';
    const wrong = stored.findIndex((point) => point.length !== dim || !point.every(Number.isFinite));
    return wrong >= 0 ? `the point of component ${wrong} is ${JSON.stringify(stored[wrong])}` : undefined;
  },
});

export const expectedSmoothness = assumption({
  axis: 'objective',
  definition: 'Expected smoothness under uniform sampling of the components.',
  holds: 'mean_i |∇f_i(x) - ∇f_i(x*)|^2 <= 2*L*(f(x) - f*)',
  constants: { L: 'upper' },
  implies: [implication(['convex@each', 'smooth@each', 'minimizer'], 'expected-smoothness', (_convex, [L]) => [L])],
});

export const lipschitzComponentsOnSet = assumption({
  axis: 'objective',
  definition: 'Every component is G-Lipschitz on the feasible set.',
  holds: ['|∇f_i(proj(x))| <= G', 'G > 0'],
  constants: { G: 'upper' },
  implies: [
    implication(['lipschitz@each', 'constrained'], 'lipschitz-components-on-set', ([G]) => [G]),
    implication(['lipschitz-components-on-set'], 'lipschitz@set', ([G]) => [G]),
  ],
});

export const boundedComponentsOnSet = assumption({
  axis: 'objective',
  definition: 'Every component is at most M on the feasible set.',
  holds: 'f_i(proj(x)) <= M',
  constants: { M: 'upper' },
});

export const componentMinima = assumption({
  axis: 'objective',
  definition: 'Known component minima f_i*, which lie at most S below the values at x* on average.',
  holds: ['mean_i (f_i(x*) - f_i*) <= S', 'f_i(x) >= f_i*'],
  constants: { S: 'upper' },
});

export const meanSmooth = assumption({
  axis: 'objective',
  definition: 'Smooth components on average: f_i is L_i-smooth, and the mean of the L_i is at most L.',
  latex: 'f_i \\text{ is } L_i\\text{-smooth},\\; \\tfrac1n \\sum_i L_i \\le L',
  constants: [{ symbol: 'L', dimension: 'F/X^2', is: 'upper' }],
  implies: [
    implication(['smooth@each'], 'mean-smooth', ([L]) => [L]),
    implication(['mean-smooth'], 'smooth', ([L]) => [L]),
  ],
  audit({ problem }, [L], stream) {
    const largest = (problem?.components ?? []).map((component) => {
      const [first, ...others] = sampledPoints(problem!, component, stream, 24);
      const norm = (v: Float64Array): number => Math.sqrt(dot(v, v));
      const slopes = others.map(({ x, g }) => {
        const change = norm(difference(g, first.g)) - rounding(norm(g), norm(first.g));
        return change > 0 ? change / norm(difference(x, first.x)) : 0;
      });
      return maxOf(slopes);
    });
    const mean = largest.reduce((sum, slope) => sum + slope, 0) / largest.length;
    return mean > L * (1 + 1e-9) ? `the mean of their largest curvatures is at least ${mean}` : undefined;
  },
});

export const meanStronglyConvex = assumption({
  axis: 'objective',
  definition:
    'Average strong convexity: f_i is mu_i-strongly convex with mu_i >= 0, and the mean of the mu_i is at least ' +
    'mu.',
  latex: 'f_i \\text{ is } \\mu_i\\text{-strongly convex},\\; \\tfrac1n \\sum_i \\mu_i \\ge \\mu',
  constants: [{ symbol: 'mu', dimension: 'F/X^2', is: 'lower' }],
  audit({ problem }, [mu], stream) {
    const least = (problem?.components ?? []).map((component) => {
      const [first, ...others] = sampledPoints(problem!, component, stream, 24);
      return minOf(
        others.map(({ x, g }) => {
          const step = x.map((xi, i) => xi - first.x[i]);
          return (
            dot(
              g.map((gi, i) => gi - first.g[i]),
              step,
            ) / Math.max(dot(step, step), 1e-300)
          );
        }),
      );
    });
    const mean = least.reduce((sum, curvature) => sum + curvature, 0) / least.length;
    return mean < mu * (1 - 1e-6) - 1e-9 ? `the mean of their least curvatures is at most ${mean}` : undefined;
  },
});
