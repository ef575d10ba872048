import { dimension, scaleOf } from '../language/ir/dimension.js';
import type { Field, Scalar } from '../numerics/spaces/space.js';
import { VECTORS } from './problemPart.js';

/** f becomes value f((x - shift) / length): every point x goes to length x + shift. Powers of 2 leave float64 exact. */
export interface Similarity {
  readonly value: number;
  readonly length: number;
  readonly shift?: readonly number[];
}

type Given = unknown;

const DIMENSIONS = { point: 'X', displacement: 'X', direction: '1', gradient: 'F/X', fixed: '1' };

/** What a quantity of this kind is multiplied by. */
export function factorOf(kind: string, { value, length }: Similarity): number {
  return scaleOf(dimension(DIMENSIONS[kind as keyof typeof DIMENSIONS] ?? kind), value, length);
}

/** What a scalar or list of scalars of this kind was before. */
function before(A: Field, kind: string, given: Given, by: Similarity): Given {
  if (kind === 'fixed') return given;
  const factor = A.of(factorOf(kind, by));
  if (!isVector(kind)) return A.div(given as Scalar, factor);
  const shift = kind === 'point' ? by.shift : undefined;
  return Array.from(given as readonly Scalar[], (xi, i) => A.div(shift ? A.sub(xi, A.of(shift[i])) : xi, factor));
}

/** What it becomes; lists are overwritten. */
function after(A: Field, kind: string, found: Given, by: Similarity): Given {
  if (kind === 'fixed') return found;
  const factor = A.of(factorOf(kind, by));
  if (!isVector(kind)) return A.mul(factor, found as Scalar);
  const [out, shift] = [found as Scalar[], kind === 'point' ? by.shift : undefined];
  for (let i = 0; i < out.length; i++) {
    out[i] = A.mul(factor, out[i]);
    if (shift) out[i] = A.add(out[i], A.of(shift[i]));
  }
  return out;
}

function isVector(kind: string): boolean {
  return (VECTORS as readonly string[]).includes(kind);
}

/** A part of a problem as it is after a similarity: a function, or an object of functions, of these kinds. */
export function followed<T>(part: T, kinds: unknown, by: Similarity): T {
  if (kinds === 'fixed') return part;
  if (typeof part !== 'function') {
    const each = Object.entries(part as object).map(([name, one]) => [
      name,
      one && followed(one, (kinds as Record<string, unknown>)[name], by),
    ]);
    return Object.fromEntries(each) as T;
  }
  const all = kinds as readonly string[];
  const result = all.length - 1;
  return ((A: Field, ...given: Given[]) => {
    const old = given.map((one, i) => (i < result ? before(A, all[i], one, by) : one));
    const found = part(A, ...old);
    return after(A, all[result], given.length > result ? given[result] : found, by);
  }) as T;
}
