/**
 * The oracle for methods that evaluate one random sample at several points, such as STORM.
 *
 * `coordinates` implements it for simulated runs, and `moments` for exact expectations; see ../oracleDefinition.ts.
 */

import type { Stream } from '../../numerics/random.js';
import type { Space } from '../../numerics/spaces/space.js';
import { defineOracle, type Evaluated, type Sampler } from '../oracleDefinition.js';

/**
 * Samples a function that can be evaluated at several points until the next sample: a component f_i, or f + <xi, .> for
 * additive noise xi.
 */
export const draw = defineOracle<(stream: Stream) => Evaluated>({
  title: 'second gradient of one sample',
  coordinates({ space, objective, components, sample, noise }) {
    if (noise?.sampling && components) {
      let i = 0;
      const sampled: Evaluated = {
        value: (x) => components.value(i, x),
        gradient: (x, out) => components.gradient(i, x, out),
      };
      return (stream) => {
        i = stream.index(components.count);
        return sampled;
      };
    }
    return objective && sample && !noise?.dependent ? withNoise(space, objective, sample) : undefined;
  },
  moments: ({ space, objective, sample }) => objective && sample && withNoise(space, objective, sample),
});

/** Recovers the additive noise as the difference between a stochastic gradient and the gradient at 0. */
function withNoise(space: Space, f: Evaluated, sample: Sampler): (stream: Stream) => Evaluated {
  const one = space.scalar.of(1);
  const [origin, atOrigin, xi] = [space.zeros(), space.zeros(), space.zeros()];
  const sampled: Evaluated = {
    value: (x) => space.scalar.add(f.value(x), space.dot(xi, x)),
    gradient(x, out) {
      f.gradient(x, out);
      space.addScaled(out, one, xi);
    },
  };
  return (stream) => {
    sample(origin, xi, stream);
    f.gradient(origin, atOrigin);
    space.subtractScaled(xi, one, atOrigin);
    return sampled;
  };
}
