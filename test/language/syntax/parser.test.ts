/** Tests the less common spellings of formulas by their values, and the messages for syntax errors. */

import { describe, expect, it } from 'vitest';
import { aboutData, expectRejection, readingOf, valueOnData, valueOnRun } from '../evaluate.ts';
import { toLatex } from '../toLatex.ts';

const tex = String.raw;

describe('with n = 2, c = 3, u = (1, -2) and v = (3, 4), the formula', () => {
  it.each([
    [tex`\sum^{n}_{i=1} v_i`, 7],
    [tex`\log^2 c`, Math.log(3) ** 2],
    [tex`\log^2(c + 1)`, Math.log(4) ** 2],
    [tex`\log 2 \log c`, Math.log(2) * Math.log(3)],
    ['log_2 8', 3],
    ['sqrt{c + 1}', 2],
    ['⌊c/2⌋ + ⌊-c/2⌋', -1],
    [tex`\underset{i}{\max} v_i`, 4],
    [tex`v_{\arg\max_i u_i}`, 3],
    [tex`v_{\operatorname*{argmin}_i u_i}`, 4],
    [tex`\|{\bf v}\| \hspace*{1em} \label{a} + \phantom0 1,`, 6],
    [tex`\left. c \right. {} + {n}^{c}`, 11],
    [tex`\underbrace{c + 1}_a n`, 8],
    [tex`\frac\pi2 + c^-1`, Math.PI / 2 + 1 / 3],
    [tex`c^2 4 \cdot v_1 2`, 216],
    [tex`\begin{aligned} & c \\ & + n \end{aligned}`, 5],
    [tex`\begin{cases} 1, & c < 2 \\ 2, & c \ge 2 \end{cases}`, 2],
    ['|v|_{c - 2}', 7],
    ['|c*|v| - 1|', 14],
    ['v^2_1', 9],
    ['c* n', 6],
    ['c[n + 1]', 9],
    ['max_i u_i*sum_j |v_j|', 7],
    ['max_i u_i*sqrt(c + 1)', 2],
    ['sum_{1<i} v_i', 4],
    ['sum_{i in 1..n} v_i', 7],
    ['sum_{i in {n, ..., n}} v_i', 4],
    ['v_1^2 + ... + v_n^2', 25],
    ['1 + 2 + ... + 4n', 36],
    ['(c in [0, 3]) + 2*(c in [0, 3)) + 4*(c in ]3, 4[)', 1],
    ['(0 < c in (2, 3])', 1],
    [tex`((\forall i: v_i > 0) \wedge (\forall i: u_i > 0))`, 0],
  ])('%s is %d', (formula, value) => expect(valueOnData(formula)).toBeCloseTo(value, 12));

  it('can have cases in an array', () =>
    expect(
      valueOnData('w', {
        w: tex`(c = \left\{\begin{array}{ll} 1 & \text{if } n > 2 \\ 3 & \text{else} \end{array}\right.)`,
      }),
    ).toBe(1));

  it.each([
    ['sum_{i<n}^{n} v_i', 'an upper limit needs an index with its first value'],
    ['sum_{i>0 and i<n} v_i', 'this is not the range of an index'],
    ['sum_{n>=i>j>=1} A_ij', 'this is not the range of an index'],
    ['sum_{i in [1, 2]} v_i', 'this is not the range of an index'],
    ['sum_{i in {1, 3, ..., 9}} i', 'a range can only have consecutive integers'],
    ['sum_{i in {1, 2}} i', 'expected a range'],
    ['sum_{i=1,2,...} i', 'this range has no end'],
    ['u_1 + ... + v_n', 'it is not clear what the dots stand for'],
    ['2*u_1 + ... + 2*v_n', 'it is not clear what the dots stand for'],
    ['1 + c + ... + c^n', 'it is not clear what the dots stand for'],
    ['1 + 3 + ... + 9', 'it is not clear what the dots stand for'],
    ['v_2 + ... + v_1', 'it is not clear what the dots stand for'],
    ['1 + ... + 1/n', '"1/n" must be an integer'],
    [tex`\log^n c`, 'the power of log must be a numeral'],
    [tex`\log c n`, 'it is not clear where the argument of log ends'],
    [tex`\max\{c : c < 1\}`, 'the max over a set that is given by a condition is not supported'],
    [tex`\min_{\{1, \dots, n\}} c`, 'a set alone does not name the variable'],
    [tex`\begin{cases} 1 \end{cases}`, 'expected "if" and the condition of this case'],
    [tex`\begin{pmatrix} 1 \end{pmatrix}`, tex`"\begin{pmatrix}" is not a supported environment`],
    [tex`\bar{u + v}`, tex`"\bar{u + v}" is not an accent on one symbol`],
    [tex`\mathrm{c`, '"{" is not a closed group'],
    [tex`c + \bar`, tex`"\bar" is not a command with an argument`],
    [tex`\int c`, 'Integrals are not supported'],
    [tex`\mine c`, 'Replace a macro of your own by its definition'],
    ['c # 2', '"#" is not part of the formula language'],
    ['c + 1)', 'this ")" closes no bracket'],
    ['v_', 'expected a subscript, got the end of the formula'],
    ['²', 'expected a number, a symbol or a bracket, got "^"'],
    ['(c in [0, 1})', 'expected the end of the interval'],
    ['(0 < c in sqrt(2))', 'expected a set'],
    ['∇ + 1', 'expected a function after ∇'],
    ['c+ 2 c', '"c+" is c in the next iteration. Put a space before the + to add.'],
    [`${'('.repeat(201)}c${')'.repeat(201)}`, 'the formula is nested more than 200 deep'],
    [`c${' + c'.repeat(1000)}`, 'the formula has more than 2000 symbols'],
  ])('is rejected: %#', (formula, message) => expectRejection(() => valueOnData(formula), message));

  it('must be a string', () =>
    expectRejection(() => toLatex(null as never), 'expected the text of a formula, got null'));
});

describe('a claim', () => {
  it.each([
    ['for all k >= 1, for all k <= 5: gap <= Delta', 'when k >= 1 and k <= 5'],
    ['gap <= Delta for k = 2, 3, ...', 'when k >= 2'],
    ['gap <= Delta for k = 1, ..., 5', 'when k >= 1 and k <= 5'],
    ['∀ y, z: f(x_k) - f* <= f(x_0) - f* + |y - z|', '|y_0 - z_0|'],
    ['∀ y, z in ℝ^d: f(x_k) <= f(x_0) + |y - z|', '|y_0 - z_0|'],
    ['lim_{k -> ∞} gap = 0', '-> 0'],
    [tex`f(x_k) - f^{inf} \le f(x_0) - \inf f`, 'f(x_k) - f* <= f(x_0) - f*'],
    ['|x^+ - x^-| <= D', '|x_{k + 1} - x_{k - 1}| <= D'],
    ['<x, x-> <= D^2', '<x_k, x_{k - 1}> <= D^2'],
    [tex`\mathbb{E}(f(x_k)) \le f(x_0)`, 'E[f(x_k)] <= f(x_0)'],
    [tex`\mathbb{E}_k f(x_{k+1}) \le f(x_k)`, 'E_k[f(x_{k + 1})] <= f(x_k)'],
    ['E[f(x+) - f* | x_k] <= gap', 'E_k[f(x_{k + 1}) - f*] <= gap_k'],
    ['E[gap+ | x_k] <= gap', 'E_k[gap_{k + 1}] <= gap_k'],
    ['E[L |x - x*|] <= L*D', 'E[L*|x_k - x*|] <= L*D'],
  ])('%s is read with %s', (claim, text) => expect(readingOf({ claim }).join('\n')).toContain(text));

  it.each([
    ['lim_{k -> 0} gap = 0', 'only the limit of many iterations is supported'],
    ['lim_{k} gap = 0', 'only the limit of many iterations is supported'],
    ['gap <= eps after O(1/eps) seconds', 'expected "steps" after their number'],
    ['E[gap | gap > 1] <= Delta', 'an expectation can be conditioned on the past, but not on an event'],
    ['E[gap | x_k', 'expected a closing bracket'],
    ['E[gap, dist] <= Delta', 'E[...] takes one argument'],
    ['gap <= Delta when ∇f in X', 'For a Lipschitz continuous gradient, assume L-smooth'],
    ['|x- x*| <= D', '"x-" is x in the previous iteration. Put a space before the - to subtract.'],
  ])('%s is rejected', (claim, message) => expectRejection(() => readingOf({ claim }), message));

  it('cannot condition an expectation without a method', () =>
    expectRejection(() => aboutData('E[c | n] <= 1'), 'supported only for the runs of a method'));
});

describe('an update rule', () => {
  it.each([
    ['x_{k+1/2} = x_k - ∇f(x_k)/2; x_{k+1} = x_{k+1/2}/2', 1 / 8],
    ['x_{k-1/2} = x_{k-1}/2; x_k = x_{k-1/2} - ∇f(x_{k-1/2})/2', 1 / 8],
    [tex`\mathcal{G}_k = \nabla f(x_k); \mathbb{G}_k = \mathcal{G}_k/2; x_{k+1} = x_k - \mathbb{G}_k`, 1],
    [tex`\tilde\nabla_k = \nabla f(x_k)/2; x_{k+1} = x_k - \tilde\nabla_k`, 1],
    ['x_0 in X; x_{k+1} = x_k - ∇f(x_k)/2, k = 0, 1, ...', 1],
  ])('%s ends at the norm %d', (method, norm) => expect(valueOnRun('|x|', { method })).toBeCloseTo(norm, 12));

  it.each([
    ['f: ℝ^d -> X; x+ = x - ∇f(x)', 'Leave out this declaration'],
    ['i ~ [0, 1]; x+ = x - i*∇f(x)', 'expected a range or the name of a distribution'],
  ])('%s is rejected', (method, message) => expectRejection(() => readingOf({ method }), message));
});
