/** A formula that is pasted from Word, a PDF, a web page or a LaTeX source is read like the typed one. */

import { expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';

const tex = String.raw;
const TYPED = {
  method: 'y_k = x_k - eta*∇f(x_k); x_{k+1} = y_k',
  assumes: ['convex', 'L-smooth'],
  where: ['0 < eta <= 1/L'],
  claim: 'f(x_k) - f* <= <x_0 - x*, x_0 - x*>/(2*eta*k)',
};
const CLAIM = tex`f(x_k) - f^* \le \frac{\langle x_0 - x^*, x_0 - x^* \rangle}{2 \eta k}`;
const read = (changes: TheoremJson) => theoremFromJson({ ...TYPED, ...changes }).reading();

it.each<[string, TheoremJson]>([
  ['wide and narrow spaces', { method: 'y_k\u00a0=\u2009x_k -\u3000eta*∇f(x_k);\u202fx_{k+1} = y_k' }],
  ['marks without a width', { method: '\ufeffy_k\u200b = x_k - η\u2062∇f\u2061(x_k); x_{k+1}\u200e = y_k' }],
  ['italic letters', { method: '𝑦_𝑘 = 𝑥_𝑘 − 𝜂𝛻𝑓(𝑥_𝑘); 𝑥_{𝑘+1} = 𝑦_𝑘', assumes: ['convex', '𝐿-smooth'] }],
  ['bold letters', { method: '𝐲_k = 𝒙_k - eta*∇f(𝒙_k); 𝒙_{k+1} = 𝐲_k' }],
  ['dashes', { method: 'y_k = x_k — eta*∇f(x_k); x_{k+1} = y_k', assumes: ['convex\u200b', 'L\u2011smooth'] }],
  ['other brackets', { claim: 'f(x_k) ‐ f* ≦ \u2329x_0 - x*, x_0 - x*\u232a∕(2*eta*k)' }],
  ['signs of full width', { where: ['0 ＜ eta <= （1／L）'] }],
  ['a prime', { assumes: ['convex', '∣∇f(x) − ∇f(x′)∣ ≦ L*∣x − x′∣'] }],
  ['display brackets', { claim: tex`\[ ${CLAIM}. \]`, where: [tex`\( 0 < \eta \le 1/L \)`] }],
  ['an equation', { claim: `\\begin{equation*}\\label{eq:rate}\n${CLAIM}\n\\end{equation*}` }],
  ['comments', { claim: `% the main result\n\\[ f(x_k) - f^* % the gap\n${CLAIM.slice(12)}. % see (3)\n\\]` }],
  ['the braces of Wikipedia', { claim: tex`{\displaystyle ${CLAIM}}` }],
  [
    'an alignment',
    { method: '\\begin{align*}\n y_k &= x_k - \\eta \\nabla f(x_k) \\\\ % step\n x_{k+1} &= y_k\n\\end{align*}' },
  ],
  ['a line that ends with a sign', { method: 'y_k = x_k -\n  eta*∇f(x_k)\nx_{k+1} = y_k' }],
  ['a line that starts with a sign', { method: 'y_k = x_k\n  - eta*∇f(x_k)\nx_{k+1} = y_k' }],
])('reads %s', (_, changes) => {
  // A formula for smoothness has the default L > 0.
  expect(read(changes).join('\n').replace(', L > 0]', ']')).toBe(read({}).join('\n'));
});

it.each<[TheoremJson, string]>([
  [{ where: [tex`\eta = k % 2`] }, '"%" is not part'],
  [{ where: ['𝔵 = 1'] }, '"𝔵" is not part'],
  [{ claim: 'f(x_k) - f^* <= \frac{1}{k}' }, 'Write LaTeX in a raw string'],
])('refuses %j', (changes, problem) => {
  expect(() => read(changes)).toThrow(problem);
});

it('keeps a superscript, and a line that ends with the previous iterate', () => {
  expect(read({ claim: 'gap <= 𝐿𝐷²/k' }).at(-1)).toContain('L*D^2/k');
  expect(read({ method: 'y = x-\nx+ = y - eta*∇f(x)', claim: 'gap <= 1' })[0]).toContain('y_k = x_{k - 1};');
});
