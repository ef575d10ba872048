/** The costly cases of toMeetBound.slow.ts. */
import { describe, expect, it } from 'vitest';
import { checkSolver } from '../../src/api/solvers/checkSolver.ts';
import { Problem, type Solver, theorem } from '../../src/index.ts';
import { explainSolver } from '../../src/output/format/iterate.ts';
import '../../src/vitest.ts';
import { CONVEX, descent, FORMS, lastOnly, minus, nesterov, stopping } from '../support/solvers.ts';
import { byTier } from '../support/tiers.ts';

const quick = true;
const brief = { quick, steps: 10 };

const verdictOf = (...args: Parameters<typeof checkSolver>) => checkSolver(...args).verdict.verdict;
const reportOf = (...args: Parameters<typeof checkSolver>) => explainSolver(checkSolver(...args));

describe("Nesterov's method", () => {
  const id = 'momentum/nesterov-strongly-convex';
  const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
  const taken = (gate: number, robustness: number) => seeds.slice(0, byTier({ gate, robustness }));

  it.each([id, 'momentum/nesterov-convex'])('meets %s', (name) => {
    for (const seed of taken(1, 5)) expect(nesterov()).toMeetBound(name, { seed });
  });

  it.each<[string, string, Solver]>([
    ['an idle first step', id, nesterov('an idle first step')],
    ['no root', id, nesterov('no root')],
    ['the gradient at x', 'momentum/nesterov-convex', nesterov('the gradient at x')],
    [
      'the gradient at x and only its last iterate',
      'momentum/nesterov-convex',
      lastOnly(nesterov('the gradient at x')),
    ],
  ])('fails with %s for at least 95% of the seeds', (_, name, solver) => {
    const tried = taken(3, 20);
    const refuting = tried.filter((seed) => verdictOf(solver, name, { seed }) === 'violated');
    expect(refuting.length).toBeGreaterThanOrEqual(0.95 * tried.length);
  });

  const setting = { assumes: ['strongly-convex(mu)', 'smooth(L)'], measure: 'gap' } as const;
  const bound = ({ L, mu, D, k }: Record<string, number>) => ((L + mu) / 2) * D ** 2 * (1 - Math.sqrt(mu / L)) ** k;

  it('meets its linear rate as a function', () => expect(nesterov()).toMeetBound(bound, { ...setting, quick }));

  it('fails with the gradient at x for most seeds, although that needs a condition number in the hundreds', () => {
    const verdicts = seeds
      .slice(0, 5)
      .map((seed) => verdictOf(nesterov('the gradient at x'), bound, { ...setting, seed }));
    expect(verdicts.filter((verdict) => verdict === 'violated').length).toBeGreaterThanOrEqual(3);
  });
});

describe('a failure', () => {
  const id = 'gd/convex-last-iterate-exact';

  it('blames a drawn parameter only if the solver has read neither it nor a formula with it', () => {
    const ownStep: Solver = (gradient, x, steps, { L }) => descent()(gradient, x, steps, { L: 2 * L } as never);
    expect(reportOf(ownStep, id, brief)).toContain('each problem has its own h,');
    expect(reportOf(descent(0.5), id, brief)).toMatch(/^VIOLATED(?!.*Hint)/s);
    // In two steps, a method that does not move would meet the second claim too.
    expect(ownStep).toMeetBound(id, { quick, steps: 8, set: { h: 0.5 } });
  });

  it("is no violation if the problem's gradient is NaN", () => {
    expect(verdictOf(descent(), 'landscape/one-relu-unit', { quick })).not.toBe('violated');
  });
});

describe('a correct solver', () => {
  it.each(Object.entries(FORMS))('may stop at a gradient of 1e-5 if it %s', (_, wrap) => {
    expect(wrap(stopping(1e-5))).toMeetBound('gd/pl-linear');
  });

  it('must declare a larger tolerance', () => {
    expect(reportOf(stopping(0.01), 'gd/pl-linear', brief)).toMatch(/^VIOLATED.*stopsAt/s);
    expect(Object.assign(stopping(0.01), { stopsAt: 0.01 })).toMeetBound('gd/pl-linear', brief);
  });

  it('gets no epsilon of 0, for which it may divide 0 by 0', () => {
    const rmsProp: Solver = function* (gradient, x, steps, { eta, beta2, eps }) {
      for (let k = 0, v = x.map(() => 0); k < steps; k++) {
        const g = gradient(x);
        v = v.map((entry, j) => beta2 * entry + (1 - beta2) * g[j] ** 2);
        yield (x = x.map((entry, j) => entry - (eta * g[j]) / (Math.sqrt(v[j]) + eps)));
      }
    };
    expect(rmsProp).toMeetBound('adaptive/rmsprop-pl', brief);
    expect(verdictOf(rmsProp, 'adaptive/rmsprop-pl', { ...brief, set: { eps: 0 } })).toBe('violated');
  });

  it('may round its step size to float32, which adds up over a long run', () => {
    const parabola = Problem.fromScenario('strongly-convex/quadratic', { spectrum: [1], start: [1] });
    const options = { quick, steps: 400, scenarios: { parabola }, set: { eta: 1.9995 } };
    const withStepError = (ulps: number): Solver =>
      function* (gradient, x, steps, { eta }) {
        for (let k = 0; k < steps; k++) yield (x = minus(x, gradient(x), eta + ulps * 2 ** -23).map(Math.fround));
      };
    expect(withStepError(0.5)).toMeetBound('gd/pl-linear', options);
    expect(verdictOf(withStepError(100), 'gd/pl-linear', options)).toBe('violated');
  });

  it('gets full gradients on a training set if no noise is assumed', () => {
    expect(descent()).toMeetBound('stability/gd-convex', { quick, steps: 2, claimIndex: 1 });
  });
});

describe('a stochastic solver', () => {
  const id = 'sgd/nonconvex-fixed-step';
  const options = { quick, steps: 3 };

  it('passes as SGD, also with only its last iterate, and fails if it ascends', () => {
    expect(lastOnly(descent())).toMeetBound(id, options);
    expect(verdictOf(descent(-1), id, options)).toBe('violated');
  });

  it('is told to bound its mean if one run exceeds the bound', () => {
    const assumes = ['strongly-convex(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'] as const;
    const bound = ({ mu, sigma2, Delta }: Record<string, number>) => Delta + sigma2 / (2 * mu);
    expect(reportOf(descent(), bound, { ...options, assumes, measure: 'gap' })).toContain('write E[...]');
    expect(reportOf(descent(-1), bound, { ...options, assumes, measure: 'E[gap]' })).not.toContain('write E[...]');
  });
});

it('runs a solver whose step size depends on the horizon with each horizon', () => {
  const tuned = theorem({
    assumes: CONVEX,
    method: 'x+ = x - eta*∇f(x)',
    parameters: { eta: '1/(L*T)' },
    claim: 'gap <= L*D^2/6 when k = T',
  });
  const idleAt = (T: number): Solver => lastOnly((...args) => descent(Number(args[2] !== T))(...args));
  expect(idleAt(0)).toMeetBound(tuned, { quick, steps: 3 });
  expect(() => expect(idleAt(2)).toMeetBound(tuned, { quick, steps: 3 })).toThrow('Counterexample at k = 2');
});
