/** Gives synchronous access to an external optimizer, because the step of a method cannot await a promise. */

import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { ExternalError } from './error.ts';
import { builtFile, nameOf, type OptimizerSource, type PythonOptions, type RunSegment } from './program.ts';
import type { ThreadAnswer, ThreadData, ThreadRequest } from './thread.ts';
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
  let id = 0;
  return (segments) => {
    localPort.postMessage({ id: ++id, segments } satisfies ThreadRequest);
    const timeout = 1000 * (options.seconds + GRACE_SECONDS);
    // After an interrupt, the answer to the abandoned request comes first.
    let latest = Atomics.load(answered, 0);
    while (latest < id && Atomics.wait(answered, 0, latest, timeout) !== 'timed-out')
      latest = Atomics.load(answered, 0);
    let answer: (ThreadAnswer & { readonly id: number }) | undefined;
    do answer = receiveMessageOnPort(localPort)?.message;
    while (answer && answer.id < id);
    if (!answer)
      throw new ExternalError({
        where: nameOf(source),
        problem: `the optimizer returned no weights within ${options.seconds} s`,
      });
    if ('failure' in answer) throw new ExternalError(answer.failure);
    return answer.weights;
  };
}
