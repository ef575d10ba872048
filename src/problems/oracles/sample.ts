import { MissingOracleError } from '../../common/errors.js';
import { ability, type Sampler } from '../oracleDefinition.js';

/**
 * out = an unbiased stochastic gradient.
 *
 * One function serves all interpretations, and stacked components come first: a method that has been run in many digits or
 * in moments is then as fast in float64 as if it had not.
 */
export const sample = ability<Sampler>({
  title: 'stochastic gradient',
  everywhere({ stacked, sample = lacking }) {
    return (x, out, stream) => {
      if (stacked === undefined) sample(x, out, stream);
      else stacked.sample(x, out, stream);
    };
  },
});

function lacking(): never {
  throw new MissingOracleError('the problem has no stochastic gradient of this kind');
}
