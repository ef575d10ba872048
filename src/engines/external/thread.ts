/** The worker thread that communicates with an external optimizer while the thread in `syncProcess.ts` is blocked. */
import { type MessagePort, workerData } from 'node:worker_threads';
import { BoundlabError, type ErrorFacts } from '../../common/errors.ts';
import { nameOf, type OptimizerSource, type PythonOptions, type RunSegment, startProgram } from './program.ts';
import type { RunWeights } from './weights.ts';

export interface ThreadData {
  readonly source: OptimizerSource;
  readonly options: PythonOptions;
  readonly port: MessagePort;
  /** The id of the latest request whose answer is at the port. */
  readonly answered: Int32Array;
}

export interface ThreadRequest {
  /** Counts the requests from 1. */
  readonly id: number;
  readonly segments: readonly RunSegment[];
}

export type ThreadAnswer = { readonly weights: readonly RunWeights[] } | { readonly failure: ErrorFacts };

const { source, options, port, answered } = workerData as ThreadData;
const program = startProgram(source, options);

// A caller that was interrupted can send a request before the previous one is answered.
let previous = Promise.resolve();
port.on('message', ({ id, segments }: ThreadRequest) => {
  previous = previous.then(async () => {
    port.postMessage({ id, ...(await answerTo(segments)) });
    Atomics.store(answered, 0, id);
    Atomics.notify(answered, 0);
  });
});

async function answerTo(segments: readonly RunSegment[]): Promise<ThreadAnswer> {
  try {
    return { weights: await program.follow(segments) };
  } catch (error) {
    if (error instanceof BoundlabError) return { failure: { ...error } };
    return { failure: { where: nameOf(source), problem: `the optimizer failed: ${String(error)}` } };
  }
}
