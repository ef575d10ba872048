import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toLatex } from '../../../src/api/formulas.js';
import { unicodeSymbol } from '../../../src/common/greek.js';
import { notation } from '../../../src/output/plots/index.js';

const f = '<i>f</i>';
const xk = '<i>x</i><sub><i>k</i></sub>';

describe('notation', () => {
  it.each([
    ['f(x_k) - f^\\star', `${f}(${xk}) − ${f}*`],
    ['\\|x_k - x^\\star\\|^2', `‖${xk} − <i>x</i>*‖<sup>2</sup>`],
    ['f(\\bar x_k)', `${f}(<i>x̄</i><sub><i>k</i></sub>)`],
    ['\\tfrac1k', '1/<i>k</i>'],
    ['\\frac{a}{b}s', '<i>a</i>/<i>b</i>·<i>s</i>'],
    ['\\min_{j \\le k} V_j', 'min<sub><i>j</i> ≤ <i>k</i></sub><i>V</i><sub><i>j</i></sub>'],
    ['\\sqrt{1 - \\beta}', '√(1 − β)'],
    ['\\operatorname*{mean}_j 2', 'mean<sub><i>j</i></sub>2'],
    ['\\mathrm{a<b}', 'a &lt; b'],
  ])('typesets %s', (latex, html) => {
    expect(notation(latex)).toBe(html);
  });

  it('puts parentheses around the parts of a fraction that need them', () => {
    expect(notation(toLatex('L*D^2/(4*k + 2)'))).toBe('<i>LD</i><sup>2</sup>/(4<i>k</i> + 2)');
    expect(notation(toLatex('(a + b)/(c*d)'))).toBe('(<i>a</i> + <i>b</i>)/(<i>cd</i>)');
  });

  it('terminates for any text, with every tag closed', () => {
    fc.assert(
      fc.property(
        fc.string({ unit: fc.constantFrom('x', '1', '_', '^', '{', '}', '\\', 'frac', '-', ' ', '<', '(') }),
        (text) => {
          const html = notation(text);
          const count = (tag: RegExp): number => html.match(tag)?.length ?? 0;
          expect(count(/<(i|sub|sup)>/g)).toBe(count(/<\/(i|sub|sup)>/g));
        },
      ),
    );
  });
});

it('tells a square from an index by the declared notation', () => {
  expect(['sigma2', 'beta2', 'zeta2', 'L1'].map((name) => unicodeSymbol(name))).toEqual(['σ²', 'β₂', 'ζ2', 'L1']);
  expect(unicodeSymbol('zeta2', '\\zeta^2')).toBe('ζ²');
});
