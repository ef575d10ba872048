import type { Stream } from '../numerics/random.js';
import type { Field, Scalar } from '../numerics/spaces/space.js';

/**
 * What a list of scalars is: a place, the way from one place to another, the direction of such a way without its length, or
 * something that acts on ways.
 */
export const VECTORS = ['point', 'displacement', 'direction', 'gradient'] as const;
type VectorKind = (typeof VECTORS)[number];

/** A scalar is known by its dimension: 'F', 'X^2/F'. What does not change with f and x is fixed. */
type Kind<P> = P extends readonly Scalar[]
  ? VectorKind
  : P extends Scalar
    ? string
    : P extends number | Stream
      ? 'fixed'
      : never;

/** Kinds of a function's arguments in their order, its result last; for an object of functions, those of each; data are fixed. */
export type PartKinds<T> = T extends (A: Field, ...given: infer P) => infer R
  ? R extends void
    ? { readonly [I in keyof P]: Kind<P[I]> }
    : readonly [...{ [I in keyof P]: Kind<P[I]> }, Kind<R>]
  : T extends readonly unknown[]
    ? 'fixed'
    : { readonly [K in keyof T]-?: PartKinds<NonNullable<T[K]>> };

declare const held: unique symbol;

/** Something that a problem may bring, of the type T, under the name it is exported by. */
export interface Part<T> {
  readonly kinds: unknown;
  readonly [held]?: (part: T) => T;
}

/** @param kinds  with which it follows when f and x are scaled or moved */
export function part<T>(kinds: PartKinds<T>): Part<T> {
  return { kinds };
}

type Held<P> = P extends { readonly [held]?: (part: infer T) => unknown } ? T : never;
type Names<M> = { [K in keyof M]: M[K] extends { readonly kinds: unknown } ? K : never }[keyof M];

/** What a problem may bring, as the exports of a module say. */
export type Brought<M> = { readonly [K in keyof Pick<M, Names<M>>]?: Held<M[K]> };
