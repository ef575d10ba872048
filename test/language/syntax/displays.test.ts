/** Tests the reading of formulas that are pasted from the displays of a paper. */

import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';

const tex = String.raw;
const STEP = tex`x_{t+1} = x_t - \nabla f(x_t)/L`;
const BOUND = tex`f(x_t) \le f(x_0)`;
const ALIGNED = tex`f(x_t) &\le f(x_0) \nonumber\\ &\quad + L T^2. \label{rate}`;

const environment = (name: string, body: string): string => `\\begin{${name}}${body} \\end{${name}}`;

const readingOf = (fields: TheoremJson): readonly string[] =>
  theoremFromJson({ assumes: ['L-smooth'], method: STEP, claim: BOUND, standardSymbols: false, ...fields }).reading();

it.each([
  `$${BOUND} + L T^2.$`,
  ALIGNED,
  tex`f(x_t) &\le& f(x_0) \\ && + L T^2.`,
  tex`\lefteqn{f(x_t)} \\ &\le& f(x_0) + L T^2`,
  tex`f(x_t) \displaybreak[0]\\ \shoveleft{\le f(x_0)} \\[2pt] + L T^2`,
  environment('split', ALIGNED),
  environment('aligned', `[t]${ALIGNED}`),
  environment('alignedat', `{2}${ALIGNED}`),
  environment('gathered', tex`${BOUND} \\ + L T^2`),
])('ignores the layout of %s', (claim) => expect(readingOf({ claim }).slice(2)).toEqual(['f(x_t) <= f(x_0) + L*T^2']));

it.each([
  tex`y_t &= x_t - \nabla f(x_t)/L & x_{t+1} &= y_t`,
  tex`y_t = x_t - \nabla f(x_t)/L \label{a} \\ x_{t+1} = y_t \label{b} \\`,
])('reads one equation in each row or pair of columns of %s', (method) =>
  expect(readingOf({ method })).toEqual(readingOf({ method: 'y_t = x_t - ∇f(x_t)/L; x_{t+1} = y_t' })),
);

it.each([
  ['convex', tex`\|\nabla f(x) - \nabla f(y)\| \le L\,\|x - y\|`],
  [tex`f(y) \ge f(x) + \langle \nabla f(x), y - x\rangle`, 'L-smooth'],
  ['convex', tex`\|\nabla f(x) - \nabla f(y)\| \le L\|x - y\|, \forall x, y`],
  ['convex', tex`\|\nabla f(x) - \nabla f(y)\| \le L\|x - y\| \quad \forall x, y \in \mathbb{R}^d`],
])('recognizes the assumptions %s and %s', (...assumes) =>
  expect(readingOf({ assumes })[1]).toMatch(/convex, smooth\(L\)|smooth\(L\), convex/),
);

it('computes an extrapolated point before the step that uses it', () => {
  const method = tex`x_{t+1} = y_t - \nabla f(y_t)/L \\ y_t = 2x_t - x_{t-1}`;
  expect(readingOf({ method })[0]).toMatch(/^x_\{-1\} = x_0; y_t = .*; x_\{t \+ 1\} = /);
});

it("computes a step size after the method's gradient if it sums that gradient", () => {
  const method = tex`g_t = \nabla f(x_t), \quad x_{t+1} = x_t - \eta_t g_t`;
  const where = [tex`\eta_t = 1/\sqrt{1 + \sum_{s=0}^t \|g_s\|^2}`];
  expect(readingOf({ method, where })[0]).toMatch(/g_t = .*; eta_t = .*; x_/);
});

it.each([
  [{ where: [tex`a \in (0,\, \infty)^{d}`], claim: 'a[1] >= 0' }, { where: [tex`a \in \mathbb{R}_{++}^{d}`] }],
  [{ where: [tex`a \in [0, \infty)^d`], claim: 'a[1] >= 0' }, { where: [tex`a \in \mathbb{R}_+^d`] }],
  [
    { where: ['A ∈ ℝ^(n x n)', tex`\sigma_{\mathrm{min}}(A) > 1`], claim: '|A|_F >= 1' },
    { where: ['A ∈ ℝ^(n x n)', 'sigmaMin(A) > 1'] },
  ],
  [
    {
      assumes: ['isotropic(h)', 'additive-noise(s)'],
      method: 'x+ = x - g(x)/h',
      claim: tex`\operatorname{Var}[x] \le s/h^2`,
    },
    { claim: 'Var[x] <= s/h^2' },
  ],
  [
    { assumes: ['convex', 'G-Lipschitz on X'], method: 'x+ = proj(x - ∇f(x))', claim: 'gap <= G*D' },
    { assumes: ['convex', 'G-Lipschitz on the feasible set'] },
  ],
])('reads the notation of our own displays: %j', (displayed, plain) => {
  expect(theoremFromJson(displayed).reading()).toEqual(theoremFromJson({ ...displayed, ...plain }).reading());
});

it('refuses a parameter m of a method in code, if m counts the examples', () => {
  const stated = {
    assumes: ['convex@each', 'doubly-stochastic'],
    where: ['m ∈ ℕ', 'eta > 0', '0 <= alpha <= 1'],
    claim: 'E[argStability] <= k/m',
  };
  expect(() => theoremFromJson({ ...stated, method: 'matcha' })).toThrow('is also a parameter of MATCHA');
});
