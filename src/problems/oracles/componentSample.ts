/** The stochastic gradient ∇f_i(x; ξ) of one component, such as the loss of a worker. */

import type { Stream } from '../../numerics/random.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { defineOracle } from '../oracleDefinition.js';
import { componentMinimum } from './componentMinimum.js';

/**
 * out = the gradient of component i, counted from 0, plus the problem's noise. The noise is that of g(x) with f_i in place
 * of f. Noise that consists of sampling a component has no such form, so the oracle is then missing.
 */
export const componentSample = defineOracle<(i: number, x: Vector, out: Vector, stream: Stream) => void>({
  title: 'stochastic gradients of its components',
  coordinates({ A, items, components, noise, part }) {
    if (!components || (noise && !noise.additive && !noise.dependent)) return undefined;
    const minimumOf = part(componentMinimum);
    // Without a known minimum, the noise leaves out the part that grows with the gap.
    const gap = (i: number, x: Vector): Scalar =>
      minimumOf ? A.sub(components.value(i, x), minimumOf(A, i)) : A.of(0);
    let entries: Scalar[];
    const add = (j: number, value: number): void => {
      entries[j] = A.add(entries[j], A.of(value));
    };
    return (i, x, out, stream) => {
      components.gradient(i, x, out);
      entries = items(out);
      if (noise?.additive) noise.additive.add(add, stream);
      else noise?.dependent?.(A, entries, stream, () => gap(i, x));
    };
  },
});
