/** A worst case sets f* = 0, so it must decline a claim that changes if a constant is added to f. */

import { expect, it } from 'vitest';
import { pose } from '../../../src/engines/pep/formulate.ts';
import { stated } from '../../support/stated.ts';

const formulate = (claim: string) => () =>
  pose(stated({ assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L', claim }), { horizon: 2 });

it.each(['f(x_k) <= L*D^2/k', 'min_{j<=k} f(x_j) <= L*D^2', 'f(x_k) <= f(x_0)/2', 'gap <= f* + L*D^2'])(
  'declines %s',
  (claim) => expect(formulate(claim)).toThrow('a constant is added to f'),
);

it.each(['f(x_k) <= f* + L*D^2/k', 'f(x_k) <= f(x_0)', '2/(k*(k + 1))*(sum_{j=1}^k j*f(x_j)) - f* <= L*D^2'])(
  'formulates %s',
  (claim) => expect(formulate(claim)).not.toThrow(),
);
