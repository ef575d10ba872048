/**
 * Runs many iterations of a stochastic method in one WebAssembly loop, with the same bits as single iterations give.
 *
 * All addresses are byte offsets in the `Arena`, the WebAssembly memory. The method's update is a loop that loops.ts
 * has compiled, and that reads its arguments from a "block" in this memory.
 */

import type { Arena } from './arena.ts';
import type { Stream } from './random.ts';
import { sampledSteps } from './simd.wasm.ts';

/** Functions weight_i*link(<row_i, x> - offset_i), whose gradients are multiples of their rows. */
export interface SampledRows {
  readonly count: number;
  /** The address of the matrix. */
  readonly rows: number;
  /** The address of offset_0, weight_0, offset_1, weight_1 and so on. */
  readonly terms: number;
  /** The derivative of the link, unless it is the identity. */
  readonly slope: ((t: number) => number) | undefined;
}

/**
 * Each iteration draws a row, takes the gradient of its function at `point`, and runs a loop that reads this gradient.
 */
export interface Iterations {
  readonly of: SampledRows;
  readonly stream: Stream;
  readonly count: number;
  readonly dim: number;
  /** The addresses of the point, of the inputs of the loop, and of the gradient among these inputs. */
  readonly point: number;
  readonly block: number;
  readonly gradient: number;
}

/** How many indices are drawn at once. */
const BATCH = 128;

export class SampledSteps {
  private readonly batch: (...args: number[]) => void;
  private slope: SampledRows['slope'];
  private readonly arena: Arena;

  /** @param update - The compiled update of the method, which works on the memory of `arena`. */
  constructor(arena: Arena, update: (block: number, length: number) => void) {
    this.arena = arena;
    const exports = arena.instantiate(sampledSteps, { update, slope: (t: number) => this.slope!(t) });
    this.batch = exports.run;
  }

  run({ of, stream, count, dim, point, block, gradient }: Iterations): void {
    const { arena } = this;
    this.slope = of.slope;
    arena.during(() => {
      const indices = arena.allocate(BATCH / 2);
      for (let remaining = count; remaining > 0; remaining -= BATCH) {
        const size = Math.min(remaining, BATCH);
        drawIndices(stream, of.count, arena.integers, indices / 4, size);
        this.batch(point, dim, of.rows, of.terms, Number(!of.slope), block, gradient, indices, size);
      }
    });
  }
}

function drawIndices(stream: Stream, n: number, out: Int32Array, from: number, size: number): void {
  for (let i = 0; i < size; i++) out[from + i] = stream.index(n);
}
