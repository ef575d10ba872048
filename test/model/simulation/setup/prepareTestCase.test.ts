/** Executes the example in the header of buildSetup.ts. */
import { expect, it } from 'vitest';
import { buildSetup, factsOf } from '../../../../src/model/simulation/setup/buildSetup.ts';
import { constantsOf, scopeOf } from '../../../../src/model/simulation/setup/symbolValues.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { stated } from '../../../support/stated.ts';

it('prepares a Huber function whose smoothness constant has slack', () => {
  const underTest = stated({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    parameters: { h: '(0, 1]', eta: 'h/L' },
    claim: 'gap <= L*D^2/(4*k*h + 2)',
  });
  const objective = { scenario: 'convex/huber', instance: { L: 2, kink: 1, start: 3 } };
  const instance = { objective, slack: { smooth: 1.25 } };
  const testCase = { instance, parameters: { h: 0.5, T: 10 } };

  const setup = buildSetup(underTest, instance);
  expect(setup.problem).toMatchObject({ start: [3], minimizer: [0] });
  expect(factsOf(underTest.library, setup)).toMatchObject({ convex: [], smooth: [2], lipschitz: [2] });
  expect(constantsOf(underTest, instance, setup, floatField)).toMatchObject({ L: 2.5, D: 3, d: 1 });
  expect(scopeOf(underTest, testCase, setup, floatField)).toMatchObject({ L: 2.5, h: 0.5, eta: 0.2, T: 10 });
});
