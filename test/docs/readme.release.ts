/** The costly cases of readme.slow.ts. */
import { expect, it } from 'vitest';
import { runProgram } from './readmeFixtures.ts';

const withSeed = (code: string): string => `fc.configureGlobal({ seed: 1 });\n${code}`;

it('shows tests that pass, and that fail for smaller bounds', () => {
  expect(runProgram('bounds.test.ts', 'npx vitest run bounds.test.ts', withSeed).stdout).toMatch(/Tests +2 passed/);
  const { status, stdout, stderr } = runProgram('bounds.test.ts', 'npx vitest run bounds.test.ts', (code) =>
    `import { loadTheorem } from 'boundlab';${withSeed(code)}`
      .replace('4 * k', '5 * k')
      .replace(/property\((.*?)\)/, "property(loadTheorem($1).withClaim('E[gap] <= nu/(gamma + k + 1)^2'))"),
  );
  expect(status).toBe(1);
  expect(stdout).toMatch(/Tests +2 failed/);
  expect(stderr.split(' FAIL ').slice(1)).toEqual([
    expect.stringMatching(/violated/i),
    expect.stringMatching(/violated/i),
  ]);
});
