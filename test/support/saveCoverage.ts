/** Makes a worker process of the tests write its coverage data before Vitest ends it. */
import { takeCoverage } from 'node:v8';

// Vitest waits for the answer to its request to stop. After that it allows only 500 ms for the exit, which is often too
// short to write the data.
if (process.env.NODE_V8_COVERAGE)
  process.on('message', (message: { readonly type?: string }) => {
    if (message.type === 'stop') takeCoverage();
  });
