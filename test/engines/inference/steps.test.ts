import { describe, expect, it } from 'vitest';
import { parameterQuestion } from '../../../src/engines/inference/bestValues.ts';
import { StepsOfChoice } from '../../../src/engines/inference/steps.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';

describe('the worst case as a function of the steps', () => {
  // For a distance, the SDP computes the square.
  it.each(['|x - x*|^2 <= ?', '|x - x*| <= ?', 'f(x) - f* <= ?'])('has the reported derivative: %s', (claim) => {
    const text = theorem({
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
      method: 'x+ = x - ?_k*∇f(x)',
      claim,
    });
    const chosen = [{ name: 'eta', eachStep: true }];
    const { underTest } = parameterQuestion(theoremUnderTest('asked', text, library), 0, chosen);
    const choice = new StepsOfChoice(underTest, 0, chosen, 2, { L: 1, D: 1, mu: 0.1 });
    const steps = [1.2, 1.3];
    for (const [k, derivative] of choice.at(steps).gradient.entries()) {
      const up = choice.at(steps.with(k, steps[k] + 1e-4)).value;
      const down = choice.at(steps.with(k, steps[k] - 1e-4)).value;
      expect(derivative / ((up - down) / 2e-4)).toBeCloseTo(1, 4);
    }
  });
});
