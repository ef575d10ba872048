/** Twelve theorems as papers state them, with loose constants. The search was developed on them. */

import { NOISE, NONCONVEX, type OrdinaryTheorem, PL } from './ordinaryTheorem.ts';

export const DEVELOPMENT_SET: Readonly<Record<string, OrdinaryTheorem>> = {
  'sam-pl': {
    method: 'v_k = ∇f(x_k; xi_{1,k}); x_{k+1} = x_k - eta*∇f(x_k + rho*v_k/|v_k|; xi_{2,k})',
    assumes: [...PL, ...NOISE],
    where: ['mu <= L', 'eta <= 1/L', 'rho > 0'],
    claim: 'E[f(x) - f*] <= (1 - eta*mu)^k*Delta + (L^2*rho^2 + L*eta*sigma^2)/mu',
    reason: 'E f+ <= f - eta/2*|∇f|^2 + eta/2*L^2*rho^2 + L*eta^2*sigma^2/2.',
    variant: {
      claim: 'E[f(x) - f*] <= (1 - eta*mu)^k*Delta + (L*eta*sigma^2)/mu',
      reason: 'Without noise, SAM oscillates on a quadratic and does not converge.',
    },
  },
  'ema-convex-average': {
    method: 'm+ = beta*m + (1 - beta)*g(x); x+ = x - eta*m+',
    assumes: ['convex', 'L-smooth', ...NOISE],
    where: ['0 <= beta < 1', 'eta <= (1 - beta)/(2*L)'],
    claim: 'E[f(mean_{j<k} x_j) - f*] <= 2*D^2/(eta*k) + eta*sigma^2',
    reason: 'The distance of z = x + beta/(1 - beta)*(x - x-) to x* telescopes, and Delta <= L*D^2/2.',
    variant: {
      claim: 'E[f(mean_{j<k} x_j) - f*] <= 2*D^2/(eta*k)',
      reason: 'With D = 0 the bound is 0, but the noise moves the iterate.',
    },
  },
  'biased-pl': {
    method: 'x+ = x - eta*g(x)',
    assumes: [...PL, 'variance-growth(0, b, sigma^2)'],
    where: ['0 <= b < 1', 'mu <= L', 'eta <= 1/L'],
    claim: 'E[f(x) - f*] <= (1 - eta*mu*(1 - b))^k*Delta + sigma^2/(mu*(1 - b))',
    reason: 'Each step has f+ <= f - eta/2*|∇f|^2 + eta/2*|g - ∇f|^2, and PL gives the rate.',
    variant: {
      claim: 'E[f(x) - f*] <= (1 - eta*mu*(1 - b))^k*Delta + sigma^2/(4*mu*(1 - b))',
      reason: 'With b = 0 and a constant bias on a quadratic, the gap tends to sigma^2/(2*mu).',
    },
  },
  'decaying-log': {
    method: 'x+ = x - c/sqrt(k + 1)*g(x)',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['c <= 1/L'],
    claim: 'min_{j<k} E[|∇f(x_j)|^2] <= (2*Delta + L*sigma^2*c^2*(1 + log(k)))/(c*sqrt(k))',
    reason:
      'The weighted sum of the descent lemmas; the steps add up to at least c*sqrt(k), and their squares to at most c^2*(1 + log(k)).',
    variant: {
      claim: 'min_{j<k} E[|∇f(x_j)|^2] <= (2*Delta + L*sigma^2*c^2*(1 + log(k)))/(c*k)',
      reason: 'Without noise on a Huber function, the minimum is about Delta/(2*c*sqrt(k)).',
    },
  },
  'ema-pl': {
    method: 'm+ = beta*m + (1 - beta)*g(x); x+ = x - eta*m+',
    assumes: [...PL, ...NOISE],
    where: ['0 <= beta < 1', 'mu <= L', 'eta <= (1 - beta)/(2*L)'],
    claim: 'E[f(x) - f*] <= 2*(1 - eta*mu)^k*Delta + (1 - beta)*sigma^2/mu',
    reason:
      'V = gap + eta*beta^2/(1 - beta)*|m - ∇f(x)|^2 has V+ <= (1 - eta*mu)*V + eta*(1 - beta)*sigma^2 and V_0 <= 2*Delta.',
    variant: {
      claim: 'E[f(x) - f*] <= 2*(1 - 3*eta*mu)^k*Delta + (1 - beta)*sigma^2/mu',
      reason: 'With beta = sigma = 0 on a quadratic, the rate is (1 - eta*mu)^2.',
    },
  },
  'decaying-pl-max': {
    method: 'x+ = x - 2/(mu*(k + s))*g(x)',
    assumes: [...PL, ...NOISE],
    where: ['mu <= L', 's >= 2*L/mu'],
    claim: 'E[f(x) - f*] <= max(s*Delta, 2*L*sigma^2/mu^2)/(k + s)',
    reason:
      'Induction on gap+ <= (1 - 2/t)*gap + 2*L*sigma^2/(mu*t)^2 with t = k + s, as in Bottou, Curtis and Nocedal.',
    variant: {
      claim: 'E[f(x) - f*] <= min(s*Delta, 2*L*sigma^2/mu^2)/(k + s)',
      reason: 'Without noise the bound is 0.',
    },
  },
  'nesterov-nonconvex': {
    method: 'v = g(x); m+ = beta*m + v; x+ = x - eta*(v + beta*m+)',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['0 <= beta < 1', 'eta > 0', '4*L*eta <= (1 - beta)^2'],
    claim: 'E[mean_{j<k} |∇f(x_j)|^2] <= 4*(1 - beta)*Delta/(eta*k) + 3*L*eta*sigma^2/(1 - beta)',
    reason:
      'The descent lemma at z = x - eta*beta^2*m/(1 - beta), with E|m+|^2 <= beta*|m|^2 + |∇f|^2/(1 - beta) + sigma^2.',
    variant: {
      claim: 'E[mean_{j<k} |∇f(x_j)|^2] <= 4*(1 - beta)*Delta/(eta*k) + L*eta*sigma^2/(4*(1 - beta))',
      reason: 'With beta = 0 on a quadratic, the floor is at least L*eta*sigma^2/2.',
    },
  },
  'usam-pl-joint': {
    method: 'x_{k+1} = x_k - eta*∇f(x_k + rho*∇f(x_k; xi_{1,k}); xi_{2,k})',
    assumes: [...PL, ...NOISE],
    where: ['mu <= L', 'eta > 0', 'rho >= 0', 'L*eta + 2*L^2*rho^2 <= 1'],
    claim: 'E[f(x) - f*] <= (1 - eta*mu/2)^k*Delta + (L^2*rho^2 + L*eta)*sigma^2/mu',
    reason: 'E f+ <= f - eta/2*|∇f|^2 + eta/2*L^2*rho^2*(|∇f|^2 + sigma^2) + L*eta^2*sigma^2/2, with L^2*rho^2 <= 1/2.',
    variant: {
      where: ['mu <= L', 'eta > 0', 'rho >= 0', 'L*eta - 2*L^2*rho^2 <= 1'],
      reason: 'A large rho allows any step size, and the method diverges.',
    },
  },
  'ef21-root': {
    method: 'v_0 = ∇f(x_0); x+ = x - eta*v; v+ = v + C(∇f(x+) - v)',
    assumes: [...NONCONVEX, 'contraction(a)'],
    where: ['0 < a < 1', 'theta = 1 - sqrt(1 - a)', 'b = (1 - a)/theta', 'eta <= 1/(L + L*sqrt(b/theta))'],
    claim: 'E[mean_{j<k} |∇f(x_j)|^2] <= 2*Delta/(eta*k)',
    reason: 'V = gap + eta/(2*theta)*|v - ∇f(x)|^2 falls by eta/2*|∇f|^2, as in Richtárik, Sokolov and Fatkhullin.',
    variant: {
      where: ['0 < a < 1', 'theta = 1 - sqrt(1 - a)', 'b = (1 - a)/theta', 'eta <= 3/(L + L*sqrt(b/theta))'],
      reason: 'As a tends to 1, this is gradient descent with the step size 3/L.',
    },
  },
  'sgd-tuned-min': {
    method: 'x+ = x - eta*g(x)',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['c > 0', 'sigma > 0', 'eta = min(1/L, c/(sigma*sqrt(T)))'],
    claim: 'E[mean_{j<T} |∇f(x_j)|^2] <= 2*L*Delta/T + (2*Delta/c + L*c)*sigma/sqrt(T)',
    reason: 'The bound 2*Delta/(eta*T) + L*eta*sigma^2, with 1/eta <= L + sigma*sqrt(T)/c, as in Ghadimi and Lan.',
    variant: {
      where: ['c > 0', 'sigma > 0', 'eta = max(1/L, c/(sigma*sqrt(T)))'],
      reason: 'For a large c the method diverges on a quadratic.',
    },
  },
  'delay-polynomial': {
    method: 'x+ = x - eta*g(x-)',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['eta > 0', 'L*eta + L^2*eta^2 <= 1'],
    claim: 'E[mean_{j<k} |∇f(x_j)|^2] <= 2*Delta/(eta*k) + 2*L*eta*sigma^2',
    reason:
      'E f+ <= f - eta/2*|∇f|^2 - eta/2*(1 - L*eta)*|∇f(x-)|^2 + eta/2*L^2*|x - x-|^2 + L*eta^2*sigma^2/2, and the middle terms cancel in the sum.',
    variant: {
      where: ['eta > 0', 'L*eta - L^2*eta^2 <= 1'],
      reason: 'The condition holds for every step size, and the method diverges.',
    },
  },
  'usam-nonconvex': {
    method: 'x_{k+1} = x_k - eta*∇f(x_k + rho*∇f(x_k; xi_{1,k}); xi_{2,k})',
    assumes: [...NONCONVEX, ...NOISE],
    where: ['eta <= 1/(2*L)', 'rho <= 1/(2*L)'],
    claim: 'E[mean_{j<k} |∇f(x_j)|^2] <= 4*Delta/(eta*k) + 2*L*eta*sigma^2 + 2*L^2*rho^2*sigma^2',
    reason: 'E f+ <= f - eta/2*|∇f|^2 + eta/2*L^2*rho^2*(|∇f|^2 + sigma^2) + L*eta^2*sigma^2/2.',
    variant: {
      claim: 'E[mean_{j<k} |∇f(x_j)|^2] <= 4*Delta/(eta*k) + 2*L^2*rho^2*sigma^2',
      reason: 'As rho tends to 0 this is SGD, whose floor is about L*eta*sigma^2/2.',
    },
  },
};
