/** `check` moves the start wherever a user's theorem leaves it free. */

import { assumption, check, custom, theorem } from 'boundlab';
import { exponentiatedGradient } from 'boundlab/methods';
import { expect, it } from 'vitest';
import { library } from '../../../support/library.ts';
import { oneIn } from '../../../support/tiers.ts';

const hedge = (condition: string) =>
  theorem({
    assumes: ['online-losses', 'simplex(R)', 'coordinate-lipschitz-losses(G)'],
    method: exponentiatedGradient,
    parameters: { eta: '(0, inf)' },
    claim: `avgRegret <= R*(log(d)/(eta*k) + eta*G^2/2) when ${condition}`,
  });

it.each(oneIn(3, [1, 2, 3]))(
  'refutes the bound with log d from a start that is not uniform, with the seed %i',
  (seed) => {
    const { verdict, counterexample } = check(hedge('k >= 1'), { quick: true, seed });
    expect(verdict).toBe('violated');
    const start = counterexample!.description.initialPoint!;
    expect(Math.max(...start)).toBeGreaterThan(1 / start.length);
  },
);

it('accepts that bound from the uniform start', () => {
  expect(check(hedge('k >= 1 and |x0|_inf <= R/d'), { quick: true }).verdict).toBe('holds');
});

it("keeps the start that the user's own test of an assumption requires", () => {
  const { isAboutStart: _, implies: __, ...undeclared } = library.assumptions['nesterov-worst'];
  const fromOrigin = assumption({ ...undeclared, audit: undeclared.audit! });
  const own = { ...library.scenarios['convex/nesterov-worst'] };
  const build = (instance: unknown) => {
    const problem = own.build(instance) as { facts: Record<string, readonly number[]> };
    return { ...problem, facts: { ...problem.facts, 'from-origin': problem.facts['nesterov-worst'] } };
  };
  const hard = theorem({
    assumes: [custom('from-origin(L)'), 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'distSquared >= D^2/8 when 2*k + 1 <= d',
  });
  const scenarios = { own: { ...own, satisfies: undefined, properties: [...own.properties, 'from-origin'], build } };
  const options = { quick: true, assumptions: { 'from-origin': fromOrigin }, scenarios };
  expect(check(hard, options as never).verdict).toBe('holds');
});

// The search shrinks the box of these losses, and must not keep a start outside it.
it.each(['online/ogd-strongly-convex', 'adaptive/sc-adagrad'])('keeps a moved start feasible in %s', (id) => {
  expect(check(id).verdict).toBe('holds');
});
