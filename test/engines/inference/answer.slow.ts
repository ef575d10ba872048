/** Tests `ask`: the inference of a bound from exact worst cases. */

import { theorem } from 'boundlab';
import { gradientDescent, heavyBall } from 'boundlab/methods';
import { describe, expect, it } from 'vitest';
import type { Answer } from '../../../src/engines/inference/answer.ts';
import { answering } from '../../../src/engines/inference/answering.ts';
import { proved } from '../../../src/engines/inference/confirm.ts';
import { type Question, questionOf } from '../../../src/engines/inference/query.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';
import { ratioAtNewPoint } from '../../support/ratioAtNewPoint.ts';
import { oneIn } from '../../support/tiers.ts';

function answerTo(question: Question): Answer {
  const work = answering(question);
  let next = work.next();
  while (!next.done) next = work.next();
  return next.value;
}

const questionAbout = (id: string, claim = 0): Question =>
  questionOf(theoremUnderTest(id, library.theorems[id], library), claim);
const askedOf = (id: string): Answer => answerTo(questionAbout(id));

const smooth = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: gradientDescent } as const;

/**
 * Questions with different kinds of answers: one formula, a maximum of two, noise, auxiliary symbols, a part of the
 * range, a constant.
 */
const QUESTIONS = {
  'gap <= L*D^2/(4*k*h + 2)': theorem({ ...smooth, parameters: { h: '(0, 1]', eta: 'h/L' }, claim: 'gap <= ?' }),
  'gap <= max(1/(4*k*h + 2), (h - 1)^(2*k)/2)*L*D^2': theorem({
    ...smooth,
    parameters: { h: '(0, 2)', eta: 'h/L' },
    claim: 'gap <= ?',
  }),
  'gap <= D^2/(4*k*eta)': theorem({ ...smooth, parameters: { eta: '(0, 1/L]' }, claim: 'gap <= ?*D^2/k' }),
  'gap <= L*D^2/(4*s + 2)': theorem({
    ...smooth,
    method: heavyBall({ eta: '1/(2*L)', beta: '0.37' }),
    claim: 'gap <= ?',
  }),
};

describe('answering', () => {
  it.each(oneIn(3, Object.entries(QUESTIONS)))(
    'finds %s, which also holds at values that it was not fitted to',
    (found, stated) => {
      const question = questionOf(theoremUnderTest('mine', stated, library), 0);
      const answer = answerTo(question);
      expect(answer).toMatchObject({ result: found, status: 'fits' });
      for (const i of [0, 1, 2]) {
        const ratio = ratioAtNewPoint(question, answer, 4 + 3 * i, i)!;
        // A constant that suffices for every k need not be tight for each.
        if (answer.eachStep === undefined) expect(ratio).toBeCloseTo(1, 5);
        else expect(ratio).toBeGreaterThan(1);
      }
    },
  );

  it('reports that no constant suffices if the worst case decays more slowly than the rate', () => {
    const stated = theorem({ ...smooth, parameters: { eta: '1/L' }, claim: 'gap <= ?*L*D^2/k^2' });
    const answer = answerTo(questionOf(theoremUnderTest('mine', stated, library), 0));
    expect(answer).toMatchObject({ status: 'none', why: expect.stringContaining('no constant makes the bound hold') });
  });

  it('restricts a geometric formula to the solved horizons if the class is not strongly convex', () => {
    // After 23 steps 1/(1.85*k + 1) is the larger.
    const stated = theorem({ ...smooth, parameters: { eta: '1.85/L' }, claim: 'gradNorm <= ?' });
    const { result, where } = answerTo(questionOf(theoremUnderTest('mine', stated, library), 0));
    expect(result).toContain('(17/20)^k');
    expect(where?.k[1]).toBeLessThan(23);
  });

  it('restricts a formula that a flat quadratic exceeds beyond the solved horizons', () => {
    const stated = theorem({
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
      method: 'y = x - 0.6/L*∇f(x); x+ = x - 0.25/L*∇f(y)',
      claim: 'gap <= ?',
    });
    expect(answerTo(questionOf(theoremUnderTest('mine', stated, library), 0)).where).toEqual({ k: [1, 6] });
  });

  it('finds the distance that a proximal method travels on a linear function', () => {
    expect(askedOf('composite/fista')).toMatchObject({ result: 'gap <= L*D^2/(4*s)' });
  });

  it('finds the last-iterate bound of a schedule', () => {
    const { bound, symbols, where } = askedOf('schedule/cosine-against-linear');
    expect({ bound, letters: Object.keys(symbols!), where }).toEqual({
      bound: '(m/2 + 1/(2*m) - s)*G*D',
      letters: ['s', 'm'],
    });
  });

  it('sums the noise terms of the steps for a step size that is tuned to the noise', () => {
    const question = questionAbout('sgd/smooth-convex-average-fixed-step');
    const answer = answerTo(question);
    expect([Object.keys(answer.sums!), answer.where]).toEqual([['S'], undefined]);
    expect(ratioAtNewPoint(question, answer, 7)).toBeCloseTo(1, 5);
  });

  it('omits a count if the formula holds for all its values', () => {
    const { where, sampledRanges } = askedOf('operators/admm-lyapunov-residual');
    expect([where, sampledRanges.n]).toEqual([undefined, [2, 4]]);
  });

  it.each([
    ['a step', { eta: '0.5' }],
    ['the range of a step', { eta: '(0, 1]' }],
  ])('is restricted to L = 1 if %s does not scale with L', (_, parameters) => {
    const { where } = answerTo(
      questionOf(theoremUnderTest('mine', theorem({ ...smooth, parameters, claim: 'gap <= ?' }), library), 0),
    );
    expect(where).toEqual({ L: [1, 1] });
  });

  it('is validated at other scales, which exposes a wrong power of a constant', () => {
    const question = questionAbout('gd/convex-last-iterate-exact');
    const answer = answerTo(question);
    expect(ratioAtNewPoint(question, answer, 3)).toBeCloseTo(1, 5);
    expect(ratioAtNewPoint(question, { ...answer, bound: 'D^2/(4*k*h + 2)' }, 3)).not.toBeCloseTo(1, 1);
  });

  it('states the first iteration from which a formula holds, and contains no case distinction', () => {
    const { bound, where, values } = askedOf('operators/fast-extragradient');
    expect({ bound, first: where?.k[0] }).toEqual({ bound: '4*L^2*D^2/k^2', first: 2 });
    expect(new Set(values.map(({ k }) => k)).size).toBe(values.length);
  });

  it('answers a claim about the first step for that step only', () => {
    const assumes = ['strongly-convex(mu)', 'smooth(L)', 'minimizer'] as const;
    const stated = theorem({ ...smooth, assumes, parameters: { eta: '1/L' }, claim: 'dist <= D when k = 1' });
    const answer = answerTo(questionOf(theoremUnderTest('mine', stated, library), 0));
    expect(answer).toMatchObject({ bound: '(L - mu)*D/L', where: { k: [1, 1] } });
  });

  it('recognizes a claim about the first step if the counter is not called k', () => {
    const stated = theorem({
      assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
      method: 'x_{t+1} = x_t - ∇f(x_t)/L',
      claim: '|x_t - x*| <= D when t = 1',
    });
    const answer = answerTo(questionOf(theoremUnderTest('mine', stated, library), 0));
    expect(answer).toMatchObject({ bound: '(L - mu)*D/L' });
  });

  it('notes when a method reduces to a simpler one', () => {
    expect(answerTo(questionAbout('distributed/local-gd-heterogeneous-convex', 1)).simpler).toEqual(['H']);
  });

  it('returns numbers and a simple upper bound if it finds no formula', () => {
    const { status, numbers = [], above } = askedOf('composite/frank-wolfe');
    expect(status).toBe('none');
    expect(numbers.map(({ k }) => k)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(above!.slack).toBeGreaterThanOrEqual(1 - 1e-6);
  });
});

it('proves a bound on a sum, and says why it does not prove a smaller one', () => {
  const text = { ...smooth, parameters: { eta: '1/L' }, claim: 'sum_{j<=k} gap_j <= ?' };
  const question = questionOf(theoremUnderTest('sum', theorem(text), library), 0);
  const answerFor = (bound: string): Answer => proved(question, { status: 'fits', bound } as Answer);
  expect(answerFor('(k + 1)*L*D^2/2')).toMatchObject({ status: 'proved' });
  expect(answerFor('L*D^2/3')).toMatchObject({
    status: 'fits',
    unproved: expect.stringMatching(/^no quadratic Lyapunov/),
  });
}, 120_000);
