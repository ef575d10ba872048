import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { OutsideError } from './error.js';
import type { RunWeights } from './openRun.js';
import { builtFile, nameOf, type OptimizerSource, type PythonOptions, type RunPiece } from './program.js';
import type { ThreadAnswer, ThreadData } from './thread.js';

/** Seconds by which the thread may be later than its program. */
const GRACE = 30;

/**
 * Starts a program whose answers are waited for without a promise, as steps of a method have to. It ends with the thread that
 * started it.
 *
 * @returns what asks it, and throws OutsideError if it ends or takes too long
 */
export function waitingFor(
  source: OptimizerSource,
  options: PythonOptions,
): (pieces: readonly RunPiece[]) => readonly RunWeights[] {
  const { port1: own, port2: port } = new MessageChannel();
  const answered = new Int32Array(new SharedArrayBuffer(4));
  const workerData: ThreadData = { source, options, port, answered };
  new Worker(builtFile('thread.js'), { workerData, transferList: [port] }).unref();
  return (pieces) => {
    Atomics.store(answered, 0, 0);
    own.postMessage(pieces);
    // A call that comes late, of the answer before, wakes it too.
    while (Atomics.wait(answered, 0, 0, 1000 * (options.seconds + GRACE)) === 'ok');
    const answer: ThreadAnswer = receiveMessageOnPort(own)?.message ?? {
      failure: { where: nameOf(source), problem: `the optimizer returned no weights within ${options.seconds} s` },
    };
    if ('failure' in answer) throw new OutsideError(answer.failure);
    return answer.weights;
  };
}
