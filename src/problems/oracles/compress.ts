import { ability, type Sampler } from '../oracleDefinition.js';

/** out = C(x), a cheaper vector; `out` may alias `x`. */
export const compress = ability<Sampler>({
  title: 'compressor',
  coordinates: ({ A, items, compressor }) =>
    compressor && ((x, out, stream) => compressor.compress(A, items(x), items(out), stream)),
});
