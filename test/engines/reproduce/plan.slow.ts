/** Tests `reproduce` on statements without an experiment: true, loose and false bounds, and broken methods. */
import { expect, it } from 'vitest';
import { method } from '../../../src/define.ts';
import { judgeRate } from '../../../src/engines/reproduce/judge.ts';
import { planExperiment, rateClaims } from '../../../src/engines/reproduce/plan/plan.ts';
import { runControls } from '../../../src/engines/reproduce/rate/controls.ts';
import { fitSweep } from '../../../src/engines/reproduce/rate/slopes.ts';
import { runSweep } from '../../../src/engines/reproduce/record/sweep.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { explainReproduction } from '../../../src/output/format/reproduction.ts';
import { library } from '../../support/library.ts';
import { byTier, inReleaseSuite, oneIn } from '../../support/tiers.ts';
import { measureRate } from './measureRate.ts';

const NOISE = 'unbiased bounded-variance(sigma2)';
const STRONG = 'smooth(L) strongly-convex(mu) minimizer';
const CONVEX = 'smooth(L) convex minimizer';
const SMOOTH = 'smooth(L) bounded-below';
const GD = 'x+ = x - ∇f(x)/L';
const SGD = 'x+ = x - eta*g(x)';
const momentum = (beta: string): string => `x+ = y - ∇f(y)/L; y+ = x+ + ${beta}*(x+ - x)`;
const withFloor = (factor: string): string => `E[meanGradSquared] <= 2*Delta/(eta*k) + ${factor}*sigma2`;

function measure(rule: string, assumes: string, claim: string) {
  const parameters = rule === SGD ? { eta: '(0, 1/L]' } : undefined;
  return measureRate(
    theorem({ method: rule, assumes: assumes.split(' ') as never, claim: `${claim} when k >= 1`, parameters }),
  );
}

it.each(
  oneIn(3, [
    ['k', -2, momentum('k/(k + 5)'), CONVEX, 'gap <= 8*L*D^2/(k + 3)^2'],
    ['k', -1, GD, CONVEX, 'gap = O(L*D^2/(1000*k))'],
    ['T', -0.5, SGD, `${SMOOTH} ${NOISE}`, withFloor('eta*L')],
    ['kappa', 1, GD, STRONG, 'gap <= (1 - mu/L)^k*Delta'],
    ['eta', 1, SGD, `${STRONG} ${NOISE}`, 'E[distSquared] <= (1 - eta*mu)^k*D^2 + eta*sigma2/mu'],
  ]),
)('sweeps %s and finds the slope %d', (variable, slope, rule, assumes, claim) => {
  const result = measure(rule, assumes, claim);
  expect(result).toMatchObject({ status: 'same rate', variable, fitted: expect.closeTo(slope, 1) });
  expect(result.caveat).toBeUndefined();
});

it.each(
  oneIn(3, [
    ['gap <= L*D^2/k', momentum('k/(k + 3)'), CONVEX],
    ['gap <= L*D^2/k^0.8', GD, CONVEX],
    ['gap <= 2*(1 - mu/L)^k*Delta', momentum('(sqrt(L) - sqrt(mu))/(sqrt(L) + sqrt(mu))'), STRONG],
    ['E[gap] <= max(2*L*Delta/mu, 2*L*sigma2/mu^2)/sqrt(k + 1)', 'x+ = x - 2/(mu*k + 2*L)*g(x)', `${STRONG} ${NOISE}`],
    ['meanGradSquared <= 2*L*Delta/k^0.8', GD, SMOOTH],
  ]),
)('is faster than the loose bound %s', (claim, rule, assumes) => {
  expect(measure(rule, assumes, claim).status).toBe('faster');
});

it('says in the first line that a loose bound has dictated the step size', () => {
  const result = measure(SGD, `${SMOOTH} ${NOISE}`, withFloor('sqrt(eta*L)'));
  expect(explainReproduction(result)).toMatch(/^SAME RATE, but the step size dictates the slope/);
});

it('reports a control that does equally well', () => {
  expect(measureRate('sharpness/sam-unnormalized-nonconvex').caveat).toMatch(/gradient descent.* has the same slope/);
});

it.each(
  oneIn(3, [
    ['gap <= 100*L*D^2/k^2', GD, CONVEX],
    ['gap <= 100*(1 - sqrt(mu/L))^k*Delta', GD, STRONG],
    [withFloor('(eta*L)^2'), SGD, `${SMOOTH} ${NOISE}`],
  ]),
)('exceeds the false bound %s', (claim, rule, assumes) => {
  expect(measure(rule, assumes, claim).status).toBe('bound exceeded');
});

it('does not report a rounding error as an excess', () => {
  // In float64, the left side stalls at about 1e-16.
  const result = measure(GD, STRONG, 'sqrt(distSquared/D^2 + 2)^2 - 2 <= (1 - mu/L)^k');
  expect(result).toMatchObject({ status: 'inconclusive', reason: expect.stringContaining('no counterexample') });
});

it('names the assumption that no problem satisfies', () => {
  const reason = expect.stringContaining('online-losses');
  expect(measureRate('online/ogd-anytime')).toMatchObject({ status: 'inconclusive', points: [], reason });
});

it('counts the inner steps of an iteration against the limit on work', () => {
  const rule = 'y = x; 20000 times: y = y - ∇f(y)/(20000*L); x+ = y';
  const underTest = theoremUnderTest(
    'inner',
    theorem({ method: rule, assumes: CONVEX.split(' ') as never, claim: 'gap <= L*D^2/(k + 1)' }),
    library,
  );
  const experiment = planExperiment(underTest, underTest.theorem.claims[0]);
  expect(() => judgeRate(experiment, { seed: 1, workLimit: 1e6, report() {} })).toThrow('exceeds the limit on work');
});

it('does not count a control that reaches the limit on work as a failed one', () => {
  const id = 'momentum/nesterov-strongly-convex';
  const experiment = planExperiment(
    theoremUnderTest(id, library.theorems[id], library),
    rateClaims(library.theorems[id])[0],
  );
  const sweep = runSweep(experiment, { seed: 1, runs: 4, report() {} });
  const limited = { ...sweep, options: { ...sweep.options, workLimit: sweep.work } };
  expect(runControls(limited, fitSweep(sweep)).caveat).toContain('reached the limit on work');
});

it('shows that a longer delay needs a shorter step', () => {
  const { status, fitted, points, controls } = measureRate('distributed/delayed-sgd-nonconvex');
  expect([status, fitted]).toEqual(['same rate', expect.closeTo(1, 0.7)]);
  expect(controls[0].name).toBe('with the step size of tau = 4');
  expect(controls[0].points.at(-1)!.measured).toBeGreaterThan(2 * points.at(-1)!.bound!);
});

inReleaseSuite(() => {
  const ISOLATED = ['x_i+ = x_i - eta*∇f_i(x_i; ξ_i)', 'x+ = mean_i x_i+'];
  const BROKEN: [string, string[]][] = [
    ['variance-reduction/spider', ['i ~ 1..n', 'x+ = x - eta*∇f_i(x)']],
    ['sharpness/sam-unnormalized-nonconvex', ['x+ = x - eta*∇f(x + rho*∇f(x)) if k < 60 else x']],
    [
      'distributed/scaffold-nonconvex',
      ['y_i = x', 'H times: ξ_i ~ D, y_i = y_i - eta*∇f_i(y_i; ξ_i)', 'x+ = mean_i y_i'],
    ],
    ['decentralized/d-psgd', ISOLATED],
    ['distributed/local-sgd-heterogeneous-nonconvex', ISOLATED],
  ];

  it.each(byTier({ gate: BROKEN.slice(0, 3), robustness: BROKEN }))(
    'exceeds the bound of %s with a broken method',
    (id, steps) => {
      const broken = { ...library.theorems[id], checked: undefined, method: method({ title: 'Broken', steps }) };
      expect(measureRate(broken).status).toBe('bound exceeded');
    },
  );

  it('keeps the local steps, although the bound is smallest without them', () => {
    expect(measureRate('distributed/local-sgd-heterogeneous-nonconvex').constants.H).toBeGreaterThan(1);
  });

  it('shows the client drift of local SGD, which SGD does not have', () => {
    const { status, fitted, controls, caveat } = measureRate('distributed/local-sgd-heterogeneous-nonconvex');
    expect([status, fitted, caveat]).toEqual(['same rate', expect.closeTo(2, 1), undefined]);
    expect(controls[0].fitted).toBeCloseTo(1, 0);
  });
});
