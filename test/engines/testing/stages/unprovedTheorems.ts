/** Six true theorems for which `check` finds no proof, so that every search runs to its end. */

const NOISE = ['unbiased', 'bounded-variance(sigma2)'];

export const UNPROVED_THEOREMS = {
  momentum: {
    assumes: ['smooth(L)', 'bounded-below', ...NOISE],
    method: ['m+ = beta*m + (1 - beta)*g(x)', 'x+ = x - eta*m+'],
    where: ['0 <= beta < 1', '0 < eta <= (1 - beta)/(4*L)'],
    claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + 2*eta*L*sigma2 when k >= 1',
  },
  AMSGrad: {
    assumes: ['smooth(L)', 'lipschitz', 'bounded-below', 'unbiased', 'surely-bounded-gradient(G)'],
    method: ['v+ = beta2*v + (1 - beta2)*g(x)^2', 'w+ = max(w, v+)', 'x+ = x - eta*g(x)/(sqrt(w+) + eps)'],
    where: ['0 <= beta2 < 1', 'eps > 0', 'eta > 0'],
    claim: 'E[meanGradSquared] <= (G + eps)*(Delta/(eta*k) + d*G^2/(eps*k) + eta*L*G^2/(2*eps^2)) when k >= 1',
  },
  clipping: {
    assumes: ['smooth(L)', 'lipschitz(G)', 'bounded-below', ...NOISE],
    method: 'x+ = x - eta*c/max(c, |g(x)|)*g(x)',
    where: ['0 < eta <= 1/L', 'c > G'],
    claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + sigma2 when k >= 1',
  },
  'local SGD': {
    assumes: ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each', ...NOISE],
    method: [
      'y_{i,r,0} = x_r',
      'y_{i,r,j+1} = y_{i,r,j} - eta*∇f_i(y_{i,r,j}; ξ_{i,r,j})',
      'x_{r+1} = 1/n*sum_{i=1}^{n} y_{i,r,H}',
    ],
    where: ['0 < eta <= 1/L', 'H ∈ ℕ', 'Z = 1/n*sum_{i=1}^{n} |∇f_i(x*)|^2'],
    claim: 'E[|x_r - x*|^2] <= (1 - eta*mu)^(r*H)*|x_0 - x*|^2 + eta*sigma2/mu + Z/mu^2',
  },
  'decentralized SGD': {
    assumes: ['smooth(L)', 'doubly-stochastic', ...NOISE],
    method: 'x_{i,k+1} = sum_{j=1}^{m} W_{j,i}*(x_{j,k} - eta*∇f(x_{j,k}; ξ_{j,k})), i = 1..m',
    where: [
      'zeta = max(|lambda_2(W)|, |lambda_m(W)|)',
      'zeta < 1',
      'eta*L + 5*eta^2*L^2/(1 - zeta)^2 <= 1',
      'u_k = 1/m*sum_{i=1}^{m} x_{i,k}',
    ],
    claim: `E[1/T*sum_{k=0}^{T-1} |∇f(u_k)|^2]
      <= 2*(f(u_0) - f*)/(eta*T) + eta*L*sigma2/m + 2*eta^2*L^2*sigma2*zeta^2/(1 - zeta^2)`,
  },
  'regularized Newton': {
    assumes: ['strongly-convex(mu)', 'hessian-lipschitz(M)'],
    method: 'x+ = x - (∇²f(x) + sqrt(M*|∇f(x)|)*I)^-1*∇f(x)',
    claim: 'f(x+) <= f(x) - 2/3*sqrt(M*|∇f(x)|)*|x+ - x|^2',
  },
};

/** Two such theorems on matrices. */
export const UNPROVED_MATRIX_THEOREMS = {
  'spectral descent': {
    assumes: ['|∇f(X) - ∇f(Y)|_* <= L*|X - Y|_op'],
    method: 'W_0 ∈ ℝ^(m x n); W+ = W - eta*polar(∇f(W))',
    where: ['eta > 0'],
    claim: 'f(W+) <= f(W) - eta*|∇f(W)|_* + L*eta^2/2',
  },
  Muon: {
    assumes: ['smooth(L)', 'bounded-below', ...NOISE],
    method: ['W_0 ∈ ℝ^(m x n)', 'M_0 = 0', 'M+ = beta*M + (1 - beta)*g(W)', 'W+ = W - eta*polar(M+)'],
    where: ['eta > 0', '0 <= beta < 1'],
    claim: 'f(W+) <= f(W) - eta*|∇f(W)|_* + 2*eta*|M+ - ∇f(W)|_* + L*eta^2*min(m, n)/2',
  },
};
