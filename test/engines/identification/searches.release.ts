/** An optimizer in code gets exact moments and free-form problems, which refute false bounds and spare true ones. */
import { expect, it } from 'vitest';
import { check, loadTheorem, type Solver, theorem } from '../../../src/index.ts';
import { CONVEX, descent, minus } from '../../support/solvers.ts';

const NOISE = ['unbiased', 'bounded-variance(sigma2)'] as const;

const momentum: Solver = function* (gradient, x, steps, { eta, beta }) {
  for (let k = 0, m = x.map(() => 0); k < steps; k++) {
    m = minus(gradient(x), m, -beta);
    yield (x = minus(x, m, eta));
  }
};

// On mu*x^2/2, the floor of the squared distance is about eta*sigma2/(2*mu*(1 - beta)).
it.each([
  ['2*eta*sigma2/mu', 'violated'],
  ['2*eta*sigma2/(mu*(1 - beta))', 'holds'],
])('decides the noise floor %s of momentum', (floor, verdict) => {
  const stated = theorem({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', ...NOISE],
    parameters: { beta: '[0, 1)', eta: '(0, (1 - beta)^2/(2*L)]' },
    method: momentum,
    claim: `E[distSquared] <= 4*D^2 + ${floor}`,
  });
  expect(check(stated).verdict).toBe(verdict);
});

// On L*x^2/2, the stationary gap is sigma2/(8*L*sqrt(T)). The last iterate of SGD loses at most a logarithm against it.
it.each([
  ['5*sigma2/(L*T)', 'violated'],
  ['10*sigma2*(1 + log(T))/(L*sqrt(T))', 'holds'],
])('decides the noise term %s of a solver that returns its last iterate', (term, verdict) => {
  const method: Solver = (gradient, x, steps, { L }) => {
    for (let k = 0; k < steps; k++) x = minus(x, gradient(x), 1 / (2 * L * Math.sqrt(steps)));
    return x;
  };
  const claim = `E[gap] <= 10*L*D^2/sqrt(T) + ${term} when k = T`;
  expect(check(theorem({ assumes: [...CONVEX, ...NOISE], method, claim })).verdict).toBe(verdict);
});

// max(x, 0)^(3/2)/(3/2) has L = 1, and attains the constant 3.
it.each([
  [2.5, 'violated'],
  [3, 'holds'],
])('decides the constant %d under a Hölder condition', (constant, verdict) => {
  const stated = theorem({
    assumes: ['convex', 'minimizer', '|∇f(x) - ∇f(y)| <= L*|x - y|^(1/2)'],
    where: ['eta > 0'],
    method: descent(),
    claim: `|∇f(x)|^3 <= ${constant}*L^2*(f(x) - f*)`,
  });
  expect(check(stated).verdict).toBe(verdict);
});

it('accepts a Lion with signs for the theorem on Lion', () => {
  const lion: Solver = function* (gradient, x, steps, { eta, beta1, beta2 }) {
    for (let k = 0, m = x.map(() => 0); k < steps; k++) {
      const g = gradient(x);
      yield (x = x.map((entry, j) => entry - eta * Math.sign(beta1 * m[j] + (1 - beta1) * g[j])));
      m = m.map((entry, j) => beta2 * entry + (1 - beta2) * g[j]);
    }
  };
  expect(check(loadTheorem('adaptive/lion-nonconvex').withMethod(lion), { quick: true }).verdict).toBe('holds');
});

// The search reaches a constant function with L = 0. The constant is just above the worst case, which is at k = 1.
it('claims nothing where the step g/L is 0/0', () => {
  const method: Solver = function* (gradient, x, steps, { L }) {
    for (let k = 0, m = x.map(() => 0); k < steps; k++) {
      const g = gradient(x);
      m = m.map((entry, j) => entry + 0.2 * (g[j] - entry));
      yield (x = minus(
        x,
        g.map((entry, j) => entry + 0.7 * (m[j] - entry)),
        1 / L,
      ));
    }
  };
  const claim = 'gap <= 0.5319202*L*D^2/(k + 1) when 1 <= k <= 8';
  expect(check(theorem({ assumes: CONVEX, method, claim })).verdict).toBe('holds');
});
