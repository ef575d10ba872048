/** Assumptions for Newton's method and cubic regularization. */

import { plainKernels } from '../../../numerics/kernels.ts';
import type { Stream } from '../../../numerics/random.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import type { Problem } from '../../problems/problem.ts';
import { dot, sampledPoints, scalars } from './pairs.ts';

function gradients(problem: Problem): (x: Float64Array) => Float64Array {
  const f = problem.objective!.float64(plainKernels);
  return (x) => {
    const g = new Float64Array(problem.dim);
    f.gradient(x, g);
    return g;
  };
}

function randomDirection(dim: number, length: number, stream: Stream): Float64Array {
  const u = Float64Array.from({ length: dim }, () => stream.normal());
  const scale = length / Math.sqrt(dot(u, u));
  return u.map((ui) => scale * ui);
}

const shifted = (x: Float64Array, a: number, u: Float64Array): Float64Array => x.map((xi, i) => xi + a * u[i]);
const norm = (x: Float64Array): number => Math.sqrt(dot(x, x));

export const hessianLipschitz = assumption({
  axis: 'objective',
  definition: 'Lipschitz Hessian: f is twice differentiable, and its Hessian is M-Lipschitz.',
  holds: '|∇f(x + v) - 2*∇f(x) + ∇f(x - v)| <= M*|v|^2',
  constants: { M: 'upper' },
});

export const nondegenerateMinimizer = assumption({
  axis: 'objective',
  definition: 'Nondegenerate local minimizer: x* is known, grad f(x*) = 0, and the Hessian satisfies H(x*) >= mu I.',
  latex: '\\nabla f(x^\\star) = 0,\\; \\nabla^2 f(x^\\star) \\succeq \\mu I',
  constants: [{ symbol: 'mu', dimension: 'F/X^2', is: 'lower' }],
  implies: [
    implication(['strongly-convex', 'twice-differentiable', 'minimizer'], 'nondegenerate-minimizer', ([mu]) => [mu]),
  ],
  audit(setup, [mu], stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.minimizer) return 'the problem gives no minimizer';
    const at = plainKernels.copyIn(problem.minimizer);
    const gradient = gradients(problem);
    const size = 1 + norm(at);
    const residual = norm(gradient(at));
    const M = problem.facts['hessian-lipschitz']?.[0] ?? 0;
    for (let n = 0; n < 40; n++) {
      const u = randomDirection(problem.dim, 1e-4 * size, stream);
      const ahead = gradient(shifted(at, 1, u));
      const behind = gradient(shifted(at, -1, u));
      const curvature = (dot(ahead, u) - dot(behind, u)) / (2 * dot(u, u));
      const gradientChange = norm(ahead) + norm(behind);
      if (residual > 1e-6 * gradientChange) return `the gradient at x* has length ${residual}`;
      if (curvature < mu * (1 - 1e-9) - M * norm(u) - (1e-13 * gradientChange) / norm(u))
        return `f curves ${curvature} at x*`;
    }
    return undefined;
  },
});

const SHORT_STEPS = Array.from({ length: 50 }, (_, i) => Number(`1e-${8 + 2 * i}`));

export const twiceDifferentiable = assumption({
  axis: 'objective',
  definition:
    'Newton oracle: the Hessian H(x) exists wherever a method queries it, and the system H(x) d = g is solved ' +
    'exactly.',
  latex: '\\nabla^2 f(x) \\text{ exists}',
  /** Compares H d with g by finite differences. The error must shrink with the step. */
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.newton) return 'the problem has no Hessian solve';
    const gradient = gradients(problem);
    for (const { x } of sampledPoints(problem, problem.objective, stream, 12)) {
      const target = randomDirection(problem.dim, 1, stream);
      const d = new Float64Array(problem.dim);
      const lists = [x, target].map((v) => Array.from(v) as unknown as Scalar[]);
      problem.newton(FLOAT, lists[0], lists[1], d as unknown as Scalar[]);
      const off = (stepLength: number, accuracy = 1e-13): number => {
        const step = (stepLength * (1 + norm(x))) / norm(d);
        const ahead = gradient(shifted(x, step, d));
        const behind = gradient(shifted(x, -step, d));
        const rounding = (accuracy * (norm(ahead) + norm(behind))) / step;
        return Math.max(0, norm(target.map((w, i) => (ahead[i] - behind[i]) / (2 * step) - w)) - rounding);
      };
      const far = off(1e-3);
      const near = off(1e-6);
      // Next to a barrier, only a much shorter step resolves the curvature. An allowance for rounding would excuse any
      // error there.
      if (near > 1e-3 && near > 0.6 * far && !SHORT_STEPS.some((length) => off(length, 0) <= 1e-3))
        return `H d differs from g by ${near} at ${JSON.stringify([...x])}`;
    }
    return undefined;
  },
});

export const regularizable = assumption({
  axis: 'objective',
  definition:
    'Cubic regularization oracle: the smallest eigenvalue of the Hessian and the minimizer of the cubic model are ' +
    'known.',
  latex:
    '\\arg\\min_d \\langle \\nabla f(x), d\\rangle + \\tfrac12 d^\\top \\nabla^2 f(x) d + \\tfrac M6 \\|d\\|^3 \\text{ is known}',
  /** Tests the optimality conditions of the cubic model, and the smallest eigenvalue along a random direction. */
  audit(setup, _constants, stream) {
    const problem = setup.problem;
    if (!problem?.objective || !problem.cubicStep || !problem.leastCurvature) return 'the problem has no cubic steps';
    const [M] = problem.facts['hessian-lipschitz'] ?? [];
    if (M === undefined) return 'the Hessian is not known to be Lipschitz';
    const gradient = gradients(problem);
    for (const { x, g } of sampledPoints(problem, problem.objective, stream, 12)) {
      const d = new Float64Array(problem.dim);
      problem.cubicStep(FLOAT, scalars(x), scalars(g), FLOAT.of(M), scalars(d));
      const lowest = FLOAT.toNumber(problem.leastCurvature(FLOAT, scalars(x)));
      // A minimizer of the model: (H + s) d = -g and H + s >= 0, with s = M ||d|| / 2.
      const s = (M * norm(d)) / 2;
      if (lowest + s < -1e-9 * (Math.abs(lowest) + s)) return `the step from ${JSON.stringify([...x])} is no minimizer`;
      const ahead = gradient(shifted(x, 1, d));
      const off = norm(ahead.map((a, i) => a + s * d[i]));
      if (off > (M * dot(d, d)) / 2 + 1e-9 * (norm(g) + s * norm(d)))
        return `the step from ${JSON.stringify([...x])} is off by ${off}`;
      const u = randomDirection(problem.dim, 1e-4 * (1 + norm(x)), stream);
      const curvature = (dot(gradient(shifted(x, 1, u)), u) - dot(gradient(shifted(x, -1, u)), u)) / (2 * dot(u, u));
      if (curvature < lowest - M * norm(u) - 1e-6 * Math.abs(lowest))
        return `f curves ${curvature}, less than ${lowest}`;
    }
    return undefined;
  },
});
