import type { Field, Scalar } from 'boundlab/functions';
import { dot } from 'boundlab/internal';

/**
 * Adds a vector in the direction of the gradient g, or of the first axis at a stationary point.
 *
 * @param sizeAt - Returns its signed length from that of the gradient.
 */
export function addAlongGradient(A: Field, g: Scalar[], sizeAt: (length: Scalar) => Scalar): void {
  const length = A.sqrt(dot(A, g, g));
  const size = sizeAt(length);
  if (A.compare(length, A.of(0)) > 0)
    for (let i = 0; i < g.length; i++) g[i] = A.add(g[i], A.mul(size, A.div(g[i], length)));
  else g[0] = A.add(g[0], size);
}
