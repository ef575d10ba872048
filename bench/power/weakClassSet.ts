/**
 * The development set: forty false claims in classes with few scenarios, each with its repair. They are
 * model-labelled, and were seen while the search was developed. Twenty of them are in weakClassWitnessedSet.ts.
 */

import { hoelder, type Pair, SGD, STEP } from './weakClassPair.ts';
import { WITNESSED_PAIRS } from './weakClassWitnessedSet.ts';

const MONOTONE = '<∇f(x+) - ∇f(x), x+ - x>';

// biome-ignore format: a table
export const DEVELOPMENT_PAIRS: readonly Pair[] = [
  { name: 'weakly-convex-monotone', assumes: ['weakly-convex(rho)'], claim: `${MONOTONE} >= -#*rho*|x+ - x|^2`, wrong: '0.8', right: '1' },
  { name: 'weakly-convex-step', assumes: ['weakly-convex(rho)', 'lipschitz(G)', 'minimizer'], claim: '|x+ - x*|^2 + 2*eta*gap <= (1 + #*eta*rho)*|x - x*|^2 + eta^2*G^2', wrong: '0.7', right: '1' },
  { name: 'quasar-step', assumes: ['quasar-convex(gamma)', 'smooth(L)'], method: STEP, claim: '|x+ - x*|^2 + #*gamma/L*gap <= |x - x*|^2 + |∇f(x)|^2/L^2', wrong: '2.4', right: '2' },
  { name: 'quasar-gap', assumes: ['quasar-convex(gamma)', 'smooth(L)'], method: STEP, claim: 'gamma*gap <= #*|∇f(x)|*|x - x*|', wrong: '0.85', right: '1' },
  { name: 'sharp-slope', assumes: ['convex', 'sharp(s)'], claim: '#*s*gap <= |∇f(x)|*gap', wrong: '1.1', right: '1' },
  { name: 'pl-rate', assumes: ['pl(mu)', 'smooth(L)'], method: STEP, claim: 'f(x+) - f* <= (1 - mu/L)^#*(f(x) - f*)', wrong: '2', right: '1' },
  { name: 'hoelder-descent', assumes: [hoelder('1/2')], claim: 'f(x+) - f(x) + eta*|∇f(x)|^2 <= #*L*|x+ - x|^(3/2)', wrong: '0.55', right: '2/3' },
  { name: 'hoelder-self-bounding', assumes: ['convex', 'minimizer', hoelder('1/3')], claim: '|∇f(x)|^4 <= #*L^3*gap', wrong: '3', right: '4' },
  { name: 'l0l1-growth', assumes: ['generalized-smooth(L0, L1)'], method: 'x+ = x - ∇f(x)/(2*(L0 + L1*|∇f(x)|))', claim: '|∇f(x+)| <= #*|∇f(x)|', wrong: '1.55', right: '1.83' },
  { name: 'l0l1-clipping', assumes: ['convex', 'generalized-smooth(L0, L1)'], method: 'x+ = x - ∇f(x)/(L0 + #*L1*|∇f(x)|)', claim: 'f(x+) <= f(x)', wrong: '1/20', right: '3/2' },
  { name: 'secant-as-pl', assumes: ['smooth(L)', '<∇f(x), x - x*> >= mu*|x - x*|^2'], claim: '2*mu*#*gap <= |∇f(x)|^2', wrong: '1', right: 'mu/L' },
  { name: 'growth-as-pl', assumes: ['convex', 'f(x) - f* >= mu/2*|x - x*|^2'], claim: '#*mu*gap <= |∇f(x)|^2', wrong: '1', right: '1/2' },
  { name: 'noise-moment', assumes: ['unbiased', 'noise-moment(p, sigma)'], method: SGD, where: ['eta > 0', '1 < p <= 2'], claim: 'E[|x_1 - x_0 + eta*∇f(x_0)|] <= #*eta*sigma', wrong: '0.9', right: '1' },
  { name: 'strong-growth', assumes: ['smooth(L)', 'unbiased', 'strong-growth(rho)'], method: SGD, where: ['eta = 1/(rho*L)'], claim: 'E[f(x_1)] - f* + |∇f(x_0)|^2/(#*rho*L) <= Delta', wrong: '1.6', right: '2' },
  { name: 'variance-growth', assumes: ['smooth(L)', 'unbiased', 'variance-growth(a, b, s)'], method: SGD, where: ['eta > 0'], claim: 'E[f(x_1)] - f* + eta*|∇f(x_0)|^2 <= Delta + L*eta^2/2*(#*a*Delta + (b + 1)*|∇f(x_0)|^2 + s)', wrong: '1/2', right: '1' },
  { name: 'sublevel-radius', assumes: ['convex', 'smooth(L)', 'sublevel-radius(R)'], method: STEP, claim: 'gap <= L*R^2/(#*k + 2)', wrong: '5', right: '4' },
  { name: 'gap-on-set', assumes: ['strongly-convex(mu)', 'lipschitz(G)'], method: 'x+ = proj(x - eta*∇f(x))', where: ['eta > 0'], claim: 'gap <= G^2/(#*mu)', wrong: '2.5', right: '2' },
  { name: 'dissimilarity', assumes: ['finite-sum(n)', 'dissimilarity(z)'], claim: 'mean_i |∇f_i(x)|^2 <= |∇f(x)|^2 + #*z', wrong: '0.8', right: '1' },
  { name: 'expected-smoothness', assumes: ['finite-sum(n)', 'expected-smoothness(L)', 'variance-at-minimizer(s)'], claim: 'mean_i |∇f_i(x)|^2 <= #*(2*L*gap + s)', wrong: '1.5', right: '2' },
  { name: 'star-convex', assumes: ['lipschitz(G)', '<∇f(x), x - x*> >= f(x) - f*'], claim: '# >= 0', wrong: MONOTONE, right: '|x - x*|^2 - 2*eta*gap + eta^2*G^2 - |x+ - x*|^2' },
  ...WITNESSED_PAIRS,
];
