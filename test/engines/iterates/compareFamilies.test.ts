/** Plants bugs in solvers of each family, and tests that `toMatchIterates` finds them and passes the correct ones. */
import { Matrix, solve } from 'ml-matrix';
import { describe, expect, it } from 'vitest';
import { compareIterates } from '../../../src/api/solvers/compareIterates.ts';
import type { Solver, SolverProblem } from '../../../src/index.ts';
import { explainMatch } from '../../../src/output/format/iterate.ts';
import '../../../src/vitest.ts';

type Vector = number[];
type Step = (x: Vector, k: number) => Vector;

const dot = (a: Vector, b: Vector): number => a.reduce((sum, entry, j) => sum + entry * b[j], 0);
const plus = (a: Vector, factor: number, b: Vector): Vector => a.map((entry, j) => entry + factor * b[j]);
const zeros = (x: Vector): Vector => x.map(() => 0);
const largest = (x: Vector): number => Math.max(...x.map(Math.abs));

/** Builds a solver that lists its iterates, from a function that allocates the state. */
const iterating =
  (init: (gradient: (x: Vector) => Vector, problem: SolverProblem, start: Vector) => Step): Solver =>
  (gradient, start, steps, problem) => {
    const step = init(gradient, problem, start);
    let x = start;
    return Array.from({ length: steps }, (_, k) => (x = step(x, k)));
  };

/** Rounds everything that a solver receives to float32. */
const inFloat32 =
  (solver: Solver): Solver =>
  (gradient, start, steps, problem) => {
    const round = (x: ArrayLike<number>): Vector => Array.from(x, Math.fround);
    const oracles: Pick<SolverProblem, 'value' | 'prox' | 'hessianProduct'> = {
      value: (x) => Math.fround(problem.value(round(x))),
      prox: (x, step) => round(problem.prox(round(x), step)),
      hessianProduct: (x, v) => round(problem.hessianProduct(round(x), round(v))),
    };
    return solver((x) => round(gradient(round(x))), round(start), steps, Object.assign({ ...problem }, oracles));
  };

/** Tests a solver without a bug, and then with each one. */
function testFamily<const Bug extends string>(
  reference: string,
  set: Record<string, number>,
  bugs: readonly Bug[],
  solver: (bug?: Bug) => Solver,
): void {
  describe(reference, () => {
    it('matches a correct solver', () => expect(solver()).toMatchIterates(reference, { set }));
    it('matches it in float32', () => expect(inFloat32(solver())).toMatchIterates(reference, { set }));
    it.each(bugs)('differs with the bug: %s', (bug) => expect(solver(bug)).not.toMatchIterates(reference, { set }));
  });
}

testFamily('adam', {}, ['no bias correction', 'the step count stays 1', 'no square root', 'swapped betas'], (bug) =>
  iterating((gradient, { alpha, eps, ...betas }, start) => {
    const [beta1, beta2] = bug === 'swapped betas' ? [betas.beta2, betas.beta1] : [betas.beta1, betas.beta2];
    const root = bug === 'no square root' ? Number : Math.sqrt;
    let m = zeros(start);
    let v = zeros(start);
    return (x, k) => {
      const g = gradient(x);
      m = m.map((old, j) => beta1 * old + (1 - beta1) * g[j]);
      v = v.map((old, j) => beta2 * old + (1 - beta2) * g[j] ** 2);
      const count = bug === 'the step count stays 1' ? 1 : k + 1;
      const [c1, c2] = bug === 'no bias correction' ? [1, 1] : [1 - beta1 ** count, 1 - beta2 ** count];
      return x.map((entry, j) => entry - (alpha * m[j]) / c1 / (root(v[j] / c2) + eps));
    };
  }),
);

testFamily(
  'momentum/stochastic-pl',
  { alpha: 0.05, beta: 0.5 },
  ['no factor 1 - beta', 'the buffer is not stored', 'the old buffer is applied', 'the sign of beta'],
  (bug) =>
    iterating((gradient, { alpha, beta }, start) => {
      const decay = bug === 'the sign of beta' ? -beta : beta;
      const weight = bug === 'no factor 1 - beta' ? 1 : 1 - beta;
      let m = zeros(start);
      return (x) => {
        const next = gradient(x).map((g, j) => decay * m[j] + weight * g);
        const applied = bug === 'the old buffer is applied' ? m : next;
        if (bug !== 'the buffer is not stored') m = next;
        return plus(x, -alpha, applied);
      };
    }),
);

testFamily(
  'composite/proximal-gradient-convex',
  { L: 2 },
  ['the threshold is not scaled', 'the threshold is halved', 'prox comes first', 'no prox'],
  (bug) =>
    iterating((gradient, { L, prox }) => (x) => {
      const descend = (y: Vector): Vector => plus(y, -1 / L, gradient(y));
      if (bug === 'prox comes first') return descend(prox(x, 1 / L));
      if (bug === 'no prox') return descend(x);
      if (bug === 'the threshold is not scaled') return prox(descend(x), 1);
      return prox(descend(x), bug === 'the threshold is halved' ? 0.5 / L : 1 / L);
    }),
);

for (const eta of [0.5, 1e-5])
  testFamily('projectedSgd', { eta }, ['no projection', 'the projection comes first', 'a lazy projection'], (bug) =>
    iterating((gradient, { prox }, start) => {
      let unprojected = start;
      return (x) => {
        if (bug === 'the projection comes first') return plus(prox(x, 1), -eta, gradient(prox(x, 1)));
        unprojected = plus(bug === 'a lazy projection' ? unprojected : x, -eta, gradient(x));
        // A projection does not depend on the step.
        return bug === 'no projection' ? unprojected : prox(unprojected, 123);
      };
    }),
  );

type SearchBug = 'no search' | 'the wrong factor' | 'any decrease is accepted' | 'the step size is not reset';

const armijo = (bug?: SearchBug): Solver =>
  iterating((gradient, { s, b, c, value }) => {
    let t = s;
    return (x) => {
      const g = gradient(x);
      const slope = bug === 'any decrease is accepted' ? 0 : c * dot(g, g);
      if (bug !== 'the step size is not reset') t = s;
      while (bug !== 'no search' && value(plus(x, -t, g)) > value(x) - t * slope)
        t *= bug === 'the wrong factor' ? 0.9 * b : b;
      return plus(x, -t, g);
    };
  });

testFamily(
  'backtrackingGradientDescent',
  { s: 1, b: 0.5, c: 0.1 },
  ['no search', 'the wrong factor', 'any decrease is accepted', 'the step size is not reset'],
  armijo,
);

testFamily('polyakGradientDescent', { c: 1 }, ['the norm is not squared'], (bug) =>
  iterating((gradient, { value }) => (x) => {
    const g = gradient(x);
    return plus(x, -value(x) / (bug ? Math.sqrt(dot(g, g)) : dot(g, g)), g);
  }),
);

testFamily('lbfgs', { L: 1, m: 3 }, ['one pair too few', 'no initial scaling', 'the wrong order'], (bug) =>
  iterating((gradient, { m, c, value }) => {
    let pairs: { s: Vector; y: Vector }[] = [];
    function inverseHessian(q: Vector, [pair, ...older]: typeof pairs): Vector {
      const [newest] = pairs;
      const scale = newest && bug !== 'no initial scaling' ? dot(newest.s, newest.y) / dot(newest.y, newest.y) : 1;
      if (!pair) return q.map((entry) => scale * entry);
      const { s, y } = pair;
      const alpha = dot(s, q) / dot(s, y);
      const r = inverseHessian(plus(q, -alpha, y), older);
      return plus(r, alpha - dot(y, r) / dot(s, y), s);
    }
    return (x) => {
      const g = gradient(x);
      if (largest(g) <= 1e-5) return x;
      const d = inverseHessian(g, bug === 'the wrong order' ? pairs.toReversed() : pairs);
      let t = 1;
      while (value(plus(x, -t, d)) > value(x) - c * t * dot(g, d)) t /= 2;
      const next = plus(x, -t, d);
      const pair = { s: plus(next, -1, x), y: plus(gradient(next), -1, g) };
      pairs = [pair, ...pairs].slice(0, bug === 'one pair too few' ? m - 1 : m);
      return next;
    };
  }),
);

testFamily('conjugateGradient', {}, ['steepest descent', 'the quotient is inverted', 'a restart'], (bug) =>
  iterating((gradient, { hessianProduct }, start) => {
    let r = gradient(start).map((entry) => -entry);
    let p = r;
    return (x, k) => {
      if (largest(r) <= 1e-5) return x;
      const image = hessianProduct(x, p);
      const t = dot(r, r) / dot(p, image);
      const next = plus(x, t, p);
      const residual = plus(r, -t, image);
      const beta = (dot(residual, residual) / dot(r, r)) ** (bug === 'the quotient is inverted' ? -1 : 1);
      r = residual;
      p = bug === 'steepest descent' || (bug === 'a restart' && k === 3) ? r : plus(r, beta, p);
      return next;
    };
  }),
);

testFamily('newton', {}, ['the first Hessian is kept', 'only the diagonal is used'], (bug) =>
  iterating((gradient, { hessianProduct }, start) => (x) => {
    const at = bug === 'the first Hessian is kept' ? start : x;
    const hessian = new Matrix(x.map((_, j) => hessianProduct(at, zeros(x).with(j, 1))));
    const used = bug === 'only the diagonal is used' ? Matrix.diag(hessian.diag()) : hessian;
    return plus(x, -1, solve(used, Matrix.columnVector(gradient(x))).to1DArray());
  }),
);

describe('a solver with a stopping rule', () => {
  const stopping = (tolerance: number, stopsAt?: number): Solver =>
    Object.assign<Solver, object>(
      function* (gradient, start, _steps, { hessianProduct }) {
        let x = start;
        for (let g = gradient(x); largest(g) > tolerance; g = gradient(x))
          yield (x = plus(x, -dot(g, g) / dot(g, hessianProduct(x, g)), g));
      },
      { stopsAt },
    );
  const exactSearch = ['t = argmin_s f(x - s*∇f(x))', 'x+ = x - t*∇f(x)'];
  const differs = (solver: Solver): boolean => 'difference' in compareIterates(solver, exactSearch, { steps: 150 });

  it('may stop at a gradient of 1e-5', () => expect(differs(stopping(1e-5))).toBe(false));
  it('may not if it says that it never stops', () => expect(differs(stopping(1e-5, 0))).toBe(true));
  it('may not stop earlier', () => expect(differs(stopping(1e-2))).toBe(true));
  it('may stop earlier if it says so', () => expect(differs(stopping(1e-2, 1e-2))).toBe(false));
  it('has to make one step', () => expect(differs(stopping(10, 10))).toBe(true));
});

it('tells a solver with a threshold of its own to call prox', () => {
  const shrink = (entry: number): number => Math.sign(entry) * Math.max(0, Math.abs(entry) - 0.1);
  const ista = iterating((gradient) => (x) => plus(x, -1, gradient(x)).map(shrink));
  const report = explainMatch(compareIterates(ista, 'proximalGradient', { set: { eta: 1 } }));
  expect(report).toContain('whose proximal map your solver gets as prox(x, step)');
});
