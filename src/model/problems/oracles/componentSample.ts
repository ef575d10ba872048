/** The stochastic gradient ∇f_i(x; ξ) of one component, such as the loss of a worker. */

import type { Stream } from '../../../numerics/random.ts';
import type { Scalar, Space, Vector } from '../../../numerics/spaces/space.ts';
import { addNoise } from '../addNoise.ts';
import { type Components, defineOracle, type Evaluated } from '../oracleDefinition.ts';
import { componentMinimum } from './componentMinimum.ts';

type ComponentSampler = (i: number, x: Vector, out: Vector, stream: Stream) => void;

/**
 * out = the gradient of component i, counted from 0, plus the problem's noise. The noise is that of g(x) with f_i in
 * place of f. If g(x) is the gradient of a random component j, the noise is ∇f_j(x) - ∇f(x), provided that it is
 * transferable. A worker with its own examples samples a mini-batch of them.
 */
export const componentSample = defineOracle<ComponentSampler>({
  title: 'stochastic gradients of its components',
  coordinates({ A, items, space, objective, components, noise, part, sampleComponent }) {
    if (sampleComponent) return sampleComponent;
    if (noise?.sampling && noise.isTransferable && objective && components)
      return withSamplingError(space, objective, components);
    if (!components || (noise && !noise.additive && !noise.dependent)) return undefined;
    const minimumOf = part(componentMinimum);
    // Without a known minimum, the noise leaves out the part that grows with the gap.
    const gap = (i: number, x: Vector): Scalar =>
      minimumOf ? A.sub(components.value(i, x), minimumOf(A, i)) : A.of(0);
    return (i, x, out, stream) => {
      components.gradient(i, x, out);
      if (noise?.additive) addNoise(A, noise.additive, items(out), stream);
      else noise?.dependent?.(A, items(out), stream, () => gap(i, x));
    };
  },
});

function withSamplingError(space: Space, f: Evaluated, components: Components): ComponentSampler {
  const one = space.scalar.of(1);
  const term = space.zeros();
  return (i, x, out, stream) => {
    components.gradient(stream.index(components.count), x, out);
    f.gradient(x, term);
    space.subtractScaled(out, one, term);
    components.gradient(i, x, term);
    space.addScaled(out, one, term);
  };
}
