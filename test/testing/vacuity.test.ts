import { describe, expect, it } from 'vitest';
import {
  gradientDescent,
  proximalGradient,
  stochasticGradientDescent,
} from '../../src/library/methods/gradientSteps.js';
import { effortOf } from '../../src/simulation/effort.js';
import { drawPool } from '../../src/simulation/testCasePool.js';
import { TestRunner } from '../../src/simulation/testRunner.js';
import { vacuity } from '../../src/testing/vacuity.js';
import { stated, type TestText } from '../support/stated.js';

const text: TestText = {
  title: 'test',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { T: '4', h: '[0.1, 1]', eta: 'h/L' },
  claim: 'gradNorm <= L*D',
};
const seen = (changes: TestText): string | undefined => {
  const about = stated({ ...text, ...changes });
  const effort = effortOf({ level: 'default' });
  return vacuity(new TestRunner(about, 1, effort), about.theorem.claims[0], drawPool(about, 1, effort));
};

describe('vacuity', () => {
  it('names what a bound never gets below', () => {
    expect(seen({})).toBe('L*D');
    expect(seen({ claim: 'gradNorm <= L*D/(k + 1)' })).toBeUndefined();
  });

  it('forgets what a bound once got below, even where it grows above it again', () => {
    // sqrt(2 L Delta) after one step, less than L D on all but the steepest quadratics, and at least L D after two.
    expect(seen({ claim: 'gradNorm <= max(sqrt(2*L*Delta), L*D*(k - 1))' })).toBe('sqrt(2*L*Delta)');
  });

  it('waits for a bound that falls, however short the runs are', () => {
    expect(seen({ claim: 'gradNorm <= 100*L*D/(k + 1)' })).toBeUndefined();
    expect(seen({ claim: 'gradNorm <= 100*L*D' })).toBe('L*D');
  });

  it('takes nothing for known that noise can undo', () => {
    const assumes = ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'];
    const noisy = { assumes, method: stochasticGradientDescent, claim: 'E[gap] <= Delta + sigma2/(2*mu)' };
    expect(seen(noisy)).toBeUndefined();
  });

  it('takes a bound of the gap by curvature for known only where the gradient vanishes at the minimizer', () => {
    const bounded = { claim: 'gap <= L*D^2/2' };
    expect(seen(bounded)).toBe('L*D^2/2');
    const composite = { assumes: ['convex', 'smooth(L)', 'composite'], method: proximalGradient };
    expect(seen({ ...bounded, ...composite })).toBeUndefined();
    expect(seen({ ...bounded, ...composite, claim: 'gap <= Delta' })).toBe('Delta');
  });
});
