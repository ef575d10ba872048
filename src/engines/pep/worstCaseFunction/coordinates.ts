/**
 * Factors the optimal Gram matrix of a performance estimation problem (PEP) into concrete points and gradients. In the
 * PEP, each of these is a `GramVector`.
 */

import { maxOf } from '../../../common/arrays.ts';
import { UnsupportedError } from '../../../common/errors.ts';
import { dot } from '../../../numerics/dot.ts';
import { factorOf } from '../../../numerics/sdp/lowRank.ts';
import type { Solution } from '../../../numerics/sdp/sdp.ts';
import type { NumericPoint } from '../classes/functionClass.ts';
import type { FormulatedPep } from '../formulate.ts';
import { allFunctions } from '../functions/functions.ts';
import { NoisyGradient } from '../functions/noisyGradient.ts';
import type { UnknownFunction } from '../functions/unknownFunction.ts';

/** The relative residual below which a vector lies in the span of others. */
const ROUNDING = 1e-9;
/**
 * If all variables were multiplied by a factor t (`gram/homogeneous.ts`), a t below this fraction of them means that
 * the supremum is not attained.
 */
const FAR = 1e-7;

/** The vectors and function values of a solution, in as many coordinates as its rank. */
export interface SolutionCoordinates {
  /** Returns the concrete value of a Gram vector. */
  vectorOf(gramVector: readonly number[]): number[];
  found(of: UnknownFunction): NumericPoint[];
}

/** @throws {@link UnsupportedError} if no instance attains the worst case. */
export function coordinatesOf(pep: FormulatedPep, solution: Solution): SolutionCoordinates {
  const { gram, free } = unscaled(pep, solution);
  const { position, sdp } = pep;
  const { order } = sdp;
  const basis = triangularized(factorOf(gram, order));
  const dim = basis[0]?.length ?? 0;
  const vectorOf = (gramVector: readonly number[]): number[] => {
    const x = new Array<number>(dim).fill(0);
    gramVector.forEach((coefficient, i) => {
      const vector = basis[position.get(i) ?? -1];
      if (vector) for (let j = 0; j < dim; j++) x[j] += coefficient * vector[j];
    });
    return x;
  };
  const valueAt = (form: UnknownFunction['points'][number]['f']): number => {
    const { constant, gram: inner } = form.over(position);
    const ofGram = inner.reduce((sum, [i, j, weight]) => sum + weight * gram[i * order + j], constant);
    return [...form.free].reduce((sum, [m, weight]) => sum + weight * free[m], ofGram);
  };
  const found = ({ points }: UnknownFunction): NumericPoint[] =>
    points.map(({ x, g, f }) => ({ x: vectorOf(x), g: vectorOf(g), f: valueAt(f) }));

  return { vectorOf, found };
}

/** One query of a function or an operator in the worst case, with its result. */
export interface OracleQuery {
  /** The name of the function. */
  readonly of: string;
  /** The query point, relative to x*. */
  readonly x: readonly number[];
  /** The (sub)gradient, or the value of an operator. */
  readonly gradient: readonly number[];
  /** The value relative to that at x*, or to the infimum. An operator has none. */
  readonly value?: number;
}

/** A worst case in coordinates. */
export interface WorstPoints {
  readonly dimension: number;
  readonly start: readonly number[];
  /** The queries of each function, in the order of the run. */
  readonly points: readonly OracleQuery[];
}

/** @throws {@link UnsupportedError} if the Gram matrix does not belong to a single run, or no instance attains it. */
export function worstPoints(pep: FormulatedPep, solution: Solution): WorstPoints {
  const { functions, blocks } = pep;
  if (blocks > 1) throw new UnsupportedError('points cannot be constructed for a coordinate-dependent problem');
  if (functions.noise instanceof NoisyGradient)
    throw new UnsupportedError('points cannot be constructed for noise that is modeled only by its moments');
  const { vectorOf, found } = coordinatesOf(pep, solution);
  const all = allFunctions(functions).flatMap((func) => found(func).map((point) => ({ func, ...point })));
  // The auxiliary vectors of a matrix inequality are left out, so they add no dimension.
  const [start, ...vectors] = triangularized([vectorOf(pep.start.slice(1)), ...all.flatMap(({ x, g }) => [x, g])]);
  const points = all.map(({ func: { symbol, chosen }, f }, i): OracleQuery => {
    const [x, g] = vectors.slice(2 * i);
    // For a map T, the PEP's variable is x - T(x).
    const gradient = symbol === 'T' ? x.map((xj, j) => xj - g[j]) : g;
    return { of: symbol, x, gradient, ...(chosen.of.operators ? {} : { value: f }) };
  });
  return { dimension: start.length, start, points };
}

/** Undoes the scaling and the homogenization of the variables. */
function unscaled({ scale, heights }: FormulatedPep, { gram, free: found }: Solution): Pick<Solution, 'gram' | 'free'> {
  const free = found.map((value, m) => value * heights[m]);
  if (scale === undefined) return { gram, free };
  const t = free[scale];
  const size = maxOf(gram.map(Math.abs));
  if (!(t > FAR * size)) throw new UnsupportedError('the worst case is a supremum that no instance attains');
  return { gram: gram.map((inner) => inner / t), free: free.map((value) => value / t) };
}

/** Returns the vectors in their Gram-Schmidt basis, in which vector number k has at most k nonzero coordinates. */
function triangularized(vectors: readonly (readonly number[])[]): number[][] {
  const size = maxOf(vectors.map((x) => dot(x, x)));
  const basis: number[][] = [];
  for (const vector of vectors) {
    let rest = [...vector];
    for (let pass = 0; pass < 2; pass++)
      for (const unit of basis) {
        const component = dot(unit, rest);
        rest = rest.map((xi, j) => xi - component * unit[j]);
      }
    const length = Math.sqrt(dot(rest, rest));
    if (length > ROUNDING * Math.sqrt(size)) basis.push(rest.map((xi) => xi / length));
  }
  return vectors.map((vector) =>
    basis.map((unit) => {
      const component = dot(unit, vector);
      return Math.abs(component) > ROUNDING * Math.sqrt(size) ? component : 0;
    }),
  );
}
