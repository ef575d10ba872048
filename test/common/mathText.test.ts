/** Tests the conversion of LaTeX in summaries to text. */
import { expect, it } from 'vitest';
import { mathText } from '../../src/common/mathText.ts';

it.each([
  ['f(x_k) - f^* \\le \\frac{L D^2}{4kh + 2}', 'f(x_k) − f* ≤ LD²/(4kh + 2)'],
  ['O(1/\\sqrt{T})', 'O(1/√T)'],
  ['\\|x_{k+1} - x^*\\|^2 \\le (1 - \\mu/L)^k', '‖x_{k+1} − x*‖² ≤ (1 − μ/L)ᵏ'],
  ['\\frac{a + b}{2\\eta} < T^{-1/4}', '(a + b)/(2η) < T^{−1/4}'],
  ['\\frac{1}{T}\\sum_{k<T} \\eta_k g_k', '1/T ∑_{k<T} η_k g_k'],
  ['\\sqrt{\\log(1/\\delta)/n} \\log T', '√(log(1/δ)/n) log T'],
  ['\\frac{1}{2}(a + b)', '1/2 (a + b)'],
])('prints %s readably', (latex, text) => {
  expect(mathText(`Then $${latex}$.`)).toBe(`Then ${text}.`);
});

it('leaves text without valid LaTeX as it is', () => {
  for (const text of ['It costs 5$.', 'Then $\\unknown{x$.']) expect(mathText(text)).toBe(text);
});
