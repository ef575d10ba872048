import { describe, expect, it } from 'vitest';
import { COMMANDS } from '../../src/cli/commandTable.js';
import { read } from '../docs/pages.js';
import { boundlab } from './boundlab.js';
import { ExampleFolder, expectedStatus, HELPED, PAGES } from './examples.js';

const folder = new ExampleFolder();

describe('a command', () => {
  // With the program as it is installed; everyExample.slow.ts has the other lines.
  it.each(HELPED.flatMap(([first]) => first ?? []))('boundlab %s', { timeout: 120_000 }, (line) => {
    expect(folder.shell(`boundlab ${line}`)).toMatchObject({
      status: expectedStatus(line),
      stderr: expect.not.stringContaining('    at '),
    });
  });

  it.each(COMMANDS.map(({ usage }) => usage.replace(/ [<[].*/, '')))('%s has an example in its help', async (name) => {
    expect((await boundlab([...name.split(' '), '--help'])).stdout).toMatch(
      new RegExp(`Examples:\n  boundlab ${name}`),
    );
  });

  it('of npm is one that the package has', () => {
    const { scripts } = JSON.parse(read('package.json'));
    const named = PAGES.flatMap((page) => [...page.matchAll(/npm run (?:-s )?([\w:]+)/g)].map(([, name]) => name));
    expect(named.length).toBeGreaterThan(5);
    expect(Object.keys(scripts)).toEqual(expect.arrayContaining(named));
  });
});
