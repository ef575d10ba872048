import { describe, expect, it } from 'vitest';
import { mathml } from '../../../src/common/mathml.ts';
import { theorem } from '../../../src/index.ts';
import type { Method } from '../../../src/model/definitions/method.ts';
import { allClaims } from '../../../src/model/definitions/theorem.ts';
import * as methods from '../../../src/model/library/methods/index.generated.ts';
import { codePart } from '../../../src/model/reader/parts/method.ts';
import { creditOf } from '../../../src/output/statement/credit.ts';
import { theoremLatex } from '../../../src/output/statement/latex.ts';
import { parameterPattern } from '../../../src/output/statement/pseudocode.ts';
import { typesetTheorem } from '../../../src/output/statement/typesetTheorem.ts';
import { library } from '../../support/library.ts';
import { theoremNamed, typesetTexts } from './statements.ts';

const tex = String.raw;

function shown(name: string, index = 0): string {
  const stated = theoremNamed(name);
  return typesetTexts(stated, allClaims(stated)[index]).join('\n');
}

describe('typesetTheorem', () => {
  it('states the assumptions, the ranges, the method, the claim and its symbols', () => {
    expect(shown('gd/convex-last-iterate-exact').split('\n')).toEqual([
      tex`Let $f$ be convex and $L$-smooth, and have a minimizer $x^\star$. Let $h \in (0,\, 1]$ and $\eta = \frac{h}{L}$. From any $x_0$, run for $k = 0, 1, \dots$`,
      tex`$x_{k+1} = x_k - \eta \nabla f(x_k)$`,
      'Then',
      tex`$f(x_k) - f^\star \le \frac{L D^{2}}{4 k h + 2}$`,
      tex`for all $k \ge 0$`,
      tex`$D = \|x_0 - x^\star\|$`,
      tex`$f^\star$: infimum of $f$`,
    ]);
  });

  it.each([
    ['adam/amsgrad-reddi-regret', tex`\alpha_k = \frac{\alpha}{\sqrt{k + 1}}`],
    ['adam/amsgrad-reddi-regret', tex`\min_{u \in X}`],
    ['adam/amsgrad-reddi-regret', '$m_0 = 0$'],
    ['adaptive/adagrad-pl', tex`\nabla f(x_k)^{2}`],
    ['schedule/any-schedule-last-iterate-exact', 'M_T = 0'],
    ['distributed/fedavg-constant-step', tex`\eta \in \left( 0,\, \frac{1}{L} \right]`],
    ['generalization/sauer-shelah-growth', tex`Y \in \{0, 1\}^{m \times n}`],
    ['decentralized/dsgd-convex', tex`\nabla f_i(x_{i,k}; \xi_{i,k})`],
    ['decentralized/dsgd-identical-nonconvex', tex`\frac{\eta L \sigma^{2}}{m}`],
    ['stability/sam-convex', 'all points of an iteration share that sample'],
    ['stability/matcha-convex', '1/{H}'],
    ['sgd/robbins-monro-supermartingale', 'almost surely'],
    ['composite/proximal-gradient-strongly-convex', tex`\eta = \frac{\tilde{h}}{L}`],
    ['a schedule of a library method', tex`\eta_k = \frac{\eta}{\sqrt{k + 1}}`],
    ['a schedule with the letter of its constant', tex`\eta_t = \frac{\eta}{\sqrt{t}}`],
    ['a binomial coefficient in a sum', tex`\prod_{\ell=1}^{2} \frac{j + 1 - \ell}{\ell}`],
    ['an assumption on h', tex`Let $h$ be $\mu$-strongly convex`],
    ['a function of other functions', 'Let $r$ be convex and $M$-smooth'],
    ['other letters', tex`Let $F$ be convex and $\beta$-smooth, and have a minimizer $w^\star$`],
    ['constants that are formulas', '$2 L$-smooth'],
    ['a minimum of expectations', tex`\min_{0 \le t < T} \mathbb{E}[`],
    ['a conditional expectation', tex`\mathbb{E}_k[f(x_{k+1})]`],
    ['a complexity', tex`\le \epsilon \text{ after } O`],
    ['generalization', tex`\tilde{R} = `],
    ['data', tex`s \in \{\frac{1}{3}, 2\}`],
  ])('shows %s with %s', (name, text) => {
    expect(shown(name)).toContain(text);
  });

  it('tells the weights of a bound from those of the method', () => {
    const text = shown('momentum/nesterov-convex', 1);
    for (const part of ['$t_0 = 1$', tex`2 \lambda_k^{2}`, tex`\lambda_0 = 0`]) expect(text).toContain(part);
  });

  it('shows a guard against rounding apart from the conditions', () => {
    const stated = theoremNamed('momentum/item-strongly-convex');
    const { closing, limits } = typesetTheorem({ theorem: stated, library }, stated.claims[0]);
    expect(closing).not.toContain('10^{12}');
    expect(limits).toContain('10^{12}');
  });

  it('substitutes a definition without a letter, and labels its term', () => {
    const stated = theoremNamed('sgd/pl-constant-step');
    const { terms } = typesetTheorem({ theorem: stated, library }, stated.claims[0]);
    expect(terms.at(-1)).toEqual({ latex: tex`{} + \frac{\eta L \sigma^2}{2 \mu}`, summary: 'noise floor' });
  });

  it('links hypotheses to the ablations that remove them', () => {
    const stated = theoremNamed('gd/convex-last-iterate-exact');
    const { opening } = typesetTheorem({ theorem: stated, library }, stated.claims[0]);
    expect(opening.flatMap(({ drops }) => drops ?? [])).toEqual(['convex', 'smooth', 'minimizer', 'h', 'eta']);
  });

  it('shows a solver in place of the method that it replaces', () => {
    const stated = theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: 'x+ = x - ∇f(x)/L',
      claim: 'gap <= Delta',
    });
    const replaced = stated.withMethod(function* rest(_: unknown, x: number[]) {
      yield x;
    } as never);
    const text = typesetTexts(replaced, replaced.claims[0]).join('\n');
    expect(text).toContain('“rest”');
    expect(text).not.toContain('x_{k+1}');
  });
});

const inCode = Object.entries(methods as unknown as Record<string, Method>).filter(
  ([, { latex, rule }]) => latex && !rule,
);

it.each(inCode)('has each parameter of %s in its pseudocode', (_, method) => {
  const written = codePart(method).parameters.map((parameter) => parameter.written);
  const found = [...method.latex.matchAll(parameterPattern(written))].map(([, name]) => name);
  expect(written.filter((name) => !found.includes(name))).toEqual([]);
  expect(mathml(method.latex)).toMatch(/^<math/);
});

describe('theoremLatex', () => {
  const copy = (name: string, index = 0): string => {
    const stated = theoremNamed(name);
    return theoremLatex({ theorem: stated, library }, stated.claims.at(index)!);
  };

  it.each([
    [
      'adaptive/adagrad-diagonal-regret',
      0,
      tex`\begin{theorem}[{Duchi, Hazan, Singer 2011, Theorem 5; no machine proof}]`,
    ],
    ['momentum/unified-nonconvex', 0, tex`\begin{theorem}[{attributed to Yan and others 2018; proved by machine}]`],
    ['gd/nonconvex-min-gradient', 0, tex`\begin{theorem}[{ours (boundlab), extends Nesterov 2018`],
    [
      'decentralized/dsgd-convex',
      0,
      tex`\begin{theorem}[{ours (boundlab), after Koloskova and others 2020; proved by machine}]`,
    ],
    ['momentum/nesterov-convex-simplified', 0, tex`\textbf{Conjecture} (ours (boundlab), after Taylor`],
    ['adam/regret-as-printed', -1, tex`\textbf{False claim} (stated in Kingma, Ba 2015`],
    ['a lemma', 0, tex`\textbf{Conjecture} (not proved)`],
  ])('says whose claim %s is', (name, index, heading) => {
    expect(copy(name, index)).toContain(heading);
  });

  it('puts only authors over a published claim, and only a supported claim into a theorem', () => {
    for (const [id, stated] of Object.entries(library.theorems))
      for (const claim of stated.claims) {
        const { standing, proof, expected } = claim;
        const isSupported =
          expected === 'holds' && (proof !== undefined || (standing && standing.kind !== 'conjectured'));
        expect(theoremLatex({ theorem: stated, library }, claim).includes(tex`\begin{theorem}`), id).toBe(
          Boolean(isSupported),
        );
        const isTheirs = standing?.kind === 'published' && standing.seen !== undefined && !standing.differs;
        const { text } = creditOf({ theorem: stated, library }, claim);
        if (expected === 'holds') expect(!/^(ours|attributed to )/.test(text), id).toBe(isTheirs);
      }
  });

  it("keeps a user's title and descriptions as text", () => {
    const stated = theorem({
      title: 'Half\n\\end{document}',
      parameters: { a: '[0, 1]' },
      symbols: { a: '50% of \\input{x} & $5' },
      claim: 'a^2 <= a',
    });
    const latex = theoremLatex({ theorem: stated, library }, stated.claims[0]);
    expect(latex).toContain(tex`50\% of \textbackslash{}input\{x\} \& \$5`);
    expect(latex).not.toContain(tex`\end{document}`);
  });
});
