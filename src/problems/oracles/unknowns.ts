import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { ability, type Evaluated, type SumToMinimize } from '../oracleDefinition.js';

/** What only worst cases have: no problem brings it, as each would have to choose. */
const nowhere = (): undefined => undefined;

/** A function that a theorem gives a letter of its own, beside f and h. */
export const functionNamed = ability<(letter: string) => Evaluated>({
  title: 'functions beside f and h',
  coordinates: nowhere,
  worstCase: ({ of }) => of,
});

/** out = a minimizer of a sum of functions; a proximal step of one is `prox`, which problems have, too. */
export const argmin = ability<(sum: SumToMinimize, out: Vector) => void>({
  title: 'known minimizer of a sum of functions',
  coordinates: nowhere,
  worstCase: ({ argmin }) => argmin,
});

/** out = any vector: the claim is about every one. */
export const anyVector = ability<(is: 'point' | 'direction', out: Vector) => void>({
  title: 'vector that may be any',
  coordinates: nowhere,
  worstCase: ({ any }) => any,
});

/** Tells what is known of vectors that may be any. */
export const suppose = ability<(lesser: Scalar, is: '<=' | '=', greater: Scalar) => void>({
  title: 'vector that may be any',
  coordinates: nowhere,
  worstCase: ({ suppose }) => suppose,
});
