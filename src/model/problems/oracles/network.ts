/** The oracles for the mixing matrix of a decentralized method. */

import { drawMixingMatrix } from '../../../numerics/matchings.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import { defineOracle, defineOracleValue } from '../oracleDefinition.ts';

/** The mixing matrix W. `everywhere` is one implementation for all back ends; see ../oracleDefinition.ts. */
export const weights = defineOracleValue<readonly (readonly Scalar[])[]>({
  title: 'network',
  everywhere: ({ weights }) => weights,
});

/** Draws the mixing matrix of one iteration. On a network without random matchings, it is W. */
export const randomWeights = defineOracle<(stream: Stream) => readonly (readonly Scalar[])[]>({
  title: 'network',
  everywhere({ space, weights, matchings }) {
    if (!weights) return undefined;
    if (!matchings) return () => weights;
    const factor = space.scalar.of(matchings.factor);
    return (stream) => drawMixingMatrix(space.scalar, weights, { ...matchings, factor }, stream);
  },
});
