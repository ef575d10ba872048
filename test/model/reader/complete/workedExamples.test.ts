/** Executes the examples in the headers of complete.ts, parse.ts, equations.ts and implied.ts. */

import { describe, expect, it } from 'vitest';
import { latexOfSyntax } from '../../../../src/language/print/latexOfSyntax.ts';
import { type Span, spanText } from '../../../../src/language/syntax/source.ts';
import type { Rules, TheoremSpec } from '../../../../src/model/reader/fields/theoremSpec.ts';
import { parseTheorem } from '../../../../src/model/reader/sorting/parse.ts';
import { sortHypotheses } from '../../../../src/model/reader/sorting/sort.ts';
import { Statement } from '../../../../src/model/reader/statement/statement.ts';
import { complete } from '../../../../src/model/reader/symbols/completeTheorem.ts';
import type { TestText } from '../../../support/stated.ts';

const at = (field: string): string => field;
const spec = (text: TestText) => Statement.read(text as TheoremSpec<Rules>, at);
const textOf = ({ span }: { span: Span }): string => spanText(span);

describe('complete', () => {
  it('gives the values of the worked example', () => {
    const input = spec({
      assumes: ['convex', 'L-smooth'],
      method: 'w_{t+1} = w_t - eta*∇F(w_t)',
      where: ['eta <= 1/L', 'R = |w_0 - w*|'],
      claim: '0 <= F(w_t) - F* <= R^2/(2*eta*t)',
    });
    const completed = complete(input);
    expect(completed).toMatchObject({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      defaults: [{ id: 'solution', text: 'minimizer' }],
      notation: { objective: 'F' },
      where: { R: { text: '|w_0 - w*|' } },
      freeSymbols: [{ name: 'eta' }],
      parameters: { eta: '(-inf, inf)' },
      smoothness: new Map([['eta', 'L']]),
      parsedClaims: [
        { name: 'claimLink1', spec: { claim: '0 <= F(w_t) - F*' } },
        { name: 'claimLink2', spec: { claim: 'F(w_t) - F* <= R^2/(2*eta*t)' } },
      ],
    });
    expect(completed.conditions!.map(({ node }) => textOf(node))).toEqual(['eta <= 1/L']);
  });
});

describe('parseTheorem', () => {
  const input = spec({
    assumes: ['convex', '|∇F(u) - ∇F(v)| <= L*|u - v|'],
    method: 'w_{t+1} = w_t - eta*∇F(w_t)',
    where: ['0 < eta <= 1/L'],
    claim: 'F(w_N) - F* <= |w_1 - w*|^2/(2*eta*(N - 1))',
  });

  it('gives the values of the worked example', () => {
    const parsed = parseTheorem(input);
    expect(parsed).toMatchObject({
      subject: 'method',
      assumptions: [{ name: 'convex' }],
      variables: new Set(['w']),
      roles: { iterate: 'w', counter: 't', objective: 'F', horizon: 'N', first: 1 },
      isFirstGuessed: false,
    });
    expect(parsed.relations.map(textOf)).toEqual(['|∇F(u) - ∇F(v)| <= L*|u - v|', '0 < eta', 'eta <= 1/L']);
  });

  it('guesses the first index if no formula mentions it', () => {
    const parsed = parseTheorem(spec({ ...input.spec, claim: 'F(w_N) - F* <= 1/N' }));
    expect(parsed).toMatchObject({ roles: { first: 0 }, isFirstGuessed: true });
  });

  it('reads a theorem without a method and assumptions as one about data', () => {
    expect(parseTheorem(spec({ where: ['a > 0'], claim: 'a + 1/a >= 2' })).subject).toBe('data');
  });
});

describe('Equations', () => {
  function sort(method: string, where: readonly string[]) {
    const input = spec({ assumes: ['smooth(L)'], method, where, claim: 'f(x_t) - f* <= 1' });
    const { equations, parsed } = sortHypotheses(input);
    const definitions = Object.entries(equations.definitions).map(([key, definition]) => [
      key,
      definition.kind === 'formula' && latexOfSyntax(definition.node),
    ]);
    const conditions = parsed.relations.filter((relation) => !equations.absorbs(relation)).map(textOf);
    return { equations, definitions: Object.fromEntries(definitions), conditions };
  }

  it('gives the values of the worked example', () => {
    const { equations, definitions, conditions } = sort('x_{t+1} = x_t - eta*m_t', [
      'm_t = beta*m_{t-1} + ∇f(x_t)',
      'beta^2 = 1/4',
      'eta = 1/sqrt(t)',
      '|x_1 - x*| = R',
      'x* = argmin f',
      'L = 1',
    ]);
    expect(equations.lines.map(textOf)).toEqual(['m_t = beta*m_{t-1} + ∇f(x_t)']);
    expect(definitions).toEqual({ beta: '\\sqrt{\\frac{1}{4}}', eta: '\\frac{1}{\\sqrt{T}}', R: '|x_1 - x^\\star|' });
    expect(equations).toMatchObject({ roots: ['beta'], tuned: ['eta'] });
    expect(conditions).toEqual(['L = 1']);
  });

  it('reads a step size with an index as a sequence', () => {
    const method = 'x_{t+1} = x_t - eta_t*∇f(x_t)';
    expect(sort(method, ['eta_s = 1/sqrt(s)']).definitions).toEqual({ 'eta_{t}': '\\frac{1}{\\sqrt{t}}' });
    const { equations, definitions } = sort(method, ['eta_t = eta']);
    expect([equations.constant, definitions]).toEqual([new Set(['eta']), {}]);
  });
});

describe('withImplied', () => {
  const implied = (assumes: readonly string[], method: string, quantity: string) =>
    sortHypotheses(spec({ assumes, method, claim: `${quantity} <= 1` })).assumptions;

  it.each([
    ['smooth(L)', 'x+ = x - ∇f(x)/L', '|∇f(x)|', []],
    ['smooth(L)', 'x+ = x - ∇f(x)/L', 'f(x) - f*', ['minimizer']],
    ['bounded-below', 'x+ = x - ∇f(x)', 'f(x) - f*', []],
    ['bounded-below', 'x+ = x - ∇f(x)', '|x - x*|', ['minimizer']],
    ['convex', 'x+ = proj(x - ∇f(x))', '|∇f(x)|', ['constrained']],
    ['convex', 'x+ = prox(h, x - ∇f(x))', '|x - x*|', ['composite']],
    ['convex', 'x+ = x - ∇f_i(x)', 'E[gap]', ['finite-sum', 'uniform-sampling', 'minimizer']],
    ['bounded-variance(s)', 'x+ = x - ∇f(x, ξ)', 'E[gap]', ['unbiased', 'minimizer']],
    ['bounded-variance(s)', 'x+ = x - g(x)', 'E[gap]', ['minimizer']],
  ])('gives the values of the worked example for %s, %s and %s', (given, method, quantity, added) => {
    expect(implied([given], method, quantity).slice(1)).toMatchObject(added.map((name) => ({ name })));
  });

  it('names the rule that adds or changes an assumption', () => {
    expect(implied(['convex'], 'x+ = x - ∇f(x)', 'gap')[1]).toMatchObject({ name: 'minimizer', default: 'solution' });
    const [, bound] = implied(['strongly-convex(mu)', 'lipschitz(G)'], 'x+ = proj(x - ∇f(x))', 'gap');
    expect(bound).toMatchObject({ name: 'lipschitz', target: 'set', default: 'bounded gradient' });
  });
});
