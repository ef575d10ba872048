/** Definitions that freeForm.slow.ts and freeForm.release.ts share. */
import { WORK_PER_SECOND, withBudget } from '../../../../src/common/work.ts';
import { searchFreeForm } from '../../../../src/engines/testing/search/freeForm.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../src/model/simulation/run/testRunner.ts';
import { stated, type TestText } from '../../../support/stated.ts';

export const DESCENT = { method: 'x+ = x - eta*∇f(x)', where: ['eta > 0'] };

export function search(text: TestText, seconds: number) {
  const underTest = stated(text);
  const runner = new TestRunner(underTest, 1, effortOf({}));
  return withBudget(seconds * WORK_PER_SECOND, () => searchFreeForm(runner, underTest.theorem.claims[0])).value;
}

export const sharp = (factor: number) =>
  stated({
    assumes: ['weakly-convex(rho)', 'sharp(s)'],
    method: DESCENT.method,
    where: ['0 < eta <= 1/rho'],
    claim: `|x+ - x*|^2 <= (1 + ${factor}*eta*rho)*|x - x*|^2 - 2*eta*s*|x - x*| + eta^2*|∇f(x)|^2`,
  }).theorem;
