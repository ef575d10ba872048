/** The theorems whose displays are tested: those of the handbook, and users' theorems in each documented form. */

import { stochasticGradientDescent } from '../../../src/methods.ts';
import type { Claim, WorstCaseClaim } from '../../../src/model/definitions/claim.ts';
import type { Theorem } from '../../../src/model/definitions/theorem.ts';
import type { Rules, TheoremSpec } from '../../../src/model/reader/fields/theoremSpec.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { wholeLatex } from '../../../src/output/statement/claimTerms.ts';
import { textOf } from '../../../src/output/statement/pieces.ts';
import { typesetTheorem } from '../../../src/output/statement/typesetTheorem.ts';
import { library } from '../../support/library.ts';

const CONVEX = ['convex', 'smooth(L)', 'minimizer'];
const NOISY = ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'];
const DESCENT = 'x+ = x - ∇f(x)/L';
const SGD = { assumes: NOISY, method: 'x_{k+1} = x_k - eta*g(x_k)', where: ['0 < eta <= 1/L'] };

const FORMS = {
  'a schedule of a library method': {
    ...SGD,
    method: stochasticGradientDescent({ eta: 'eta/sqrt(k + 1)' }),
    claim: 'E[gap] <= Delta + eta^2*L*sigma2*(1 + log(k + 1))',
  },
  'a schedule with the letter of its constant': {
    assumes: CONVEX,
    method: 'x_{t+1} = x_t - η_t ∇f(x_t)',
    where: ['η_t = η/sqrt(t)', '0 < η <= 1/L', 't >= 1'],
    claim: 'f(x_t) <= f(x_1)',
  },
  'a binomial coefficient in a sum': { where: ['n ∈ ℕ'], claim: 'sum_{j=0}^{n} binom(j, 2) <= n^3' },
  'any sequence': {
    assumes: CONVEX,
    method: 'x_{k+1} = x_k - eta_k*∇f(x_k)',
    where: ['0 < eta_k <= 1/L', 'eta_{k+1} <= eta_k'],
    claim: 'gap <= D^2/(2*sum_{j<k} eta_j) when k >= 1',
  },
  'an assumption on h': {
    assumes: ['convex', 'smooth(L)', 'composite', 'strongly-convex(mu)@h'],
    method: 'x+ = prox(h/L, x - ∇f(x)/L)',
    claim: 'dist <= (1/(1 + mu/L))^k*D',
  },
  'a function of other functions': {
    assumes: ['convex@p', 'smooth(L)@p', 'convex@r', 'smooth(M)@r', 'minimizer'],
    method: 'x+ = x - ∇f(x)/(L + M)',
    where: { 'f(x)': 'p(x) + r(x)' },
    claim: 'gap <= (L + M)*D^2/(4*k + 2)',
  },
  'other letters': {
    assumes: ['convex', 'β-smooth'],
    method: 'w_{t+1} = w_t - η∇F(w_t)',
    where: ['η ≤ 1/β'],
    claim: 'F(w_T) - F* ≤ ‖w_0 - w*‖²/(2ηT)',
  },
  'constants that are formulas': {
    assumes: ['smooth(2*L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)'],
    method: 'x+ = x - g(x)/(2*L)',
    claim: 'E[gap] <= Delta + k*sigma^2/L',
  },
  'an assumption as a formula': {
    assumes: ['|∇f(x)| <= A + B*|x - x*|', 'convex', 'minimizer'],
    method: 'x+ = x - eta*∇f(x)',
    where: ['eta > 0'],
    claim: 'dist_{k+1} <= dist_k + eta*(A + B*dist_k)',
  },
  'a minimum of expectations': { ...SGD, claim: 'min_{t<T} E[|∇f(x_t)|^2] <= 2*Delta/(eta*T) + L*eta*sigma2' },
  'a conditional expectation': { ...SGD, claim: 'E_k[f(x_{k+1})] <= f(x_k) + eta^2*L*sigma2/2' },
  'a probability': {
    ...SGD,
    where: [...SGD.where, '0 < delta < 1'],
    claim: 'P[gap <= (Delta + k*eta^2*L*sigma2)/delta] >= 1 - delta',
  },
  'a limit': { assumes: CONVEX, method: DESCENT, claim: 'gap -> 0' },
  'an order': { assumes: CONVEX, method: DESCENT, claim: 'gap = O(L*D^2/k)' },
  'a complexity': { assumes: CONVEX, method: DESCENT, claim: 'gap <= eps after O(L*D^2/eps) steps' },
  'a worst case': { assumes: CONVEX, method: DESCENT, claim: 'sup[gap] = L*D^2/(4*T + 2)' },
  'a question': { assumes: CONVEX, method: DESCENT, claim: 'gap <= ?' },
  'a recurrence': {
    assumes: CONVEX,
    method: DESCENT,
    where: { S: 'S0 = 2, S+ = S + 4' },
    claim: 'gap <= L*D^2/S',
  },
  'an own function': {
    method: 'x+ = x - eta*∇f(x)',
    parameters: { a: '[1, 2]', x0: '[-1, 3]', eta: '(0, 1/2]' },
    where: { 'f(x)': 'a*x^2/2', 'x*': '0' },
    claim: 'dist <= (1 - eta*a)^k*D',
  },
  'an inexact gradient': {
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
    method: ['any d: |d - ∇f(x)| <= eps', 'x+ = x - d/L'],
    claim: 'dist <= D + eps/mu',
  },
  'a flow': { assumes: ['convex', 'minimizer'], method: "x' = -∇f(x)", claim: "<x - x*, x'> <= 0" },
  'a lemma': { assumes: ['convex'], claim: '<∇f(x) - ∇f(y), x - y> >= 0' },
  'a system with delays': {
    assumes: CONVEX,
    method: ['tau_k ∈ {0, ..., c}', 'x_{k+1} = x_k - eta*∇f(x_{k - tau_k})'],
    where: ['c ∈ ℕ', '0 < eta <= 1/(4*L*c)'],
    claim: 'f(x_k) - f* <= 2*(f(x_0) - f*)',
  },
  data: {
    parameters: { d: '1..inf', x: '[-1, 1]^d', s: '{1/3, 2}' },
    when: '|x| > 0.1',
    claim: '|x|_1 <= (sqrt(d) + s)*|x|',
  },
  generalization: {
    assumes: ['convex@each', 'smooth(L)@each', 'lipschitz(G)@each', 'finite-sum(n)', 'uniform-sampling'],
    method: 'x+ = x - g(x)/L',
    where: ['R = 2*G^2/L'],
    claim: 'E[genGap] <= R*k/n',
  },
};

export type Form = keyof typeof FORMS;

export const userTheorem = (form: Form): Theorem => theorem(FORMS[form] as TheoremSpec<Rules>);

export const userForms = Object.keys(FORMS) as Form[];

/** Returns a theorem of the handbook by its id, or a user's by its form. */
export const theoremNamed = (name: string): Theorem => library.theorems[name] ?? userTheorem(name as Form);

export const allNames = [...Object.keys(library.theorems), ...userForms];

/** Returns all texts and formulas of a typeset claim, in the order in which they are read. */
export function typesetTexts(stated: Theorem, claim: Claim | WorstCaseClaim): string[] {
  const { opening, rule, premise, terms, closing, where, remarks, limits } = typesetTheorem(
    { theorem: stated, library },
    claim,
  );
  return [
    textOf(opening),
    ...rule.map((line) => `$${line}$`),
    textOf(premise),
    `$${wholeLatex(terms)}$`,
    closing,
    ...where.map(({ latex, description }) => `$${latex}$${description && `: ${description}`}`),
    remarks,
    limits,
  ].filter(Boolean);
}
