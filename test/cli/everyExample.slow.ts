import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { exampleFiles } from '../docs/pages.js';
import { everyNth } from '../support/nightly.js';
import { ExampleFolder, expectedStatus, HELPED, WRITTEN } from './examples.js';

const folder = new ExampleFolder();

describe('every line that is shown', () => {
  it.each(everyNth(2, [...new Set([...HELPED.flatMap(([, ...more]) => more), ...WRITTEN])]))(
    'boundlab %s',
    { timeout: 120_000 },
    async (line) => {
      const ended = await folder.run(line);
      expect(ended, ended.stderr).toMatchObject({
        status: expectedStatus(line),
        stderr: expect.not.stringContaining('    at '),
      });
    },
  );
});

const torch = spawnSync('python3', ['-c', 'import pytest, torch']).status === 0;

describe.runIf(torch)('in a test suite of Python (skipped where there is no PyTorch)', () => {
  it.each(exampleFiles('python'))('$name passes', { timeout: 120_000 }, ({ name, text }) => {
    folder.write(name, text);
    expect(folder.shell(`python3 -m pytest ${name}`)).toMatchObject({ status: 0 });
  });
});
