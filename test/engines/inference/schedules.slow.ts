import { describe, expect, it } from 'vitest';
import { type AnswerOptions, answerQuestions } from '../../../src/engines/inference/answers.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';
import { inReleaseSuite } from '../../support/tiers.ts';

const asked = (assumed: string, method = 'x+ = x - ?_k*∇f(x)') =>
  theoremUnderTest(
    'asked',
    theorem({ assumes: ['convex', assumed as 'smooth(L)', 'minimizer'], method, claim: 'f(x) - f* <= ?' }),
    library,
  );

const answersTo = (underTest: TheoremUnderTest, options: AnswerOptions) =>
  answerQuestions(underTest, options).map(({ answer }) => answer);

describe('an optimized schedule', () => {
  it('has the momenta of the optimized gradient method', () => {
    const method = 'y+ = x - ∇f(x)/L; x+ = y+ + ?_k*(y+ - y) + ?_k*(y+ - x)';
    const [{ schedules = [] }] = answersTo(asked('smooth(L)', method), { steps: 2 });
    // Kim & Fessler 2016: 1/(2 theta^2), where the last theta has an 8 under its root.
    const golden = (1 + Math.sqrt(5)) / 2;
    const theta = (1 + Math.sqrt(1 + 8 * golden ** 2)) / 2;
    expect(schedules[1].value * 2 * theta ** 2).toBeCloseTo(1, 5);
  });
});

describe('two optimized parameters', () => {
  it('are together better than the best step alone, and 0 where one has no effect', () => {
    const [{ schedules = [] }] = answersTo(asked('smooth(L)', 'x+ = x - ?*∇f(x) + ?*(x - x-)'), { steps: 2 });
    expect(schedules[0].symbols).toEqual({ eta: [expect.closeTo(1.5, 5)], beta: [0] });
    // Two steps of 1.60583 are the best without momentum.
    expect(schedules[1].value).toBeLessThan(0.99 / (8 * 1.60583 + 2));
  });
});

inReleaseSuite(() => {
  describe('an optimized schedule', () => {
    it('is linear decay to zero for Lipschitz functions, with its bound', () => {
      const [schedule, bound] = answersTo(asked('lipschitz(G)'), { proof: false });
      expect(schedule).toMatchObject({ status: 'fits', formula: '(T - k)*D/(sqrt(T + 1)*(T + 1)*G)' });
      expect(bound).toMatchObject({ status: 'certified', bound: 'G*D/sqrt(k + 1)' });
    });

    it('has the best known values for smooth ones', () => {
      const [{ status, schedules = [] }] = answersTo(asked('smooth(L)'), { proof: false });
      expect(status).toBe('none');
      // Grimmer, Shu & Wang 2024; Zhang & Jiang 2024
      const known = [8, 15.1639, 23.3137, 32.0824, 41.5443];
      expect(schedules).toHaveLength(known.length);
      for (const [i, { value }] of schedules.entries()) expect(1 / value / known[i]).toBeCloseTo(1, 4);
    });
  });
});
