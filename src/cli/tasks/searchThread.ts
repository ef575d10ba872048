/** The entry point of a thread that shares the search of one theorem. `searchHelper.ts` starts it. */

import { workerData } from 'node:worker_threads';
import { searchTaskRunner } from '../../api/check.ts';
import { buildWorkspace, loadedTheorem } from '../theorems/loadTheoremFiles.ts';
import { FINISHED, FREE, TAKEN, type ThreadData, type ThreadResult } from './searchHelper.ts';

const { id, inputs, plan, states, port } = workerData as ThreadData;
const run = searchTaskRunner(loadedTheorem(await buildWorkspace(inputs), id), plan);

for (let index = plan.tasks.length - 1; index >= 0; index--) {
  if (Atomics.compareExchange(states, index, FREE, TAKEN) !== FREE) continue;
  try {
    port.postMessage([index, run(plan.tasks[index])] satisfies ThreadResult);
  } finally {
    // After an error the check runs the task itself, and reports the error.
    Atomics.store(states, index, FINISHED);
    Atomics.notify(states, index);
  }
}
