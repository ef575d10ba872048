/** Tests the optimizers of fmin and TensorFlow.js, as they are installed from npm. */
import { describe, expect, it } from 'vitest';
import { compareIterates } from '../../src/api/solvers/compareIterates.ts';
import type { Solver } from '../../src/index.ts';
import '../../src/vitest.ts';
import { byTier } from '../support/tiers.ts';
import { fminConjugateGradient, fminGradientDescent, tensorFlow } from './otherLibraries.ts';

const SEEDS = byTier({ gate: [1], robustness: [1, 2, 3, 4, 5] });

describe('fmin', () => {
  it.each(SEEDS)('meets its bounds although it stops at a small gradient, with the seed %i', (seed) => {
    expect(fminGradientDescent).toMeetBound('gd/pl-linear', { seed });
    const setting = { assumes: ['pl(mu)', 'smooth(L)', 'minimizer'], measure: 'gap', seed } as const;
    const withUsualStep: Solver = (gradient, x, steps, problem) =>
      fminGradientDescent(gradient, x, steps, { value: problem.value, eta: 1 / problem.L } as never);
    expect(withUsualStep).toMeetBound(({ L, mu, k, Delta }) => (1 - mu / L) ** k * Delta, setting);
    // Its line search promises descent, but no theorem of the handbook covers its constants.
    expect(fminConjugateGradient).toMeetBound(({ Delta }) => Delta, setting);
  });

  it('has the iterates of gradient descent', () => {
    expect(fminGradientDescent).toMatchIterates('gradientDescent', { set: { eta: 0.1 } });
  });

  it('has an inexact line search in its conjugate gradients, which therefore differ from the linear method', () => {
    expect(compareIterates(fminConjugateGradient, 'conjugateGradient').difference).toMatchObject({ k: 1 });
  });
});

describe('TensorFlow.js', () => {
  const momentum = { eta: 0.01, beta: 0.9 };

  describe.each<[string, Solver]>([
    ['gd/pl-linear', tensorFlow((train, { eta }) => train.sgd(eta))],
    ['sgd/pl-constant-step', tensorFlow((train, { eta }) => train.sgd(eta))],
    ['momentum/stochastic-pl', tensorFlow((train, { alpha, beta }) => train.momentum(alpha * (1 - beta), beta))],
    // The backend adds 1e-7 under the root.
    ['adaptive/adagrad-pl', tensorFlow((train, { alpha, eps }) => train.adagrad(alpha, eps - 1e-7))],
    ['adam/nonconvex-epsilon', tensorFlow((train, { eta, beta1, beta2, eps }) => train.adam(eta, beta1, beta2, eps))],
  ])('meets %s', (id, solver) => {
    it.each(SEEDS)('with the seed %i', (seed) => expect(solver).toMeetBound(id, { seed }));
  });

  it.each<[string, Record<string, number>, Solver]>([
    ['stochasticGradientDescent', { eta: 0.1 }, tensorFlow((train, { eta }) => train.sgd(eta))],
    ['stochasticHeavyBall', momentum, tensorFlow((train, { eta, beta }) => train.momentum(eta, beta))],
    ['nesterovSgd', momentum, tensorFlow((train, { eta, beta }) => train.momentum(eta, beta, true))],
    ['adam', {}, tensorFlow((train, { alpha, beta1, beta2, eps }) => train.adam(alpha, beta1, beta2, eps))],
  ])('has the iterates of %s', (name, set, solver) => {
    expect(solver).toMatchIterates(name, { set });
  });

  it('has the iterates of AdaGrad, with its initial accumulator and the epsilon of its backend', () => {
    // Next to the usual accumulator of 0.1, float32 would not show the epsilon.
    const rule = ['v+ = v + g(x)^2', 'x+ = x - eta*g(x)/sqrt(v+ + 3e-7 + 1e-7)'];
    expect(tensorFlow((train, { eta }) => train.adagrad(eta, 3e-7))).toMatchIterates(rule, { set: { eta: 0.01 } });
  });

  it('returns NaN in centered RMSProp, since it subtracts epsilon under the root', () => {
    const set = { eta: 0.01, beta: 0.9, eps: 1e-7 };
    const rmsProp = (centered: boolean) =>
      tensorFlow((train, { eta, beta, eps }) => train.rmsprop(eta, beta, 0, eps, centered));
    const square = 'v+ = beta*v + (1 - beta)*g(x)^2';
    expect(rmsProp(false)).toMatchIterates([square, 'x+ = x - eta*g(x)/sqrt(v+ + eps)'], { set });
    const rule = (sign: string) => [
      square,
      'm+ = beta*m + (1 - beta)*g(x)',
      `x+ = x - eta*g(x)/sqrt(v+ - m+^2 ${sign} eps)`,
    ];
    expect(compareIterates(rmsProp(true), rule('+'), { set }).difference).toMatchObject({ k: 1, solver: Number.NaN });
    // Where no root is negative, the other sign has its iterates.
    const tiny = { ...set, eps: 1e-18 };
    expect(rmsProp(true)).toMatchIterates(rule('-'), { set: tiny });
    expect(rmsProp(true)).not.toMatchIterates(rule('+'), { set: tiny });
  });

  it('takes too long a first step in Adadelta, since it divides by the old accumulator', () => {
    const set = { eta: 0.001, rho: 0.95, eps: 1e-6 };
    const adadelta = tensorFlow((train, { eta, rho, eps }) => train.adadelta(eta, rho, eps));
    // Algorithm 1 of Zeiler (2012), arXiv:1212.5701, has the new accumulator v+.
    const rule = (accumulator: string) => [
      'v+ = rho*v + (1 - rho)*g(x)^2',
      `p = sqrt(u + eps)/sqrt(${accumulator} + eps)*g(x)`,
      'u+ = rho*u + (1 - rho)*p^2',
      'x+ = x - eta*p',
    ];
    const { k, previous, solver, method } = compareIterates(adadelta, rule('v+'), { set }).difference!;
    expect(k).toBe(1);
    expect((solver - previous) / (method - previous)).toBeGreaterThan(100);
    // With the old one, u and v stay equal. So the method is SGD, and no comparison can test rho or eps.
    const { difference, untested } = compareIterates(adadelta, rule('v'), { set });
    expect(difference).toBeUndefined();
    expect(untested!.required.map(({ name }) => name)).toEqual(['rho', 'eps']);
  });
});
