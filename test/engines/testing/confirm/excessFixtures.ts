/** Definitions that excess.slow.ts and excess.release.ts share. */
import { property } from '../../../../src/fast-check.ts';
import { runDetails } from '../../../support/runDetails.ts';
import { stated, type TestText } from '../../../support/stated.ts';

export async function failureOf(text: TestText): Promise<string> {
  const { errorInstance } = await runDetails(property(stated(text).theorem), {
    seed: 1,
    numRuns: 10,
    endOnFailure: true,
  });
  return String(errorInstance);
}

export const lateExcess: TestText = {
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: ['z_k ~ N(0, I)', 'x_{k+1} = x_k - ∇f(x_k)/L + sqrt(k)*z_k'],
  testRanges: { T: '1..4' },
  claim: 'E[|x_k - x*|^2 + sin(|x_k|) + 1] <= 2*D^2 + 50*d',
};
