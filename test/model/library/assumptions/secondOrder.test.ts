import { describe, expect, it } from 'vitest';
import { cubicWell } from '../../../../scenarios/second-order/cubic-well.ts';
import { lessard } from '../../../../scenarios/strongly-convex/lessard.ts';
import {
  hessianLipschitz,
  nondegenerateMinimizer,
  twiceDifferentiable,
} from '../../../../src/model/library/assumptions/secondOrder.ts';
import { threeSlopes } from '../../../../src/model/library/assumptions/threeSlopes.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { stream } from '../../../../src/numerics/random.ts';

const well = cubicWell.build({ curvatures: [2, 3], M: 1, start: [0.3, 0.2] });
const random = () => stream('audits');

describe('the audits of second-order properties', () => {
  it('refute a Lipschitz constant of the Hessian that is too small', () => {
    expect(testAssumption(hessianLipschitz, { problem: well }, [1], random(), '')).toBeUndefined();
    expect(testAssumption(hessianLipschitz, { problem: well }, [0.9], random(), '')).toMatch(/is not at most 0.9/);
  });

  it('refute a curvature at the minimizer that is too large, and a point that is not stationary', () => {
    expect(testAssumption(nondegenerateMinimizer, { problem: well }, [2], random(), '')).toBeUndefined();
    expect(testAssumption(nondegenerateMinimizer, { problem: well }, [2.5], random(), '')).toMatch(/curves/);
    const moved = { ...well, minimizer: [0.1, 0] };
    expect(testAssumption(nondegenerateMinimizer, { problem: moved }, [2], random(), '')).toMatch(/gradient/);
  });

  it('refute a Hessian solve that is off by one in a hundred', () => {
    expect(testAssumption(twiceDifferentiable, { problem: well }, [], random(), '')).toBeUndefined();
    const newton: typeof well.newton = (A, x, g, out) => {
      well.newton!(A, x, g, out);
      for (let i = 0; i < out.length; i++) out[i] = A.mul(out[i], A.of(1.01));
    };
    expect(testAssumption(twiceDifferentiable, { problem: { ...well, newton } }, [], random(), '')).toMatch(/differs/);
  });
});

describe('the audit of three-slopes', () => {
  it('refutes a kink at the wrong position', () => {
    const problem = lessard.build({ mu: 1, kink: 1, start: 3.3 });
    expect(testAssumption(threeSlopes, { problem }, [1], random(), '')).toBeUndefined();
    expect(testAssumption(threeSlopes, { problem }, [1.1], random(), '')).toMatch(/f'/);
  });
});
