/** Tests that errors are located at the offending line of a theorem file. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { UsageError } from '../../../src/cli/terminal/usage.ts';
import { locate, withLocation } from '../../../src/cli/theorems/locateError.ts';
import { DefinitionError } from '../../../src/common/errors.ts';

const folder = mkdtempSync(join(tmpdir(), 'boundlab-locate-'));
const path = join(folder, 'two.ts');
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(
  path,
  `// claim: 'gap <= zz', in a comment that isn't code
export const firstBound = theorem({
  mutants: { 'D^2/k': 'too small' },
  title: 'First, convex',
  parameters: {
    h: '(0, 1]',
    eta: 'h/L',
  },
  claim: 'gap <= zz',
});
export default theorem({
  title: 'Second',
  assumes: ['convex',
    'minimiser'],
  claim: 'gap <= fuzz',
  falseClaims: { 'gap <= zz': 'folklore' },
});
`,
);

it.each([
  ['a nested field', 'theorem "First, convex", parameters.eta', 'the range is empty', 7],
  ['a field that precedes its parent', 'theorem "First, convex", claim.mutants', 'invalid mutant', 3],
  ['a symbol, and skips comments', 'theorem first-bound', 'unknown symbol "zz"', 9],
  ['a whole symbol in the default export', 'theorem two', 'unknown symbol "zz"', 16],
  ['an entry of a list', 'theorem two, assumes', 'unknown assumption "minimiser"', 14],
  ['the call if nothing else matches', 'theorem "Second"', 'the field "method" is missing', 11],
])('locates %s', (_, where, problem, line) => {
  expect(locate(new DefinitionError({ where, problem }), path)).toBe(`${path}:${line}`);
});

it('leaves errors that are not about the file unchanged', () => {
  const error = new UsageError({ where: '--set', problem: 'cannot set "eta"' });
  expect(withLocation(error, path)).toBe(error);
});
