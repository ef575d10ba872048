/** Definitions that schedules.slow.ts and schedules.release.ts share. */
import { type AnswerOptions, answerQuestions } from '../../../src/engines/inference/answers.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';

export const asked = (assumed: string, method = 'x+ = x - ?_k*∇f(x)') =>
  theoremUnderTest(
    'asked',
    theorem({ assumes: ['convex', assumed as 'smooth(L)', 'minimizer'], method, claim: 'f(x) - f* <= ?' }),
    library,
  );

export const answersTo = (underTest: TheoremUnderTest, options: AnswerOptions) =>
  answerQuestions(underTest, options).map(({ answer }) => answer);
