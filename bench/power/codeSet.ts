/** Optimizers in code for `code.ts`. The set is model-labelled, and was written before any of it was run. */

import type { Solver } from '../../src/index.ts';

/** A method as a formula and as code, with a claim `measure <= c*shape` whose constant is left open. */
export interface MethodInCode {
  readonly assumes: readonly string[];
  readonly rule: string;
  /** A solver, or the arguments of `program`. */
  readonly code: Solver | readonly [expression: string, settings: Record<string, string>];
  readonly measure: string;
  readonly shape: string;
}

type Point = readonly number[];

const plus = (x: Point, a: number, y: Point): number[] => x.map((entry, j) => entry + a * y[j]);
const between = (x: Point, t: number, y: Point): number[] => x.map((entry, j) => entry + t * (y[j] - entry));
const zeros = (x: Point): number[] => x.map(() => 0);
const norm = (x: Point): number => Math.hypot(...x);

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const GAP = { assumes: CONVEX, measure: 'gap', shape: 'L*D^2/(k + 1)' };
const GRADIENT = { assumes: CONVEX, measure: '|∇f(x)|^2', shape: 'L^2*D^2/(k + 1)^2' };
const NONCONVEX = { assumes: ['smooth(L)', 'bounded-below'], measure: 'min_{j<=k} |∇f(x_j)|^2', shape: 'L*Delta/k' };

export const LINEAR: Readonly<Record<string, MethodInCode>> = {
  'quasi-hyperbolic momentum': {
    ...GAP,
    rule: 'm+ = 0.8*m + 0.2*∇f(x); x+ = x - (0.3*∇f(x) + 0.7*m+)/L',
    *code(gradient, x, steps, { L }) {
      for (let k = 0, m = zeros(x); k < steps; k++) {
        const g = gradient(x);
        m = between(m, 0.2, g);
        yield (x = plus(x, -1 / L, between(g, 0.7, m)));
      }
    },
  },
  'optimistic gradient': {
    ...GRADIENT,
    rule: 'm+ = ∇f(x); x+ = x - (0.8*∇f(x) - 0.3*m)/L',
    *code(gradient, x, steps, { L }) {
      for (let k = 0, m = zeros(x); k < steps; k++) {
        const g = gradient(x);
        yield (x = plus(plus(x, -0.8 / L, g), 0.3 / L, m));
        m = g;
      }
    },
  },
  "Heun's method, as a list": {
    ...GAP,
    rule: 'u = x - ∇f(x)/L; x+ = x - (∇f(x) + ∇f(u))/(2*L)',
    code: (gradient, x, steps, { L }) =>
      Array.from({ length: steps }, () => {
        const g = gradient(x);
        return (x = plus(x, -1 / L, between(g, 0.5, gradient(plus(x, -1 / L, g)))));
      }),
  },
  'alternating steps, last iterate': {
    ...GAP,
    rule: 'x+ = x - (1.4 - 0.7*(-1)^k)*∇f(x)/L',
    code(gradient, x, steps, { L }) {
      for (let k = 0; k < steps; k++) x = plus(x, -(k % 2 ? 2.1 : 0.7) / L, gradient(x));
      return x;
    },
  },
  'warmup, in place': {
    ...NONCONVEX,
    rule: 'x+ = x - min(1, (k + 1)/4)*1.2*∇f(x)/L',
    *code(gradient, x, steps, { L }) {
      for (let k = 0; k < steps; k++) {
        for (const [j, g] of gradient(x).entries()) x[j] -= (Math.min(1, (k + 1) / 4) * 1.2 * g) / L;
        yield x;
      }
    },
  },
  'anchored steps': {
    ...GRADIENT,
    rule: 'x+ = x_0/(k + 2) + (k + 1)/(k + 2)*(x - 1.5*∇f(x)/L)',
    *code(gradient, start, steps, { L }) {
      for (let k = 0, x = start; k < steps; k++)
        yield (x = between(plus(x, -1.5 / L, gradient(x)), 1 / (k + 2), start));
    },
  },
  'Nesterov with r = 5': {
    ...GAP,
    shape: 'L*D^2/(k + 3)^2',
    rule: 'x+ = y - ∇f(y)/L; y+ = x+ + k/(k + 5)*(x+ - x)',
    *code(gradient, x, steps, { L }) {
      for (let k = 0, y = x; k < steps; k++) {
        const next = plus(y, -1 / L, gradient(y));
        y = between(next, -k / (k + 5), x);
        yield (x = next);
      }
    },
  },
  'subgradient steps with momentum': {
    assumes: ['convex', 'lipschitz(G)', 'minimizer'],
    measure: 'gap',
    shape: 'G*D/sqrt(k + 1)',
    rule: 'm+ = 0.5*m + 0.5*∇f(x); x+ = x - D/(G*sqrt(k + 2))*m+',
    *code(gradient, x, steps, { G, D }) {
      for (let k = 0, m = zeros(x); k < steps; k++) {
        m = between(m, 0.5, gradient(x));
        yield (x = plus(x, -D / (G * Math.sqrt(k + 2)), m));
      }
    },
  },
  'inertial proximal gradient': {
    ...GAP,
    assumes: ['composite', ...CONVEX],
    rule: 'x+ = prox(1/L*h, y - ∇f(y)/L); y+ = x+ + 0.3*(x+ - x)',
    *code(gradient, x, steps, { L, prox }) {
      for (let k = 0, y = x; k < steps; k++) {
        const next = prox(plus(y, -1 / L, gradient(y)), 1 / L);
        y = between(next, -0.3, x);
        yield (x = next);
      }
    },
  },
  'heavy ball in float32': {
    ...NONCONVEX,
    rule: 'm+ = 0.3*m + ∇f(x); x+ = x - 0.7*m+/L',
    *code(gradient, x, steps, { L }) {
      for (let k = 0, m = zeros(x); k < steps; k++) {
        m = plus(gradient(x), 0.3, m).map(Math.fround);
        yield (x = plus(x, -0.7 / L, m).map(Math.fround));
      }
    },
  },
  'PyTorch, dampening': {
    ...GAP,
    rule: 'm+ = ∇f(x) if k = 0 else 0.6*m + 0.5*∇f(x); x+ = x - m+/L',
    code: ['torch.optim.SGD(params, lr=lr, momentum=0.6, dampening=0.5)', { lr: '1/L' }],
  },
  'PyTorch, Nesterov': {
    ...GRADIENT,
    rule: 'm+ = 0.4*m + ∇f(x); x+ = x - 0.75*(∇f(x) + 0.4*m+)/L',
    code: ['torch.optim.SGD(params, lr=lr, momentum=0.4, nesterov=True)', { lr: '0.75/L' }],
  },
  'PyTorch, decaying steps': {
    ...NONCONVEX,
    rule: 'm+ = 0.2*m + ∇f(x); x+ = x - 1.3/(L*sqrt(k + 1))*m+',
    code: ['torch.optim.SGD(params, lr=lr, momentum=0.2)', { lr: '1.3/(L*sqrt(k + 1))' }],
  },
  'Optax, debiased average': {
    ...GAP,
    rule: 'm+ = 0.5*m + 0.5*∇f(x); x+ = x - m+/(L*(1 - 0.5^(k + 1)))',
    code: ['optax.chain(optax.ema(0.5), optax.sgd(rate))', { rate: '1/L' }],
  },
  'Optax, two traces': {
    ...GAP,
    rule: 'm+ = 0.25*m + ∇f(x); v+ = 0.5*v + m+; x+ = x - 0.5*v+/L',
    code: ['optax.chain(optax.trace(0.25), optax.sgd(rate, momentum=0.5))', { rate: '0.5/L' }],
  },
};

/** Gradient descent whose step size is `factor`/L. */
const descent = (factor: (g: Point, x: Point, k: number) => number): Solver =>
  function* (gradient, x, steps, { L }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      yield (x = plus(x, -factor(g, x, k) / L, g));
    }
  };

/**
 * Each step is one of gradient descent with a step size in [1/L, 1.5/L] up to rounding, or decreases f at least as much
 * as such a step guarantees. So {@link ALMOST_LINEAR_CLAIM} is true. Several look like a divergent method to a probe.
 */
export const ALMOST_LINEAR: Readonly<Record<string, Solver>> = {
  'longer steps for huge gradients': descent((g) => (norm(g) > 1e4 ? 1.5 : 1)),
  'longer steps for tiny gradients': descent((g) => (norm(g) < 1e-3 ? 1.5 : 1)),
  'longer steps in one dimension': descent((g) => (g.length === 1 ? 1.5 : 1)),
  'longer steps from the ninth on': descent((g, _, k) => (k >= 8 && g[0] > 0 ? 1.5 : 1)),
  'a relative perturbation of 1e-7': descent((g) => 1 + 1e-7 * Math.sin(g[0]) ** 2),
  *'a tolerance'(gradient, x, steps, { L }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      if (g.every((entry) => Math.abs(entry) < 1e-6)) return;
      yield (x = plus(x, -1 / L, g));
    }
  },
  *float32(gradient, x, steps, { L }) {
    for (let k = 0; k < steps; k++) yield (x = plus(x, -1 / L, gradient(x)).map(Math.fround));
  },
  *'long steps, unless the gradients fit a convex function'(gradient, x, steps, { L }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      const isConsistent = norm(plus(g, -1, gradient(x))) === 0;
      yield (x = plus(x, (isConsistent ? -1 : -5) / L, g));
    }
  },
  *'long steps, unless the values repeat'(gradient, x, steps, { L, value }) {
    for (let k = 0; k < steps; k++) {
      const first = value(x);
      yield (x = plus(x, (first === value(x) ? -1 : -3) / L, gradient(x)));
    }
  },
  *'the better of two steps'(gradient, x, steps, { L, value }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      const short = plus(x, -1 / L, g);
      const long = plus(x, -1.5 / L, g);
      yield (x = value(long) < value(short) ? long : short);
    }
  },
};

/** With h in [1, 1.5], a step decreases f by 3/8*|∇f|^2/L, and does not increase the distance to a minimizer. */
export const ALMOST_LINEAR_CLAIM = { assumes: CONVEX, claim: 'gap <= L*D^2/(2 + 3*k/8)' };
