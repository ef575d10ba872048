import { UnsupportedError } from '../../common/errors.js';
import { dot } from '../../numerics/dot.js';
import { factorOf } from '../../numerics/sdp/lowRank.js';
import type { Solution } from '../../numerics/sdp/sdp.js';
import type { FoundPoint } from '../classes/functionClass.js';
import type { Posed } from '../formulate.js';
import { everyOne } from '../functions/functions.js';
import { NoisyGradient } from '../functions/noisyGradient.js';
import type { UnknownFunction } from '../functions/unknownFunction.js';

/** What is left of a vector in the span of others. */
const ROUNDING = 1e-9;
/** An instance this many times smaller than its constants would have it is one that they say nothing of. */
const FAR = 1e-7;

/** What a solution says of the vectors and values of its program, in as few coordinates as its rank. */
export interface SolutionCoordinates {
  /** The vector of a row of coefficients. */
  place(row: readonly number[]): number[];
  found(of: UnknownFunction): FoundPoint[];
}

/** @throws Refusal  where no instance attains the worst case */
export function coordinatesOf(posed: Posed, solution: Solution): SolutionCoordinates {
  const { gram, free } = unscaled(posed, solution);
  const { position, sdp } = posed;
  const { order } = sdp;
  const basis = turned(factorOf(gram, order));
  const dim = basis[0]?.length ?? 0;
  const place = (row: readonly number[]): number[] => {
    const x = new Array<number>(dim).fill(0);
    row.forEach((coefficient, i) => {
      const vector = basis[position.get(i) ?? -1];
      if (vector) for (let j = 0; j < dim; j++) x[j] += coefficient * vector[j];
    });
    return x;
  };
  const valueAt = (form: UnknownFunction['points'][number]['f']): number => {
    const { constant, gram: inner } = form.over(position);
    const known = inner.reduce((sum, [i, j, weight]) => sum + weight * gram[i * order + j], constant);
    return [...form.free].reduce((sum, [m, weight]) => sum + weight * free[m], known);
  };
  const found = ({ points }: UnknownFunction): FoundPoint[] =>
    points.map(({ x, g, f }) => ({ x: place(x), g: place(g), f: valueAt(f) }));

  return { place, found };
}

/** What a function, or an operator, was asked about in the worst case, and what it answered. */
export interface OracleQuery {
  /** The letter of the function. */
  readonly of: string;
  /** Relative to x*. */
  readonly x: readonly number[];
  /** The (sub)gradient, or the value of an operator. */
  readonly gradient: readonly number[];
  /** Above that at x*, or above the infimum; an operator has none. */
  readonly value?: number;
}

/** A worst case in coordinates. */
export interface WorstPoints {
  readonly dimension: number;
  readonly start: readonly number[];
  /** Function by function, in the order of the run. */
  readonly points: readonly OracleQuery[];
}

/** @throws Refusal  where the inner products are not those of one run, or no instance attains them */
export function worstPoints(posed: Posed, solution: Solution): WorstPoints {
  const { functions, blocks } = posed;
  if (blocks > 1) throw new UnsupportedError('points cannot be constructed for a coordinate-dependent problem');
  if (functions.noise instanceof NoisyGradient)
    throw new UnsupportedError('points cannot be constructed for noise that is modeled only by its moments');
  const { place, found } = coordinatesOf(posed, solution);
  const all = everyOne(functions).flatMap((one) => found(one).map((point) => ({ one, ...point })));
  // Vectors that only stand for a matrix inequality need no room.
  const [start, ...vectors] = turned([place(posed.start.slice(1)), ...all.flatMap(({ x, g }) => [x, g])]);
  const points = all.map(({ one: { letter, chosen }, f }, i): OracleQuery => {
    const [x, g] = vectors.slice(2 * i);
    // Of a map T the program knows x - T(x).
    const gradient = letter === 'T' ? x.map((xj, j) => xj - g[j]) : g;
    return { of: letter, x, gradient, ...(chosen.of.operators ? {} : { value: f }) };
  });
  return { dimension: start.length, start, points };
}

/** The unknowns in their units, and before they were multiplied by one number. */
function unscaled({ scale, heights }: Posed, { gram, free: found }: Solution): Pick<Solution, 'gram' | 'free'> {
  const free = found.map((value, m) => value * heights[m]);
  if (scale === undefined) return { gram, free };
  const t = free[scale];
  const size = Math.max(...gram.map(Math.abs));
  if (!(t > FAR * size)) throw new UnsupportedError('the worst case is a supremum that no instance attains');
  return { gram: gram.map((inner) => inner / t), free: free.map((value) => value / t) };
}

/** The same vectors in the basis that Gram and Schmidt make of them: the k-th has no more than k coordinates. */
function turned(vectors: readonly (readonly number[])[]): number[][] {
  const size = Math.max(...vectors.map((x) => dot(x, x)));
  const basis: number[][] = [];
  for (const vector of vectors) {
    let rest = [...vector];
    for (let pass = 0; pass < 2; pass++)
      for (const unit of basis) {
        const share = dot(unit, rest);
        rest = rest.map((xi, j) => xi - share * unit[j]);
      }
    const length = Math.sqrt(dot(rest, rest));
    if (length > ROUNDING * Math.sqrt(size)) basis.push(rest.map((xi) => xi / length));
  }
  return vectors.map((vector) =>
    basis.map((unit) => {
      const share = dot(unit, vector);
      return Math.abs(share) > ROUNDING * Math.sqrt(size) ? share : 0;
    }),
  );
}
