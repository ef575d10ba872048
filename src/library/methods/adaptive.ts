import { method } from '../../simulation/method.js';

/** Coordinate by coordinate. */
export const adaGrad = method({
  title: 'AdaGrad, diagonal',
  steps: ['v+ = v + g(x)^2', 'x+ = x - eta*g(x)/sqrt(v+)'],
});

/** On a box the Euclidean projection is the one in the adaptive norm too: both clip. */
export const onlineAdaGrad = method({
  title: 'AdaGrad, diagonal, online',
  steps: ['v+ = v + ∇l(x)^2', 'x+ = proj(x - eta*∇l(x)/sqrt(v+))'],
});

/** One step size for all coordinates. */
export const adaGradNorm = method({
  title: 'AdaGrad-Norm',
  steps: ['s0 = b0^2', 's+ = s + |∇f(x)|^2', 'x+ = x - eta*∇f(x)/sqrt(s+)'],
});

export const onlineAdaGradNorm = method({
  title: 'AdaGrad-Norm, online',
  steps: ['s0 = b0^2', 's+ = s + |∇l(x)|^2', 'x+ = proj(x - eta*∇l(x)/sqrt(s+))'],
});

/** With beta2 = 1 it is AdaGrad with a constant under the root. */
export const rmsProp = method({
  title: 'RMSProp',
  steps: ['v+ = beta2*v + g(x)^2', 'x+ = x - alpha*g(x)/sqrt(c + v+)'],
  where: { c: 'v0' },
});

const moments = (gradient: string, square = 'v'): string[] => [
  `m+ = beta1*m + (1 - beta1)*${gradient}`,
  `${square}+ = beta2*${square} + (1 - beta2)*${gradient}^2`,
];
/** Of the squares s so far. */
const LARGEST = 'v+ = max(v, s+)';
const STEP = 'x - alpha*(m+/c1)/(sqrt(v+/c2) + eps)';
/** Corrections of the start; '1' is none. */
const where = { c1: '1 - beta1^(k + 1)', c2: '1 - beta2^(k + 1)' };

export const adam = method({
  title: 'Adam',
  steps: [...moments('g(x)'), `x+ = ${STEP}`],
  where,
});

export const onlineAdam = method({
  title: 'Adam, online',
  steps: [...moments('∇l(x)'), `x+ = proj(${STEP})`],
  where,
});

/** Divides by the largest v so far. */
export const amsGrad = method({
  title: 'AMSGrad',
  steps: [...moments('g(x)', 's'), LARGEST, `x+ = ${STEP}`],
  where,
});

export const onlineAmsGrad = method({
  title: 'AMSGrad, online',
  steps: [...moments('∇l(x)', 's'), LARGEST, `x+ = proj(${STEP})`],
  where,
});

export const adamW = method({
  title: 'Adam with decoupled weight decay (AdamW)',
  steps: [...moments('g(x)'), `x+ = ${STEP} - alpha*lambda*x`],
  where,
});

/**
 * The largest distance from the start so far, over the length of all gradients.
 *
 * source  Ivgi, Hinder & Carmon, DoG is SGD's best friend, 2023
 */
export const distanceOverGradients = method({
  title: 'Distance over gradients (DoG)',
  steps: ['r0 = d0', 's+ = s + |g(x)|^2', 'x+ = x - r*g(x)/sqrt(s+)', 'r+ = max(r, |x+ - x0|)'],
});

/**
 * Dual averaging with weights r, a lower bound on the distance of the start from a minimizer that gradients tell.
 *
 * source  Defazio & Mishchenko, Learning-rate-free learning by D-adaptation, 2023, Algorithm 1 with sums that begin at G^2
 */
export const dAdaptation = method({
  title: 'D-adaptation',
  steps: [
    'r0 = d0',
    's0 = G^2',
    's+ = s + |g(x)|^2',
    'e+ = e + r^2*|g(x)|^2/sqrt(s)',
    'v+ = v + r*g(x)',
    'x+ = x0 - v+/sqrt(s+)',
    'a+ = (|v+|^2/sqrt(s+) - e+)/2',
    'r+ = max(r, a+/|v+|)',
  ],
});

/**
 * The guess r of the distance of the start from a minimizer is what gradients tell of it.
 *
 * source  Mishchenko & Defazio, Prodigy: an expeditiously adaptive parameter-free learner, 2023
 */
export const prodigy = method({
  title: 'Prodigy, gradient descent form',
  steps: [
    'r0 = d0',
    's+ = s + r^2*|g(x)|^2',
    'eta = r^2/sqrt(r^2*G^2 + s+)',
    'x+ = x - eta*g(x)',
    'e+ = e + eta*<g(x), x0 - x>',
    'r+ = max(r, e+/|x+ - x0|)',
  ],
});

/**
 * RMSProp that divides by an estimate of the gradient's standard deviation instead of its root mean square. The paper has eps
 * under the root and adds momentum; this is the form of PyTorch.
 *
 * @see Graves, Generating sequences with recurrent neural networks, 2013
 */
export const centeredRmsProp = method({
  title: 'Centered RMSProp',
  steps: [
    'm+ = beta*m + (1 - beta)*g(x)',
    'v+ = beta*v + (1 - beta)*g(x)^2',
    'x+ = x - alpha*g(x)/(sqrt(v+ - m+^2) + eps)',
  ],
});

/**
 * Takes RMSProp steps with z and averages them in x. Gradients are evaluated at y, between the two. There is no warmup.
 *
 * @see Defazio et al., The road less scheduled, 2024
 */
export const scheduleFreeAdamW = method({
  title: 'Schedule-free AdamW',
  steps: [
    'v+ = beta2*v + (1 - beta2)*g(y)^2',
    'z+ = z - alpha*(g(y)/(sqrt(v+/c2) + eps) + lambda*y)',
    'x+ = (1 - c)*x + c*z+',
    'y+ = (1 - beta1)*z+ + beta1*x+',
  ],
  where: { c: '1/(k + 1)', c2: where.c2 },
});

/**
 * Adam whose step size is multiplied by r, an estimate of the distance to a minimizer that starts at d0. The factor c is an
 * optional bias correction. As in the authors' code, eps is multiplied by the updated estimate.
 *
 * @see Mishchenko & Defazio, Prodigy: an expeditiously adaptive parameter-free learner, 2023
 */
export const prodigyAdam = method({
  title: 'Prodigy, Adam form',
  steps: [
    'r0 = d0',
    'm+ = beta1*m + (1 - beta1)*r*g(x)',
    'v+ = beta2*v + (1 - beta2)*r^2*g(x)^2',
    'e+ = sqrt(beta2)*e + alpha*c*r^2*<g(x), x0 - x>',
    's+ = sqrt(beta2)*s + alpha*c*r^2*g(x)',
    'r+ = max(r, e+/<s+, sign(s+)>)',
    'x+ = x - alpha*c*r*m+/(sqrt(v+) + r+*eps) - alpha*c*r*lambda*x',
  ],
  where: { c: '1' },
});
