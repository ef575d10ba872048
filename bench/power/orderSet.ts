/** Bounds of the form O(...) with several terms, each with one false variant. The truths are model-labelled. */

export interface OrderPair {
  readonly name: string;
  readonly assumes: readonly string[];
  readonly method: readonly string[];
  readonly where: readonly string[];
  readonly right: string;
  readonly whyRight: string;
  readonly wrong: string;
  readonly whyWrong: string;
}

/** The search was tuned on these. */
export const DEVELOPMENT_ORDERS: readonly OrderPair[] = [
  {
    name: 'momentum',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)'],
    method: ['m+ = beta*m + g(x)', 'x+ = x - eta*m+'],
    where: ['0 <= beta < 1', '0 < eta <= (1 - beta)^2/(4*L)'],
    right: 'E[mean_{j<T} |∇f(x_j)|^2] = O((1 - beta)*Delta/(eta*T) + L*eta*sigma^2/(1 - beta))',
    whyRight: 'Theorem 1 of Liu, Gao and Yin (2020), with their step size eta/(1 - beta).',
    wrong: 'E[mean_{j<T} |∇f(x_j)|^2] = O((1 - beta)*Delta/(eta*T) + L*eta*sigma^2)',
    whyWrong:
      'On L*x^2/2 from the minimizer, the squared gradient settles at L*eta*sigma^2/(2*(1 - beta)), so the ratio grows like 1/(1 - beta).',
  },
  {
    name: 'adagrad',
    assumes: ['bounded-below', 'unbiased', 'separable-variance(S)', 'separable-smooth(L)'],
    method: ['u = g(x)', 'v+ = v + u^2', 'x+ = x - eta*u/(sqrt(v+) + delta)'],
    where: [
      '0 < delta < 1/d',
      'eta > 0',
      'H = (T*S^2 + T*|∇f(x0)|_inf^2 + eta^2*L^2*T^3)/delta^2',
      'Q = Delta + (eta*S + eta^2*L)*log(3 + H)',
    ],
    right: 'E[1/T*sum_{t=0}^{T-1} |∇f(x_t)|_1] = O(Q/(eta*sqrt(T)) + sqrt(d*delta*Q/(eta*T)) + sqrt(S*Q/eta)/T^(1/4))',
    whyRight: 'Inequality (6) of Jiang, Maladkar and Mokhtari (2025).',
    wrong: 'E[1/T*sum_{t=0}^{T-1} |∇f(x_t)|_1] = O(Q/(eta*sqrt(T)) + sqrt(S*Q/eta)/T^(1/4))',
    whyWrong: 'On x^2/(2*T) from 1, with eta = 1, delta = 1/2 and no noise, the ratio grows like sqrt(T)/log(T).',
  },
  {
    name: 'rmsprop',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'surely-bounded-gradient(G)'],
    method: ['u = g(x)', 'v+ = beta*v + u^2', 'x+ = x - alpha*sqrt((1 - beta^(k + 1))/(1 - beta))*u/sqrt(eps + v+)'],
    where: ['1/2 <= beta < 1', 'alpha > 0', '0 < eps <= G^2', 'c = log(3 + G^2/((1 - beta)*eps))/T + 1 - beta'],
    right: 'E[mean_{j<T} |∇f(x_j)|^2] = O(G*Delta/(alpha*T) + d*G^2*c/sqrt(1 - beta) + alpha*d*G*L*c/(1 - beta))',
    whyRight: 'Theorem 2 of Défossez, Bottou, Bach and Usunier (2022), with R = 2*G.',
    wrong: 'E[mean_{j<T} |∇f(x_j)|^2] = O(G*Delta/(alpha*T) + d*G^2*c/sqrt(1 - beta))',
    whyWrong:
      'On a Huber function with a large alpha and no noise, the gradient keeps the norm G, and with 1 - beta = 1/T the bound is G^2*log(T)/sqrt(T).',
  },
  {
    name: 'signsgd',
    assumes: ['bounded-below', 'unbiased', 'separable-variance(S)', 'separable-smooth(L)'],
    method: ['x_{k+1} = x_k - eta*sign(1/B*sum_{b=1}^{B} ∇f(x_k; ξ_{k,b}))'],
    where: ['eta > 0', 'B ∈ ℕ'],
    right: 'E[mean_{j<T} |∇f(x_j)|_1] = O(Delta/(eta*T) + eta*L + S/sqrt(B))',
    whyRight: 'The proof of Theorem 1 of Bernstein et al. (2018), before the step size and the batch are chosen.',
    wrong: 'E[mean_{j<T} |∇f(x_j)|_1] = O(Delta/(eta*T) + eta*L + S/B)',
    whyWrong:
      'On L*x^2/2 with normal noise and eta*L = S/B, the gradient settles at about S/B^(3/4), so the ratio grows like B^(1/4).',
  },
  {
    name: 'clipping',
    assumes: ['convex', 'constrained', 'bounded-set(R)', 'unbiased', 'bounded-moment(p, G)'],
    method: ['u = g(x)', 'x+ = proj(x - eta*min(1, tau/|u|)*u)'],
    where: ['eta > 0', 'tau >= G'],
    right: 'E[mean_{j<T} gap_j] = O(R^2/(eta*T) + eta*G^p*tau^(2 - p) + R*G^p*tau^(1 - p))',
    whyRight:
      'The regret of projected descent, with the bias G^p*tau^(1 - p) and the second moment G^p*tau^(2 - p) of Zhang et al. (2020).',
    wrong: 'E[mean_{j<T} gap_j] = O(R^2/(eta*T) + eta*G^p*tau^(2 - p) + R*G^2/tau)',
    whyWrong:
      'For p = 3/2, spikes of the size 2*tau with the probability (G/(2*tau))^p reverse the drift on a linear function, so the ratio grows like sqrt(tau/G).',
  },
  {
    name: 'sam',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)'],
    method: ['u = g_1(x)', 'x+ = x - eta*g_2(x + rho*u/|u|)'],
    where: ['0 < eta <= 1/L', 'rho > 0'],
    right: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*sigma^2 + L^2*rho^2)',
    whyRight: 'SGD with a bias of at most L*rho, since the two samples are independent.',
    wrong: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*sigma^2 + eta*L^3*rho^2)',
    whyWrong:
      'On a parabola with unequal halves and sigma = L*rho, the iterate settles where the gradient is of the order L*rho, so the ratio grows like 1/(eta*L).',
  },
  {
    name: 'decentralized',
    assumes: [
      'finite-sum(n)',
      'smooth(L)@each',
      'bounded-below',
      'dissimilarity(zeta^2)',
      'unbiased',
      'bounded-variance(sigma^2)',
      'doubly-stochastic',
      'mixing(rho)',
    ],
    method: ['i = 1..n', 'y_i = x_i - eta*∇f_i(x_i; ξ_i)', 'x_i+ = sum_j W_ij*y_j', 'x+ = mean_i x_i+'],
    where: ['0 < eta <= (1 - rho)/(8*L)'],
    right:
      'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*sigma^2/n + L^2*eta^2*sigma^2/(1 - rho) + L^2*eta^2*zeta^2/(1 - rho)^2)',
    whyRight: 'The non-convex case of Theorem 2 of Koloskova et al. (2020), before the step size is chosen.',
    wrong:
      'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*sigma^2/n + L^2*eta^2*sigma^2/(1 - rho) + L^2*eta^2*zeta^2/(1 - rho))',
    whyWrong:
      'On a ring whose halves tilt a parabola with unequal halves by zeta and -zeta, the nodes spread by eta*zeta/(1 - rho), so the ratio grows like 1/(1 - rho).',
  },
  {
    name: 'error-feedback',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-second-moment(G)', 'contraction(delta)'],
    method: ['v = e + eta*g(x)', 'c = C(v)', 'x+ = x - c', 'e+ = v - c', 'e0 = 0'],
    where: ['0 < eta <= 1/L'],
    right: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*G^2 + L^2*eta^2*G^2/delta^2)',
    whyRight: 'Theorem II of Karimireddy, Rebjock, Stich and Jaggi (2019).',
    wrong: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*G^2 + L^2*eta^2*G^2/delta)',
    whyWrong:
      'If C sends everything with the probability delta, and eta = 4*delta/L, the gradient of a Huber function keeps the order G, so the ratio grows like 1/delta.',
  },
  {
    name: 'storm',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)', 'same-noise'],
    method: ['m+ = g(x) + (1 - max(a, 1 - k))*(m - g(x-))', 'x+ = x - eta*m+'],
    where: ['0 < a <= 1', '0 < eta <= sqrt(a)/(4*L)'],
    right: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + a*sigma^2 + sigma^2/(a*T))',
    whyRight:
      'The analysis of Cutkosky and Orabona (2019) with constant parameters: the error of m has the mean square (1 - a)^(2k)*sigma^2 + a*sigma^2.',
    wrong: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + a*sigma^2 + sigma^2/T)',
    whyWrong:
      'On L*x^2/2 from the minimizer, with T = 1/a and the largest eta, the gradient follows the first error, so the ratio grows like 1/a.',
  },
  {
    name: 'sgd-high-probability',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-noise(B)'],
    method: ['x+ = x - eta*g(x)'],
    where: ['0 < eta <= 1/L', '0 < delta <= 1/2'],
    right: 'P[mean_{j<T} |∇f(x_j)|^2 = O(Delta/(eta*T) + L*eta*B^2 + B^2*log(1/delta)/T)] >= 1 - delta',
    whyRight: 'Theorem 4.1 of Liu, Nguyen, Nguyen, Ene and Nguyen (2023).',
    wrong: 'P[mean_{j<T} |∇f(x_j)|^2 = O(Delta/(eta*T) + L^2*eta^2*B^2 + B^2*log(1/delta)/T)] >= 1 - delta',
    whyWrong:
      'On L*x^2/2 from the minimizer, the squared gradient settles at L*eta*B^2/2, so the ratio grows like 1/(L*eta).',
  },
  {
    name: 'accelerated-sgd',
    assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma^2)'],
    method: ['y = x + 2/(k + 2)*(z - x)', 'z+ = z - (k + 2)/2*eta*g(y)', 'x+ = x + 2/(k + 2)*(z+ - x)'],
    where: ['eta = min(1/(2*L), D/(sigma*T^(3/2)))'],
    right: 'E[gap] = O(L*D^2/T^2 + sigma*D/sqrt(T))',
    whyRight: 'Corollary 1 of Lan (2012).',
    wrong: 'E[gap] = O(L*D^2/T^2 + sigma*D/T^(2/3))',
    whyWrong:
      'On L*x^2/2 with sigma = L*D, the noise leaves a gap of the order eta*T*sigma^2 = sigma*D/sqrt(T), so the ratio grows like T^(1/6).',
  },
];

/** These were written before any of them was run, and the search was not tuned on them. */
export const INDEPENDENT_ORDERS: readonly OrderPair[] = [
  {
    name: 'strongly-convex-floor',
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma^2)'],
    method: ['x+ = x - eta*g(x)'],
    where: ['0 < eta <= 1/(2*L)'],
    right: 'E[distSquared] = O((1 - eta*mu)^T*D^2 + eta*sigma^2/mu)',
    whyRight: 'Each step contracts the mean square by 1 - eta*mu, and adds eta^2*sigma^2.',
    wrong: 'E[distSquared] = O((1 - eta*mu)^T*D^2 + eta*sigma^2/sqrt(L*mu))',
    whyWrong: 'On mu*x^2/2, the mean square settles at eta*sigma^2/(2*mu), so the ratio grows like sqrt(L/mu).',
  },
  {
    name: 'normalized-momentum',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)'],
    method: ['m+ = (1 - max(a, 1 - k))*m + max(a, 1 - k)*g(x)', 'x+ = x - eta*m+/|m+|'],
    where: ['0 < a <= 1', 'eta > 0'],
    right: 'E[mean_{j<T} |∇f(x_j)|] = O(Delta/(eta*T) + eta*L/a + sigma*sqrt(a) + sigma/(a*T))',
    whyRight:
      'The error of m is at most (1 - a)^k*sigma + sqrt(a)*sigma + eta*L/a in the mean, and a step gains eta*(|∇f| - 2*error) - L*eta^2/2.',
    wrong: 'E[mean_{j<T} |∇f(x_j)|] = O(Delta/(eta*T) + eta*L/a + sigma*a + sigma/(a*T))',
    whyWrong:
      'On L*x^2/2 with eta*L = sigma*a^2, the gradient settles at about sigma*a^(3/4), so the ratio grows like a^(-1/4).',
  },
  {
    name: 'local-sgd',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)'],
    method: [
      'y_{i,r,0} = x_r',
      'y_{i,r,j+1} = y_{i,r,j} - eta*∇f(y_{i,r,j}; ξ_{i,r,j}), i = 1..M',
      'x_{r+1} = 1/M*sum_{i=1}^{M} y_{i,r,H}',
    ],
    where: ['H ∈ ℕ', 'M ∈ ℕ', '0 < eta <= 1/(8*L*H)'],
    right: 'E[1/R*sum_{r=0}^{R-1} |∇f(x_r)|^2] = O(Delta/(eta*H*R) + L*eta*sigma^2/M + L^2*eta^2*H*sigma^2)',
    whyRight:
      'A round is a step of the size eta*H, with the variance sigma^2/(M*H) and a squared bias of the order L^2*eta^2*H*sigma^2.',
    wrong: 'E[1/R*sum_{r=0}^{R-1} |∇f(x_r)|^2] = O(Delta/(eta*H*R) + L*eta*sigma^2/M + L^2*eta^2*sigma^2)',
    whyWrong:
      'On a parabola with unequal halves, the workers spread by eta*sigma*sqrt(H), so with M = H and the largest eta the ratio grows like H.',
  },
  {
    name: 'mini-batch',
    assumes: ['convex', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma^2)'],
    method: ['x_{k+1} = x_k - eta/B*sum_{b=1}^{B} ∇f(x_k; ξ_{k,b})'],
    where: ['0 < eta <= 1/(2*L)', 'B ∈ ℕ'],
    right: 'E[mean_{j<T} gap_j] = O(D^2/(eta*T) + eta*sigma^2/B)',
    whyRight: 'The usual bound of SGD, with the variance sigma^2/B.',
    wrong: 'E[mean_{j<T} gap_j] = O(D^2/(eta*T) + eta*sigma^2/B^(4/3))',
    whyWrong: 'On L*x^2/2, the gap settles at eta*sigma^2/(4*B), so the ratio grows like B^(1/3).',
  },
  {
    name: 'unbiased-compression',
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma^2)', 'unbiased-compressor(omega)'],
    method: ['x+ = x - eta*C(g(x))'],
    where: ['0 < eta <= 1/(L*(1 + omega))'],
    right: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*(1 + omega)*sigma^2)',
    whyRight: 'The compressed gradient has a second moment of at most (1 + omega)*(|∇f|^2 + sigma^2).',
    wrong: 'E[mean_{j<T} |∇f(x_j)|^2] = O(Delta/(eta*T) + L*eta*sqrt(1 + omega)*sigma^2)',
    whyWrong:
      'On L*x^2/2, the squared gradient settles at L*eta*(1 + omega)*sigma^2/2 or more, so the ratio grows like sqrt(omega).',
  },
  {
    name: 'heavy-ball',
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: ['x+ = x - eta*∇f(x) + beta*(x - x-)'],
    where: ['0 <= beta < 1', '0 < eta <= (1 - beta)/L'],
    right: 'mean_{j<T} gap_j = O(Delta/((1 - beta)*T) + (1 - beta)*D^2/(eta*T))',
    whyRight:
      'The point x + beta/(1 - beta)*(x - x-) makes gradient steps of the size eta/(1 - beta); sum its squared distances.',
    wrong: 'mean_{j<T} gap_j = O(Delta/(sqrt(1 - beta)*T) + (1 - beta)*D^2/(eta*T))',
    whyWrong:
      'On L*x^2/2 with the largest eta, the iterate oscillates for 1/(1 - beta) steps, so the ratio grows like 1/sqrt(1 - beta).',
  },
  {
    name: 'clipped-descent',
    assumes: ['smooth(L)', 'bounded-below'],
    method: ['u = ∇f(x)', 'x+ = x - eta*min(1, tau/|u|)*u'],
    where: ['0 < eta <= 1/L', 'tau > 0'],
    right: 'mean_{j<T} |∇f(x_j)| = O(sqrt(Delta/(eta*T)) + Delta/(eta*tau*T))',
    whyRight: 'A step lowers f by at least eta/2*min(|∇f|^2, tau*|∇f|).',
    wrong: 'mean_{j<T} |∇f(x_j)| = O(sqrt(Delta/(eta*T)) + Delta/(eta*tau*T^(3/2)))',
    whyWrong:
      'On L*x^2/2 with eta*tau*T = |x_0|/2, the gradient stays above half of its first value, so the ratio grows like sqrt(T).',
  },
  {
    name: 'heavy-tailed-sgd',
    assumes: ['convex', 'constrained', 'bounded-set(R)', 'unbiased', 'bounded-moment(p, G)'],
    method: ['x+ = proj(x - eta*g(x))'],
    where: ['eta > 0'],
    right: 'E[mean_{j<T} gap_j] = O(R^2/(eta*T) + eta^(p - 1)*R^(2 - p)*G^p)',
    whyRight: 'A step costs at most min(eta*|g|^2, R*|g|), which is at most eta^(p - 1)*R^(2 - p)*|g|^p.',
    wrong: 'E[mean_{j<T} gap_j] = O(R^2/(eta*T) + eta*G^2)',
    whyWrong:
      'Spikes of the size R/eta with the probability (eta*G/R)^p throw the iterate across the set, so the ratio grows like (R/(eta*G))^(2 - p).',
  },
];
