/** Tests the limit that the memory puts on the workers, and the error of a worker that runs out of it. */
import { expect, it } from 'vitest';
import { defaultWorkers } from '../../../src/cli/arguments/defaultWorkers.ts';
import { errorText, serializeError } from '../../../src/cli/terminal/serializeError.ts';

it.each([
  { cores: 4, gigabytes: 64, workers: 4 },
  { cores: 64, gigabytes: 8, workers: 11 },
  { cores: 64, gigabytes: 0.3, workers: 1 },
])('starts $workers workers on $cores cores with $gigabytes GB', ({ cores, gigabytes, workers }) => {
  expect(defaultWorkers(cores, gigabytes * 1e9)).toBe(workers);
});

it('gives advice if a worker runs out of memory', () => {
  const error = Object.assign(new Error('JS heap out of memory'), { code: 'ERR_WORKER_OUT_OF_MEMORY' });
  expect(errorText('boundlab', serializeError(error))).toMatch(/ran out of memory\n {2}hint: Use fewer --workers/);
});
