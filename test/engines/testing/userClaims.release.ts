/** The costly cases of userClaims.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { theoremFromJson } from '../../../src/model/reader/json.ts';
import { oneIn } from '../../support/tiers.ts';

describe('noise that grows with the gap and the gradient', () => {
  it.each(
    oneIn(2, [
      ['holds', 'alpha*L*M/(2*c)'],
      ['violated', 'alpha*L*M/(2.1*c)'],
    ]),
  )('decides the bound of Bottou, Curtis and Nocedal (2018), Theorem 4.6: %s', (verdict, limit) => {
    const theorem = theoremFromJson({
      assumes: ['L-smooth', 'c-strongly convex', 'unbiased', 'E[|g_k|^2] <= M + MG*|∇f(x_k)|^2'],
      method: 'x_{k+1} = x_k - alpha*g_k',
      where: ['alpha <= 1/(L*MG)'],
      claim: `E[f(x_k) - f*] <= ${limit} + (1 - alpha*c)^k*(f(x_0) - f* - ${limit})`,
    });
    expect(check(theorem, { quick: verdict === 'holds' }).verdict).toBe(verdict);
  });
});
