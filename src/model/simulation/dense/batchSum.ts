/** Computes the sum or the mean of a batch in a system from one sample (`../batches.ts`). */

import { type DenseValue, inRows } from '../../../numerics/denseValues.ts';
import type { Scalar } from '../../../numerics/spaces/space.ts';
import type { Batch, BatchStreams } from '../batches.ts';
import type { DenseProblem } from './oracles.ts';

/** @param args - The point and the subscripts of the first term. */
export function batchSum(
  { term, position }: Batch,
  { args, last, isMean }: { args: readonly DenseValue[]; last: number; isMean: boolean },
  problem: DenseProblem,
  streams: BatchStreams,
): DenseValue {
  const [point, ...subscripts] = args as unknown as [DenseValue, ...number[]];
  const count = last - subscripts[position] + 1;
  const stream = streams.ofBatch(subscripts, position, last);
  const answer = (query: Parameters<DenseProblem['answerInBuffer']>[0]): readonly number[] =>
    problem.buffers.unload(problem.answerInBuffer(query, args, streams, term.span)) as unknown as number[];
  const gradient = answer((oracle, x, out) => oracle.gradient(x, out));
  const sample = answer((oracle, x, out) => oracle.sample(x, out, stream));
  const weight = streams.sumFactor(count, stream) / count;
  const factor = isMean ? 1 : count;
  const entries = gradient.map((exact, i) => factor * (exact + weight * (sample[i] - exact))) as unknown as Scalar[];
  return term.type.kind === 'matrix' ? inRows(entries, (point as Scalar[][])[0].length) : entries;
}
