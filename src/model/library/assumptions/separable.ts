/**
 * Assumptions with a constant for each coordinate, as in the theory of sign methods. A theorem uses their sum, which
 * `knownBounds.ts` certifies on each problem. A scenario declares no such constants, so the audits test what the sum
 * implies.
 */

import type { Assumption } from '../../problems/assumption.ts';
import { assumption } from '../../problems/assumption.ts';
import { auditPairs, difference, dot, rounding } from './pairs.ts';

const TANGENT = 'f(y) - f(x) - \\langle \\nabla f(x), y - x \\rangle';

const statementWith = (left: string): string =>
  `Assume $${left} \\le \\frac12 \\sum_i L_i (y_i - x_i)^2$ for all $x$ and $y$, with nonnegative constants $L_i$ whose sum is $#1$`;

/** The weighted squares are at most the sum of the weights times the largest square. */
const auditInMaximumNorm =
  (sizeOf: (distance: number) => number): NonNullable<Assumption['audit']> =>
  (setup, [sum], stream, target) =>
    auditPairs(setup, target, stream, (a, b) => {
      const step = difference(b.x, a.x);
      const linear = dot(a.g, step);
      const most = (sum / 2) * step.reduce((largest, entry) => Math.max(largest, entry * entry), 0);
      const distance = sizeOf(b.f - a.f - linear);
      const isTooFar = distance > most + rounding(a.f, b.f, linear, most);
      return isTooFar ? `f is ${distance} from its tangent, not ${most}` : undefined;
    });

export const separableSmooth = assumption({
  axis: 'objective',
  definition:
    'Smoothness with a constant for each coordinate: |f(y) - f(x) - <grad f(x), y - x>| <= 1/2 sum_i L_i (y_i - x_i)^2, ' +
    'where L is the sum of the L_i.',
  statement: statementWith(`|${TANGENT}|`),
  constants: [{ symbol: 'L', dimension: 'F/X^2', is: 'upper' }],
  audit: auditInMaximumNorm(Math.abs),
});

export const separableCurvature = assumption({
  axis: 'objective',
  definition:
    'Descent inequality with a constant for each coordinate: f(y) <= f(x) + <grad f(x), y - x> + 1/2 sum_i L_i ' +
    '(y_i - x_i)^2, where L is the sum of the L_i.',
  statement: statementWith(TANGENT),
  constants: [{ symbol: 'L', dimension: 'F/X^2', is: 'upper' }],
  audit: auditInMaximumNorm((distance) => distance),
});

export const separableVariance = assumption({
  axis: 'noise',
  definition:
    'A variance for each coordinate: E[(g_i - d_i f(x))^2] <= sigma_i^2, where sigma is the sum of the sigma_i.',
  statement:
    'Assume $\\mathbb{E}[(g(x)_i - \\partial_i f(x))^2] \\le \\sigma_i^2$ for all $x$ and $i$, with nonnegative ' +
    'constants $\\sigma_i$ whose sum is $#1$',
  constants: [{ symbol: 'sigma', dimension: 'F/X', is: 'upper' }],
  ranges: { sigma: 'sigma >= 0' },
  audit({ noise }, [sum]) {
    if (!noise?.additive) return undefined;
    const { variance, mean } = noise.additive;
    const total = variance.reduce((partial, entry, i) => partial + Math.hypot(Math.sqrt(entry), mean?.[i] ?? 0), 0);
    return total > sum + rounding(total, sum) ? `the deviations add up to ${total}` : undefined;
  },
});
