/** The costly cases of ask.slow.ts. */
import { describe, expect, it } from 'vitest';
import { QUESTIONS } from '../../../src/web/app/ask/examples.ts';
import { QuerySession } from '../../../src/web/session/ask.ts';
import type { AskAnswer, TheoremForm } from '../../../src/web/session/askProtocol.ts';

const asked = new QuerySession();
const answer = (form: TheoremForm): AskAnswer => asked.answer({ kind: 'ask', number: 1, form, stage: 'answer' });
const descent = (claim: string): TheoremForm => ({ assumes: 'convex', method: 'x+ = x - ∇f(x)/L', where: '', claim });

describe('the answer to a query', () => {
  it('copies the inferred step size and the limits of the inferred bound', () => {
    const answers = Object.values(QUESTIONS)
      .map(answer)
      .filter(({ found }) => found);
    expect(answers.length).toBeGreaterThan(3);
    for (const { found, copies } of answers) if (found!.claim) expect(copies!.latex).not.toContain('?');
    const { found, copies } = answer({
      ...descent('f(x) - f* <= ?'),
      method: 'x+ = x - h*∇f(x)/L',
      where: '0 < h < 2',
    });
    expect(copies!.latex.includes('Suppose')).toBe(found!.only !== undefined);
  });
});
