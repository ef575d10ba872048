/** Keeps the theorems that `npm run bench -- power` decides correctly at all five seeds. */
import { describe, expect, it } from 'vitest';
import { type PowerCase, SETS } from './sets.ts';

const ALWAYS_REFUTED = [
  'clipping-without-bias',
  'momentum-floor-square-root',
  'sam-same-sample-unbiased',
  'delay-loose-constants',
  'log-confidence-from-variance',
  'easgd-without-coupling',
  'newton-descent-kappa',
  'cubic-decrease',
  'stability-nonconvex-polynomial',
  'local-sgd-drift-linear-in-h',
  'momentum-strong-growth',
  'local-sgd-speed-up',
  'consensus-spectral-gap',
  'sign-sgd-dimension',
  'fourth-moment-from-variance',
  'averaged-sgd-without-bias',
  'delay-rate-square-root',
  'noisy-newton-floor',
  'damped-newton-linear',
];
const TIMEOUT = 400_000;
const SEED = 5;

const alwaysRefuted = (set: readonly PowerCase[]) => set.filter(({ id }) => ALWAYS_REFUTED.includes(id));
const expectRefuted = (entry: PowerCase): void => expect(entry.verdictAt(SEED).verdict).toBe('violated');

describe('a check', { timeout: TIMEOUT }, () => {
  it('has each listed theorem', () => {
    expect(alwaysRefuted([...SETS.escaped, ...SETS.blind])).toHaveLength(ALWAYS_REFUTED.length);
  });

  it.each(alwaysRefuted(SETS.escaped))('refutes $id, which once passed', { tags: 'wrong-verdict' }, expectRefuted);

  it.each(alwaysRefuted(SETS.blind))('refutes $id', { tags: 'release' }, expectRefuted);

  it.each(SETS.true)('passes the true theorem $id', { tags: 'release' }, (entry) => {
    expect(entry.verdictAt(SEED).verdict).toBe('holds');
  });
});
