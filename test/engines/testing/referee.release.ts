/** The costly cases of referee.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check, theorem } from '../../../src/index.ts';
import type { Rules, TheoremSpec } from '../../../src/model/reader/fields/theoremSpec.ts';
import { oneIn } from '../../support/tiers.ts';

const quickly = (spec: TheoremSpec<Rules>) => check(theorem({ title: 'mine', ...spec }), { quick: true });
const STRONGLY_CONVEX = ['strongly-convex(mu)', 'smooth(L)'] as const;

describe('the hypotheses set the ranges', () => {
  const EPOCHS = {
    assumes: STRONGLY_CONVEX,
    method: ['y_{s,0} = x_s', 'y_{s,t+1} = y_{s,t} - eta*∇f(y_{s,t})', 'x_{s+1} = y_{s,m}'],
    where: ['0 < eta < 1/(2*L)', 'm ∈ ℕ', 'q = (1/(mu*eta*m) + 2*L*eta)/(1 - 2*L*eta)', 'q < 1'],
    testRanges: { T: '1..2' },
    claim: 'f(x_s) - f* <= q^s*(f(x_0) - f*)',
  } as const;

  it('of a count', () => {
    expect(quickly(EPOCHS).verdict).toBe('holds');
    expect(quickly({ ...EPOCHS, claim: 'f(x_s) - f* <= (q/1e6)^s*(f(x_0) - f*)' }).verdict).toBe('violated');
  });

  it('unless the author has given its range', () => {
    expect(quickly({ ...EPOCHS, testRanges: { m: '1..4' } }).claims[0].reason).toMatch(/nothing was tested/);
  });

  it.each(
    oneIn(2, [
      ['2', 'holds'],
      ['3', 'violated'],
    ]),
  )('of the horizon, with the exponent %s', (exponent, expected) => {
    const { verdict } = quickly({
      assumes: STRONGLY_CONVEX,
      method: 'x+ = x - ∇f(x)/(mu*T)',
      where: ['T >= 100*L/mu'],
      claim: `|x_T - x*|^2 <= exp(-${exponent})*D^2`,
    });
    expect(verdict).toBe(expected);
  });
});

describe('a false speedup in the number of workers is refuted', () => {
  it.each(
    oneIn(2, [
      {
        assumes: ['finite-sum(n)', 'smooth(L)@each'],
        method: 'x+ = x - eta*mean_i ∇f_i(x)',
        where: ['0 < eta <= 1/L'],
        claim: 'meanGradSquared <= 4*Delta/(eta*k*n^(1/4)) when k >= 1',
      },
      {
        assumes: ['smooth(L)', 'doubly-stochastic'],
        method: 'x_{i,k+1} = sum_{j=1}^{n} W_{i,j}*x_{j,k} - eta*∇f(x_{i,k}), i = 1..n',
        where: ['0 < eta <= 1/L', 'u_k = 1/n*sum_{i=1}^{n} x_{i,k}'],
        claim: '1/T*sum_{k=0}^{T-1} |∇f(u_k)|^2 <= 12*(f(u_0) - f*)/(eta*T*sqrt(n))',
      },
    ] as const),
  )('in $method', (spec) => {
    expect(check(theorem({ title: 'mine', ...spec })).verdict).toBe('violated');
  });
});
