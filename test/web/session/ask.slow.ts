import { describe, expect, it } from 'vitest';
import { QUESTIONS, STATEMENTS } from '../../../src/web/app/ask/examples.ts';
import { QuerySession } from '../../../src/web/session/ask.ts';
import type { AskAnswer, TheoremForm } from '../../../src/web/session/askProtocol.ts';

const asked = new QuerySession();
const read = (form: TheoremForm): AskAnswer => asked.answer({ kind: 'ask', number: 1, form, stage: 'read' });
const answer = (form: TheoremForm): AskAnswer => asked.answer({ kind: 'ask', number: 1, form, stage: 'answer' });
const descent = (claim: string): TheoremForm => ({ assumes: 'convex', method: 'x+ = x - ∇f(x)/L', where: '', claim });
const withoutTags = (html = ''): string => html.replaceAll(/<[^>]*>/g, '');

describe('the reading of a form', () => {
  it.each(Object.entries({ ...QUESTIONS, ...STATEMENTS }))('typesets the claim of the example "%s"', (_, form) => {
    expect(read(form).statement!.reading.terms[0].math).toMatch(/^<math/);
  });

  it('keeps the horizon of a claim, and marks the defaults', () => {
    const { reading, defaults } = read({
      assumes: 'convex\nβ-smooth',
      method: 'w_{t+1} = w_t - η∇F(w_t)',
      where: 'η ≤ 1/β',
      claim: 'F(w_T) - F* ≤ ‖w_0 - w*‖²/(2ηT)',
    }).statement!;
    expect(withoutTags(reading.opening.map(({ html }) => html).join(''))).toMatch(/η∈\(0,\s1β\]/);
    expect(defaults).toContain('minimizer');
    expect(withoutTags(reading.terms[0].math + reading.closing)).toMatch(/F\(wT\)|for t=T/);
  });

  it.each([
    ['assumes', 'convex\nbumpy'],
    ['method', 'y = x\nx+ = y - eta*f(y)'],
    ['where', 'L >= 1\nL <= 2 +'],
    ['claim', 'f(x) - f* <= (1'],
  ])('places an error at the field %s', (field, text) => {
    expect(read({ ...descent('gap <= ?'), [field]: text }).error).toMatchObject({ field });
  });
});

describe('the answer to a query', () => {
  it('replaces the ? by the tight bound', () => {
    const { found } = answer(descent('f(x) - f* <= ?'));
    expect(found).toMatchObject({ summary: 'bound', claim: 'f(x) - f* <= L*D^2/(4*k + 2)' });
    expect(found!.latex).toContain('\\le \\frac{L D^{2}}{4 k + 2}');
  });

  it('says on the page and in the copy that a formula starts at k = 1', () => {
    const { claim, formulas, latex } = answer(QUESTIONS['With momentum?']).found!;
    expect(claim).toBe('f(x) - f* <= 2*L*D^2/(k^2 + 5*k + 6) when k >= 1');
    expect(withoutTags(formulas[0])).toMatch(/k≥1/);
    expect(latex).toContain('for all $k \\ge 1$');
  });

  it('distinguishes a loose bound from a false one, and gives the tight bound for both', () => {
    const sharp = 'f(x) - f* <= L*D^2/(4*k + 2)';
    expect(answer(descent('f(x) - f* <= L*D^2/(2*k)')).found).toMatchObject({ summary: 'loose', claim: sharp });
    const wrong = answer(descent('f(x) - f* <= L*D^2/(k + 1)^2')).found;
    expect(wrong).toMatchObject({ summary: 'false', failsAt: 3, claim: sharp });
    expect(wrong!.latex).toContain('\\le \\frac{L D^{2}}{4 k + 2}');
    expect(answer(descent(sharp)).found!.summary).toBe('sharp');
  });

  it("keeps the author's symbols and the conditions of the claim", () => {
    const form = { ...descent('F(w_t) - F* <= L*D^2/t when t >= 3'), method: 'w_{t+1} = w_t - ∇F(w_t)/L' };
    const { claim, latex } = answer(form).found!;
    expect(latex).toContain('t \\ge 3');
    expect(claim).toBe('F(w) - F* <= L*D^2/(4*t + 2) when t >= 3');
    expect(answer({ ...form, claim: claim! }).found!.summary).toBe('sharp');
  });

  it('proves the inferred bound for every k', () => {
    const form = descent('f(x) - f* <= ?');
    expect(answer(form).found!.latex).toContain('Conjecture');
    const { region, provedLatex } = asked.answer({ kind: 'ask', number: 2, form, stage: 'proof' });
    expect(region).toContain('every k >= 0');
    expect(provedLatex).toContain('\\begin{theorem}[{proved by machine}]');
  });
});
