/** Compiles the sum of a batch in an update rule, for the runs that draw it from one sample (`../batches.ts`). */

import type { ExprOf } from '../../../language/ir/nodes.ts';
import type { Vector } from '../../../numerics/spaces/space.ts';
import { asBatch } from '../batches.ts';
import type { Compiler } from './context.ts';
import type { Code, RunFrame } from './frame.ts';
import { drawsOf } from './sharedDraws.ts';

/**
 * Returns code that adds the terms of a sum to `total`: at once if they are a batch and the run asks for that, and
 * otherwise by `loop`.
 */
export function withBatchSum(
  c: Compiler,
  expr: ExprOf<'reduce'>,
  { first, last, total, loop }: { first: Code<number>; last: Code<number>; total: Code<Vector>; loop: Code },
): Code {
  const batch = asBatch(expr);
  // Each pass of an inner loop has its own samples.
  if (!batch || c.builder.samplingLevel > 0) return loop;
  const x = c.vector(batch.term.args[0]);
  const { slot } = drawsOf(c);
  const scratches = new WeakMap<RunFrame, Vector>();
  return (run) => {
    const { batches, space, scalar, oracle } = run;
    const count = batches && !run.view ? last(run) - first(run) + 1 : 0;
    if (!batches || count <= 0) return loop(run);
    const stream = batches.ofBatch([slot, run.k, first(run)], 2, last(run));
    if (!scratches.has(run)) scratches.set(run, space.zeros());
    const scratch = scratches.get(run)!;
    oracle.sample(x(run), scratch, stream);
    const factor = batches.sumFactor(count, stream);
    space.addScaled(total(run), scalar.of(factor), scratch);
    oracle.gradient(x(run), scratch);
    space.addScaled(total(run), scalar.of(count - factor), scratch);
  };
}
