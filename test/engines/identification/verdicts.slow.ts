/** The linear method that code matches only proposes problems, and the report says so. */
import { expect, it } from 'vitest';
import { check, explainVerdict, type Solver, theorem, worstCase } from '../../../src/index.ts';
import { CONVEX, descent, minus } from '../../support/solvers.ts';

const stated = (method: Solver) => theorem({ assumes: CONVEX, method, claim: 'gap <= L*D^2/(4*k + 2)' });

it('does not refute code if only the linear method fails', () => {
  const cunning: Solver = function* (gradient, x, steps, { L }) {
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      yield (x = minus(x, g, (String(g) === String(gradient(x)) ? 1 : 5) / L));
    }
  };
  expect(worstCase(stated(cunning), { steps: 1 }).verdict).toBe('inconclusive');
  expect(check(stated(cunning), { quick: true }).verdict).toBe('holds');
});

it('names the linear method in the report, and suggests no certificate', () => {
  const report = explainVerdict(check(stated(descent()), { quick: true }));
  expect(report).toContain('of the linear method that the code matches');
  expect(report).not.toMatch(/--level full|boundlab prove/);
});

it('does not suggest `ask` for a counterexample to code', () => {
  const verdict = check(stated(descent()).withClaim('gap <= L*D^2/(9*k + 2)'), { quick: true });
  expect(explainVerdict(verdict)).toMatch(/^VIOLATED(?!.*boundlab ask)/s);
});

it('does not pass code whose worst case with noise exceeds the bound', () => {
  // The bound is true on quadratics. With a linear piece and rare large noise, E[gap] tends to 2/3 at k = 2.
  const assumes = [...CONVEX, 'unbiased', 'bounded-variance(sigma2)'] as const;
  const claim = 'E[gap] <= L*D^2/(2*k) + 0.6*sigma2/L';
  const { claims } = check(theorem({ assumes, method: descent(), claim, parameters: { T: '1..3' } }), { quick: true });
  expect(claims[0]).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining('a relaxation allows') });
});
