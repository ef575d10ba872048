/** Gives synchronous access to an external optimizer, because the step of a method cannot await a promise. */

import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { ExternalError } from './error.ts';
import { builtFile, nameOf, type OptimizerSource, type PythonOptions, type RunSegment } from './program.ts';
import type { ThreadAnswer, ThreadData } from './thread.ts';
import type { RunWeights } from './weights.ts';

/** The extra time for the worker thread, so that the program's own time limit normally expires first. */
const GRACE_SECONDS = 30;

/**
 * Starts the optimizer from a worker thread. That thread does not keep the process alive, and ends with the calling
 * one.
 *
 * @returns A function that sends segments of a run and blocks until the weights arrive. It throws an ExternalError if
 * the program ends or exceeds the time limit.
 */
export function connectSync(
  source: OptimizerSource,
  options: PythonOptions,
): (segments: readonly RunSegment[]) => readonly RunWeights[] {
  const { port1: localPort, port2: port } = new MessageChannel();
  const answered = new Int32Array(new SharedArrayBuffer(4));
  const workerData: ThreadData = { source, options, port, answered };
  new Worker(builtFile('thread.js'), { workerData, transferList: [port] }).unref();
  return (segments) => {
    Atomics.store(answered, 0, 0);
    localPort.postMessage(segments);
    // A late notification for the previous answer can also end the wait, so it is repeated until the flag is set.
    while (Atomics.wait(answered, 0, 0, 1000 * (options.seconds + GRACE_SECONDS)) === 'ok');
    const answer: ThreadAnswer = receiveMessageOnPort(localPort)?.message ?? {
      failure: { where: nameOf(source), problem: `the optimizer returned no weights within ${options.seconds} s` },
    };
    if ('failure' in answer) throw new ExternalError(answer.failure);
    return answer.weights;
  };
}
