/** Runs the first example of each command's `--help` in a real shell. */

import { describe, expect, it } from 'vitest';
import { COMMANDS } from '../../src/cli/commandTable.ts';
import { read } from '../docs/pages.ts';
import { IS_POSIX } from '../support/platform.ts';
import { oneIn } from '../support/tiers.ts';
import { boundlab } from './boundlab.ts';
import { ExampleFolder, expectedStatus, HELP_EXAMPLES, PAGES, withoutLongSearch } from './examples.ts';

const folder = new ExampleFolder();

describe.runIf(IS_POSIX)('the examples of --help', () => {
  // everyExample.release.ts runs the other examples, mostly in the test process.
  it.each(
    oneIn(
      3,
      HELP_EXAMPLES.flatMap(([first]) => first ?? []),
    ),
  )('boundlab %s', { timeout: 120_000 }, (line) => {
    expect(folder.shell(`boundlab ${withoutLongSearch(line)}`)).toMatchObject({
      status: expectedStatus(line),
      stderr: expect.not.stringContaining('    at '),
    });
  });

  it.each(COMMANDS.map(({ usage }) => usage.replace(/ [<[].*/, '')))('%s has an example in its help', async (name) => {
    expect((await boundlab([...name.split(' '), '--help'])).stdout).toMatch(
      new RegExp(`Examples:\n  boundlab ${name}`),
    );
  });

  it('mentions only npm scripts that exist', () => {
    const { scripts } = JSON.parse(read('package.json'));
    const named = PAGES.flatMap((page) => [...page.matchAll(/npm run (?:-s )?([\w:-]+)/g)].map(([, name]) => name));
    expect(named.length).toBeGreaterThan(5);
    expect(Object.keys(scripts)).toEqual(expect.arrayContaining(named));
  });
});
