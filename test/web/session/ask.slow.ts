import { describe, expect, it } from 'vitest';
import { library } from '../../../src/api/handbook.ts';
import { checkClaim } from '../../../src/engines/proofs/prove.ts';
import { theoremFromJson as readTheorem } from '../../../src/model/reader/json.ts';
import { theoremLatex } from '../../../src/output/statement/latex.ts';
import { QUESTIONS, STATEMENTS } from '../../../src/web/app/ask/examples.ts';
import { QuerySession } from '../../../src/web/session/ask.ts';
import type { AskAnswer, TheoremForm } from '../../../src/web/session/askProtocol.ts';

const asked = new QuerySession();
const read = (form: TheoremForm): AskAnswer => asked.answer({ kind: 'ask', number: 1, form, stage: 'read' });
const answer = (form: TheoremForm): AskAnswer => asked.answer({ kind: 'ask', number: 1, form, stage: 'answer' });
const descent = (claim: string): TheoremForm => ({ assumes: 'convex', method: 'x+ = x - ∇f(x)/L', where: '', claim });
/** Evaluates the argument of `theorem` in the text of a file. */
const readFile = (text: string) => readTheorem(new Function(`return ${/theorem\((.*)\);/s.exec(text)![1]}`)());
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
    const { found, copies } = answer(descent('f(x) - f* <= ?'));
    expect(found).toMatchObject({ summary: 'bound', claim: 'f(x) - f* <= L*D^2/(4*k + 2)' });
    expect(copies!.latex).toContain('\\le \\frac{L D^{2}}{4 k + 2}');
  });

  it('says on the page and in the copy that a formula starts at k = 1', () => {
    const { found, copies } = answer(QUESTIONS['With momentum?']);
    const { claim, formulas } = found!;
    expect(claim).toBe('f(x) - f* <= 2*L*D^2/(k^2 + 5*k + 6) when k >= 1');
    expect(withoutTags(formulas[0])).toMatch(/k≥1/);
    expect(copies!.latex).toContain('for all $k \\ge 1$');
  });

  it('distinguishes a loose bound from a false one, and gives the tight bound for both', () => {
    const sharp = 'f(x) - f* <= L*D^2/(4*k + 2)';
    expect(answer(descent('f(x) - f* <= L*D^2/(2*k)')).found).toMatchObject({ summary: 'loose', claim: sharp });
    const wrong = answer(descent('f(x) - f* <= L*D^2/(k + 1)^2'));
    expect(wrong.found).toMatchObject({ summary: 'false', failsAt: 3, claim: sharp });
    expect(wrong.copies!.latex).toContain('\\le \\frac{L D^{2}}{4 k + 2}');
    expect(answer(descent(sharp)).found!.summary).toBe('sharp');
  });

  it("keeps the author's symbols and the conditions of the claim", () => {
    const form = { ...descent('F(w_t) - F* <= L*D^2/t when t >= 3'), method: 'w_{t+1} = w_t - ∇F(w_t)/L' };
    const { found, copies } = answer(form);
    const { claim } = found!;
    expect(copies!.latex).toContain('t \\ge 3');
    expect(claim).toBe('F(w) - F* <= L*D^2/(4*t + 2) when t >= 3');
    expect(answer({ ...form, claim: claim! }).found!.summary).toBe('sharp');
  });

  it.each(['?', 'L*D^2/(k + 1)^2'])('proves the bound that replaces %s, and copies it in both forms', (bound) => {
    const form = descent(`f(x) - f* <= ${bound}`);
    expect(answer(form).copies!.latex).toContain('Conjecture');
    const { region, copies } = asked.answer({ kind: 'ask', number: 2, form, stage: 'proof' });
    expect(region).toContain('every k >= 0');
    expect(copies!.latex).toContain('\\begin{theorem}[{proved by machine}]');
    const copied = readFile(copies!.file!);
    expect(checkClaim(copied, copied.claims[0]).status).toBe('proved');
    const withoutTitle = (latex: string): string => latex.slice(latex.indexOf('\n'));
    expect(withoutTitle(theoremLatex({ theorem: copied, library }, copied.claims[0]))).toBe(
      withoutTitle(copies!.latex),
    );
  });

  it('copies an inferred step size into the file', () => {
    const { copies } = answer(QUESTIONS['Which step is best?']);
    expect(copies!.file).toMatch(/x - \(2\/\((L \+ mu|mu \+ L)\)\)\*∇f/);
    expect(copies!.file).not.toContain('?');
  });
});
