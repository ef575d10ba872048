/** Tests that stack traces follow the sources, although the program runs from `dist`. */
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

it('names the source in a stack trace of the built library', () => {
  const input = "import { theorem } from 'boundlab'; theorem({ claim: '(' });";
  const { stderr } = spawnSync(process.execPath, ['--enable-source-maps', '--input-type=module'], { input });
  expect(String(stderr)).toMatch(/ at .*src.[\w/\\]+\.ts:\d+/);
});
