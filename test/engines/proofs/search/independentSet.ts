/**
 * Sixteen theorems with one worker and Euclidean steps. They were derived by us, and written before any of them was
 * run. The search was not changed to fit them.
 */

import { NOISE, NONCONVEX, type OrdinaryTheorem, PL } from './ordinaryTheorem.ts';

const SGD = 'x+ = x - eta*g(x)';
const MEAN = 'E[mean_{j<k} |∇f(x_j)|^2]';
const FLOOR = 'With beta = 0 on a quadratic, the floor is at least L*eta*sigma^2/2.';
const DIVERGES = 'It admits gradient descent with the step size 3/L.';

export const INDEPENDENT_SET: Readonly<Record<string, OrdinaryTheorem>> = {
  'sgd-pl-exponential': {
    method: SGD,
    assumes: [...PL, ...NOISE],
    where: ['mu <= L', 'eta <= 1/L'],
    claim: 'E[f(x) - f*] <= exp(-eta*mu*k)*Delta + L*eta*sigma^2/mu',
    reason: 'E gap+ <= (1 - eta*mu)*gap + L*eta^2*sigma^2/2.',
    variant: {
      claim: 'E[f(x) - f*] <= exp(-3*eta*mu*k)*Delta + L*eta*sigma^2/mu',
      reason: 'Without noise on a quadratic, the rate is (1 - eta*mu)^2.',
    },
  },
  'sgd-distance-minimum': {
    method: SGD,
    assumes: ['strongly-convex(mu)', 'L-smooth', ...NOISE],
    where: ['eta <= min(1/(2*L), 1/mu)'],
    claim: 'E[|x - x*|^2] <= exp(-eta*mu*k)*D^2 + 2*eta*sigma^2/mu',
    reason: 'E|x+ - x*|^2 <= (1 - eta*mu)*|x - x*|^2 + eta^2*sigma^2.',
    variant: {
      claim: 'E[|x - x*|^2] <= exp(-eta*mu*k)*D^2 + eta*sigma^2/(4*mu)',
      reason: 'On a quadratic, the floor is at least eta*sigma^2/(2*mu).',
    },
  },
  'heavy-ball-nonconvex': {
    method: 'm+ = beta*m + g(x); x+ = x - eta*m+',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['0 <= beta < 1', 'eta <= min((1 - beta)/(2*L), (1 - beta)^2/(4*L))'],
    claim: `${MEAN} <= 4*(1 - beta)*Delta/(eta*k) + 3*L*eta*sigma^2/(1 - beta)`,
    reason: 'The descent lemma at z = x - eta*beta*m/(1 - beta).',
    variant: { claim: `${MEAN} <= 4*(1 - beta)*Delta/(eta*k) + L*eta*sigma^2/(4*(1 - beta))`, reason: FLOOR },
  },
  'error-feedback': {
    method: 'p = eta*g(x) + e; c = C(p); x+ = x - c; e+ = p - c',
    assumes: [...NONCONVEX, 'unbiased', 'bounded-second-moment(G)', 'contraction(delta)'],
    where: ['eta > 0', '0 < delta <= 1'],
    claim: `${MEAN} <= 2*Delta/(eta*k) + L*eta*G^2 + 4*eta^2*L^2*G^2*(1 - delta)/delta^2`,
    reason: 'The descent lemma at z = x - e, with E|e|^2 <= 4*(1 - delta)*eta^2*G^2/delta^2.',
    variant: { claim: `${MEAN} <= 2*Delta/(eta*k)`, reason: 'With Delta = 0 the noise moves the iterate.' },
  },
  'strong-growth': {
    method: SGD,
    assumes: [...NONCONVEX, 'unbiased', 'strong-growth(rho)'],
    where: ['rho >= 1', 'eta <= 1/(rho*L)'],
    claim: `${MEAN} <= 2*Delta/(eta*k)`,
    reason: 'E f+ <= f - eta*(1 - L*eta*rho/2)*|∇f|^2.',
    variant: { where: ['rho >= 1', 'eta <= 3/(rho*L)'], reason: DIVERGES },
  },
  'sgd-convex-tuned': {
    method: SGD,
    assumes: ['convex', 'L-smooth', ...NOISE],
    where: ['sigma > 0', 'R > 0', '|x0 - x*| <= R', 'eta = min(1/(2*L), R/(sigma*sqrt(T)))'],
    claim: 'E[f(mean_{j<T} x_j) - f*] <= 2*L*R^2/T + 2*sigma*R/sqrt(T)',
    reason: 'The bound R^2/(eta*T) + eta*sigma^2, with 1/eta <= 2*L + sigma*sqrt(T)/R.',
    variant: { claim: 'E[f(mean_{j<T} x_j) - f*] <= 2*L*R^2/T', reason: 'With noise, the rate is 1/sqrt(T).' },
  },
  'subgradient-decaying': {
    method: 'x+ = x - c/sqrt(k + 1)*∇f(x)',
    assumes: ['convex', 'lipschitz(G)'],
    where: ['c > 0'],
    claim: 'min_{j<k} f(x_j) - f* <= (D^2 + c^2*G^2*(1 + log(k)))/(2*c*sqrt(k))',
    reason: 'The steps add up to at least c*sqrt(k), and their squares to at most c^2*(1 + log(k)).',
    variant: {
      claim: 'min_{j<k} f(x_j) - f* <= (D^2 + c^2*G^2*(1 + log(k)))/(2*c*k)',
      reason: 'No such method has the rate log(k)/k on Lipschitz functions.',
    },
  },
  'usam-exact': {
    method: 'x+ = x - eta*∇f(x + rho*∇f(x))',
    assumes: NONCONVEX,
    where: ['eta <= 1/L', 'rho <= 1/(2*L)'],
    claim: 'mean_{j<k} |∇f(x_j)|^2 <= 3*Delta/(eta*k)',
    reason: 'f+ <= f - eta/2*(1 - L^2*rho^2)*|∇f|^2.',
    variant: {
      claim: 'mean_{j<k} |∇f(x_j)|^2 <= Delta/(2*eta*k)',
      reason: 'On a Huber function, each step lowers f by eta*|∇f|^2.',
    },
  },
  'sam-nonconvex': {
    method: 'v_k = ∇f(x_k; xi_{1,k}); x_{k+1} = x_k - eta*∇f(x_k + rho*v_k/|v_k|; xi_{2,k})',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['eta <= 1/L', 'rho > 0'],
    claim: `${MEAN} <= 2*Delta/(eta*k) + 2*L^2*rho^2 + L*eta*sigma^2`,
    reason: 'E f+ <= f - eta/2*|∇f|^2 + eta/2*L^2*rho^2 + L*eta^2*sigma^2/2.',
    variant: {
      claim: `${MEAN} <= 2*Delta/(eta*k) + L*eta*sigma^2`,
      reason: 'Without noise, SAM oscillates on a quadratic.',
    },
  },
  'quantized-sgd': {
    method: 'x+ = x - eta*C(g(x))',
    assumes: [...NONCONVEX, ...NOISE, 'unbiased-compressor(omega)'],
    where: ['eta <= 1/(L*(1 + omega))'],
    claim: `${MEAN} <= 2*Delta/(eta*k) + (1 + omega)*L*eta*sigma^2`,
    reason: 'E|C(g)|^2 <= (1 + omega)*(|∇f|^2 + sigma^2).',
    variant: { where: ['eta <= 3/(L*(1 + omega))'], reason: DIVERGES },
  },
  'relative-error-exponential': {
    method: 'x+ = x - eta*d(x)',
    assumes: [...PL, 'relative-error(a)'],
    where: ['mu <= L', '0 <= a < 1', 'eta <= 1/L'],
    claim: 'f(x) - f* <= exp(-eta*mu*(1 - a^2)*k)*Delta',
    reason: 'f+ <= f - eta/2*|∇f|^2 + eta/2*|d - ∇f|^2.',
    variant: {
      claim: 'f(x) - f* <= exp(-3*eta*mu*(1 - a^2)*k)*Delta',
      reason: 'With a = 0 on a quadratic, the rate is (1 - eta*mu)^2.',
    },
  },
  'extragradient-joint': {
    method: 'y_k = x_k - eta*∇f(x_k; xi_{1,k}); x_{k+1} = x_k - eta*∇f(y_k; xi_{2,k})',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['eta > 0', 'L*eta + L^2*eta^2 <= 3/4'],
    claim: `${MEAN} <= 3*Delta/(eta*k) + 2*L*eta*sigma^2`,
    reason: 'E f+ <= f - eta/2*|∇f|^2 + L^2*eta^3/2*(|∇f|^2 + sigma^2) + L*eta^2*sigma^2/2, with L*eta <= 1/2.',
    variant: { where: ['eta > 0', 'L*eta + L^2*eta^2 <= 6'], reason: 'With L*eta = 2 it diverges on a quadratic.' },
  },
  'momentum-tuned': {
    method: 'm+ = beta*m + (1 - beta)*g(x); x+ = x - eta*m+',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['0 <= beta < 1', 'c > 0', 'eta = min((1 - beta)/(4*L), c/sqrt(T))'],
    claim: 'E[mean_{j<T} |∇f(x_j)|^2] <= 12*L*Delta/((1 - beta)*T) + (3*Delta/c + 2*L*c*sigma^2)/sqrt(T)',
    reason: 'The descent lemma at z = x - eta*beta*m/(1 - beta) gives 3*Delta/(eta*T) + 2*L*eta*sigma^2.',
    variant: {
      claim: 'E[mean_{j<T} |∇f(x_j)|^2] <= 12*L*Delta/((1 - beta)*T) + 3*Delta/(c*sqrt(T))',
      reason: 'With Delta = 0 the noise moves the iterate.',
    },
  },
  'growing-variance-pl': {
    method: SGD,
    assumes: [...PL, 'unbiased', 'variance-growth(0, M, sigma^2)'],
    where: ['mu <= L', 'M >= 0', 'eta <= 1/(L*(1 + M))'],
    claim: 'E[f(x) - f*] <= (1 - eta*mu)^k*Delta + L*eta*sigma^2/(2*mu)',
    reason: 'E f+ <= f - eta/2*|∇f|^2 + L*eta^2*sigma^2/2.',
    variant: { where: ['mu <= L', 'M >= 0', 'eta <= 1/L'], reason: 'For a large M, multiplicative noise diverges.' },
  },
  'quasi-hyperbolic': {
    method: 'v = g(x); m+ = beta*m + (1 - beta)*v; x+ = x - eta*((1 - nu)*v + nu*m+)',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['0 <= beta < 1', '0 <= nu <= 1', 'eta <= (1 - beta)/(4*L)'],
    claim: `${MEAN} <= 3*Delta/(eta*k) + 2*L*eta*sigma^2`,
    reason: 'The descent lemma at z = x - eta*nu*beta*m/(1 - beta).',
    variant: { claim: `${MEAN} <= 3*Delta/(eta*k) + L*eta*sigma^2/4`, reason: FLOOR },
  },
  'compressed-differences-root': {
    method: 'v_0 = ∇f(x_0); x+ = x - eta*v; v+ = v + C(∇f(x+) - v)/(1 + omega)',
    assumes: [...NONCONVEX, 'unbiased-compressor(omega)'],
    where: ['eta <= 1/(L + 2*L*sqrt(omega*(1 + omega)))'],
    claim: `${MEAN} <= 2*Delta/(eta*k)`,
    reason:
      'C/(1 + omega) is a contraction with a = 1/(1 + omega). EF21 needs eta*L*(1 + s/(1 - s)) <= 1 for s = sqrt(1 - a), and s/(1 - s) <= 2*s/a.',
    variant: { where: ['eta <= 3/(L + 2*L*sqrt(omega*(1 + omega)))'], reason: DIVERGES },
  },
};
