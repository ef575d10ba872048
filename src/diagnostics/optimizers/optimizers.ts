/**
 * The known optimizers on vectors, each with its published update rule. In a rule, x is the weights, g(x) the gradient,
 * k the iteration counted from 0, `m+` the next value of `m`, and `m0` its initial value. Operations on vectors act
 * entry by entry, so `x0^0` is a vector of ones.
 */

import type { Method } from '../../definitions/method.js';
import { parseFormula } from '../../language/check/formula.js';
import { freeSymbols } from '../../language/ir/formula.js';
import {
  adamW,
  amsGrad,
  centeredRmsProp,
  adam as handbookAdam,
  prodigyAdam,
  scheduleFreeAdamW,
} from '../../library/methods/adaptive.js';
import { gradientDescent, stochasticGradientDescent } from '../../library/methods/gradientSteps.js';
import {
  heavyBall,
  nesterovWithMomentum,
  stochasticHeavyBall,
  stochasticNesterov,
} from '../../library/methods/momentum.js';

/** An optimizer as its paper states it. Hyperparameters have the names that libraries use. */
export interface NamedOptimizer {
  readonly title: string;
  readonly source: string;
  /** The lines of the update rule, or a method of the library. */
  readonly steps: readonly string[] | HandbookMethod;
  /** The default hyperparameters. */
  readonly settings: Readonly<Record<string, number>>;
  /** Methods of the library with the same iterates. Their theorems apply to the optimizer. */
  readonly also?: readonly HandbookMethod[];
}

/** A method of the library, with the optimizer's names for its parameters, such as { alpha: 'lr' }. */
export interface HandbookMethod {
  readonly method: Method;
  readonly names: Readonly<Record<string, string>>;
  /** Formulas that replace the method's defaults. */
  readonly formulas?: Readonly<Record<string, string>>;
  /** The variable that corresponds to the weights, if it is not x. */
  readonly at?: string;
  /** Whether the iterates agree only for a constant learning rate. */
  readonly needsConstantRate?: boolean;
}

const MEAN = 'm+ = beta1*m + (1 - beta1)*g(x)';
const SQUARES = 'v+ = beta2*v + (1 - beta2)*g(x)^2';
/** The bias-corrected averages. */
const M = 'm+/(1 - beta1^(k + 1))';
const V = 'v+/(1 - beta2^(k + 1))';
const ADAM = { lr: 0.001, beta1: 0.9, beta2: 0.999, eps: 1e-8 };

const PRODIGY = { ...ADAM, lr: 1, first: 1e-6, decay: 0 };
const prodigy = { method: prodigyAdam, names: { alpha: 'lr', d0: 'first', lambda: 'decay' } };

const momentum = { eta: 'lr', beta: 'beta' };

/** The optimizers that boundlab knows by name. */
export const OPTIMIZERS: Readonly<Record<string, NamedOptimizer>> = {
  'gradient-descent': {
    title: 'Gradient descent',
    source: 'Cauchy, 1847',
    steps: ['x+ = x - lr*g(x)'],
    settings: { lr: 0.01 },
    also: [gradientDescent, stochasticGradientDescent].map((method) => ({ method, names: { eta: 'lr' } })),
  },
  'heavy-ball': {
    title: 'Heavy ball',
    source: 'Polyak, 1964',
    steps: ['v+ = beta*v + g(x)', 'x+ = x - lr*v+'],
    settings: { lr: 0.01, beta: 0.9 },
    also: [heavyBall, stochasticHeavyBall].map((method) => ({ method, names: momentum, needsConstantRate: true })),
  },
  'averaged-momentum': {
    title: 'Momentum as a moving average',
    source: 'Kingma & Ba, 2015, without their squares',
    steps: ['m+ = beta*m + (1 - beta)*g(x)', 'x+ = x - lr*m+'],
    settings: { lr: 0.01, beta: 0.9 },
  },
  nesterov: {
    title: 'Nesterov momentum',
    source: 'Sutskever et al., 2013, at the points where gradients are taken',
    steps: ['v+ = beta*v + g(x)', 'x+ = x - lr*(g(x) + beta*v+)'],
    settings: { lr: 0.01, beta: 0.9 },
    also: [nesterovWithMomentum, stochasticNesterov].map((method) => ({
      method,
      names: momentum,
      at: 'y',
      needsConstantRate: true,
    })),
  },
  'sign-descent': {
    title: 'Sign descent',
    source: 'Bernstein et al., 2018',
    steps: ['m+ = beta*m + (1 - beta)*g(x)', 'x+ = x - lr*sign(m+)'],
    settings: { lr: 0.01, beta: 0 },
  },
  adam: {
    title: 'Adam',
    source: 'Kingma & Ba, 2015, Algorithm 1',
    steps: { method: handbookAdam, names: { alpha: 'lr' } },
    settings: ADAM,
  },
  adamw: {
    title: 'AdamW',
    source: 'Loshchilov & Hutter, 2019, with the decay times the rate',
    steps: { method: adamW, names: { alpha: 'lr', lambda: 'decay' } },
    settings: { ...ADAM, decay: 0.01 },
  },
  amsgrad: {
    title: 'AMSGrad',
    source: 'Reddi et al., 2018, Algorithm 2, with the corrections of Adam',
    steps: { method: amsGrad, names: { alpha: 'lr' } },
    settings: ADAM,
  },
  'amsgrad-corrected-first': {
    title: 'AMSGrad with corrected squares',
    source: 'Reddi et al., 2018, Algorithm 2, corrected before squares are compared',
    steps: [
      MEAN,
      's+ = beta2*s + (1 - beta2)*g(x)^2',
      'v+ = max(v, s+/(1 - beta2^(k + 1)))',
      `x+ = x - lr*${M}/(sqrt(v+) + eps)`,
    ],
    settings: ADAM,
  },
  adamax: {
    title: 'AdaMax',
    source: 'Kingma & Ba, 2015, Algorithm 2',
    steps: [MEAN, 'v+ = max(beta2*v, max(g(x), -g(x)))', `x+ = x - lr*${M}/v+`],
    settings: { lr: 0.002, beta1: 0.9, beta2: 0.999 },
  },
  nadam: {
    title: 'NAdam',
    source: 'Dozat, 2016',
    steps: [
      'p0 = 1',
      'a = beta1*(1 - 0.5*0.96^((k + 1)/250))',
      'b = beta1*(1 - 0.5*0.96^((k + 2)/250))',
      'p+ = a*p',
      'm+ = a*m + (1 - a)*g(x)',
      SQUARES,
      `x+ = x - lr*(b*m+/(1 - b*p+) + (1 - a)*g(x)/(1 - p+))/(sqrt(${V}) + eps)`,
    ],
    settings: { ...ADAM, lr: 0.002 },
  },
  'adam-nesterov': {
    title: 'Adam with Nesterov momentum',
    source: 'Dozat, 2016, without its schedule of momentum',
    steps: [
      MEAN,
      SQUARES,
      `x+ = x - lr*(beta1*m+/(1 - beta1^(k + 2)) + (1 - beta1)*g(x)/(1 - beta1^(k + 1)))/(sqrt(${V}) + eps)`,
    ],
    settings: { ...ADAM, lr: 0.002 },
  },
  'averaged-sgd': {
    title: 'SGD that also stores its average',
    source: 'Polyak & Juditsky, 1992, with the steps of Bottou',
    steps: ['a = lr/(1 + decay*lr*k)^power', 'x+ = (1 - decay*a)*x - a*g(x)'],
    settings: { lr: 0.01, decay: 0.0001, power: 0.75 },
  },
  'optimistic-gradient': {
    title: 'Optimistic gradient',
    source: 'Daskalakis et al., 2018',
    steps: ['d = g(x) if k = 0 else q', 'x+ = x - 2*lr*g(x) + lr*d', 'q+ = g(x)'],
    settings: { lr: 0.01 },
  },
  adopt: {
    title: 'ADOPT',
    source: 'Taniguchi et al., 2024, Algorithm 2',
    steps: [
      'd = max(-(k^0.25), min(k^0.25, g(x)/max(sqrt(v), eps)))',
      'm+ = 0*g(x) if k = 0 else beta1*m + (1 - beta1)*d',
      'x+ = x - lr*m+',
      'v+ = g(x)^2 if k = 0 else beta2*v + (1 - beta2)*g(x)^2',
    ],
    settings: { ...ADAM, beta2: 0.9999, eps: 1e-6 },
  },
  radam: {
    title: 'RAdam',
    source: 'Liu et al., 2020, Algorithm 2',
    steps: [
      MEAN,
      SQUARES,
      'q = 2/(1 - beta2) - 1',
      'r = q - 2*(k + 1)*beta2^(k + 1)/(1 - beta2^(k + 1))',
      'c = sqrt((r - 4)*(r - 2)*q/((q - 4)*(q - 2)*r)) if r > 4 else 0',
      `x+ = x - lr*c*${M}/(sqrt(${V}) + eps) if r > 4 else x - lr*${M}`,
    ],
    settings: ADAM,
  },
  adagrad: {
    title: 'AdaGrad',
    source: 'Duchi et al., 2011',
    steps: ['v+ = v + g(x)^2', 'x+ = x - lr*g(x)/(sqrt(v+) + eps)'],
    settings: { lr: 0.01, eps: 1e-10 },
  },
  rmsprop: {
    title: 'RMSProp',
    source: 'Tieleman & Hinton, 2012',
    steps: ['v+ = beta*v + (1 - beta)*g(x)^2', 'x+ = x - lr*g(x)/(sqrt(v+) + eps)'],
    settings: { lr: 0.01, beta: 0.9, eps: 1e-8 },
  },
  'rmsprop-centered': {
    title: 'Centered RMSProp',
    source: 'Graves, 2013, without momentum and with eps outside the root',
    steps: { method: centeredRmsProp, names: { alpha: 'lr' } },
    settings: { lr: 0.01, beta: 0.9, eps: 1e-8 },
  },
  adadelta: {
    title: 'AdaDelta',
    source: 'Zeiler, 2012, Algorithm 1',
    steps: [
      'v+ = beta*v + (1 - beta)*g(x)^2',
      'd = sqrt(s + eps)/sqrt(v+ + eps)*g(x)',
      's+ = beta*s + (1 - beta)*d^2',
      'x+ = x - lr*d',
    ],
    settings: { lr: 1, beta: 0.9, eps: 1e-6 },
  },
  rprop: {
    title: 'Rprop with backtracking',
    source: 'Riedmiller & Braun, 1993',
    steps: [
      's0 = lr*x0^0',
      'c = sign(q*g(x))',
      's+ = min(max(s + (0.2*max(c, 0) + 0.5*min(c, 0))*s, 0.000001), 50)',
      'q+ = g(x) + min(c, 0)*g(x)',
      'd+ = min(c, 0)*d - sign(q+)*s+',
      'x+ = x + d+',
    ],
    settings: { lr: 0.01 },
  },
  'irprop-minus': {
    title: 'iRprop-',
    source: 'Igel & Hüsken, 2003: Rprop without backtracking, which skips a step after a sign change',
    steps: [
      's0 = lr*x0^0',
      'c = sign(q*g(x))',
      's+ = min(max(s + (0.2*max(c, 0) + 0.5*min(c, 0))*s, 0.000001), 50)',
      'q+ = g(x) + min(c, 0)*g(x)',
      'x+ = x - sign(q+)*s+',
    ],
    settings: { lr: 0.01 },
  },
  lion: {
    title: 'Lion',
    source: 'Chen et al., 2023, Algorithm 2',
    steps: ['x+ = x - lr*(sign(beta1*m + (1 - beta1)*g(x)) + decay*x)', 'm+ = beta2*m + (1 - beta2)*g(x)'],
    settings: { lr: 0.0001, beta1: 0.9, beta2: 0.99, decay: 0 },
  },
  yogi: {
    title: 'Yogi',
    source: 'Zaheer et al., 2018, Algorithm 2',
    steps: [MEAN, 'v+ = v - (1 - beta2)*sign(v - g(x)^2)*g(x)^2', 'x+ = x - lr*m+/(sqrt(v+) + eps)'],
    settings: { ...ADAM, lr: 0.01, eps: 0.001 },
  },
  'yogi-corrected': {
    title: 'Yogi with the corrections of Adam',
    source: 'Zaheer et al., 2018, with the corrections of Adam',
    steps: [MEAN, 'v+ = v - (1 - beta2)*sign(v - g(x)^2)*g(x)^2', `x+ = x - lr*${M}/(sqrt(${V}) + eps)`],
    settings: { ...ADAM, lr: 0.01, eps: 0.001 },
  },
  adabelief: {
    title: 'AdaBelief',
    source: 'Zhuang et al., 2020, Algorithm 2',
    steps: [MEAN, 'v+ = beta2*v + (1 - beta2)*(g(x) - m+)^2 + eps*x0^0', `x+ = x - lr*${M}/(sqrt(${V}) + eps)`],
    settings: ADAM,
  },
  adan: {
    title: 'Adan',
    source: 'Xie et al., 2022, Algorithm 1, with 1 - beta for beta and corrected as by its authors',
    steps: [
      'd = 0*g(x) if k = 0 else g(x) - q',
      'q+ = g(x)',
      MEAN,
      'v+ = beta2*v + (1 - beta2)*d',
      's+ = beta3*s + (1 - beta3)*(g(x) + beta2*d)^2',
      `x+ = x - lr*(${M} + beta2*${V})/(sqrt(s+/(1 - beta3^(k + 1))) + eps)`,
    ],
    settings: { lr: 0.001, beta1: 0.98, beta2: 0.92, beta3: 0.99, eps: 1e-8 },
  },
  ademamix: {
    title: 'AdEMAMix',
    source: 'Pagliardini et al., 2024, without its schedules',
    steps: [MEAN, SQUARES, 's+ = beta3*s + (1 - beta3)*g(x)', `x+ = x - lr*(${M} + alpha*s+)/(sqrt(${V}) + eps)`],
    settings: { ...ADAM, beta3: 0.9999, alpha: 5 },
  },
  laprop: {
    title: 'LaProp',
    source: 'Ziyin et al., 2020',
    steps: [SQUARES, `m+ = beta1*m + (1 - beta1)*g(x)/(sqrt(${V}) + eps)`, `x+ = x - lr*${M}`],
    settings: ADAM,
  },
  novograd: {
    title: 'NovoGrad',
    source: 'Ginsburg et al., 2019, Algorithm 1',
    steps: [
      'v+ = |g(x)|^2 if k = 0 else beta2*v + (1 - beta2)*|g(x)|^2',
      'm+ = beta1*m + g(x)/(sqrt(v+) + eps)',
      'x+ = x - lr*m+',
    ],
    settings: { lr: 0.01, beta1: 0.9, beta2: 0.25, eps: 1e-6 },
  },
  madgrad: {
    title: 'MADGRAD',
    source: 'Defazio & Jelassi, 2021, Algorithm 1',
    steps: [
      'a = (lr + eps)*sqrt(k + 1)',
      's+ = s + a*g(x)',
      'v+ = v + a*g(x)^2',
      'x+ = beta*x + (1 - beta)*(x0 - s+/(v+^(1/3) + eps))',
    ],
    settings: { lr: 0.01, beta: 0.9, eps: 1e-6 },
  },
  fromage: {
    title: 'Fromage',
    source: 'Bernstein et al., 2020',
    steps: ['x+ = (x - lr*|x|*g(x)/|g(x)|)/sqrt(1 + lr^2)'],
    settings: { lr: 0.01 },
  },
  dog: {
    title: 'Distance over gradients (DoG)',
    source: 'Ivgi et al., 2023',
    steps: [
      'r0 = first*(1 + |x0|)',
      'r+ = max(r, |x - x0|)',
      's+ = s + |g(x)|^2',
      'x+ = x - lr*r+/sqrt(s+ + eps)*g(x)',
    ],
    settings: { lr: 1, first: 0.000001, eps: 1e-8 },
  },
  dowg: {
    title: 'Distance over weighted gradients (DoWG)',
    source: 'Khaled et al., 2023, Algorithm 1',
    steps: ['r0 = first', 'r+ = max(r, |x - x0|^2)', 's+ = s + r+*|g(x)|^2', 'x+ = x - lr*r+/(sqrt(s+) + eps)*g(x)'],
    settings: { lr: 1, first: 0.0001, eps: 0.0001 },
  },
  lamb: {
    title: 'LAMB',
    source: 'You et al., 2020, Algorithm 2',
    steps: [
      MEAN,
      SQUARES,
      `d = ${M}/(sqrt(${V}) + eps) + decay*x`,
      'r = |x|/|d| if |x|*|d| > 0 else 0',
      'x+ = x - lr*r*d',
    ],
    settings: { ...ADAM, eps: 1e-6, decay: 0 },
  },
  lars: {
    title: 'LARS',
    source: 'You et al., 2017, Algorithm 1',
    steps: [
      'd = g(x) + decay*x',
      'r = trust*|x|/(|g(x)| + decay*|x|) if |x|*|d| > 0 else 0',
      'v+ = beta*v + lr*r*d',
      'x+ = x - v+',
    ],
    settings: { lr: 0.1, beta: 0.9, trust: 0.001, decay: 0 },
  },
  'schedule-free': {
    title: 'Schedule-free SGD',
    source: 'Defazio et al., 2024, at the points where gradients are taken',
    steps: ['z+ = z - lr*g(x)', 'y+ = (1 - 1/(k + 1))*y + z+/(k + 1)', 'x+ = (1 - beta)*z+ + beta*y+'],
    settings: { lr: 0.1, beta: 0.9 },
  },
  'schedule-free-adamw': {
    title: 'Schedule-free AdamW',
    source: 'Defazio et al., 2024, without warmup, at the points where gradients are taken',
    steps: [
      SQUARES,
      `z+ = z - lr*(g(x)/(sqrt(${V}) + eps) + decay*x)`,
      'y+ = (1 - 1/(k + 1))*y + z+/(k + 1)',
      'x+ = (1 - beta1)*z+ + beta1*y+',
    ],
    settings: { ...ADAM, lr: 0.0025, decay: 0 },
    also: [
      {
        method: scheduleFreeAdamW,
        names: { alpha: 'lr', lambda: 'decay', beta1: 'beta1', beta2: 'beta2', eps: 'eps' },
        at: 'y',
        needsConstantRate: true,
      },
    ],
  },
  prodigy: {
    title: 'Prodigy',
    source: "Mishchenko & Defazio, 2023, Adam form, with eps as in the authors' code",
    steps: prodigy,
    settings: PRODIGY,
  },
  'prodigy-corrected': {
    title: 'Prodigy with bias correction',
    source: 'Mishchenko & Defazio, 2023, with the bias correction of Adam in the learning rate',
    steps: { ...prodigy, formulas: { c: 'sqrt(1 - beta2^(k + 1))/(1 - beta1^(k + 1))' } },
    settings: PRODIGY,
  },
};

/**
 * Tests whether a theorem's formulas for the parameters of a method can be passed to the optimizer. They must not
 * override a derived parameter, such as Adam's bias correction, and only the learning rate may depend on k.
 */
export const canBeSet = (
  { names, method, needsConstantRate }: HandbookMethod,
  formulas: Readonly<Record<string, string>>,
): boolean =>
  Object.entries(formulas).every(
    ([parameter, formula]) =>
      method.parameters[parameter][1] === parameter &&
      (!freeSymbols(parseFormula(formula)).includes('k') || (names[parameter] === 'lr' && !needsConstantRate)),
  );

/** Returns the methods of the library that correspond to an optimizer. */
export function handbookMethods({ steps, also = [] }: NamedOptimizer): readonly HandbookMethod[] {
  return 'method' in steps ? [steps, ...also] : also;
}
