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
