/** Batches the runs of an external optimizer. */

import { sharedArena } from '../../../numerics/arena.ts';
import type { Streams } from '../../../numerics/random.ts';
import type { Method } from '../../definitions/method.ts';
import type { Problem } from '../../problems/problem.ts';
import type { Interpretation } from '../setup/interpret.ts';

/** Executes many runs of an external optimizer in one request, and replays their iterates for measuring. */
export class BatchedRuns {
  private readonly iteratesByRun = new WeakMap<Streams, readonly (readonly number[])[]>();
  private readonly method: Method;
  private readonly parameters: Readonly<Record<string, unknown>>;
  private readonly horizon: number;

  constructor(method: Method, parameters: Readonly<Record<string, unknown>>, horizon: number) {
    this.method = method;
    this.parameters = parameters;
    this.horizon = horizon;
  }

  runAll(runs: readonly Streams[], { space, oracle, vectorFrom }: Interpretation, { start }: Problem): void {
    const all = sharedArena().during(() =>
      this.method.external?.together({ space, oracle, start: vectorFrom(start) }, this.parameters, runs, this.horizon),
    );
    for (const [i, iterates] of all?.entries() ?? []) this.iteratesByRun.set(runs[i], iterates);
  }

  /** Returns a method that replays the iterates of a run, if that run was in a batch. */
  methodOf(run: Streams): Method | undefined {
    const iterates = this.iteratesByRun.get(run);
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
