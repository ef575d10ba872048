/** Keeps the theorems that `npm run bench -- power` decides correctly at all five seeds. */
import { describe, expect, it } from 'vitest';
import { SETS } from './sets.ts';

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
const SEED = 5;

const listed = [...SETS.escaped, ...SETS.blind].filter(({ id }) => ALWAYS_REFUTED.includes(id));

describe('a check', () => {
  it('has each listed theorem', () => expect(listed).toHaveLength(ALWAYS_REFUTED.length));

  it.each(listed)('refutes $id', (entry) => expect(entry.verdictAt(SEED).verdict).toBe('violated'));

  it.each(SETS.true)('passes the true theorem $id', (entry) => expect(entry.verdictAt(SEED).verdict).toBe('holds'));
});
