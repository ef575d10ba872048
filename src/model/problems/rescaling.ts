/**
 * Transforms the optional parts of a problem, such as its proximal operator, when f and x are rescaled or translated.
 * The "kind" of an argument is its unit, or a name for one such as 'gradient' (see problemPart.ts). The last kind in a
 * list is that of the result.
 */

import { dimension, scaleOf } from '../../language/ir/dimension.ts';
import type { Field, Scalar } from '../../numerics/spaces/space.ts';
import { VECTORS } from './problemPart.ts';

/**
 * Replaces f by value * f((x - shift) / length), which maps each point x to length * x + shift. Powers of 2 are exact
 * in float64.
 */
export interface Similarity {
  readonly value: number;
  readonly length: number;
  readonly shift?: readonly number[];
}

type Argument = unknown;

const DIMENSIONS = { point: 'X', displacement: 'X', direction: '1', gradient: 'F/X', fixed: '1' };

/** Returns the factor by which a quantity of this kind is multiplied. */
export function factorOf(kind: string, { value, length }: Similarity): number {
  return scaleOf(dimension(DIMENSIONS[kind as keyof typeof DIMENSIONS] ?? kind), value, length);
}

/** Converts a scalar or vector from the transformed problem to the original one. */
function toOriginal(A: Field, kind: string, value: Argument, by: Similarity): Argument {
  if (kind === 'fixed') return value;
  const factor = A.of(factorOf(kind, by));
  if (!isVector(kind)) return A.div(value as Scalar, factor);
  const shift = kind === 'point' ? by.shift : undefined;
  return Array.from(value as readonly Scalar[], (xi, i) => A.div(shift ? A.sub(xi, A.of(shift[i])) : xi, factor));
}

/** Converts a scalar or vector from the original problem to the transformed one. Vectors are overwritten. */
function toTransformed(A: Field, kind: string, value: Argument, by: Similarity): Argument {
  if (kind === 'fixed') return value;
  const factor = A.of(factorOf(kind, by));
  if (!isVector(kind)) return A.mul(factor, value as Scalar);
  const out = value as Scalar[];
  const shift = kind === 'point' ? by.shift : undefined;
  for (let i = 0; i < out.length; i++) {
    out[i] = A.mul(factor, out[i]);
    if (shift) out[i] = A.add(out[i], A.of(shift[i]));
  }
  return out;
}

function isVector(kind: string): boolean {
  return (VECTORS as readonly string[]).includes(kind);
}

/** Transforms a function, or an object of functions, whose arguments and results have the given kinds. */
export function transformPart<T>(part: T, kinds: unknown, by: Similarity): T {
  if (kinds === 'fixed') return part;
  if (typeof part !== 'function') {
    const each = Object.entries(part as object).map(([name, member]) => [
      name,
      member && transformPart(member, (kinds as Record<string, unknown>)[name], by),
    ]);
    return Object.fromEntries(each) as T;
  }
  const all = kinds as readonly string[];
  const result = all.length - 1;
  return ((A: Field, ...args: Argument[]) => {
    const old = args.map((arg, i) => (i < result ? toOriginal(A, all[i], arg, by) : arg));
    const found = part(A, ...old);
    return toTransformed(A, all[result], args.length > result ? args[result] : found, by);
  }) as T;
}
