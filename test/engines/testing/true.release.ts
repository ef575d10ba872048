/** Tests that rounding errors and degenerate constants do not make a long search refute a true theorem. */
import { describe, expect, it } from 'vitest';
import {
  gradientDescent,
  polyakGradientDescent,
  stochasticGradientDescent,
} from '../../../src/model/library/methods/gradientSteps.ts';
import { check } from '../../support/checkByTests.ts';
import { library } from '../../support/library.ts';
import { stated, type TestText } from '../../support/stated.ts';

/** Checks a theorem with a search of several seconds. */
const claims = (text: TestText, seed: number) =>
  check('test/new', stated(text).theorem, library, { seed, isNew: true }).claims.map(({ verdict }) => verdict);

const CASES: [condition: string, seed: number, text: TestText][] = [
  [
    'where rounding drives a run away from a minimizer that is known to a few digits',
    2,
    { assumes: ['convex', 'minimizer'], method: polyakGradientDescent({ c: '1' }), claim: 'dist <= dist_{k-1}' },
  ],
  [
    'where L may be 0, and steps of 1/L have no length',
    1,
    {
      assumes: ['convex', 'smooth(L)', 'minimizer'],
      method: gradientDescent({ eta: '1/L' }),
      claim: 'distSquared <= distSquared_{k-1} - gradSquared_{k-1}/L^2',
    },
  ],
  [
    'where a gradient may have no bound, and noise may lead out of a set that it knows nothing of',
    1,
    {
      assumes: ['convex', 'minimizer', 'unbiased', 'bounded-second-moment(G)'],
      method: stochasticGradientDescent,
      parameters: { c: '[0.1, 10]', eta: 'c*D/G' },
      when: 'G > 0',
      claim: 'E[avgGap] <= D^2/(2*eta*k) + eta*G^2/2 when k >= 1',
    },
  ],
];

describe('a true theorem survives a long search', () => {
  // All but the first take half a minute each.
  it.each(CASES)('%s', { timeout: 300_000 }, (_, seed, text) => {
    expect(claims(text, seed)).toEqual(['holds']);
  });
});
