/**
 * The oracle that applies the problem's compressor.
 *
 * `coordinates` is its implementation on concrete problems; see ../oracleDefinition.ts.
 */

import { defineOracle, type Sampler } from '../oracleDefinition.ts';

/** out = C(x), the compressed vector; `out` may alias `x`. */
export const compress = defineOracle<Sampler>({
  title: 'compressor',
  coordinates: ({ A, items, compressor }) =>
    compressor && ((x, out, stream) => compressor.compress(A, items(x), items(out), stream)),
});
