/**
 * The statements that were once misread. Each is refused, or gets its true verdict, and so does the form that a refusal
 * shows.
 */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { verdictWithoutSearch } from '../../../support/verdictWithoutSearch.ts';

const STEPS = 'x_{k+1} = x_k - eta_k*∇f(x_k)';
const DESCENT = 'f(x_{k+1}) <= f(x_k)';
const SMOOTH = 'smooth(L)';
const STRONG = 'strongly-convex(mu), smooth(L)';
const NOISE = 'convex, smooth(L), unbiased, bounded-variance(sigma2)';
const LOSSES = 'convex@each, smooth(L)@each, lipschitz(G)@each';
const DAMPED = 'x+ = x - ∇f(x)/(kappa*L)';
const ECHO = 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j}; ξ_k)/L; x_{k+1} = y_{k,2}';
const ASCENT = 'y_k = x_k + ∇f(x_k)/L; x_{k+1} = proj(x_k - ∇f(y_k)/L)';
const AVERAGED = 'z_0 = w_0; x_k = z_k - ∇f(z_k)/L; z_{k+1} = x_k; w_{k+1} = (w_k + x_k)/2';
const CAPPED = 'a_k = (a_{k-1} + 1/L)/2; x_{k+1} = x_k - min(a_k, 1/L)*∇f(x_k)';
const REPEATED = 'x_0 = x_1; x_{k+1} = x_k - ∇f(x_k)/L';

/** The result is a verdict, or a part of the refusal. */
type Case = [result: string, method: string, assumes: string, where: string[], claim?: string];

const CASES: Readonly<Record<string, readonly Case[]>> = {
  'one letter has one meaning': [
    ['violated', STEPS, SMOOTH, ['0 < eta_k <= eta', 'eta <= 1/L'], `${DESCENT} - eta/2*|∇f(x_k)|^2`],
    ['holds', STEPS, SMOOTH, ['0 < eta_k <= eta', 'eta <= 1/L'], '|x_{k+1} - x_k| <= eta*|∇f(x_k)|'],
    ['holds', STEPS, SMOOTH, ['0 < eta <= eta_k <= 1/L'], `${DESCENT} - eta/2*|∇f(x_k)|^2`],
    ['violated', STEPS, SMOOTH, ['0 < eta_k <= eta', 'eta = 1/L'], `${DESCENT} - eta/2*|∇f(x_k)|^2`],
    ['how eta is related to eta_k', STEPS, SMOOTH, ['0 < eta <= 1/L']],
    ['how eta is related to eta_k', 'x+ = x - eta*∇f(x)', SMOOTH, ['0 < eta_k <= eta']],
    ['eta_0 would be a new symbol', STEPS, SMOOTH, ['0 < eta_k <= eta_0', 'eta_0 = 1/L']],
    ['eta_t would be a new symbol', STEPS, SMOOTH, ['0 < eta_t <= 1/L']],
    ['eta_1 would be a new symbol', STEPS, SMOOTH, ['eta_1 = 1/L', '0 < eta_k <= 1/L']],
    ['eta_1 would be a new symbol', STEPS, SMOOTH, ['eta_1 = 1/L'], 'f(x_2) <= f(x_1) - eta_1/2*|∇f(x_1)|^2'],
    [
      'holds',
      STEPS,
      'convex, smooth(L)',
      ['eta_1 = 1/L', 'eta_k = b_k', '0 < b_k <= 1/L'],
      'f(x_{T+1}) - f* <= L*|x_1 - x*|^2/4',
    ],
    ['x_0 would be a new symbol', 'x_0 = 0; x_{k+1,i} = x_{k,i} - sign(∇_i f(x_k))/i', SMOOTH, [], '|x_k|_inf <= k'],
    [
      'W',
      'x_i+ = sum_j W_{i,j}*x_j - ∇f_i(x_i)/L',
      'finite-sum(n), smooth(L)@each, doubly-stochastic',
      ['W_{i,j} = 1/n'],
    ],
    ['the problem provides the h', 'x+ = prox(h/L, x - ∇f(x)/L)', SMOOTH, ['h = 0']],
    [
      'holds',
      'beta_{t+1} = beta_t - ∇F(beta_t)/L',
      'convex, smooth(L)',
      [],
      'F(beta_t) - F* <= L*|beta_1 - beta*|^2/(4*t - 2)',
    ],
    ['whether kappa is a parameter', DAMPED, STRONG, ['kappa <= 10']],
    ['whether kappa is a parameter', 'gradientDescent', STRONG, ['eta = 1/(kappa*mu)', 'kappa >= 2*L/mu']],
    ['kappa', DAMPED, STRONG, ['kappa > 0']],
    ['holds', DAMPED, STRONG, ['kappa = L/mu', 'kappa = 10'], 'gap <= 0.99^k*Delta'],
    ['violated', DAMPED, STRONG, ['kappa = 10', 'kappa = L/mu'], 'gap <= 0.9^k*Delta'],
    ['whether D is a parameter', 'x+ = x - D*∇f(x)/L', SMOOTH, ['0 < D <= 1']],
    ['holds', 'x+ = x - D*∇f(x)/L', SMOOTH, ['D = |x_0 - x*|', 'D <= 1']],
    ['whether D is a parameter', 'x_{k+1} = x_k - ∇f(x_{k - s_k})/L', SMOOTH, ['s_k ∈ ℕ_0', '0 <= s_k <= D']],
    ['whether D is a parameter', 'x_{k+1} = x_k - ∇f(x_{k - s_k})/L', SMOOTH, ['s_k ∈ {0, ..., D}']],
    ['whether d is a parameter', 'x+ = x - ∇f(x)/(d*L)', SMOOTH, ['d >= 2']],
    ['holds', 'x+ = x - 4*∇f(x)/(d*L)', SMOOTH, ['d >= 2', 'f: ℝ^d -> ℝ']],
    ['whether T is a parameter', 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,T}', SMOOTH, []],
    ['holds', 'x+ = x - 8*∇f(x)/(T*L)', SMOOTH, ['T >= 4'], 'f(x_k) <= f(x_0) when k <= T'],
  ],
  'no index or draw is discarded': [
    ['must draw its own sample', 'xi ~ D; y = x; 2 times: y = y - ∇f(y; xi)/L; x+ = y', NOISE, []],
    ['violated', ECHO, NOISE, [], 'E[|x_k - x*|^2] <= D^2 + 2*k*sigma2/L^2'],
    [
      'added noise needs a distribution',
      'x_{k+1} = x_k - (∇f(x_k) + ξ_k)/L',
      LOSSES,
      [],
      'argStability <= 2*G*k/(L*n)',
    ],
    ['holds', 'u_k ~ normal; x_{k+1} = x_k - (∇f(x_k) + s*u_k)/L', LOSSES, ['s > 0'], 'argStability <= 2*G*k/(L*n)'],
    ['use the same sample', 'y_k = x_k - (∇f(x_k) + ε_k)/L; x_{k+1} = x_k - (∇f(y_k) + ε_k)/L', NOISE, []],
    ['a partial derivative cannot have a sample', 'i ~ 1..d; x+ = x - ∇_i f(x; ξ)/L', NOISE, []],
    ['does not draw the sample', 'ξ_0 ~ D; x_{k+1} = x_k - ∇f(x_k; ξ_k)/L', NOISE, []],
    ['a component has one index', 'x_{i,k+1} = x_{i,k} - ∇f_{i,q}(x_{i,k}; ξ_{i,k})/L', NOISE, []],
    ['drawn once or in every iteration', 'x_{k+1} = x_k - (∇f(x_k) + u)/L', SMOOTH, ['u ~ normal']],
    ['cannot depend on i', 'i ~ 1..3; x+ = proj_i(x - ∇f(x)/L)', SMOOTH, []],
    [
      'holds',
      'i_k ~ 1..n; x_{k+1} = x_k - ∇f_{i_k}(x_k)',
      'finite-sum(n), lipschitz(G)@each, bounded-variance(s)',
      [],
      '|x_{k+1} - x_k| <= G',
    ],
    ['holds', 'i ~ 1..n; x+ = x - ∇f_i(x)/L', `finite-sum(n), ${NOISE}`, [], 'E[distSquared] <= D^2 + k*sigma2/L^2'],
  ],
  'each sequence starts at its own given term': [
    ['holds', 'y_k = x_k - ∇f(x_k)/L; x_k = (x_{k-1} + y_{k-1})/2', SMOOTH, [], 'f(x_1) <= f(x_0) - |∇f(x_0)|^2/(4*L)'],
    [
      'holds',
      'z_{i,0} = x_{i,0}; x_{i,k} = x_{i,k-1} - ∇f_i(x_{i,k-1}); z_{i,k+1} = (z_{i,k} + x_{i,k+1})/2',
      'finite-sum(n), lipschitz(G)@each',
      [],
      '|x_{1,k} - x_{n,k}| <= 2*G*k',
    ],
    [
      'holds',
      'z_{i,0} = x_{i,0}; y_{i,k} = (z_{i,k} + 2*x_{i,k})/3; z_{i,k+1} = z_{i,k} - ∇f_i(y_{i,k}); x_{i,k+1} = (z_{i,k+1} + x_{i,k})/2',
      'finite-sum(n), lipschitz(G)@each',
      [],
      '|z_{1,k} - z_{1,0}| <= G*k',
    ],
    ['the initial value or the result', STEPS, SMOOTH, ['eta_0 = 3/L', 'eta_k = 1/L'], 'f(x_k) <= f(x_1)'],
    [
      'holds',
      'v_0 = 2*c; v_{k+1} = v_k + ∇f(x_k)^2; x_{k+1} = x_k - ∇f(x_k)/sqrt(v_{k+1})',
      SMOOTH,
      ['c > 0'],
      '|x_{k+1} - x_k|_inf <= 1',
    ],
    ['holds', REPEATED, 'convex, smooth(L)', [], 'f(x_k) - f* <= L*|x_0 - x*|^2/(4*k - 2)'],
    ['violated', REPEATED, 'convex, smooth(L)', [], 'f(x_k) - f* <= L*|x_0 - x*|^2/(4*k + 2)'],
    ['holds', 'x_0 = x_1 = y_1; x_{k+1} = y_k - ∇f(y_k)/L; y_{k+1} = x_{k-1}', SMOOTH, [], 'f(x_k) <= f(x_0)'],
    ['label a constant with a word', `a_{-1} = a_b; ${CAPPED}`, SMOOTH, ['a_b > 0'], 'a_k >= min(a_b, 1/L)'],
    ['holds', `a_{-1} = a_max; ${CAPPED}`, SMOOTH, ['a_max > 0'], 'a_k >= min(a_max, 1/L)'],
    ['is before the start', `${REPEATED}; k >= 1`, SMOOTH, [], 'f(x_k) <= f(x_{-1})'],
    ['holds', AVERAGED, 'convex, smooth(L)', [], 'f(z_k) - f* <= L*|w_0 - x*|^2/(4*k + 2)'],
    ['violated', AVERAGED, 'convex, smooth(L)', [], 'f(w_k) - f* <= L*|z_0 - x*|^2/(4*k + 2)'],
    ['which variable is the iterate', AVERAGED, SMOOTH, [], 'gap <= Delta'],
    ['has no initial value', 'y_{k,j} = x_k if k = 0 else y_{k,j-1} - ∇f(y_{k,j-1})/L; x_{k+1} = y_{k,2}', SMOOTH, []],
    ['has no value in the first iteration', 'x_{k+1} = x_k - a_k*∇f(x_k); a_{k+1} = 1/(L*(k + 2))', SMOOTH, []],
  ],
  'a range belongs to its line, and no default weakens a hypothesis': [
    ['violated', STEPS, SMOOTH, ['eta_0 = 3/L', 'eta_k = 1/L, k >= 1']],
    ['violated', `eta_0 = 3/L; eta_k = 1/L, k >= 1; ${STEPS}`, SMOOTH, []],
    ['defines only some of its terms', STEPS, SMOOTH, ['eta_k = 1/L, k >= 3']],
    ['violated', 'x_{k+1} = x_k - ∇f(x_k)/L', 'convex, smooth(L)', ['V_k = f(x_k) - f*, k >= 1'], 'V_{k+1} <= L*D^2/8'],
    ['more iterations than the horizon', STEPS, SMOOTH, ['0 < eta_k <= 1/L, k = 0, ..., T-1'], 'f(x_{T+1}) <= f(x_0)'],
    ['two ranges', 'y_i = x - ∇f(x)/L, i = 1..2; z_i = y_i, i = 1..3; x+ = mean_i z_i', SMOOTH, []],
    ['may be outside the feasible set', ASCENT, `${STRONG}, lipschitz(G)`, [], '|x_{k+1} - x_k| <= G/L'],
    ['holds', ASCENT, `${STRONG}, lipschitz(G)@set`, [], '|x_{k+1} - x_k| <= 2*G/L'],
    ['holds', ASCENT, STRONG, ['G = max_{j<T} |∇f(y_j)|'], '|x_T - x_0| <= T*G/L'],
  ],
};

describe.each(Object.entries(CASES))('%s', (_, cases) => {
  it.each(cases)('%s: %s, %s, %j', (result, method, assumes, where, claim = DESCENT) => {
    const define = () => theoremFromJson({ method, assumes: [assumes], where, claim });
    if (result !== 'holds' && result !== 'violated') return expect(define).toThrow(result);
    expect(roundTripChanges(define())).toEqual([]);
    expect(result === 'holds' ? verdictWithoutSearch(define()) : check(define(), { quick: true }).verdict).toBe(result);
  });
});
