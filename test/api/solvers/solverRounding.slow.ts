/**
 * A solver's rounding error is measured: a small excess refutes a false rate, and rounding never refutes a true one.
 */
import { describe, expect, it } from 'vitest';
import { check, replay, type Solver, theorem } from '../../../src/index.ts';
import { descent, lastOnly, minus, nesterov } from '../../support/solvers.ts';
import { oneIn } from '../../support/tiers.ts';

const STRONG = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'] as const;
const stated = (method: Solver, claim: string, assumes: readonly string[] = STRONG) =>
  theorem({ assumes: assumes as never, method, claim });

const { fround } = Math;
const dot = (x: readonly number[], y: readonly number[]) => x.reduce((sum, entry, j) => sum + entry * y[j], 0);
const norm = (x: readonly number[]) => Math.hypot(...x);

type Update = (x: number, g: number, L: number) => number;
const byCoordinate = (update: Update): Solver =>
  function* (gradient, x, steps, { L }) {
    for (let k = 0; k < steps; k++) yield (x = gradient(x).map((g, j) => update(x[j], g, L)));
  };

const float32 = byCoordinate((x, g, L) => fround(fround(x) - fround(fround(g) / fround(L))));

/** Gradient descent that stops when a test of its gradient, its step and its first gradient says so. */
const until = (isDone: (g: number[], x: number[], first: number[], L: number) => boolean): Solver =>
  function* (gradient, x, steps, { L }) {
    const first = gradient(x);
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      if (isDone(g, x, first, L)) return;
      yield (x = minus(x, g, 1 / L));
    }
  };

const fromSum: Solver = function* (gradient, start, steps, { L }) {
  let sum = start.map(() => 0);
  for (let k = 0; k < steps; k++) {
    sum = minus(sum, gradient(minus(start, sum, 1 / L)), -1);
    yield minus(start, sum, 1 / L);
  }
};

const armijo = (slack: number): Solver =>
  function* (gradient, x, steps, { L, value }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      let t = 8 / L;
      while (t > 1 / L && value(minus(x, g, t)) > value(x) - (t * dot(g, g)) / 2 + slack) t /= 2;
      yield (x = minus(x, g, t));
    }
  };

const guarded: Solver = function* (gradient, x, steps, { L }) {
  for (let k = 0; k < steps; k++) {
    const g = gradient(x);
    yield (x = minus(x, g, norm(g) / (norm(g) + 1e-14) / L));
  }
};

const shifted = byCoordinate((x, g, L) => x + 100 - g / L - 100);

const nesterov32: Solver = function* (gradient, x, steps, { L, mu }) {
  const beta = fround((1 - Math.sqrt(mu / L)) / (1 + Math.sqrt(mu / L)));
  for (let k = 0, y = x; k < steps; k++) {
    const next = gradient(y).map((g, j) => fround(y[j] - fround(g / L)));
    y = next.map((entry, j) => fround(entry + fround(beta * fround(entry - x[j]))));
    yield (x = next);
  }
};

const LINEAR = 'gap <= Delta*(1 - mu/L)^k';
const EXACT = 'distSquared <= D^2*(1 - mu/L)^(2*k)';
const ACCELERATED = 'gap <= (1 - sqrt(mu/L))^k*(Delta + mu*D^2/2)';
const relative = until((g, _, first) => norm(g) <= 1e-6 * norm(first));

describe('a true linear rate', () => {
  const mixed = byCoordinate((x, g, L) => x - fround(g) * fround(1 / L));
  const CASES: [string, Solver, string][] = [
    ['mixed precision', mixed, EXACT],
    ['a relative tolerance, with only the last iterate', lastOnly(relative), LINEAR],
    ['float32', float32, EXACT],
    ['float64', descent(), EXACT],
    ['float32 with momentum', nesterov32, ACCELERATED],
    ['a step size in float32', byCoordinate((x, g, L) => x - fround(1 / L) * g), LINEAR],
    ['iterates in float32', byCoordinate((x, g, L) => fround(x - g / L)), 'gradSquared <= 2*L*Delta*(1 - mu/L)^k'],
    ['a relative tolerance', relative, LINEAR],
    ['a tolerance on the step', until((g, x, _, L) => norm(g) / L <= 1e-9 * (1 + norm(x))), LINEAR],
    ['x_0 minus a sum', fromSum, EXACT],
    ['a line search', armijo(0), LINEAR],
    ['a line search with a slack', armijo(1e-14), LINEAR],
    ['a guard in a divisor', guarded, LINEAR],
    ['coordinates with an offset', shifted, LINEAR],
    ['a dead zone', byCoordinate((x, g, L) => (Math.abs(g) < 1e-12 ? x : x - g / L)), LINEAR],
  ];
  it.each(oneIn(12, CASES, ([name]) => name))('holds with %s', (_, solver, claim) => {
    const { verdict, claims, counterexample } = check(stated(solver, claim));
    expect({ verdict, reason: claims[0].reason, counterexample }).toEqual({ verdict: 'holds' });
  });
});

describe('a false linear rate with a large factor', () => {
  const CUBED = 'gap <= 1000*Delta*(1 - mu/L)^(3*k) when mu < L/2';
  const withoutRestart: Solver = (gradient, x, steps, { L }) => nesterov()(gradient, x, steps, { L } as never);
  it.each<[string, Solver, string]>(
    oneIn(3, [
      ['a generator', descent(), CUBED],
      ['a solver that returns its last iterate', lastOnly(descent()), CUBED],
      ["Nesterov's method without a restart", withoutRestart, 'gap <= 10*L*D^2*(1 - sqrt(mu/L))^k when mu < L/2'],
      ['a forgotten weight decay', byCoordinate((x, g, L) => x * (1 - 1e-4) - g / L), `${LINEAR} when mu < L/2`],
    ]),
  )('is refuted for %s, with a counterexample that replays', (_, solver, claim) => {
    const subject = stated(solver, claim);
    const { verdict, counterexample } = check(subject);
    expect(verdict).toBe('violated');
    expect(replay(subject, counterexample!).verdict).toBe('violated');
  });
});

it('refutes a noise floor that only long runs of a solver reach', () => {
  const subject = theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
    parameters: { eta: '(0, 1/(2*L)]' },
    method: descent(),
    claim: 'E[avgGap] <= D^2/(eta*k) + eta^2*L*sigma2 when k >= 1',
  });
  expect(check(subject).verdict).toBe('violated');
});
