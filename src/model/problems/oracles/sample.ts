/** The stochastic gradient oracle. */

import { MissingOracleError } from '../../../common/errors.ts';
import type { SampledRows } from '../../../numerics/sampledSteps.ts';
import { defineOracle, type Sampler } from '../oracleDefinition.ts';

const sampledRows = new WeakMap<Sampler, SampledRows>();

/**
 * Returns the data matrix from which a sampler draws a row, if it does nothing else. Compiled loops can then draw the
 * rows themselves.
 */
export const rowsOf = (sampler: Sampler): SampledRows | undefined => sampledRows.get(sampler);

/**
 * out = an unbiased stochastic gradient. `stacked` is a faster sampler for components that are stored as one matrix.
 *
 * One function serves all back ends (see ../oracleDefinition.ts). This keeps float64 runs fast after the same method
 * has run in another back end.
 */
export const sample = defineOracle<Sampler>({
  title: 'stochastic gradient',
  everywhere({ stacked, sample = lacking }) {
    const sampler: Sampler = (x, out, stream) => {
      if (stacked === undefined) sample(x, out, stream);
      else stacked.sample(x, out, stream);
    };
    if (stacked) sampledRows.set(sampler, stacked);
    return sampler;
  },
});

function lacking(): never {
  throw new MissingOracleError('the problem has no stochastic gradient of this kind');
}
