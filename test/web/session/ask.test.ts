import { describe, expect, it } from 'vitest';
import { queryStatement } from '../../../src/web/data/queryStatement.js';
import { QuerySession } from '../../../src/web/session/ask.js';
import type { AskAnswer } from '../../../src/web/session/askProtocol.js';
import { isQuery, parseQuery } from '../../../src/web/session/parseQuery.js';
import { library } from '../../support/library.js';

const asked = new QuerySession(library, queryStatement);
const answer = (text: string): AskAnswer => asked.answer({ kind: 'ask', number: 1, text, stage: 'answer' });
const descent = (claim: string): string => `f convex, L-smooth\nx+ = x - 1/L*∇f(x)\n${claim}`;

describe('askedText', () => {
  it('sorts the lines of a paper into assumptions, method and claim, also in LaTeX', () => {
    const sorted = { assumes: ['convex', 'smooth(L)'], where: [] };
    expect(parseQuery(descent('f(x) - f* <= ?'))).toEqual({
      ...sorted,
      method: 'x+ = x - 1/L*∇f(x)',
      claim: 'f(x) - f* <= ?',
    });
    const latex =
      'Let $f$ be convex and $L$-smooth, and $x_{k+1} = x_k - \\frac{1}{L}\\nabla f(x_k)$. Then $f(x_k) - f^\\star \\le ?$';
    expect(parseQuery(latex)).toEqual({
      ...sorted,
      method: 'x_{k+1} = x_k - \\frac{1}{L}\\nabla f(x_k)',
      claim: 'f(x_k) - f^\\star \\le ?',
    });
  });

  it('keeps the symbols and the conditions of the author', () => {
    const text = 'F β-smooth and convex\nw_{t+1} = w_t - η∇F(w_t)\nη ≤ 1/β\nR = ‖w_0 - w*‖\nF(w_T) - F* ≤ R²/(2ηT)';
    expect(parseQuery(text)).toEqual({
      assumes: ['convex', 'smooth(β)'],
      method: 'w_{t+1} = w_t - η∇F(w_t)',
      where: ['η ≤ 1/β', 'R = ‖w_0 - w*‖'],
      claim: 'F(w_T) - F* ≤ R²/(2ηT)',
    });
  });

  it('reads an equation of numbers as a definition', () => {
    expect(parseQuery('x+ = x - eta*∇f(x)\nη = 1/(2*L)\nf(x) - f* <= ?')).toMatchObject({
      method: 'x+ = x - eta*∇f(x)',
      where: ['η = 1/(2*L)'],
    });
  });

  it('names an unknown word and a missing part', () => {
    expect(() => parseQuery('f bumpy\nx+ = x - 1/L*∇f(x)\nf(x) - f* <= ?')).toThrow(/unknown function class “bumpy”/);
    expect(() => parseQuery('f(x) - f* <= ?')).toThrow(/has no update rule/);
  });

  it('treats other text as a search query', () => {
    expect(['why does momentum help?', 'L D^2/(2k)', '1608.04636', 'x'].filter(isQuery)).toEqual([]);
    expect(isQuery(descent('f(x) - f* <= ?'))).toBe(true);
  });
});

describe('AskedQuestions', () => {
  it('replaces the ? by the tight bound', () => {
    const { found, statement } = answer(descent('f(x) - f* <= ?'));
    expect(found).toMatchObject({ summary: 'bound', claim: 'f(x) - f* <= L*D^2/(4*k + 2)' });
    expect(statement!.latex).toContain('\\le \\frac{L D^{2}}{4 k + 2}');
    const momentum = 'f convex, L-smooth\ny = x + (k - 1)/(k + 2)*(x - x-)\nx+ = y - 1/L*∇f(y)\nf(x) - f* <= ?';
    expect(answer(momentum).found!.claim).toBe('f(x) - f* <= 2*L*D^2/(k^2 + 5*k + 6)');
  });

  it('distinguishes a loose bound from a false one, and gives the tight bound for both', () => {
    const sharp = 'f(x) - f* <= L*D^2/(4*k + 2)';
    expect(answer(descent('f(x) - f* <= L*D^2/(2*k)')).found).toMatchObject({ summary: 'loose', claim: sharp });
    const wrong = answer(descent('f(x) - f* <= L*D^2/(k + 1)^2')).found;
    expect(wrong).toMatchObject({ summary: 'false', failsAt: 3, claim: sharp });
    expect(answer(descent(sharp)).found!.summary).toBe('sharp');
  });

  it('proves the inferred bound for every k', () => {
    const text = descent('f(x) - f* <= ?');
    answer(text);
    const { region } = asked.answer({ kind: 'ask', number: 2, text, stage: 'proof' });
    expect(region).toContain('every k >= 0');
  });

  it('explains an invalid line', () => {
    expect(answer('f convex\nx+ = x - eta*f(x)\nf(x) - f* <= ?').error).toContain('The gradient is ∇f(x).');
  });
});
