/** Tests that the notation of papers is read, or is refused with a correction after which it is read. */

import { expect, it } from 'vitest';
import type { BoundlabError } from '../../../../src/common/errors.ts';
import { applySuggestion } from '../../../../src/model/reader/suggest.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const tex = String.raw;

const GD = { method: 'x_{k+1} = x_k - ∇f(x_k)/L', assumes: ['convex', 'L-smooth'], claim: 'f(x_{k+1}) <= f(x_k)' };
const SGD = { method: 'x_{k+1} = x_k - ∇f(x_k; ξ_k)', claim: 'E[f(x_{k+1})] <= E[f(x_k)]' };
const TRAINING = { ...GD, assumes: ['convex@each', 'smooth(L)@each'] };
const BREGMAN = 'f(y) - f(x) - <∇f(x), y - x>';
const SIGN = { method: 'x+ = x - sign(∇f(x))', assumes: [`${BREGMAN} <= sum_{i=1}^d L_i/2*(y_i - x_i)^2`] };

const readingOf = (spec: object): string =>
  theorem(spec as never)
    .reading()
    .join('\n');

function errorOf(spec: object): BoundlabError {
  try {
    readingOf(spec);
  } catch (error) {
    return error as BoundlabError;
  }
  throw new Error(`accepted as ${readingOf(spec)}`);
}

it.each([
  [{ ...GD, assumes: [tex`\|\nabla f(x) - \nabla f(x')\| \le L \|x - x'\|, \forall x, x'`] }, 'assuming smooth(L)'],
  [{ assumes: ['L-smooth'], claim: "|∇f(x) - ∇f(x')| <= L*|x - x'|" }, 'for all x, xprime'],
  [{ ...GD, assumes: ["f(y) >= f(x) + ∇f(x)'*(y - x)", 'L-smooth'] }, 'assuming convex, smooth(L)'],
  [{ ...SGD, assumes: [tex`\mathbb{E}\|\nabla f(x; \xi) - \nabla f(x)\|_F^2 \le \sigma_l^2`] }, 'variance(sigmal^2)'],
  [{ ...SGD, assumes: [tex`\mathbb{E}\|\nabla f(x; \xi) - \nabla f(x)\|^p \le \sigma_p^p`] }, 'moment(p, sigmap)'],
  [
    { ...GD, method: tex`x_{k+1} = x_k - \eta_g \eta_l \nabla f(x_k)`, where: [tex`\eta_g > 0`, tex`\eta_l > 0`] },
    'etag*etal*∇f',
  ],
  [{ ...GD, method: 'W_0 ∈ ℝ^(m x n); W+ = W - ∇f(W)*∇f(W)^T*W', claim: 'f(W+) <= f(W)' }, "∇f(W_k)'"],
  [{ ...TRAINING, claim: 'E[R(x_k) - R_S(x_k)] <= k/n' }, 'E[genGap_k]'],
  [{ ...TRAINING, claim: 'E[R(x_k) - R^*] <= k/n' }, 'E[excessRisk_k]'],
  [{ ...TRAINING, claim: "|f(x_k; z) - f(x'_k; z)| <= k/n" }, 'stability_k'],
  [{ assumes: ['F is convex'], claim: 'F(y) >= F(x) + <∇F(x), y - x>' }, 'assuming convex'],
  [{ ...GD, assumes: ['μ*I ⪯ ∇²f(x) ⪯ L*I'] }, 'strongly-convex(mu), smooth(L)'],
  [{ ...SIGN, claim: 'f(x+) <= f(x) + |L|_1' }, 'separable-curvature(LTotal)'],
  [{ ...GD, assumes: ['L-smooth', 'f(x) >= -M'], claim: 'f(x_k) >= -M' }, 'M = MGap - f*'],
  [{ assumes: ['convex'], claim: tex`f(\vartheta) \ge f(\theta)` }, 'f(thetaVariant) >= f(theta)'],
])('reads %j', (spec, expected) => expect(readingOf(spec)).toContain(expected));

it.each([
  [{ ...GD, claim: tex`f(x_k) - f^* \le \log k/k` }, 'log(k)/k'],
  [{ ...GD, where: ['eps > 0'], claim: tex`f(x_k) - f^* \le \log 1/\epsilon` }, 'log(1/eps)'],
  [{ ...GD, where: [tex`R = \max_{f(x) \le f(x_0)} \|x - x^*\|`], claim: 'gap <= L*R^2' }, 'sublevel-radius(R)'],
  [
    { ...GD, method: 'x+ = proj(x - ∇f(x)/L)', where: [tex`R = \max_{x,y \in X} \|x - y\|`], claim: 'gap <= L*R^2' },
    'bounded-set(R)',
  ],
  [{ ...GD, assumes: ['L-smooth', tex`\sup_{x} \|\nabla f(x)\| \le G`] }, 'lipschitz(G)'],
  [{ ...GD, method: 'x_{k+1} = x_k - h_k/L*∇f(x_k)', where: ['h = [1.5, 2.2]'] }, 'h_k = 1.5 if k = 0 else 2.2'],
  [
    { ...GD, method: 'x_{k+1} = x_k - h[mod(k, 2) + 1]/L*∇f(x_k)', where: ['h = [2.9, 1.5]'] },
    'h_k = 2.9 if mod(k, 2) + 1 = 1 else 1.5',
  ],
  [{ ...GD, method: tex`x_{k+1} = \mathrm{prox}_t(x_k - t\nabla f(x_k))`, where: ['t <= 1/L'] }, 'prox(t*h, '],
  [{ ...GD, assumes: [tex`\|\nabla f(x) - \nabla f(y)\|_* \le L \|x - y\|`] }, 'norm-smooth(L)'],
  [{ ...GD, assumes: ['L-smooth', tex`f(x) + \frac{\rho}{2} x^T x is convex`] }, 'weakly-convex(rho)'],
  [{ ...GD, assumes: ['L-smooth', 'f(x) - m*|x|^2 is convex'] }, 'strongly-convex(2*m)'],
  [{ ...GD, method: 'W_0 ∈ ℝ^(n x n); W+ = W - ∇f(W)^T', claim: 'f(W+) <= f(W)' }, "∇f(W_k)'"],
  [{ method: 'x_{t+1} = proj(x_t - ∇l_t(x_t))', assumes: ['l_t is convex'], claim: 'l_t(x_t) >= 0' }, 'online-losses'],
  [
    {
      method: 'x+ = x + (lmo(∇f(x)) - x)/(k + 1)',
      assumes: [
        tex`f((1-h)x + hy) \le f(x) + h\langle \nabla f(x), y - x \rangle + \frac{C}{2}h^2, \forall x, y \in X, h \in [0, 1]`,
      ],
      claim: 'f(x+) <= f(x) + C',
    },
    'set-curvature(C)',
  ],
  [
    { ...SGD, method: 'x_{k+1} = x_k - g_k', assumes: ['E[(g_{k,i} - ∇_i f(x_k))^2] <= sigma_i^2'] },
    'separable-variance(sigmaTotal)',
  ],
  [
    { assumes: ['smooth(L)@each'], claim: '<∇f_i(x) - ∇f_i(y), x - y> <= L*|x - y|^2' },
    'assuming smooth(L)\n<∇f(x) - ∇f(y)',
  ],
])('corrects %j', (spec, expected) => {
  const [suggestion] = errorOf(spec).suggestions;
  expect(readingOf(applySuggestion(spec as never, suggestion)!)).toContain(expected);
});

it.each([
  [{ ...SIGN, claim: 'f(x+) <= f(x) + sum_{i=1}^d L_i^2' }, 'only the sum'],
  [{ ...SIGN, claim: 'f(x+) <= f(x) + L' }, 'only the sum'],
  [{ ...GD, ...SIGN, assumes: [`${BREGMAN} >= sum_{i=1}^d L_i*(y_i - x_i)^2`] }, 'only the descent inequality'],
  [{ ...GD, ...SIGN, assumes: [`${SIGN.assumes[0]} + <y - x, y - x>`] }, 'only the descent inequality'],
  [{ ...GD, assumes: ['L-smooth', '|∇f(x_k)| <= G when k >= 1'] }, 'must be about f and the points'],
  [{ ...GD, assumes: ['L-smooth', 'p is convex'] }, 'p is not the objective'],
  [{ ...GD, assumes: ['L-smooth', '|∇f(x)| <= G_k'] }, 'cannot depend on the iteration'],
])('refuses %j', (spec, problem) => expect(errorOf(spec).problem).toContain(problem));

it('keeps the position and the points by which a stored proof cites a formula', () => {
  const formula = 'f(x) >= f(y) + <∇f(y), x - y> + |∇f(x) - ∇f(y)|^2/(2*L)';
  const { assumptions } = theorem({ ...GD, assumes: ['convex', formula, 'minimizer'] } as never);
  expect(assumptions.map(({ text }) => text)).toEqual(['convex', formula, 'minimizer']);
});

it('recognizes an unbiased compressor only from both of its conditions', () => {
  const spec = { ...GD, method: 'x+ = x - C(∇f(x))', claim: SGD.claim };
  const variance = 'E[|C(v) - v|^2] <= omega*|v|^2';
  expect(readingOf({ ...spec, assumes: ['E[C(v)] = v', variance] })).toContain('unbiased-compressor(omega)');
  for (const assumes of [[variance], ['E[C(v)] = 2*v', variance]])
    expect(readingOf({ ...spec, assumes })).not.toContain('unbiased-compressor');
});
