import type { Stream } from '../../numerics/random.js';
import type { Space } from '../../numerics/spaces/space.js';
import { ability, type Evaluated, type Sampler } from '../oracleDefinition.js';

/**
 * A sample of the objective, whose gradients and values can be asked for at any points until the next is drawn: f_i, or
 * f + <xi, .> with additive noise xi.
 */
export const draw = ability<(stream: Stream) => Evaluated>({
  title: 'second gradient of one sample',
  coordinates({ space, objective, components, sample, noise }) {
    if (noise?.sampling && components) {
      let i = 0;
      const drawn: Evaluated = {
        value: (x) => components.value(i, x),
        gradient: (x, out) => components.gradient(i, x, out),
      };
      return (stream) => {
        i = stream.index(components.count);
        return drawn;
      };
    }
    return objective && sample && !noise?.dependent ? withNoise(space, objective, sample) : undefined;
  },
  moments: ({ space, objective, sample }) => objective && sample && withNoise(space, objective, sample),
});

/** The noise is what a sample at 0 has beside the gradient there. */
function withNoise(space: Space, f: Evaluated, sample: Sampler): (stream: Stream) => Evaluated {
  const one = space.scalar.of(1);
  const [origin, atOrigin, xi] = [space.zeros(), space.zeros(), space.zeros()];
  const drawn: Evaluated = {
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
    return drawn;
  };
}
