/** Combines methods and claims at random, to test the formulation of PEPs. */

import {
  gradientDescent,
  proximalGradient,
  stochasticGradientDescent,
} from '../../../src/model/library/methods/gradientSteps.ts';
import { inexactGradientDescent } from '../../../src/model/library/methods/inexact.ts';
import { heavyBall, nesterov } from '../../../src/model/library/methods/momentum.ts';
import type { TheoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import type { Stream } from '../../../src/numerics/random.ts';
import { stated } from '../../support/stated.ts';

const pick = <T>(from: readonly T[], random: Stream): T => from[random.index(from.length)];

const CLASSES = [
  ['convex', 'smooth(L)', 'minimizer'],
  ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  ['quadratic', 'strongly-convex(mu)', 'smooth(L)', 'minimizer'],
] as const;
const COMPOSITE = [
  ['convex', 'smooth(L)', 'composite'],
  ['convex', 'smooth(L)', 'constrained', 'bounded-set(diam)'],
] as const;

/** Methods, with their function classes and further assumptions. */
const METHODS = [
  { method: gradientDescent, on: CLASSES },
  { method: nesterov, on: CLASSES },
  { method: heavyBall, on: CLASSES, parameters: { beta: '0.3' } },
  { method: proximalGradient, on: COMPOSITE },
  { method: inexactGradientDescent, on: CLASSES, noise: [['absolute-error(delta)'], ['relative-error(eps)']] },
  { method: stochasticGradientDescent, on: CLASSES, noise: [['unbiased', 'bounded-variance(sigma2)']] },
] as const;

/** Left sides, with constant and measured right sides of the same unit. */
const CLAIMS = [
  { measure: 'gap', right: ['Delta', 'L*D^2', 'gap0', '0.9*gap_{k-1}'] },
  { measure: 'dist', right: ['D', 'dist0', 'dist_{k-1}'] },
  { measure: 'distSquared', right: ['D^2', 'distSquared0', '2*distSquared_{k-1}'] },
  { measure: 'gradNorm', right: ['L*D', 'gradNorm0'] },
  { measure: 'gradSquared', right: ['L*Delta', 'gradSquared0'] },
] as const;

/** Returns a random theorem. It may be false, but every run must still be feasible for its PEP. */
export function combination(random: Stream): TheoremUnderTest {
  const { method, on, ...more } = pick<(typeof METHODS)[number]>(METHODS, random);
  const noise = 'noise' in more ? pick<readonly string[]>(more.noise, random) : [];
  const { measure, right } = pick<(typeof CLAIMS)[number]>(CLAIMS, random);
  const assumes = [...pick<readonly string[]>(on, random), ...noise];
  const parameters = {
    eta: `${pick(['0.3', '1', '1.7'], random)}/L`,
    ...('parameters' in more ? more.parameters : {}),
  };
  const left = noise.includes('unbiased') ? `E[${measure}]` : measure;
  const claim = `${left} <= ${pick<string>(right, random)} when k >= 1`;
  return stated({ title: JSON.stringify([assumes, method.title, claim]), assumes, method, parameters, claim });
}
