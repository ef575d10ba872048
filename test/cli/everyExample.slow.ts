import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { exampleFiles } from '../docs/pages.js';
import { ExampleFolder, expectedStatus, HELPED, WRITTEN } from './examples.js';

const folder = new ExampleFolder();

describe('every line that is shown', () => {
  it.each([...new Set([...HELPED.flatMap(([, ...more]) => more), ...WRITTEN])])(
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

const python = spawnSync('python3', ['--version']).status === 0;
const torch = spawnSync('python3', ['-c', 'import pytest, torch']).status === 0;
const blocks = exampleFiles('python');
const isTest = ({ name }: { readonly name: string }): boolean => name.startsWith('test_');

describe.runIf(python)('from Python (skipped where there is no python3)', () => {
  it.each(blocks.filter((block) => !isTest(block)))(
    '$name reads what is printed',
    { timeout: 120_000 },
    ({ name, text }) => {
      folder.write(name, text);
      expect(folder.shell(`python3 ${name}`)).toMatchObject({
        status: 0,
        stdout: expect.stringMatching(/^gd\/pl-linear holds \{'ratio': /m),
        stderr: '',
      });
    },
  );
});

describe.runIf(torch)('in a test suite of Python (skipped where there is no PyTorch)', () => {
  it.each(blocks.filter(isTest))('$name passes', { timeout: 120_000 }, ({ name, text }) => {
    folder.write(name, text);
    expect(folder.shell(`python3 -m pytest ${name}`)).toMatchObject({ status: 0 });
  });
});
