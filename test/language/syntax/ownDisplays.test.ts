/** Tests that the notation which only our own displays use is read back as the same statement. */

import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';
import { TRAINING_MEASURES } from '../../../src/model/reader/subjects/libraryQuantities.ts';
import { typesetTexts } from '../../output/statement/statements.ts';

const tex = String.raw;

const readingOf = (json: TheoremJson): string => theoremFromJson(json).reading().join('\n');

function displayOf(json: TheoremJson): string {
  const stated = theoremFromJson(json);
  return typesetTexts(stated, stated.claims[0]).join('\n');
}

const ONLINE = { assumes: ['online-losses', 'box(B)'], where: ['eta > 0'] };

it('prints the set of the best decision in hindsight', () => {
  const claim = tex`\sum_{j<k} \ell_j(x_j) - \min_{z \in X} \sum_{j<k} \ell_j(z) \le B k`;
  const json = { ...ONLINE, method: 'x_{k+1} = proj(x_k - eta*∇l_k(x_k))', claim };
  expect(readingOf(json)).toContain('min_{z ∈ X} (sum');
  expect(displayOf(json)).toContain(tex`\min_{z \in X}`);
});

it('reads and prints the best mean loss in hindsight', () => {
  const json = { ...ONLINE, method: 'x_{k+1} = proj(x_k - eta*∇l_k(x_k))', claim: 'min_u mean_{j<k} l_j(u) <= B' };
  const claim = tex`\min_{u \in X} \frac{1}{k}\, \sum_{j=0}^{k-1} \ell_j(u) \le B`;
  expect(displayOf(json)).toContain(claim);
  expect(readingOf({ ...json, claim })).toBe(readingOf(json));
});

it.each([
  [tex`\mathcal{N}(0, 1)^{d}`, 'normal^d'],
  [tex`\mathcal{U}(0, 1)^{d}`, 'uniform^d'],
  ['U[0, 1]^d', 'uniform^d'],
])('reads the draw %s in an update rule', (displayed, plain) => {
  const drawing = (distribution: string): string =>
    readingOf({
      assumes: ['smooth(L)'],
      method: ['y = x', `2 times: u ~ ${distribution}, y = y - u`, 'x+ = y'],
      claim: 'E[f(x)] <= f(x0) + k',
    });
  expect(drawing(displayed)).toBe(drawing(plain));
});

it('shows the subscript ∞ as a sign', () => {
  expect(displayOf({ where: [tex`D_\infty > 0`], claim: tex`D_\infty \ge 0` })).toContain(tex`D_{\infty} \ge 0`);
});

const TRAINING = {
  assumes: ['convex@each', 'lipschitz(G)@each', 'finite-sum(n)', 'minimizer'],
  method: 'x_{k+1} = x_k - eta*g(x_k)',
  where: ['eta > 0'],
};

it.each(TRAINING_MEASURES)('reads $latex as $symbol', ({ latex, symbol }) => {
  expect(readingOf({ ...TRAINING, claim: tex`\mathbb{E}[${latex}] \le k/n` })).toBe(
    readingOf({ ...TRAINING, claim: `E[${symbol}] <= k/n` }),
  );
});

it('reads the run on a neighboring training set in any iteration', () => {
  expect(readingOf({ ...TRAINING, claim: "E[|x_{k+1} - x'_{k+1}|] <= E[|x_k - x'_k| + 2*eta*G/n]" })).toContain(
    'E[argStability_{k + 1}] <= E[argStability_k + ',
  );
  expect(() => readingOf({ ...TRAINING, claim: "E[|x_{k+1} - x'_k|] <= k/n" })).toThrow();
});

it.each([
  { where: ['eta > 0', 'R(u) = |u|^2'], claim: 'R(x_k) <= k' },
  { method: [TRAINING.method, "x'_0 = x_0", "x'_{k+1} = x'_k - eta*∇f(x'_k)"], claim: "|x_k - x'_k| <= k" },
])("keeps the author's own symbol in $claim", (own) => {
  const assumes = ['convex', 'unbiased', 'bounded-variance(s)'];
  expect(readingOf({ ...TRAINING, assumes, ...own })).not.toContain('training set');
});

it('names a method in code, with the symbols of its parameters', () => {
  const json = {
    assumes: ['convex@each', 'doubly-stochastic'],
    where: ['m ∈ ℕ', 'H ∈ ℕ', 'eta > 0', '0 <= alpha <= 1'],
    claim: 'E[argStability] <= k/m',
  };
  const configured = { ...json, method: { name: 'matcha', with: { m: 'H' } } };
  expect(displayOf(configured)).toContain('In boundlab, this method is called matcha(m = $H$).');
  expect(readingOf({ ...json, method: 'matcha(m = $H$)' })).toBe(readingOf(configured));
  for (const method of ['matcha(H)', 'matcha(m = H, m = 2)'])
    expect(() => readingOf({ ...json, method })).toThrow('each parameter once');
});

it('names a method in code in a claim about the long run', () => {
  const where = ['tau ∈ ℕ', 'eta > 0'];
  const json = { assumes: ['isotropic(h)'], method: 'delayedGradientDescent', where, claim: 'rate <= 1' };
  expect(displayOf(json)).toContain('this method is called delayedGradientDescent.');
});

it('computes a parameter that depends on the initial point in the method', () => {
  const json = { assumes: ['smooth(L)'], method: 'x_{k+1} = x_k - eta*∇f(x_k)', claim: 'f(x_k) <= f(x_0)' };
  for (const definition of ['eta = |x_0|^2/L', 'eta = 1/(1 + |∇f(x_0)|)'])
    expect(readingOf({ ...json, where: [definition] })).toBe(readingOf({ ...json, method: [definition, json.method] }));
  expect(readingOf({ ...json, where: ['eta = |x_0 - x*|/L'] })).toContain('where eta = ');
});

it('shows the functions of matrices by their names, and explains them', () => {
  const json = { where: ['A ∈ ℝ^(n x n)'], claim: 'tr(pinv(A)*expm(A)) >= 0' };
  const display = displayOf(json);
  expect(readingOf({ ...json, claim: display.split('\n')[2] })).toBe(readingOf(json));
  expect(display).toContain(tex`$\operatorname{pinv}$: Moore-Penrose inverse`);
  expect(display).toContain(tex`$\operatorname{expm}$: matrix exponential`);
});

it.each([
  [tex`F_i = a_i^2 \ \text{ for } i = 1, \dots, d`, 'F_{i<=d} = a_i^2'],
  [tex`F_i \sim \mathcal{N}(0, 1)\ \text{ for } i = 1, \dots, d`, 'F_{i<=d} ~ normal(0, 1)'],
])('reads the range in %s as the size of a family', (displayed, sized) => {
  const claim = 'E[sum_i F_i] >= 0';
  expect(readingOf({ where: ['a ∈ ℝ^d', displayed], claim })).toBe(readingOf({ where: ['a ∈ ℝ^d', sized], claim }));
});

it('keeps an index as a parameter if the claim is about it', () => {
  expect(readingOf({ where: ['a ∈ ℝ^d', 'F_i = a_i^2, i = 1..d'], claim: 'F_i >= 0' })).toContain('i in 1..inf');
});
