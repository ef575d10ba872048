/** Assumptions on gradient compressors. */

import { assumption } from '../../problems/assumption.ts';

export const contraction = assumption({
  axis: 'compressor',
  definition: 'Contractive compressor: in mean square, the error is at most a fraction 1 - delta of the input.',
  holds: 'E[|C(v) - v|^2] <= (1 - delta)*|v|^2',
  constants: { delta: 'lower' },
  ranges: { delta: 'delta > 0 and delta <= 1' },
});

export const unbiasedCompressor = assumption({
  axis: 'compressor',
  definition: 'Unbiased compressor with relative variance at most omega.',
  holds: ['E[C(v)] = v', 'E[|C(v) - v|^2] <= omega*|v|^2'],
  constants: { omega: 'upper' },
  ranges: { omega: 'omega >= 0' },
});
