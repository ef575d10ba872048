/** Plain solvers, the forms in which they can report their iterates, and a problem of a user. */
import { Problem, type Solver } from '../../src/index.ts';

export const CONVEX = ['convex', 'smooth(L)', 'minimizer'] as const;

export const logCosh = Problem.fromFunction(([x]) => [Math.log(Math.cosh(x)), [Math.tanh(x)]], {
  start: [5],
  minimizer: [0],
  assumes: ['convex', 'smooth(L)'],
  constants: { L: 1 },
});

export const minus = (x: readonly number[], y: readonly number[], c = 1): number[] =>
  x.map((entry, i) => entry - c * y[i]);

/** Gradient descent with a multiple of the step size. It yields its iterates. */
export const descent = (factor = 1): Solver =>
  function* (gradient, x, steps, { L, eta = 1 / L }) {
    for (let k = 0; k < steps; k++) yield (x = minus(x, gradient(x), factor * eta));
  };

/** Like many libraries, it tests the gradient after its step. */
export const stopping = (tolerance: number): Solver =>
  function* (gradient, x, steps, { L, eta = 1 / L }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      yield (x = minus(x, g, eta));
      if (Math.hypot(...g) <= tolerance) return;
    }
  };

/** Without mu, it has the momentum for convex functions. */
export const nesterov = (bug?: string): Solver =>
  function* (gradient, x, steps, { L, mu = 0 }) {
    const root = bug === 'no root' ? mu / L : Math.sqrt(mu / L);
    for (let k = 0, y = x, t = 1; k < steps; k++) {
      const previous = x;
      const last = t;
      t = (1 + Math.sqrt(1 + 4 * t * t)) / 2;
      if (bug !== 'an idle first step' || k > 0) x = minus(y, gradient(bug === 'the gradient at x' ? x : y), 1 / L);
      y = minus(x, minus(previous, x), mu > 0 ? (1 - root) / (1 + root) : (last - 1) / t);
      yield x;
    }
  };

/** Lists x_0, ..., x_{T-1}, as a solver does that records each point before its step. */
export const beforeStep =
  (solver: Solver): Solver =>
  (...args) => [args[1], ...pointsOf(solver, args).slice(0, -1)];

type Arguments = Parameters<Solver>;

const pointsOf = (solver: Solver, args: Arguments): number[][] => [...(solver(...args) as Iterable<number[]>)];

export const lastOnly =
  (solver: Solver): Solver =>
  (...args) =>
    pointsOf(solver, args).at(-1)!;

/** Turns a solver that yields its iterates into one of each form. */
export const FORMS: Readonly<Record<string, (solver: Solver) => Solver>> = {
  yields:
    (solver) =>
    (...args) =>
      solver(...args),
  'yields x_0 first': (solver) =>
    function* (...args) {
      yield args[1];
      yield* solver(...args) as Iterable<number[]>;
    },
  'returns a list':
    (solver) =>
    (...args) =>
      pointsOf(solver, args),
  'returns a list with x_0':
    (solver) =>
    (...args) => [args[1], ...pointsOf(solver, args)],
  'returns its last iterate': lastOnly,
};
