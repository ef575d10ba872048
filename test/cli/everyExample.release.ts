/** Runs the example commands of `--help` and of the documentation that examples.slow.ts does not run. */

import { describe, expect, it } from 'vitest';
import { IS_POSIX } from '../support/platform.ts';
import { oneIn } from '../support/tiers.ts';
import { DOC_EXAMPLES, ExampleFolder, expectedStatus, HELP_EXAMPLES, withoutLongSearch } from './examples.ts';

const folder = new ExampleFolder();

describe.runIf(IS_POSIX)('each documented command', () => {
  it.each(oneIn(4, [...new Set([...HELP_EXAMPLES.flatMap(([, ...more]) => more), ...DOC_EXAMPLES])]))(
    'boundlab %s',
    { timeout: 120_000 },
    async (line) => {
      const ended = await folder.run(withoutLongSearch(line));
      expect(ended, ended.stderr).toMatchObject({
        status: expectedStatus(line),
        stderr: expect.not.stringContaining('    at '),
      });
    },
  );
});
