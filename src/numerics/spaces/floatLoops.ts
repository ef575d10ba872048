/**
 * Passes the vectors and scalars of the float64 space to the compiled loops of `../loops.ts`, and runs them.
 *
 * A loop reads its arguments from a "block" in WebAssembly memory. The block has 16 bytes for each vector (its address
 * and a factor that multiplies it), and then 8 bytes for each scalar.
 */

import { countWork } from '../../common/work.ts';
import { type Arena, kernelWork } from '../arena.ts';
import type { Program } from '../loops.ts';
import type { Stream } from '../random.ts';
import type { SampledRows } from '../sampledSteps.ts';
import { SampledSteps } from '../sampledSteps.ts';
import type { EntryLoops, Scalar, Vector } from './space.ts';

/** The part of `FloatVector` that the loops need. */
interface StoredVector {
  readonly source: number;
  readonly factor: number;
  /** Returns the address of the coordinates, with the factor multiplied in. */
  address(): number;
}
const stored = (x: Vector): StoredVector => x as unknown as StoredVector;

const sampledStepsByLoop = new WeakMap<object, SampledSteps>();

class FloatLoops implements EntryLoops {
  private readonly memory: Float64Array;
  private readonly integers: Int32Array;
  private readonly block: number;
  /** The indices in `memory` at which the argument block lists the vectors and the scalars. */
  private readonly vectors: number;
  private readonly numbers: number;
  private readonly loops: readonly ((block: number, length: number) => void)[];
  private readonly dim: number;
  private readonly arena: Arena;

  constructor(
    loops: readonly ((block: number, length: number) => void)[],
    { vectors, numbers }: Program<unknown, unknown>,
    dim: number,
    arena: Arena,
  ) {
    this.loops = loops;
    this.dim = dim;
    this.arena = arena;
    this.memory = arena.memory;
    this.integers = arena.integers;
    this.block = arena.allocate(2 * vectors.length + numbers.length);
    this.vectors = this.block / 8;
    this.numbers = this.vectors + 2 * vectors.length;
  }

  write(i: number, x: Vector): void {
    this.integers[2 * this.vectors + 4 * i] = stored(x).address();
    this.memory[this.vectors + 2 * i + 1] = 1;
  }

  read(i: number, x: Vector): void {
    const { source, factor } = stored(x);
    this.integers[2 * this.vectors + 4 * i] = source;
    this.memory[this.vectors + 2 * i + 1] = factor;
  }

  number(i: number, a: Scalar): void {
    this.memory[this.numbers + i] = a as unknown as number;
  }

  run(loop: number): void {
    countWork(3 * kernelWork(this.dim));
    this.loops[loop](this.block, this.dim);
  }

  repeat(loop: number, gradient: number, point: Vector, of: SampledRows, stream: Stream, count: number): void {
    const { block, dim } = this;
    countWork(count * kernelWork(dim));
    const update = this.loops[loop];
    let steps = sampledStepsByLoop.get(update);
    if (!steps) sampledStepsByLoop.set(update, (steps = new SampledSteps(this.arena, update)));
    steps.run({ of, stream, count, dim, point: stored(point).address(), block, gradient: block + 16 * gradient });
  }
}

/** Compiles loops for the float64 space. Returns undefined on machines without SIMD. */
export function floatLoops<V, N>(program: Program<V, N>, dim: number, arena: Arena): EntryLoops | undefined {
  const linked = arena.link(program, program.functionOf);
  return linked && new FloatLoops(linked, program, dim, arena);
}
