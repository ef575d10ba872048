import { describe, expect, it } from 'vitest';
import { displayedClaim } from '../../../src/output/statement/displayedClaim.js';
import { sentenceOf } from '../../../src/output/statement/sentence.js';
import { library } from '../../support/library.js';

/** Every claim of the handbook. */
const claims = Object.entries(library.theorems).flatMap(([id, theorem]) =>
  theorem.claims.map((claim, index) => ({ id, theorem, claim, name: `${id}, claim ${index}` })),
);

/** Returns the names of three or more characters that stand for a quantity. Minima and maxima are functions. */
const wordsIn = (latex: string): string[] =>
  [...latex.matchAll(/\\(?:mathrm|mathit|mathsf)\{([^}]*)\}/g)]
    .map(([, word]) => word)
    .filter((word) => /[a-z]{3}/i.test(word) && !['min', 'max', 'sup'].includes(word));

describe('writtenClaim', () => {
  it('uses no word as a symbol in any claim of the handbook', () => {
    const found = claims.flatMap(({ name, theorem, claim }) => {
      const { latex, when, names, meaningOf } = displayedClaim(theorem, claim);
      const words = wordsIn([latex, ...when, ...names.map(meaningOf)].join(' '));
      return words.length > 0 ? [`${name}: ${words.join(', ')}. Give it a letter: ${words[0]}: '$a$ what it is'`] : [];
    });
    expect(claims).not.toHaveLength(0);
    expect(found).toEqual([]);
  });

  it('gives the same formula in pieces as in one', () => {
    // Brackets may go where a sum is taken apart.
    const plain = (latex: string): string => latex.replaceAll(/\s|[{}()]|\\left|\\right/g, '');
    const other = claims.flatMap(({ name, theorem, claim }) => {
      const { latex, terms } = displayedClaim(theorem, claim);
      return plain(terms.map((term) => term.latex).join('')) === plain(latex) ? [] : [name];
    });
    expect(other).toEqual([]);
  });

  it('explains each remaining symbol by a description or a formula', () => {
    const { theorem, claim } = claims.find(({ id }) => id === 'momentum/ogm')!;
    const { latex, meaningOf } = displayedClaim(theorem, claim);
    expect(latex).toBe('f(x_k) - f^\\star \\le \\frac{L D^{2}}{2 \\theta_T^{2}}');
    expect(meaningOf('theta')).toContain('\\sqrt{1 + 8');
  });

  it('inlines a definition that is used once, and labels it', () => {
    const { terms } = displayedClaim(...first('sgd/pl-constant-step'));
    expect(terms).toEqual([
      { latex: '\\mathbb{E}[f(x_k) - f^\\star]' },
      {
        latex: '{} \\le (1 - \\eta \\mu)^{k} \\left( \\Delta - \\frac{\\eta L \\sigma^2}{2 \\mu} \\right)',
        summary: 'initial gap term',
      },
      { latex: '{} + \\frac{\\eta L \\sigma^2}{2 \\mu}', summary: 'noise floor' },
    ]);
  });
});

describe('sentenceOf', () => {
  const textOf = (id: string): string =>
    sentenceOf(...first(id), library)
      .map(({ text, drops }) => (drops ? `[${text}]` : text))
      .join('');

  it('states the assumptions, the method and its parameters, and links them to ablations', () => {
    expect(textOf('gd/convex-last-iterate-exact')).toBe(
      'Let $f$ be [convex] and [$L$-smooth], and have [a minimizer $x^\\star$]. ' +
        'Then $x_{k+1} = x_k - \\eta \\nabla f(x_k)$ with [$\\eta = \\frac{h}{L}$] and [$h \\in (0,\\, 1]$] satisfies',
    );
    expect(textOf('second-order/newton-local-quadratic')).toContain('a Lipschitz Hessian with constant $M$');
    expect(textOf('generalization/finite-class-hoeffding')).toBe(
      'Given [a class fixed before the data] and [losses in [0, 1]],',
    );
  });

  it('writes a method as a paper does', () => {
    const id = 'distributed/local-sgd-identical-strongly-convex';
    const theorem = library.theorems[id];
    const counts = theorem.claims.map((claim) =>
      sentenceOf(theorem, claim, library).some(({ text }) => text.includes('r_k + 1')),
    );
    expect(counts).toEqual([false, true]);
    expect(textOf(id)).toContain('$\\text{for } i = 1, \\dots, M$');
    expect(textOf('sgd/epoch-gd-step-decay')).toContain('$s_k = 0$; $m \\text{ times: } s_k \\gets s_k + ');
  });

  it('exists for every claim of the handbook, and uses no word as a symbol', () => {
    const found = claims.flatMap(({ name, theorem, claim }) =>
      wordsIn(
        sentenceOf(theorem, claim, library)
          .map(({ text }) => text)
          .join(''),
      )
        // Distributions and spans are operators.
        .filter((word) => !['normal', 'span'].includes(word))
        .map((word) => `${name}: ${word}`),
    );
    expect(found).toEqual([]);
  });
});

function first(id: string) {
  const theorem = library.theorems[id];
  return [theorem, theorem.claims[0]] as const;
}
