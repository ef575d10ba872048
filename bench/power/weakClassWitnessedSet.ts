/**
 * Twenty pairs of the development set, each a false claim in a weak class with its repair. They are model-labelled, and
 * were seen while the search was developed. Each comment has a counterexample to the false claim, and then the proof of
 * the repair. In the comments, e = x - x* and g = ∇f(x).
 */

import { hoelder, type Pair, SGD, STEP } from './weakClassPair.ts';

export const WITNESSED_PAIRS: readonly Pair[] = [
  // f = -rho*x^2/2. The repair is weak convexity at x+, where (x - x+)/eta is a subgradient.
  {
    name: 'weakly-convex-prox',
    assumes: ['weakly-convex(rho)', 'proximable'],
    method: 'x+ = prox(eta*f, x)',
    where: ['eta > 0', 'eta*rho < 1'],
    claim: 'f(x+) + (#)*|x+ - x|^2 <= f(x)',
    wrong: '1/eta',
    right: '1/eta - rho/2',
  },
  // f = max(1.5|x| - x^2/2, |x|) at 0.9, with s = rho = 1. Weak convexity gives <g, e> >= gap - rho*|e|^2/2.
  {
    name: 'sharp-weakly-convex',
    assumes: ['weakly-convex(rho)', 'sharp(s)'],
    claim: 's*|x - x*| <= |∇f(x)|*|x - x*| + #*rho*|x - x*|^2',
    wrong: '1/4',
    right: '1/2',
  },
  // A well with a plateau of slope 0.01. The potential L*|e|^2/2 + gap starts below L*D^2 and falls by gamma*gap.
  {
    name: 'quasar-rate',
    assumes: ['quasar-convex(gamma)', 'smooth(L)'],
    method: STEP,
    claim: 'gap <= L*D^2/(# + 1)',
    wrong: 'k',
    right: 'gamma*k',
  },
  // f = r^4/(1 + r^4)^0.999*(2 + sin(40*angle)) at r = 5. For the repair, <g, e> >= gamma*gap >= gamma*|g|^2/(2L).
  {
    name: 'quasar-distance',
    assumes: ['quasar-convex(gamma)', 'smooth(L)'],
    method: 'x+ = x - #*∇f(x)/L',
    where: ['gamma <= 1'],
    claim: '|x+ - x*| <= |x - x*|',
    wrong: '1',
    right: 'gamma',
  },
  // f' goes through (0, 0), (2, 2), (3, 1), and x_0 = 3. For the repair, 2*mu*gap <= |g|^2 <= 2*L*gap.
  {
    name: 'pl-gradient-rate',
    assumes: ['pl(mu)', 'smooth(L)'],
    method: STEP,
    claim: '|∇f(x)|^2 <= #*(1 - mu/L)^k*|∇f(x_0)|^2',
    wrong: '1',
    right: 'L/mu',
  },
  // Rare noise throws the iterate from the minimizer onto a plateau. The repair unrolls the descent lemma.
  {
    name: 'pl-noise-floor',
    assumes: ['pl(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    method: SGD,
    where: ['0 < eta <= 1/L'],
    claim: 'E[gap] <= (1 - eta*mu)^k*Delta + #*eta*sigma2/2',
    wrong: '1',
    right: 'L/mu',
  },
  // f = x^4 on [-1, 1]. For the repair, each step raises (gap/Delta)^(1 - 2*theta) by (2*theta - 1)*G^2/(2*L*Delta).
  {
    name: 'kl-exponent',
    assumes: ['kl(theta, G)', 'smooth(L)'],
    method: STEP,
    where: ['1/2 < theta < 1'],
    claim: 'gap <= Delta*(1 + (2*theta - 1)*G^2*k/(2*L*Delta))^(-#/(2*theta - 1)) when Delta > 0',
    wrong: '2*theta',
    right: '1',
  },
  // A Huber function, far from its kink. For the repair, <g, e> >= gap + |g|^2/(2L) and gap >= mu*D^2/2.
  {
    name: 'growth-distance',
    assumes: ['convex', 'smooth(L)', 'quadratic-growth(mu)', 'nearest-minimizer'],
    method: STEP,
    claim: '|x_1 - x*|^2 <= (1 - mu/L)^#*D^2',
    wrong: '2',
    right: '1',
  },
  // f = |x|^(3/2) has a cycle of two points. The repair is Young's inequality in the descent lemma.
  {
    name: 'hoelder-floor',
    assumes: [hoelder('1/2'), 'bounded-below'],
    claim: 'min_{j<k} |∇f(x_j)|^2 <= # when k >= 1',
    wrong: '2*Delta/(eta*k)',
    right: '2*Delta/(eta*k) + L^4*eta^2/3',
  },
  // f = |x|^(3/2) with T = 420. Some iterate has <g, e>/|g| <= D/sqrt(T), and its gap is at most f's growth that far.
  {
    name: 'hoelder-normalized',
    assumes: ['convex', 'minimizer', hoelder('1/2')],
    method: 'x+ = x - D/sqrt(T)*∇f(x)/|∇f(x)|',
    claim: 'min_{j<T} gap_j <= 2/3*L*D^(3/2)/T^(#)',
    wrong: '1',
    right: '3/4',
  },
  // f = exp(|x|) - 1 - |x| at 1. The gradient flow gives |g|^2 <= 2*(L0 + L1*|g|)*gap; then use Young's inequality.
  {
    name: 'l0l1-self-bounding',
    assumes: ['generalized-smooth(L0, L1)', 'bounded-below'],
    claim: '|∇f(x)|^2 <= #*(L0 + L1^2*gap)*gap',
    wrong: '2',
    right: '4',
  },
  // A start near a hilltop, above a steep valley. The repair lowers f by (3 - exp(1))*|g|^2/(L0 + L1*|g|).
  {
    name: 'l0l1-initial-gradient',
    assumes: ['generalized-smooth(L0, L1)'],
    method: 'x_{k+1} = x_k - ∇f(x_k)/(L0 + L1*|∇f(#)|)',
    claim: 'f(x_{k+1}) <= f(x_k)',
    wrong: 'x_0',
    right: 'x_k',
  },
  // f = |x| + x^2/2 on [-0.1, 0.1]. The repair is the logarithmic regret bound of online gradient descent.
  {
    name: 'set-missing-logarithm',
    assumes: ['strongly-convex(mu)', 'lipschitz(G)@set'],
    method: 'x+ = proj(x - ∇f(x)/(mu*(k + 1)))',
    claim: 'mean_{j<k} gap_j <= #*G^2/(mu*k) when k >= 1',
    wrong: '1',
    right: '(1 + log(k))/2',
  },
  // The maximum of 0 and two linear functions in the plane reaches 9/8 at T = 1. The repair is the textbook bound.
  {
    name: 'set-last-iterate',
    assumes: ['convex', 'lipschitz(G)@set'],
    method: 'x+ = proj(x - D/(G*sqrt(T))*∇f(x))',
    claim: 'f(#) - f* <= G*D/sqrt(T)',
    wrong: 'x_T',
    right: 'mean_{j<T} x_j',
  },
  // Symmetric noise that is 0 with probability 0.9, and p = 1.2. The repair is the inequality of von Bahr and Esseen.
  {
    name: 'heavy-tailed-batch',
    assumes: ['unbiased', 'noise-moment(p, sigma)'],
    method: 'x+ = x - eta*(g_1(x) + g_2(x) + g_3(x) + g_4(x))/4',
    where: ['eta > 0', '1 < p <= 2'],
    claim: 'E[|x_1 - x_0 + eta*∇f(x_0)|] <= #*eta*sigma',
    wrong: '1/2',
    right: '8^(1/p)/4',
  },
  // A quadratic of curvature mu with multiplicative noise. The repair uses |g|^2 <= 2*L*gap and strong convexity.
  {
    name: 'strong-growth-rate',
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'unbiased', 'strong-growth(rho)'],
    method: SGD,
    where: ['eta = 1/(rho*L)'],
    claim: 'E[|x_k - x*|^2] <= (1 - mu/(rho*L))^(#)*D^2',
    wrong: '2*k',
    right: 'k',
  },
  // f_1 = 2*x^2 and f_2 = f_3 = f_4 = 0. With smooth components, each step is nonexpansive and fixes x*.
  {
    name: 'smooth-on-average',
    assumes: ['finite-sum(n)', 'convex@each', 'interpolation', '#'],
    method: 'i ~ 1..n; x+ = x - ∇f_i(x)/L',
    claim: 'E[|x - x*|^2] <= D^2',
    wrong: 'smooth(L)',
    right: 'smooth(L)@each',
  },
  // f_1 = x^2/2 and f_2 = -0.4*x^2. For the repair, the left side is at most L^2*|e|^2 <= 2*L^2*gap/mu.
  {
    name: 'non-convex-components',
    assumes: ['finite-sum(n)', 'smooth(L)@each', 'strongly-convex(mu)'],
    claim: 'mean_i |∇f_i(x) - ∇f_i(x*)|^2 <= 2*#*gap',
    wrong: 'L',
    right: 'L^2/mu',
  },
  // f = r^2/2*(1 + sin(100*angle)/10). For the repair, expand the square and use both hypotheses.
  {
    name: 'secant-error-bound',
    assumes: ['<∇f(x), x - x*> >= mu*|x - x*|^2', '|∇f(x)| <= L*|x - x*|'],
    method: 'x+ = x - #*∇f(x)',
    claim: '|x+ - x*|^2 <= (1 - mu^2/L^2)*|x - x*|^2',
    wrong: '1/L',
    right: 'mu/L^2',
  },
  // f = max(0, 2x - 2, -x - 1/2) from 1.01. The class has <g, e> >= gap + |g|^2/(2L), so the gaps sum to L*D^2/2.
  {
    name: 'upper-growth-last-iterate',
    assumes: ['convex', 'f(x) - f* <= L/2*|x - x*|^2'],
    method: STEP,
    claim: 'f(#) - f* <= L*D^2/(2*(k + 1))',
    wrong: 'x_k',
    right: 'mean_{j<=k} x_j',
  },
];
