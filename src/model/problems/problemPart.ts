/**
 * Types for the optional parts of a problem, such as its proximal operator.
 *
 * Each part lists the "kinds" of its arguments and its result, which say how they change when the problem is rescaled
 * or translated. A kind is a unit, in terms of F for function values and X for distances.
 */

import type { Stream } from '../../numerics/random.ts';
import type { Field, Scalar } from '../../numerics/spaces/space.ts';

/** The kinds of vectors: a position, a difference of positions, a direction without a unit, and a gradient. */
export const VECTORS = ['point', 'displacement', 'direction', 'gradient'] as const;
type VectorKind = (typeof VECTORS)[number];

/** The kind of a scalar is its unit, such as 'F' or 'X^2/F'. A value that is invariant under rescaling is 'fixed'. */
type Kind<P> = P extends readonly Scalar[]
  ? VectorKind
  : P extends Scalar
    ? string
    : P extends number | Stream
      ? 'fixed'
      : never;

/** The kinds of a function's arguments followed by that of its result. For an object, the kinds of each member. */
export type PartKinds<T> = T extends (A: Field, ...args: infer P) => infer R
  ? R extends void
    ? { readonly [I in keyof P]: Kind<P[I]> }
    : readonly [...{ [I in keyof P]: Kind<P[I]> }, Kind<R>]
  : T extends readonly unknown[]
    ? 'fixed'
    : { readonly [K in keyof T]-?: PartKinds<NonNullable<T[K]>> };

declare const partType: unique symbol;

/** An optional part of a problem, of type T. The name of its export is the name of the problem's field. */
export interface Part<T> {
  readonly kinds: unknown;
  readonly [partType]?: (part: T) => T;
}

/** Declares an optional part of a problem. */
export function part<T>(kinds: PartKinds<T>): Part<T> {
  return { kinds };
}

type PartType<P> = P extends { readonly [partType]?: (part: infer T) => unknown } ? T : never;
type Names<M> = { [K in keyof M]: M[K] extends { readonly kinds: unknown } ? K : never }[keyof M];

/** The optional fields of a problem that the exports of a module declare. */
export type ProvidedParts<M> = { readonly [K in keyof Pick<M, Names<M>>]?: PartType<M[K]> };
