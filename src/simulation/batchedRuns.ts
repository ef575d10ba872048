import { sharedArena } from '../numerics/arena.js';
import type { Streams } from '../numerics/random.js';
import type { Problem } from '../problems/problem.js';
import type { Interpretation } from './interpret.js';
import type { Method } from './method.js';

/** Runs of somebody's program that were made side by side, and are measured one after the other. */
export class RunsAhead {
  private readonly made = new WeakMap<Streams, readonly (readonly number[])[]>();

  constructor(
    private readonly method: Method,
    private readonly parameters: Readonly<Record<string, unknown>>,
    private readonly horizon: number,
  ) {}

  make(runs: readonly Streams[], { space, oracle, place }: Interpretation, { start }: Problem): void {
    const all = sharedArena().during(() =>
      this.method.outside?.together({ space, oracle, start: place(start) }, this.parameters, runs, this.horizon),
    );
    for (const [i, iterates] of all?.entries() ?? []) this.made.set(runs[i], iterates);
  }

  /** A method that goes where the run went, if it has been made. */
  methodOf(run: Streams): Method | undefined {
    const iterates = this.made.get(run);
    if (!iterates) return undefined;
    return {
      ...this.method,
      init: ({ space }) => {
        const { write, field } = space.coordinates;
        return (x, k) => write(x, iterates[k].map(field.of));
      },
    };
  }
}
