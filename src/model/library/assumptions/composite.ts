/** Assumptions on composite and constrained problems, and on their oracles. */

import { maxOf } from '../../../common/arrays.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import type { Problem } from '../../problems/problem.ts';
import { rounding, sampledPoints, scalars } from './pairs.ts';

/** Evaluates h in float64. It is 0 if the problem has no h. */
function hValue({ proximal }: Problem, x: Float64Array): number {
  return proximal ? FLOAT.toNumber(proximal.value(FLOAT, scalars(x))) : 0;
}

/** A function whose proximal step is tested. */
type Terms = (y: Float64Array) => number;

/** Tests whether p minimizes phi(y) + ||y - x||^2 / (2 step), by comparing it with other points. */
function betterThanProx(
  phi: Terms,
  x: Float64Array,
  p: Float64Array,
  step: number,
  others: readonly Float64Array[],
): string | undefined {
  const squared = (y: Float64Array): number => y.reduce((sum, yi, i) => sum + (yi - x[i]) ** 2, 0) / (2 * step);
  const at = phi(p) + squared(p);
  for (const y of others) {
    const there = phi(y) + squared(y);
    if (there < at - rounding(phi(p), squared(p)) - 1e-12)
      return `the proximal step from ${JSON.stringify([...x])} gives ${at}, but ${JSON.stringify([...y])} gives ${there}`;
  }
  return undefined;
}

/** Samples points at many distances from p. */
function around(p: Float64Array, stream: Stream, count = 40): Float64Array[] {
  const size = Math.max(1, maxOf(Array.from(p, Math.abs)));
  return Array.from({ length: count }, () => {
    const stepLength = size * pow(10, 1 - 6 * stream.uniform());
    return Float64Array.from(p, (pi) => pi + stepLength * stream.normal());
  });
}

export const composite = assumption({
  axis: 'objective',
  definition:
    'Composite problem: minimize f + h, where h is closed and convex with an exact proximal operator. x* ' +
    'minimizes f + h. Other assumptions, such as smooth(L), refer to f.',
  latex: '\\min_x f(x) + h(x),\\quad \\mathrm{prox}_{t h}(z) = \\arg\\min_x h(x) + \\tfrac{1}{2t}\\|x - z\\|^2',
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.proximal) return 'the problem has no f or no h';
    if (!problem.minimizer || problem.minimum === undefined) return 'the problem gives no minimizer or no minimum';
    const points = sampledPoints(problem, problem.objective, stream, 12);
    for (const { x } of points) {
      const step = pow(10, 2 * stream.uniform() - 1);
      const p = new Float64Array(x);
      problem.proximal.prox(FLOAT, scalars(x), FLOAT.of(step), scalars(p));
      const found = betterThanProx((y) => hValue(problem, y), x, p, step, around(p, stream));
      if (found) return found;
    }
    const f = problem.objective.float64(plainKernels);
    const total = (x: Float64Array): number => f.value(x) + hValue(problem, x);
    const best = plainKernels.copyIn(problem.minimizer);
    const slack = 1e-9 * Math.max(1, Math.abs(f.value(best)), Math.abs(problem.minimum));
    if (Math.abs(total(best) - problem.minimum) > slack)
      return `F(x*) = ${total(best)}, but F* is given as ${problem.minimum}`;
    const lower = [...points.map(({ x }) => x), ...around(best, stream)].find(
      (x) => total(x) < problem.minimum! - slack,
    );
    return lower ? `F is ${total(lower)} at ${JSON.stringify([...lower])}, below F* = ${problem.minimum}` : undefined;
  },
});

export const constrained = assumption({
  axis: 'objective',
  definition:
    'Constrained problem: x* minimizes f over a closed convex set that contains x_0 and has an exact projection.',
  latex: 'x^\\star \\in \\arg\\min_{x \\in X} f(x),\\quad x_0 \\in X \\text{ closed and convex}',
  implies: [implication(['constrained'], 'composite', () => [])],
  audit(setup, constants, stream, target) {
    const problem = setup.problem;
    if (!problem?.proximal) return 'the problem has no feasible set';
    if (hValue(problem, plainKernels.copyIn(problem.start)) !== 0) return 'the start is not feasible';
    return composite.audit(setup, constants, stream, target);
  },
});

export const proximable = assumption({
  axis: 'objective',
  definition:
    'Proximal oracle: the proximal operator of f + h is known exactly, for step sizes at which its subproblem is ' +
    'convex.',
  latex: '\\mathrm{prox}_{t (f + h)}(z) = \\arg\\min_x f(x) + h(x) + \\tfrac{1}{2t}\\|x - z\\|^2',
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.proximalPoint) return 'the problem gives no proximal step of f + h';
    const rho = (problem.facts['weakly-convex'] ?? problem.facts['weakly-convex@set'] ?? [0])[0];
    const { value } = problem.objective.float64(plainKernels);
    const total = (y: Float64Array): number => value(y) + hValue(problem, y);
    for (const { x } of sampledPoints(problem, problem.objective, stream, 20)) {
      const step = (0.9 * pow(10, -2 * stream.uniform())) / Math.max(rho, 1e-3);
      const p = new Float64Array(x);
      problem.proximalPoint(FLOAT, scalars(x), FLOAT.of(step), scalars(p));
      const found = betterThanProx(total, x, p, step, around(p, stream));
      if (found) return found;
    }
    return undefined;
  },
});

export const splittable = assumption({
  axis: 'objective',
  definition:
    'Separate proximal oracles: the proximal operators of f and of h, which are the resolvents of the operators A ' +
    'and B, are both known exactly.',
  latex: '\\mathrm{prox}_{t f},\\; \\mathrm{prox}_{t h} \\text{ known},\\quad A = \\partial f,\\; B = \\partial h',
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    const { A, B } = problem?.operators ?? {};
    if (!problem?.objective || !A?.resolvent || !B?.resolvent) return 'the problem gives no resolvents of A and B';
    const { value } = problem.objective.float64(plainKernels);
    for (const { x } of sampledPoints(problem, problem.objective, stream, 20))
      for (const [resolvent, phi] of [
        [A.resolvent, value],
        [B.resolvent, (y: Float64Array) => hValue(problem, y)],
      ] as const) {
        const step = pow(10, 2 * stream.uniform() - 1);
        const p = new Float64Array(x);
        resolvent(FLOAT, scalars(x), FLOAT.of(step), scalars(p));
        const found = betterThanProx(phi, x, p, step, around(p, stream));
        if (found) return found;
      }
    return undefined;
  },
});

export const linearlyMinimizable = assumption({
  axis: 'objective',
  definition: 'Linear minimization oracle: linear functions can be minimized exactly over the feasible set.',
  latex: 's_g \\in \\arg\\min_{s \\in X} \\langle g, s\\rangle',
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.proximal || !problem.linearMinimizer) return 'the problem gives no minimizers of linear functions';
    for (let draw = 0; draw < 20; draw++) {
      const g = new Float64Array(problem.dim);
      const s = new Float64Array(problem.dim);
      for (let i = 0; i < g.length; i++) g[i] = stream.normal();
      problem.linearMinimizer(FLOAT, scalars(g), scalars(s));
      if (hValue(problem, s) !== 0) return `the point ${JSON.stringify([...s])} is not feasible`;
      const at = (x: Float64Array): number => g.reduce((sum, gi, i) => sum + gi * x[i], 0);
      for (const y of around(s, stream)) {
        problem.proximal.prox(FLOAT, scalars(y), FLOAT.of(1), scalars(y));
        if (at(y) < at(s) - rounding(at(y), at(s)) - 1e-12)
          return `a linear function is ${at(s)} at its claimed minimizer, but ${at(y)} elsewhere`;
      }
    }
    return undefined;
  },
});
