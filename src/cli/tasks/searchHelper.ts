/**
 * Lets other threads share the search of one theorem.
 *
 * The check takes its tasks from the front of a list, and the threads of `searchThread.ts` from the back. A task has
 * the same result in each, so the clock and the failures of a thread only affect how long the check takes.
 */

import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { SearchHelper, SearchPlan, TaskResult } from '../../engines/testing/stages/searchTasks.ts';
import type { UserInputs } from '../theorems/loadTheoremFiles.ts';

/** The states of a task. A thread takes a task by changing its state atomically. */
export const FREE = 0;
export const TAKEN = 1;
export const FINISHED = 2;

export interface ThreadData {
  readonly id: string;
  readonly inputs: UserInputs;
  readonly plan: SearchPlan;
  readonly states: Int32Array;
  /** Receives a {@link ThreadResult} before the state of a task becomes `FINISHED`, unless the task has failed. */
  readonly port: MessagePort;
}

export type ThreadResult = readonly [index: number, result: TaskResult];

/**
 * A thread that runs out of memory ends without a message. So the check waits only for a multiple of the time that the
 * search has taken so far, and then runs the task itself.
 */
const PATIENCE = { factor: 3, leastMilliseconds: 20_000 };

/** Each thread loads and compiles the program again, and only a few tasks are long. */
const MAX_THREADS = 3;

function startThread(data: Omit<ThreadData, 'port'>): { worker: Worker; port: MessagePort } {
  const { port1: localPort, port2: port } = new MessageChannel();
  // The thread loads the user's files again, and must not repeat what they print.
  const options = { workerData: { ...data, port }, transferList: [port], stdout: true, stderr: true };
  const worker = new Worker(new URL('../cli/searchThread.js', import.meta.url), options);
  worker.on('error', () => undefined).unref();
  return { worker, port: localPort };
}

/**
 * Returns a helper for the theorem with this id. If there is a long search, it starts at most one thread for each task.
 */
export const searchHelper =
  (id: string, inputs: UserInputs, maxThreads: number): SearchHelper =>
  (plan) => {
    const states = new Int32Array(new SharedArrayBuffer(4 * plan.tasks.length));
    const threads = plan.tasks
      .slice(0, Math.min(maxThreads, MAX_THREADS))
      .map(() => startThread({ id, inputs, plan, states }));
    const started = performance.now();
    const results = new Map<number, TaskResult>();
    return {
      take(index) {
        if (Atomics.compareExchange(states, index, FREE, TAKEN) === FREE) return undefined;
        const patience = Math.max(PATIENCE.leastMilliseconds, PATIENCE.factor * (performance.now() - started));
        Atomics.wait(states, index, TAKEN, patience);
        for (const { port } of threads)
          for (let next = receiveMessageOnPort(port); next; next = receiveMessageOnPort(port))
            results.set(...(next.message as ThreadResult));
        return results.get(index);
      },
      stop() {
        for (const { worker, port } of threads) {
          port.close();
          void worker.terminate();
        }
      },
    };
  };
