/**
 * The oracles of coordinate descent. The fields `coordinates` and `worstCase` implement an oracle for simulated runs
 * and for performance estimation; see ../oracleDefinition.ts.
 */

import type { Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle, defineOracleValue } from '../oracleDefinition.ts';

/** The number of coordinates or blocks. */
export const coordinates = defineOracleValue<number>({
  title: 'single coordinates',
  coordinates: ({ problem }) => problem?.dim,
  worstCase: ({ blocks }) => blocks?.count,
});

/** out = the gradient with all but its i-th coordinate set to zero. */
export const partialGradient = defineOracle<(i: number, x: Vector, out: Vector) => void>({
  title: 'partial derivatives',
  coordinates: ({ A, items, objective: f }) =>
    f &&
    ((i, x, out) => {
      f.gradient(x, out);
      const g = items(out);
      const zero = A.of(0);
      for (let j = 0; j < g.length; j++) if (j !== i) g[j] = zero;
    }),
  worstCase: ({ objective: f, blocks }) =>
    f &&
    blocks &&
    ((i, x, out) => {
      f.gradient(x, out);
      blocks.part(out, i, out);
    }),
});
