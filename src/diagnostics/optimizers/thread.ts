/** The thread that speaks to a program while the one that asked sleeps. */
import { type MessagePort, workerData } from 'node:worker_threads';
import { BoundlabError, type ErrorFacts } from '../../common/errors.js';
import type { RunWeights } from './openRun.js';
import { nameOf, type OptimizerSource, type PythonOptions, type RunPiece, startedProgram } from './program.js';

export interface ThreadData {
  readonly source: OptimizerSource;
  readonly options: PythonOptions;
  readonly port: MessagePort;
  /** Becomes 1 when an answer is at the port. */
  readonly answered: Int32Array;
}

export type ThreadAnswer = { readonly weights: readonly RunWeights[] } | { readonly failure: ErrorFacts };

const { source, options, port, answered } = workerData as ThreadData;
const program = startedProgram(source, {}, options);

port.on('message', async (pieces: readonly RunPiece[]) => {
  port.postMessage(await answerTo(pieces));
  Atomics.store(answered, 0, 1);
  Atomics.notify(answered, 0);
});

async function answerTo(pieces: readonly RunPiece[]): Promise<ThreadAnswer> {
  try {
    return { weights: await program.follow(pieces) };
  } catch (error) {
    if (error instanceof BoundlabError) return { failure: { ...error } };
    return { failure: { where: nameOf(source), problem: `the optimizer failed: ${String(error)}` } };
  }
}
