/** Tests the quoting of suggested commands in the system's own shell, which is cmd.exe on Windows. */
import { execSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { shellWord } from '../../src/common/shell.ts';
import { IS_POSIX } from '../support/platform.ts';

function passThroughShell(texts: readonly string[]): string[] {
  const command = `node -p "JSON.stringify(process.argv.slice(1))" ${texts.map(shellWord).join(' ')}`;
  return JSON.parse(execSync(command, { encoding: 'utf8' }));
}

it('puts formulas in double quotes, which the shell removes', () => {
  const formulas = ['f(x) - f* <= L*D^2 when k != 0', "|f'(x)| > 0", '\\eta \\le 1/L'];
  expect(formulas.map(shellWord)).toEqual(formulas.map((formula) => `"${formula}"`));
  expect(passThroughShell(formulas)).toEqual(formulas);
});

it.runIf(IS_POSIX)('keeps the shell from expanding a text', () => {
  const texts = ["$L$ isn't 0", '`pwd`', '{"a":1}', 'a \\\\ b', 'a\\'];
  expect(passThroughShell(texts)).toEqual(texts);
});
