import { assumption } from '../../problems/assumption.js';

export const contraction = assumption({
  axis: 'compressor',
  definition: 'Of every vector something is left: the error is shorter than the vector in the mean square.',
  holds: 'E[|C(v) - v|^2] <= (1 - delta)*|v|^2',
  constants: { delta: 'lower' },
});

export const unbiasedCompressor = assumption({
  axis: 'compressor',
  definition:
    'The compressed vector has the vector as its mean, and omega times its squared length as variance, at most.',
  holds: ['E[C(v)] = v', 'E[|C(v) - v|^2] <= omega*|v|^2'],
  constants: { omega: 'upper' },
});
