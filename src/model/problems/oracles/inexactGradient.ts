/**
 * The oracles for gradients with a bounded deterministic error. The fields `coordinates` and `worstCase` implement an
 * oracle for simulated runs and for performance estimation; see ../oracleDefinition.ts.
 */

import { unsupportedOperation } from '../../../common/errors.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { ERRORS, type ErrorKind, errorDirection } from '../errorDirection.ts';
import { defineOracle, type Sampler } from '../oracleDefinition.ts';

/** out = a vector near the gradient: its error is bounded in length, not in expectation. */
export const inexactGradient = defineOracle<Sampler>({
  title: 'gradient with an error of known size',
  coordinates({ A, items, objective: f, noise }) {
    if (!f || !noise) return f && ((x, out) => f.gradient(x, out));
    const { inexact = unsupportedOperation('the error of the gradient has no bound') } = noise;
    return (x, out, stream) => {
      f.gradient(x, out);
      inexact(A, items(out), stream);
    };
  },
  worstCase: ({ inexact }) => inexact,
});

/**
 * out = any vector within the distance `radius` of g. A simulated run samples one kind of error in its first iteration,
 * and keeps that kind.
 */
export const within = defineOracle<(g: Vector, radius: Scalar, out: Vector, stream: Stream, k: number) => void>({
  title: 'arbitrary vector near another',
  coordinates({ A, space: { coordinates } }) {
    const kinds = new WeakMap<Stream, ErrorKind>();
    return (g, radius, out, stream, k) => {
      if (A.compare(radius, A.of(0)) < 0) unsupportedOperation('the radius in an `any` line is negative');
      if (k === 0 || !kinds.has(stream)) kinds.set(stream, ERRORS[stream.index(ERRORS.length)]);
      const exact = coordinates.read(g);
      const error = errorDirection(A, kinds.get(stream)!, exact, stream);
      coordinates.write(
        out,
        exact.map((gi, i) => A.add(gi, A.mul(radius, error[i]))),
      );
    };
  },
  worstCase:
    ({ space, any, suppose }) =>
    (g, radius, out) => {
      const error = space.zeros();
      any('direction', out);
      space.copy(error, out);
      space.subtractScaled(error, space.scalar.of(1), g);
      suppose(space.scalar.sqrt(space.dot(error, error)), '<=', radius);
    },
});
