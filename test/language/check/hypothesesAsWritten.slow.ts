/** Tests that a hypothesis or a formula in an author's notation keeps its meaning, or is rejected with a reason. */

import { on } from 'boundlab';
import { quadratic } from 'boundlab/scenarios';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { textsOf } from '../../../src/model/problems/assumption.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

const tex = String.raw;
const STEPS = tex`x_{k+1} = x_k - \eta_k \nabla f(x_k)`;
const SCALED = 'x+ = x - h*∇f(x)/L';
const PROXIMAL = 'x_{k+1} = prox(h/L, x_k - ∇f(x_k)/L)';
const PROJECTED = 'x_{k+1} = proj(x_k - ∇f(x_k)/L)';
const SGD = 'x_{k+1} = x_k - g_k/L';

type Spec = Record<string, unknown>;
const define = (spec: Spec) =>
  theorem({
    assumes: ['convex', 'smooth(L)'],
    method: 'x_{k+1} = x_k - ∇f(x_k)/L',
    claim: 'f(x_k) <= f(x_0)',
    ...spec,
  } as never);

describe('the iterates on f(x) = x^2/2 from 1', () => {
  it.each<[Spec, number[]]>([
    [{ method: STEPS, where: [tex`\eta_0 = 0.5`, tex`\eta_k = 0.1`] }, [1, 0.5, 0.45]],
    [{ method: STEPS, where: [tex`\eta_0 = 0.5`, tex`\eta_k = 0.2/k`] }, [1, 0.5, 0.4]],
    [{ method: STEPS, where: [tex`\eta_1 = 0.5`, tex`\eta_k = 0.1`, 'k >= 0'] }, [1, 0.9, 0.45]],
    [{ method: STEPS, where: [tex`\eta_0 = 0.5`, tex`\eta_k = \eta_0 2^{-k}`] }, [1, 0.5, 0.375]],
    [{ method: tex`${STEPS}; \eta_0 = 0.5; \eta_k = 0.2/k` }, [1, 0.5, 0.4]],
    [{ method: 'x_{k+1} = x_k - (0.5 if k = 0 else 0.2/k)*∇f(x_k)' }, [1, 0.5, 0.4]],
    [{ method: 'd_0 = ∇f(x_0); d_k = ∇f(x_k) + d_{k-1}/2; x_{k+1} = x_k - d_k/4' }, [1, 0.75, 0.4375]],
    [{ method: 'a_0 = 1; a_k = a_{k-1} + k; x_{k+1} = x_k - ∇f(x_k)/a_{k+1}; k >= 0' }, [1, 0.5, 0.375]],
    [{ method: 'a_{-1} = 0; a_k = a_{k-1} + k + 1; x_{k+1} = x_k - a_k/a_{k+1}*∇f(x_k)' }, [1, 2 / 3, 1 / 3]],
    [{ method: tex`G_k = \nabla f(x_k)^2; x_{k+1} = x_k - \frac{1}{2\sqrt{G_k}} \nabla f(x_k)` }, [1, 0.5, 0]],
  ])('are those of %j', (spec, expected) => {
    const examples = on(quadratic({ spectrum: [1], start: [1] }), { T: 3 });
    const { rows } = simulateTestCase(define({ claim: '|x_k - x*| <= 9', examples, ...spec }), { tight: true });
    expect(rows.slice(0, 3).map(({ claims }) => claims[0]!.left)).toEqual(
      expected.map((value) => expect.closeTo(value, 12)),
    );
  });
});

it.each<[Spec, string]>([
  [{ claim: tex`\sum_{k=0}^{T-1} f(x_{k+1}) \le T f^*` }, 'for k = 0, 1'],
  [{ assumes: [tex`f \in \mathcal{F}_{\mu,L}(\mathbb{R}^d)`] }, 'assuming strongly-convex(mu), smooth(L)'],
  [{ assumes: [tex`f \in \mathcal{F}_{0,L}`] }, 'assuming convex, smooth(L)'],
  [{ assumes: [tex`f \in C_L^{1,1}`] }, 'assuming smooth(L)\n'],
  [{ assumes: [tex`-L I \preceq \nabla^2 f(x) \preceq L I`] }, 'assuming weakly-convex(L), smooth(L)'],
  [{ assumes: [tex`\nabla^2 f(x) \preceq L I`] }, 'assuming f(y) <= f(x) +'],
  [{ assumes: ['convex', tex`\nabla^2 f(x) \preceq L I`] }, 'assuming convex, smooth(L)'],
  [{ assumes: ['L-smooth', tex`f(x) \ge \bar f`], claim: tex`\bar f \le f(x_k)` }, 'fbar = f*'],
  [
    { assumes: ['L-smooth', 'unbiased', tex`\mathrm{Var}(g_k) \le \sigma^2`], method: SGD },
    'bounded-variance(sigma^2)',
  ],
  [{ assumes: ['L-smooth', 'unbiased', 'E[|g(x*)|^2] <= sigma^2'], method: SGD }, 'E[|g(x*)|^2] <= sigma^2'],
  [{ assumes: ['L-smooth', 'bounded-noise(B)'], method: 'x_{k+1} = x_k - (∇f(x_k) + e_k)/L' }, 'bounded-noise(B)\n'],
  [{ assumes: ['L-smooth', 'bounded-variance(V)'], method: 'x_{k+1} = x_k - ∇f_i(x_k)/L' }, '- g(x_k)/L'],
  [{ assumes: ['L-smooth', 'bounded-variance(V)'], method: tex`x_{k+1} = x_k - \tilde\nabla f(x_k)/L` }, '- g(x_k)/L'],
  [{ assumes: ['L-smooth', tex`\mathbb{E}[v_k] = \nabla f(x_k)`], method: 'x_{k+1} = x_k - v_k/L' }, 'g_k = g(x_k)'],
  [{ method: tex`x_{k+1} = x_k - \nabla_k/L`, where: [tex`\nabla_k = \nabla f(x_k)`] }, 'nabla_k = ∇f(x_k)'],
  [{ method: SCALED, where: ['(1 - h)^2 >= 1/4'] }, 'h in (-inf, inf), 1/4 <= (1 - h)^2'],
  [{ method: SCALED, where: ['1/(1 - h) <= 2'] }, 'h in (0, inf), 1/(1 - h) <= 2'],
  [{ method: SCALED, where: ['-1 <= h <= 1', 'h^2 <= 1/4'] }, 'h in [-1, 1], h^2 <= 1/4'],
  [{ method: SCALED, where: ['0 < h < 2', 'h <= 1'] }, 'h in (0, 2), h <= 1'],
  [{ method: SCALED, where: ['h^2 <= 1'] }, 'h in (-inf, inf), h^2 <= 1'],
  [{ method: SCALED, where: ['h + h^2 <= 1'] }, 'h in (0, inf),'],
  [{ method: SCALED, where: ['|h| < 1'] }, 'h in (-inf, inf), |h| < 1'],
  [{ method: STEPS, where: ['0 <= eta_k <= 1/L'] }, 'any sequence in [0, 1/L]'],
  [{ where: [tex`E_k := k f(x_k)`], claim: tex`E_{k+1} \le E_k` }, 'E_k = k*f(x_k)'],
  [{ where: [tex`f : \mathbb{R}^d \to \mathbb{R}`] }, 'assuming convex, smooth(L)\n'],
  [{ claim: tex`f(x_k) \le f(x_0) \exp\left[-k\right]` }, 'f(x_0)*exp(-k)'],
  [{ method: tex`x_{k+1} = x_k - \frac{f(x_k) - f^*}{g_k^T g_k} g_k` }, 'g_k = ∇f(x_k)'],
  [{ assumes: [], where: [tex`f(x) = \frac12 x^2`], method: 'x_{k+1} = x_k - ∇f(x_k)/2' }, 'where f(x) = '],
  [{ claim: tex`k \ge 3 \implies f(x_k) \le f(x_0)` }, 'when k >= 3'],
  [{ claim: tex`\forall k \ge 3: f(x_k) \le f(x_0)` }, 'when k >= 3'],
  [{ claim: tex`\lim_{k\to\infty} \norm{\nabla f(x_k)} = 0` }, '|∇f(x_k)| -> 0'],
  [{ claim: tex`\boxed{f(x_k) \le \underbrace{{f(x_0) \over 2}}_{\text{half}}}` }, 'f(x_k) <= f(x_0)/2'],
  [{ where: { V: 'k*gap+' }, claim: 'V+ <= V-' }, 'V_{k + 1} <= V_{k - 1} when k >= 1'],
  [{ method: STEPS, where: ['eta_k = 1/(k + 2)'], claim: 'gap <= D^2/eta_{k-1}' }, 'when k >= 1'],
  [{ method: 'm_k = m_{k-1}/2 + ∇f(x_k); x_{k+1} = x_k - m_k/L' }, 'm_{-1} = 0; m_k = m_{k - 1}/2 + ∇f(x_k)'],
  [{ where: ['S(x) = |x - x*|'], claim: 'S^2(x_k) <= log^2(k + 2)' }, '|x_k - x*|^2 <= log(k + 2)^2'],
  [{ claim: 'gap <= L^2D^2 + L²k' }, 'L^2*D^2 + L^2*k'],
  [{ method: SCALED, where: [tex`h \in \mathbb{N}_0`] }, 'h in 0..inf\n'],
  [{ method: SCALED, where: [tex`h \in \mathbb{Z}_+`] }, 'h in 1..inf\n'],
  [{ method: SCALED, where: [tex`h \in \mathbb{R}_{++}`] }, 'h in (0, inf)\n'],
  [{ method: SCALED, where: ['h <= pi'] }, 'h in (0, pi] [by default: h > 0]\n'],
  [{ method: 'x+ = prox(h/L, x - ∇f(x)/L)', where: ['F = f + h'], claim: 'F(x) >= F*' }, '>= f(x*) + h(x*)'],
  [{ where: [tex`f: \mathbb{R} \to \mathbb{R}`] }, 'smooth(L), provided d = 1'],
  [{ where: [tex`x_k \in \mathbb{R}^2`] }, 'smooth(L), provided d = 2'],
  [{ where: [tex`x^* \in \arg\min f`, tex`f^* = \inf_x f(x)`], claim: 'f(x_k) >= f*' }, 'f(x_k) >= f*'],
  [{ method: PROXIMAL, where: ['x* = argmin_x f(x) + h(x)'], claim: '|x_k - x*| <= D' }, '|x_k - x*| <= D'],
  [{ method: 'x_{k+1} = x_k - ∇f_{i_k}(x_k)/L', where: ['i_k = mod(k, n) + 1'] }, '∇f_{i_k}(x_k)'],
  [{ claim: tex`f(x_k) \overset{(a)}{\le} f(x_0), \quad k \ge 2` }, 'f(x_k) <= f(x_0) when k >= 2'],
  [{ claim: 'gap <= 10⁻¹²' }, '10^(-12)'],
  [{ method: SCALED, where: ['h^{-1} = 2'] }, 'where h = 1/2\n'],
  [{ method: SCALED, where: ['h^{-1} >= 2'] }, 'h in (0, inf), h^(-1) >= 2'],
  [{ method: STEPS, where: [tex`\eta_k^{-1} = L(k+1)`] }, 'eta_k = 1/(L*(k + 1))\n'],
  [{ method: SCALED, where: ['h^k <= 2'] }, 'h in (0, inf)'],
  [{ method: 'x_{k+1} = x_k - ∇f(x_k)/L; k > 0', claim: 'gap <= 1' }, 'for k = 1, 2'],
  [{ where: ['∇f(x*) = 0'] }, 'smooth(L), ∇f(x*) = 0'],
  [{ where: ['∇f_i(x*) = 0'] }, 'smooth(L), interpolation,'],
  [{ method: SGD, where: ['|g_k - ∇f(x_k)| <= delta'] }, 'smooth(L), bounded-noise(delta)\n'],
  [{ method: SGD, where: ['E[|g_k - ∇f(x_k)|^2] <= s'] }, 'smooth(L), bounded-variance(s)\n'],
  [{ method: SGD, where: ['<g_k, ∇f(x_k)> >= 0'] }, 'g_k = g(x_k)'],
  [{ method: 'x_{k+1} = x_k - (∇f(x_k) + e_k)/L', where: ['|e_k| <= c'] }, 'smooth(L), bounded-noise(c)\n'],
  [
    { method: SGD, where: ['|E[g_k] - ∇f(x_k)| <= b', 'E[|g_k|^2] <= G^2'] },
    'bounded-second-moment(G) [by default: b > 0, G > 0]\n',
  ],
  [
    { where: ['eps > 0'], claim: 'f(x_k) - f* <= eps ⇒ k >= 1' },
    'smooth(L), minimizer, eps in (0, inf) [by default: minimizer]\n',
  ],
  [{ where: ['eps > 0'], claim: 'gap <= eps ⇒ k >= 1' }, 'k >= 1 when gap_k <= eps'],
  [{ where: ['m ∈ ℕ'], claim: 'sum_{j=k-m}^{k} |x_j| <= 1' }, 'when k - m >= 0'],
  [{ where: ['eps_k = f(x_k) - f*', 'eps > 0'], claim: 'eps_k <= eps' }, 'eps in (0, inf)'],
  [{ where: ['eta_k = 1/(k + 1)', '0 < eta'], claim: 'eta_k <= eta' }, 'eta in (0, inf)'],
  [{ method: SCALED, where: ['c < 0', 'h = exp(c)'] }, 'c in (-inf, 0)'],
  [{ method: SCALED, where: ['|c| <= 1', 'h = 1 + c/2'] }, 'c in (-inf, inf), |c| <= 1'],
  [{ claim: tex`f(x_k) \le \begin{cases} 2 L & |k| \le 1 \\ L & k > 1 \end{cases}` }, '2*L if |k| <= 1 else L'],
  [{ method: 'x_{k+1} = x_k - ∇f(x_k)/L + (x_k - x_{k-1})/2; x_0 = x_1', claim: 'gap <= 1' }, 'for k = 1, 2'],
  [
    { assumes: ['monotone', 'L-Lipschitz'], method: 'x+ = x - A(x)/L', claim: '|x - x*| <= D' },
    'lipschitz-operator(L)@A, zero',
  ],
  [
    { assumes: [], method: "x+ = x - f'(x)/8", where: ['f(x) = x^4', 'x_0 in [-1, 1]'] },
    'assuming -1 <= x_0, x_0 <= 1\n',
  ],
  [{ method: SCALED, where: ['h^2 = 1/4'] }, 'h = sqrt(1/4)'],
  [{ method: SCALED, where: ['-c > 0', 'h = exp(c)'] }, 'c in (-inf, inf), -c > 0'],
  [{ method: SCALED, where: ['-h < 1', 'h < 1'] }, 'h in (-inf, 1), -h < 1'],
  [
    { where: ['phi: ℝ -> ℝ', 'phi(u) = u^2'], claim: 'phi(gap) <= 1' },
    'smooth(L), minimizer [by default: minimizer]\n',
  ],
  [{ method: 'w_{t+1} = w_t - ∇f(w_t)/L', where: ['w_t ∈ ℝ^2'], claim: 'gap <= 1' }, 'minimizer, provided d = 2'],
  [{ method: STEPS, where: [tex`\eta_k \in \mathbb{R}`] }, 'any sequence in (-inf, inf)'],
  [{ method: STEPS, where: ['eta_T <= 1/L'] }, 'any sequence in (0, inf), eta_T <= 1/L'],
  [
    { method: STEPS, where: ['eta_{k+1} <= eta_k', 'eta_1 <= 1/L'] },
    'nonincreasing sequence in (0, inf), eta_1 <= 1/L',
  ],
  [{ method: STEPS, where: ['eta_k <= 1/L', 'eta_k != 1/(2*L)'] }, 'eta_k != 1/(2*L) for all k'],
  [{ method: STEPS, where: [tex`\eta_k \le 1/L \quad \forall k \ge 3`] }, '(0, inf), eta_k <= 1/L for all k >= 3'],
  [{ where: ['|x_0 - x*|^2 <= R^2', 'R ∈ ℝ'] }, 'R in (-inf, inf), |x_0 - x*|^2 <= R^2'],
  [{ parameters: { c: '[-2, -1]' }, where: ['c*|x_0 - x*|^2 <= R'] }, 'c*|x_0 - x*|^2 <= R'],
  [{ method: PROJECTED, assumes: ['smooth(L)', '|x - y| <= R'] }, 'bounded-set(R)'],
  [{ where: ['|∇²f(u) - ∇²f(w)|_2 <= H*|u - w|'] }, 'hessian-lipschitz(H)'],
  [{ where: ['|∇²f(x) - ∇²f(y)|_F <= H*|x - y|'] }, '|_F <= H*|x - y|'],
])('reads %j', (spec, part) => {
  expect(define(spec).reading().join('\n')).toContain(part);
});

it.each<[Spec, string]>([
  [{ assumes: ['convex'], method: 'u_k ∈ ∂f(x_k); v_k ∈ ∂f(x_k); x_{k+1} = x_k - u_k - v_k' }, 'two subgradients'],
  [{ claim: '|x+-x| <= D' }, 'it is not clear whether "x+" is x in another iteration'],
  [{ claim: tex`f(x_k) \le 2\frac12 f(x_0)` }, 'a product or a mixed number'],
  [{ method: SCALED, where: [tex`h \le 4 \wedge 1`] }, 'For numbers write min(a, b)'],
  [{ claim: tex`\|\nabla f(x_k) \times \nabla f(x_0)\| \le 1` }, 'the cross product'],
  [{ claim: 'gap--gap <= Delta' }, 'it is not clear whether "gap-"'],
  [{ assumes: ['smooth(L)', tex`\nabla^2 f(x^*) \succeq \mu I`] }, 'uses a constant as a vector or a matrix'],
  [{ assumes: ['smooth(L)', 'strongly-convex(L - 1)'] }, 'must be positive'],
  [{ assumes: [tex`f \in C_L^{2,2}`] }, 'this class of functions is not supported'],
  [{ assumes: ['convex or L-smooth'] }, 'not an assumption that boundlab knows'],
  [{ assumes: ['nonexpansive'], method: tex`x_{k+1} = \frac12 x_k + \frac12 T x_k` }, 'the method applies none'],
  [{ where: ['f(x_{k+1}) - f* <= (f(x_k) - f*)/2'] }, 'x_{k+1} is neither an arbitrary point'],
  [{ where: ['|x_{k+1} - x_k| <= c'], method: 'x_{k+1} = proj(x_k - ∇f(x_k)/L)' }, 'c bounds all iterations'],
  [{ where: ['|∇f(x)| <= c*|∇f(x_0)|'] }, 'x_0 is neither an arbitrary point'],
  [{ where: ['|∇h(x)| <= G'], method: 'x+ = prox(h/L, x - ∇f(x)/L)' }, 'lipschitz(G)@h'],
  [{ where: ['B >= f* - f(x_0)'] }, 'this limit of B may be negative'],
  [{ where: ['m in {-3, ..., 3}'] }, 'cannot start below 0'],
  [{ method: SCALED, where: ['(2 - h)^2 = 1'] }, 'defines no new symbol'],
  [{ method: 'x+ = argmin_{u in X} (-|u - x|^2)' }, 'a positive multiple'],
  [{ method: 'x+ = prox(h/L, x - ∇f(x)/L)', claim: 'f(x) + h(x) >= min_u f(u)' }, 'is not supported here'],
  [{ method: 'i_k ~ 1..2; x_{k+1} = x_k - ∇f_{i_k}(x_k)/L', claim: 'E[gap] <= Delta' }, 'from all components'],
  [{ method: tex`x_{k+1} = x_k - \sum_{i \in B_k} \nabla f_i(x_k)/L` }, 'Draw a batch in the method'],
  [{ claim: tex`\sum_{k=0}^\infty f(x_k) \le 1` }, 'an infinite range'],
  [{ where: ['|∇f(x_T)| <= eps'] }, 'x_T is neither an arbitrary point'],
  [{ claim: 'gap <= 0.5^2k' }, 'part of the exponent'],
  [{ claim: tex`\lim_{L\to\infty} f(x_k) = f^*` }, 'L does not count them'],
  [{ claim: tex`\lim_{n\to\infty} f(x_k) = f^*` }, 'n does not count them'],
  [{ claim: 'f^{-1}(x_k) <= 1' }, 'an inverse or a composition'],
  [{ method: tex`x_{k+1} = \mathrm{prox}_{h/L}(x_k - \tilde\nabla h(x_k))` }, 'h is another function'],
  [{ method: 'x_{k+1} = x_k - ∇f(x_k, xi_k) - ∇p(x_k, xi_k)' }, 'p is another function'],
  [{ method: 'g_k = ∇f(x_k); x_{k+1} = x_k - 2*g_k + g_{k-1}' }, 'add "g_{-1} = ∇f(x_0)" to method. Or'],
  [{ method: 'x_{k+1} = x_k - g_k/L; g_{k+1} = ∇f(x_{k+1})' }, 'add "g_{0} = ∇f(x_{0})" to method'],
  [{ where: [tex`x_k \in X_k`] }, 'in the space or in the feasible set'],
  [{ where: [tex`x_0 \in X^*`] }, 'in the space or in the feasible set'],
  [{ where: [tex`x_0 \in \mathbb{R}^d_+`] }, 'in the space or in the feasible set'],
  [{ where: [tex`x_0 \in \mathbb{Z}^d`] }, 'a vector of integers'],
  [{ method: SCALED, where: [tex`h \in \mathbb{Z}`] }, 'negative integers'],
  [{ method: SGD, where: ['Var(g_k) <= s'] }, 'the variance of a biased gradient'],
  [{ where: ['x* = argmin_x f_1(x)'] }, 'cannot be given another value'],
  [{ where: ['x* = argmin_{x >= 0} f(x)'] }, 'cannot be given another value'],
  [{ where: ['f* = min_x f(x) + f(x)'] }, 'cannot be given another value'],
  [{ where: ['f* = f(y*)'] }, 'cannot be given another value'],
  [{ where: ['x* = 0'] }, 'cannot be given another value'],
  [{ where: ['f* = 0'] }, 'cannot be given another value'],
  [{ where: [tex`x^* = \arg\min_x f(x) + \|x\|^2`] }, 'cannot be given another value'],
  [{ where: [tex`f^* = \min_{j \le k} f(x_j)`] }, 'cannot be given another value'],
  [{ method: PROXIMAL, where: ['f* = min_x f(x)'] }, 'the minimum of the whole objective'],
  [{ method: 'x_{k+1} = x_k - ∇f(x_k, xi_0)/L' }, 'stays the same in all iterations'],
  [{ method: SGD, where: ['E[|g_k|^2] <= G_k^2'] }, 'cannot depend on the iteration'],
  [{ assumes: ['L_k-smooth'] }, 'cannot depend on the iteration'],
  [{ method: SGD, where: ['E[|g_0|^2] <= G^2'] }, 'g_0 is neither'],
  [{ method: SGD, where: ['E[|g_{k+1} - g_k|^2] <= G^2'] }, 'g_{k+1} is neither'],
  [{ method: SGD, where: ['E[|g_{k,i}|^2] <= G^2'] }, 'g_{k,i} is neither'],
  [{ method: tex`x_{k+1} = x_k - g_k/L; g_k \in \partial_\epsilon f(x_k)` }, 'must be a coordinate'],
  [{ method: 'x_{k+1} = x_k - ∇f(x_k)/L; k = 0, ..., 5' }, 'when k <= 5'],
  [{ claim: tex`f(x_k) \ge f(y) \quad \forall y \in X^*` }, 'in the space or in the feasible set'],
  [{ claim: tex`f(x_k) \le f(x_0), \quad \|\nabla f(x_k)\| \le 1` }, 'a second claim or a condition'],
  [{ claim: 'gap <= 0,5' }, 'this is not a condition'],
  [{ claim: 'gap <= 1 when k = 0 mod 2' }, 'a congruence'],
  [{ claim: tex`f(x_k) \overset{p}{\to} f^*` }, 'a label above an equals sign'],
  [{ claim: 'gap <= 1 + ... + 2^k' }, 'what the dots stand for'],
  [{ claim: '|x_k|_L <= 1' }, 'this is not a norm'],
  [{ claim: '|x_k|_k <= 1' }, 'this is not a norm'],
  [{ claim: tex`\|x_k\| \le \|\mathbf{1}\|` }, 'a vector of ones'],
  [{ where: ['F(x) = E[f(x, xi)] + |x|^2'], claim: 'F(x_k) <= F(x_0)' }, '"xi" is not defined'],
  [{ method: SCALED, where: ['h = 0,1'] }, 'neither a definition nor a condition'],
  [{ where: ['q^T = 1/2'], claim: 'gap_T <= q' }, 'an iteration or an exponent'],
  [{ method: STEPS, where: ['eta_k = eta', 'eta_0 = 1/L'] }, 'whether eta changes between iterations'],
  [{ method: SCALED, where: ['h_T = 1/sqrt(T)'] }, 'whether h changes between iterations'],
  [{ method: 'x_{k+1} = x_k - ∇f_{i_k}(x_k)/L', where: ['i_k in {1, ..., n}'] }, 'nothing chooses i'],
  [{ where: ['|∇f(x_k)| > eps'] }, 'x_k is neither an arbitrary point'],
  [{ where: ['f(x_k) - f* >= eps'] }, 'x_k is neither an arbitrary point'],
  [{ where: ['f(a*x + (1 - a)*y) <= a*f(x) + (1 - a)*f(y)'] }, 'a*x + (1 - a)*y is neither'],
  [{ where: ['z = x*', 'f(z) >= f(x) + <∇f(x), z - x>'] }, 'z is neither an arbitrary point'],
  [{ method: PROXIMAL, where: ['F = f + r'], claim: 'F(x_k) >= F*' }, 'one function'],
  [{ where: ['f(x) = 1/n*sum_{i=0}^{n} f_i(x)'] }, 'only the plain mean'],
  [{ claim: tex`f(x_k) \le 1 \; (k \ge 2)` }, 'a factor or a remark'],
  [{ claim: tex`f(x_k) \le L \; (3)` }, 'a factor or a remark'],
  [{ claim: 'sum_{k=1}^{T} 1/k + 1/k^2 <= T' }, 'inside the sum'],
  [{ claim: 'f(x_k+1) <= f(x_k)' }, 'part of the subscript'],
  [{ claim: 'gap <= k^-1/2' }, 'whether the fraction is the exponent'],
  [{ claim: tex`\mathbb{E}[f(x_k) \mid x_k \in B] \le 1` }, 'not on an event'],
  [{ claim: 'E[f(x_k) | f(x_0) = 1] <= 1' }, 'not on an event'],
  [{ where: ['xbar = 1/T*sum_{k=1}^{T} x_k'], claim: 'f(xbar_k) <= 1' }, 'one value for the whole run'],
  [{ claim: '|x_k^*| <= 1' }, 'do not depend on the iteration'],
  [{ claim: 'f_T^* <= 1' }, 'do not depend on the iteration'],
  [{ claim: tex`\|x_\infty - x_k\| \le 1` }, 'an infinite index'],
  [{ claim: '|x_{1.5}| <= 1' }, 'has no entry 1.5'],
  [{ method: 'x_k = x_{k-1} - ∇f(x_{k-1})/L; S_{k+1} = S_k + f(x_k)', claim: 'f(x_k) <= S_k' }, 'x_0 or x_{-1}'],
  [{ method: 'x_{k+1} = x_k - (f_{i_k}(x_k) - f_{i_k}*)*∇f_{i_k}(x_k)' }, 'Try: add "i_k ~ 1..n" to method'],
  [{ method: SCALED, where: [tex`h \in \mathbb{R}^d`] }, 'must be a number'],
  [{ method: tex`x_{k+1} = x_k - \tilde\nabla f(x_k - \tilde\nabla f(x_k))` }, 'use the same sample'],
  [{ method: undefined, where: ['∇f(x) = 0'], claim: 'f(x) <= f(y)' }, 'x is neither an arbitrary point'],
  [{ method: PROJECTED, where: ['|x_k - x_0| <= R'] }, 'R bounds all iterations'],
  [{ method: PROJECTED, claim: 'f(x_k) >= min_{x ∈ ℝ^d} f(x)' }, 'its minimum over the feasible set'],
  [{ method: SCALED, where: ['0 < h, c <= 1/L'] }, 'whether both limits apply'],
  [{ where: ['V(x) = |x - x_1|'], claim: 'V(x_k) <= f(x_0)' }, 'an iterate or a coordinate of the argument'],
  [{ method: PROXIMAL, where: ['f(x_0) - f(x*) <= B'] }, 'may be negative'],
  [{ where: ['|gap| <= B'] }, 'B bounds all iterations'],
  [{ where: ['x_0 ∈ ℝ_+'] }, 'cannot be confined'],
])('rejects %j', (spec, reason) => {
  expect(() => define(spec)).toThrow(reason);
});

it('does not take a bound on the first gradient for a Lipschitz constant', () => {
  expect(textsOf(define({ where: ['|∇f(x_0)| <= G'], claim: '|∇f(x_k)| <= G' }).assumptions)).toEqual([
    'convex',
    'smooth(L)',
  ]);
});

it('refutes nothing if the claim holds for a step size that changes with the counter', () => {
  const frankWolfe = define({
    assumes: ['convex', 'smooth(L)', 'bounded-set(R)'],
    method: 'x_{k+1} = (1 - gamma)*x_k + gamma*lmo(∇f(x_k))',
    where: ['gamma = 2/(k + 2)'],
    claim: 'f(x_k) - f* <= 2*L*R^2/(k + 2) when k >= 1',
  });
  expect(check(frankWolfe, { quick: true }).claims[0]).toMatchObject({
    verdict: 'inconclusive',
    reason: expect.stringContaining('write gamma_k for a sequence'),
  });
});

it('tests an identity from the first iteration at which no divisor is 0', () => {
  const { claims } = check(define({ claim: 'D^2/(2*k/L) = L*D^2/(2*k)' }), { quick: true });
  expect(claims[0].verdict).toBe('holds');
});

describe('a method whose iterate x_k is computed from y_k', () => {
  const method = 'y_1 = x_0; x_k = y_k - ∇f(y_k)/2; y_{k+1} = x_k + (x_k - x_{k-1})/2';
  const examples = on(quadratic({ spectrum: [1], start: [1] }), { T: 3 });
  const leftSides = (claim: string) =>
    simulateTestCase(define({ method, claim, examples }), { tight: true }).rows.map(({ claims }) => claims[0]?.left);

  it('has the measures of x_k', () => {
    expect(leftSides('gap_k <= 1')[1]).toBe(1 / 8);
    expect(leftSides('gap_k <= 1')).toEqual(leftSides('|x_k - x*|^2/2 <= 1'));
  });

  it('starts at x0', () => {
    expect(leftSides('|x0 - x*| + 0*|x_k| <= 1').at(-1)).toBe(1);
  });
});

it('does not take the superscript of an iterate on the line for an exponent', () => {
  const onLine = { assumes: undefined, method: 'x+ = x/2', parameters: { x0: '[0, 1]' } };
  expect(() => define({ ...onLine, claim: 'x^k <= x0' })).toThrow('an iteration or an exponent');
  expect(define({ ...onLine, claim: tex`x^{(k)} \le x_0` }).reading()).toContain('x_k <= x_0');
});

it('reads two initial values of a recurrence in a theorem about data', () => {
  const where = ['s_0 = 1', 's_1 = 1', 's_{t+1} = s_t + s_{t-1}'];
  expect(
    simulateTestCase(theorem({ where, parameters: { a: '[9, 10]' }, claim: 's_5 <= a' } as never)).rows[0].claims[0]!
      .left,
  ).toBe(8);
});

describe('a theorem about data', () => {
  const read = (where: string[], claim: string): string => theorem({ where, claim } as never).reading()[0];

  it.each<[string[], string]>([
    [
      ['x ∈ ℝ^d', 'x_i >= 0'],
      'assuming x in (-inf, inf)^(d), d in 1..inf, for all 1 <= i <= d: 0 <= x[i] [by default: d >= 1]',
    ],
    [['x ∈ ℝ^d', 'x_1 >= 0'], 'assuming x in (-inf, inf)^(d), d in 1..inf, x[1] >= 0 [by default: d >= 1]'],
  ])('reads %j', (where, reading) => expect(read(where, 'x_1 >= 0')).toBe(reading));

  it.each<[string[], string]>([
    [['A ∈ ℝ^{d × d}', tex`A \succeq 0`], 'the entries of A or its eigenvalues'],
    [['A ∈ ℝ^{d × d}', "A'*A = I"], 'defines no new symbol'],
    [['A ∈ ℝ^{d × d}', tex`A \in \mathbb{S}^d`], 'the set Sbb is not supported'],
    [['a, b >= 0', 'ab = 1'], 'a product or a new symbol'],
    [['a ∈ ℝ', 'a^2 = 4'], 'defines no new symbol'],
  ])('rejects %j', (where, reason) => expect(() => read(where, '0 <= 1')).toThrow(reason));
});
