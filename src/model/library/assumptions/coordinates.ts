/** Assumptions for coordinate descent. */

import { plainKernels } from '../../../numerics/kernels.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication } from '../../problems/facts.ts';
import { auditPairs, rounding } from './pairs.ts';

export const coordinates = assumption({
  axis: 'objective',
  definition: 'Coordinate oracle: f has n coordinates, which a method may update one at a time.',
  latex: 'x \\in \\mathbb R^n',
  constants: [{ symbol: 'n', dimension: '1', is: 'exact', isCount: true }],
  ranges: { n: 'n >= 1' },
  audit: ({ problem }, [n]) => (problem?.dim === n ? undefined : `there are ${problem?.dim} coordinates`),
});

export const coordinateSmooth = assumption({
  axis: 'objective',
  definition:
    'Coordinate-wise smoothness: |d_i f(x + t e_i) - d_i f(x)| <= L |t| for each of the n partial derivatives.',
  latex: '|\\partial_i f(x + t e_i) - \\partial_i f(x)| \\le L |t|',
  constants: [
    { symbol: 'L', dimension: 'F/X^2', is: 'upper' },
    { symbol: 'n', dimension: '1', is: 'exact', isCount: true },
  ],
  ranges: { n: 'n >= 1' },
  implies: [implication(['coordinate-smooth'], 'coordinates', ([, n]) => [n])],
  audit(setup, [L, n], stream, target) {
    const { dim, objective } = setup.problem ?? {};
    if (dim !== n) return `there are ${dim} coordinates, not ${n}`;
    if (!objective) return undefined;
    const f = objective.float64(plainKernels);
    const moved = new Float64Array(n);
    return auditPairs(setup, target, stream, (a, b) => {
      for (let i = 0; i < n; i++) {
        const x = Float64Array.from(a.x);
        x[i] = b.x[i];
        f.gradient(x, moved);
        const change = Math.abs(moved[i] - a.g[i]);
        const most = L * Math.abs(b.x[i] - a.x[i]);
        if (change > most + rounding(moved[i], a.g[i], most))
          return `derivative ${i} changes by ${change}, not ${most}`;
      }
      return undefined;
    });
  },
});
