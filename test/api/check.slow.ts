/** Tests the options, progress reports and further search of the use case `check`. */

import { describe, expect, it } from 'vitest';
import { check } from '../../src/api/check.ts';
import { replay } from '../../src/api/replay.ts';
import { addSearchRounds, bestRound, searchRound } from '../../src/api/search.ts';
import { theorem } from '../../src/model/reader/theorem.ts';

const withBound = (bound: string) => theorem({ parameters: { a: '[0, 1]' }, claim: `a*(1 - a) <= ${bound}` });

describe('check', () => {
  it('reports its stages, and stops when it is cancelled', () => {
    const controller = new AbortController();
    const messages: string[] = [];
    const onProgress = ({ message }: { message: string }): void => {
      messages.push(message);
      if (message === 'random tests') controller.abort(new Error('cancelled'));
    };
    expect(() => check(withBound('1'), {}, { onProgress, signal: controller.signal })).toThrow('cancelled');
    expect(messages).toEqual(['validation', 'units: passed', 'random tests']);
  });

  it('searches longer with a budget, and less with quick', () => {
    const trials = (options: object): number => check(withBound('1/4'), options).search!.trials;
    expect(trials({ quick: true, budget: 0.001 })).toBeGreaterThan(trials({ quick: true }));
    expect(trials({})).toBeGreaterThan(trials({ quick: true }));
  });

  it('turns a verdict into violated if a later search round finds a counterexample', () => {
    const round = searchRound(withBound('1/5'));
    const verdict = addSearchRounds(check(withBound('1'), { quick: true }), [round]);
    expect(verdict).toMatchObject({
      verdict: 'violated',
      stages: { search: 'violated' },
      claims: [{ verdict: 'violated' }],
    });
    expect(replay(withBound('1/5'), verdict.counterexample!).verdict).toBe('violated');
  });

  it('does not let a round that holds hide an inconclusive round with a smaller ratio', () => {
    const holds = searchRound(withBound('1/4'));
    const open = { ...searchRound(withBound('1'), { round: 1 }), verdict: 'inconclusive' as const };
    expect(bestRound([holds, open])).toBe(open);
  });
});

describe('options of the use cases', () => {
  it('reject an option of another use case instead of ignoring it', () => {
    expect(() => check('gd/pl-linear', { steps: 2 } as never)).toThrow('"steps"');
  });
});

it('proves the textbook bound of SGD, which has no PEP', () => {
  const sgd = theorem({
    assumes: ['convex', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    where: ['eta <= 1/L'],
    claim: 'E[f(1/k*sum_{j=1}^k x_j) - f*] <= D^2/(2*eta*k) + eta*sigma2 when k >= 1',
  });
  expect(check(sgd).stages).toMatchObject({ worstCase: 'not-applicable', proof: 'holds' });
});
