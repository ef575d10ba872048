/** The false theorems that once passed, and that take only seconds to refute. power.robust.ts has the others. */
import { expect, it } from 'vitest';
import { SETS } from './sets.ts';

const SEED = 5;

it.each(['log-confidence-from-variance', 'easgd-without-coupling', 'cubic-decrease', 'stability-nonconvex-polynomial'])(
  'refutes %s',
  (id) => expect(SETS.escaped.find((entry) => entry.id === id)!.verdictAt(SEED).verdict).toBe('violated'),
);
