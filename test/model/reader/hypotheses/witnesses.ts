/**
 * Concrete problems on the real line, and the meaning of hypotheses and claims on them. Nothing here uses boundlab.
 *
 * Every function is 1-smooth, so L = 1. A minimizer is at 0, with the value 0.
 */

interface Objective {
  readonly f: (x: number) => number;
  readonly gradient: (x: number) => number;
  readonly isUnbounded?: boolean;
}

/** The step size is a/L. */
export interface Numbers {
  readonly a: number;
  readonly b: number;
}

export interface Witness extends Objective, Numbers {
  readonly start: number;
  readonly mu: number;
  readonly G: number;
  /** The method projects onto [-radius, radius]. */
  readonly radius?: number;
  /** The error of the stochastic gradient, which is the same in every draw. */
  readonly bias?: number;
  /** Hypotheses of every theorem about this witness. They switch off the defaults that it violates. */
  readonly where?: readonly string[];
}

const quadratic = (curvature: number): Objective => ({
  f: (x) => (curvature * x * x) / 2,
  gradient: (x) => curvature * x,
  isUnbounded: curvature < 0,
});
const clip = (x: number, radius = Infinity): number => Math.max(-radius, Math.min(radius, x));
const COSINE: Objective = { f: (x) => 1 - Math.cos(x), gradient: Math.sin };
const HUBER: Objective = {
  f: (x) => (Math.abs(x) <= 1 ? (x * x) / 2 : Math.abs(x) - 0.5),
  gradient: (x) => clip(x, 1),
};
const USUAL = { a: 1, b: 1, start: 1, mu: 0.5, G: 1, where: ['a = 1'] };

export const WITNESSES: Readonly<Record<string, Witness>> = {
  'long step': { ...USUAL, ...quadratic(1), a: 3, b: -1, where: ['a > 0'] },
  'negative step': { ...USUAL, ...quadratic(1), a: -0.5, b: -0.5, where: ['a ∈ ℝ', 'a <= 1'] },
  'zero step': { ...USUAL, ...quadratic(1), a: 0, b: 0, where: ['a ∈ ℝ_{>=0}', 'a <= 1'] },
  'equal curvatures': { ...USUAL, ...quadratic(1), mu: 1, G: 0.5 },
  constant: { ...USUAL, ...quadratic(0), mu: 4 },
  concave: { ...USUAL, ...quadratic(-1), mu: -1, where: ['a = 1', 'mu >= -L'] },
  'cosine near a maximum': { ...USUAL, ...COSINE, start: 3.1, G: 0.1 },
  'Huber on a set': { ...USUAL, ...HUBER, radius: 1, mu: 1, G: 0.5 },
  'Huber from afar': { ...USUAL, ...HUBER, start: 8 },
  'Huber with mu = 0': { ...USUAL, ...HUBER, start: 2, mu: 0, G: 0.5, where: ['a = 1', 'mu >= 0'] },
  'infeasible start': { ...USUAL, ...quadratic(1), start: 4, radius: 1, where: ['a = 1', 'x_0 ∈ ℝ^d'] },
  'biased noise': { ...USUAL, ...quadratic(1), start: 0.25, bias: 2, where: ['a = 1', '|E[g(x)] - ∇f(x)| <= B'] },
};

const T = 12;

/** Returns x_0, x_1, and so on, far beyond the horizon T. */
function iteratesOf({ start, a, gradient, bias = 0, radius }: Witness): number[] {
  const iterates = [start];
  for (let k = 0; k < 100; k++) iterates.push(clip(iterates[k] - a * (gradient(iterates[k]) + bias), radius));
  return iterates;
}

export type Atom<Subject = Witness> = readonly [text: string, holds: (subject: Subject) => boolean];

const atMost = (left: number, right: number): boolean => left <= right + 1e-9 * (1 + Math.abs(right));

export const NUMERICAL_ATOMS: readonly Atom<Numbers>[] = [
  ['a <= b', ({ a, b }) => atMost(a, b)],
  ['a*b <= 1', ({ a, b }) => atMost(a * b, 1)],
  ['a + b <= 2', ({ a, b }) => atMost(a + b, 2)],
  ['-1 <= a <= b <= 1', ({ a, b }) => -1 <= a && a <= b && b <= 1],
  ['abs(b) <= 1', ({ b }) => Math.abs(b) <= 1],
  ['a^2 <= 1', ({ a }) => atMost(a * a, 1)],
  ['a <= 1 or b < 0', ({ a, b }) => a <= 1 || b < 0],
  ['a ∈ ℕ', ({ a }) => Number.isInteger(a) && a >= 1],
];

/** These points decide each inequality below for each function above. */
const LINE = [-1000, 1000, ...Array.from({ length: 161 }, (_, i) => (i - 80) / 8)];

type AtPoint = (witness: Witness, x: number) => boolean;

const hasCurvature = ({ f, gradient }: Witness, x: number, mu: number): boolean =>
  LINE.every((y) => atMost(f(x) + gradient(x) * (y - x) + (mu / 2) * (y - x) ** 2, f(y)));
const isConvex: AtPoint = (w, x) => hasCurvature(w, x, 0);
const isStronglyConvex: AtPoint = (w, x) => hasCurvature(w, x, w.mu);
const isPL: AtPoint = (w, x) => !w.isUnbounded && atMost(2 * w.mu * w.f(x), w.gradient(x) ** 2);
const everywhere = (holds: AtPoint) => (w: Witness) => LINE.every((x) => holds(w, x));

/** Inequalities at a point #. */
const INEQUALITIES: readonly (readonly [string, AtPoint])[] = [
  ['|∇f(#)| <= G', (w, x) => atMost(Math.abs(w.gradient(x)), w.G)],
  ['|∇f(#)|^2 >= 2*mu*(f(#) - f*)', isPL],
  ['<∇f(#), # - x*> >= mu*|# - x*|^2', (w, x) => !w.isUnbounded && atMost(w.mu * x * x, w.gradient(x) * x)],
  ['f(y) >= f(#) + <∇f(#), y - #> + mu/2*|y - #|^2', isStronglyConvex],
];

const DOMAINS: readonly (readonly [point: string, quantifier: string, points: (w: Witness) => number[]])[] = [
  ['x', '', () => LINE],
  ['x', ', ∀ x ∈ X', ({ radius }) => (radius ? LINE.map((x) => clip(x, radius)) : [])],
  ['x_k', '', iteratesOf],
  ['x_k', ', ∀ k >= 3', (w) => iteratesOf(w).slice(3)],
  ['x_0', '', ({ start }) => [start]],
  ['x_T', '', (w) => [iteratesOf(w)[T]]],
];

export const CLASSES: readonly Atom[] = [
  ['convex', everywhere(isConvex)],
  ['strongly-convex(mu)', everywhere(isStronglyConvex)],
  ['pl(mu)', everywhere(isPL)],
];

export const ATOMS: readonly Atom[] = [
  ...NUMERICAL_ATOMS,
  ...CLASSES,
  ...INEQUALITIES.flatMap(([text, holds]) =>
    DOMAINS.map(
      ([point, quantifier, points]): Atom => [
        text.replaceAll('#', point) + quantifier,
        (w) => points(w).length > 0 && points(w).every((x) => holds(w, x)),
      ],
    ),
  ),
  ['\\mu I \\preceq \\nabla^2 f(x)', everywhere(isStronglyConvex)],
  ['Var[g(x)] <= G^2', ({ bias }) => bias !== undefined],
];

type Sides = (w: Witness, x: number, k: number) => readonly [left: number, right: number];

export interface Claim {
  readonly left: string;
  readonly right: string;
  readonly sides: Sides;
  readonly usesMinimizer?: boolean;
  /** Hypotheses under which it is true for a = 1. */
  readonly trueIf: readonly string[];
}

export const CLAIMS: readonly Claim[] = [
  {
    left: 'f(x_k) - f*',
    right: 'f(x_0) - f*',
    sides: (w, x) => [w.f(x), w.f(w.start)],
    usesMinimizer: true,
    trueIf: [],
  },
  { left: '|∇f(x_k)|^2', right: 'G^2', sides: (w, x) => [w.gradient(x) ** 2, w.G ** 2], trueIf: ['|∇f(x)| <= G'] },
  {
    left: '|∇f(x_k)|^2',
    right: '|∇f(x_0)|^2',
    sides: (w, x) => [w.gradient(x) ** 2, w.gradient(w.start) ** 2],
    trueIf: ['convex'],
  },
  {
    left: 'f(x_k) - f*',
    right: '(1 - mu/L)^k*(f(x_0) - f*)',
    sides: (w, x, k) => [w.f(x), (1 - w.mu) ** k * w.f(w.start)],
    usesMinimizer: true,
    trueIf: ['|∇f(x)|^2 >= 2*mu*(f(x) - f*)'],
  },
  {
    left: '|x_k - x*|^2',
    right: '(1 - mu/L)^k*|x_0 - x*|^2',
    sides: (w, x, k) => [x * x, (1 - w.mu) ** k * w.start ** 2],
    usesMinimizer: true,
    trueIf: ['strongly-convex(mu)'],
  },
  {
    left: 'G^2',
    right: '((G^2 if mu < L else 0) if 0 < mu else 0)',
    sides: ({ G, mu }) => [G * G, mu > 0 && mu < 1 ? G * G : 0],
    trueIf: ['strongly-convex(mu)', 'mu < L'],
  },
];

export function failsOn(witness: Witness, { sides, usesMinimizer }: Claim): boolean {
  if (usesMinimizer && witness.isUnbounded) return false;
  const run = iteratesOf(witness).slice(0, T + 1);
  return run.some((x, k) => !atMost(...sides(witness, x, k)));
}
