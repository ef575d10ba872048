import { computation, on, theorem } from 'boundlab';
import { fista, gradientDescent } from 'boundlab/methods';
import { quadratic, wavyBowl } from 'boundlab/scenarios';
import { describe, expect, it } from 'vitest';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';

describe('a counterexample', () => {
  it('refutes nothing if the method cannot run on it, and names the missing oracle', () => {
    const accelerated = theorem({
      assumes: ['convex', 'smooth(L)', 'composite'],
      method: fista,
      parameters: { T: '1..3', eta: '1/L' },
      claim: 'gap <= 2*L*D^2 / (k + 1)^2 when k >= 1',
      without: {
        smooth: { counterexample: on(quadratic({ spectrum: [1], start: [1] }), { T: 3, L: 0.25 }), reason: 'steep' },
      },
    });
    const [{ verdict, detail }] = check('test/accelerated', accelerated, library, {}).ablations;
    expect({ verdict, reason: detail }).toEqual({
      verdict: 'inconclusive',
      reason: 'the problem has no proximal part',
    });
  });

  it('applies to the claims that are defined on it, if it may concern any claim', () => {
    const descent = theorem({
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: gradientDescent,
      parameters: { T: '1..3', eta: '1/L' },
      claims: {
        slope: { claim: 'gradNorm <= G', assumes: ['lipschitz(G)'] },
        rate: { claim: 'gap <= L*D^2 / (2*k) when k >= 1' },
      },
      without: { convex: { counterexample: on(wavyBowl({ weight: 1, start: 3 }), { T: 500 }), reason: 'a trap' } },
    });
    expect(check('test/descent', descent, library, {}).ablations).toMatchObject([{ verdict: 'violated' }]);
  });
});

describe('a mutant', () => {
  /** The measure is 1 for one of a hundred instances. */
  const lottery = computation({ instance: { n: '1..100' }, run: ({ n }) => ({ struck: Number(n === 77) }) });
  const judged = (
    wrong: Parameters<typeof theorem>[0]['mutants'],
    seed = 1,
    claim: 'struck <= 1' | typeof WHO = 'struck <= 1',
  ) => check('test/lottery', theorem({ computation: lottery, claim, mutants: wrong }), library, { seed }).mutants[0];
  const WHO = 'struck < 1 <=> abs(n - 77) > 0';

  it.each([2, 3, 4, 5, 6])('has the same result with the seed %i as with the seed 1', (seed) => {
    expect(judged({ '0': 'nobody wins' }, seed)).toEqual(judged({ '0': 'nobody wins' }));
    expect(judged({ 'n > 0': 'nobody is struck' }, seed, WHO)).toEqual(judged({ 'n > 0': 'nobody is struck' }, 1, WHO));
  });

  it('is killed by its counterexample', () => {
    expect(judged({ '0': { counterexample: lottery({ n: 77 }), reason: 'nobody wins' } }).status).toBe('killed');
  });
});
