/**
 * Draws the sum of a batch of stochastic gradients at once, so that a batch that grows with the horizon costs no more
 * than one sample.
 *
 * With sign noise of the size 1, `sum_{b=1}^{B} ∇f(x; ξ_{k,b})` is B*∇f(x) + 2*N - B, where N is binomial. The sum has
 * the distribution of the written one, but other values, and its terms do not exist. So only runs that ask for it by
 * {@link withBatchSums} do this, and those only measure: a counterexample is confirmed on single samples.
 */

import { UnsupportedError, withoutStackTrace } from '../../common/errors.ts';
import { countWork } from '../../common/work.ts';
import { sampledComponent } from '../../language/ir/build.ts';
import type { ExprOf } from '../../language/ir/nodes.ts';
import { isVariable, mentions } from '../../language/ir/traverse.ts';
import { sampleBinomial } from '../../numerics/binomial.ts';
import { memberStream, type Stream, type Streams } from '../../numerics/random.ts';
import type { Noise } from '../problems/problemData.ts';

/** A run reads a sample of a batch in another way than in its sum, as in `∇f(x; ξ_b) - ∇f(y; ξ_b)`. */
export class SampleOutsideBatch extends UnsupportedError {}

type Law = NonNullable<NonNullable<Noise['additive']>['law']>;

const SUM_FACTORS: Readonly<Record<Law, (n: number, stream: Stream) => number>> = {
  normal: Math.sqrt,
  sign: (n, stream) => 2 * sampleBinomial(n, 0.5, stream) - n,
};

/** The work of recording a batch, and of the logarithms in a binomial draw. */
const BATCH_WORK = 500;

export class BatchStreams implements Streams {
  /** The last index of each batch, by the subscripts of its first sample. */
  private readonly lastIndices = new Map<string, number>();
  private layout?: string;
  private readonly inner: Streams;
  /** Returns the factor that turns the noise of one sample into the sum of n. */
  readonly sumFactor: (n: number, stream: Stream) => number;

  constructor(inner: Streams, law: Law) {
    this.inner = inner;
    this.sumFactor = SUM_FACTORS[law];
  }

  of(name: string, index?: number): Stream {
    // These are the samples with a subscript, in an update rule and in a system.
    return name === 'worker' || name.startsWith('sample ') ? outsideBatch() : this.inner.of(name, index);
  }

  /** Two sums must have the same samples, or none in common. */
  ofBatch(subscripts: readonly number[], position: number, last: number): Stream {
    countWork(BATCH_WORK);
    const layout = `${position} ${subscripts[position]}`;
    const key = subscripts.join();
    if (layout !== (this.layout ??= layout) || last !== (this.lastIndices.get(key) ?? last)) outsideBatch();
    this.lastIndices.set(key, last);
    return memberStream(this.inner, 'sample', subscripts);
  }
}

function outsideBatch(): never {
  throw withoutStackTrace(() => new SampleOutsideBatch('a sample is used outside the sum of its batch'));
}

/** Returns streams with which a float64 run sums its batches at once, if the noise allows that. */
export const withBatchSums = (streams: Streams, noise?: Noise): Streams =>
  noise?.additive?.law ? new BatchStreams(streams, noise.additive.law) : streams;

/** A sum or a mean of stochastic gradients at one point. Its index is the subscript at `position` of their samples. */
export interface Batch {
  readonly term: ExprOf<'oracle'>;
  readonly position: number;
}

export function asBatch({ by, index, args: [, , term] }: ExprOf<'reduce'>): Batch | undefined {
  if (!['sum', 'mean'].includes(by) || term.op !== 'oracle' || term.query !== 'sample') return undefined;
  const position = term.args.slice(1).findIndex((arg) => isVariable(arg, index));
  const uses = term.args.filter((arg) => mentions(arg, index));
  return sampledComponent(term) || position < 0 || uses.length > 1 ? undefined : { term, position };
}
