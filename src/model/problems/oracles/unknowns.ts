/**
 * The oracles that leave a choice to an adversary. Most of them exist only in performance estimation (`worstCase`), and
 * not in simulated runs (`coordinates`); see ../oracleDefinition.ts.
 */

import { hypotOf } from '../../../common/arrays.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { defineOracle, type Evaluated, type SumToMinimize } from '../oracleDefinition.ts';
import { losses } from './losses.ts';
import { proximal } from './proximal.ts';

/** Marks an oracle that no concrete problem provides. */
const nowhere = (): undefined => undefined;

/** Returns a function other than f and h by its name. */
export const functionNamed = defineOracle<(name: string) => Evaluated>({
  title: 'functions other than f and h',
  coordinates: nowhere,
  worstCase: ({ of }) => of,
});

/** out = a minimizer of a sum of functions. */
export const argmin = defineOracle<(sum: SumToMinimize, out: Vector) => void>({
  title: 'known minimizer of a sum of functions',
  coordinates: nowhere,
  worstCase: ({ argmin }) => argmin,
});

/**
 * out = any feasible point, for a claim about all points. A run draws it near the initial point or the minimizer, at
 * distances over several decades, and sometimes on the line through both. `index` numbers the points of a method.
 */
export const anyPoint = defineOracle<(index: number, out: Vector, stream: Stream) => void>({
  title: 'arbitrary point',
  coordinates({ A, items, problem, part }) {
    if (!problem) return undefined;
    const { start, minimizer = start.map(() => 0) } = problem;
    const offset = start.map((entry, i) => entry - minimizer[i]);
    const draw = (stream: Stream): number[] => {
      const center = stream.index(2) === 0 ? start : minimizer;
      const size = pow(10, 1 - 3 * stream.uniform());
      const along = stream.normal();
      const across = stream.index(3) === 0 ? 0 : hypotOf(offset);
      return center.map((entry, i) => entry + size * (along * offset[i] + across * stream.normal()));
    };
    return (index, out, stream) => {
      const point = items(out);
      for (const [i, entry] of (problem.arbitraryPoints?.[index] ?? draw(stream)).entries()) point[i] = A.of(entry);
      if (problem.facts.constrained || part(losses)) part(proximal)?.prox(A, [...point], A.of(1), point);
    };
  },
  worstCase:
    ({ any, constrained, implicit, space }) =>
    (_, out) => {
      any('point', out);
      if (constrained) implicit(['h'], out, space.scalar.of(1), out);
    },
});

/** out = any vector: the claim is about every one. */
export const anyVector = defineOracle<(is: 'point' | 'direction', out: Vector) => void>({
  title: 'arbitrary vector',
  coordinates: nowhere,
  worstCase: ({ any }) => any,
});

/** Imposes a condition on the arbitrary vectors. */
export const suppose = defineOracle<(lesser: Scalar, is: '<=' | '=', greater: Scalar) => void>({
  title: 'arbitrary vector',
  coordinates: nowhere,
  worstCase: ({ suppose }) => suppose,
});
