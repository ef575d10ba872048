/** Tests that the third-party notices have the license of every bundled package. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { read } from '../docs/pages.ts';

const SCRIPT = fileURLToPath(new URL('../../scripts/build/notices.ts', import.meta.url));
const notices = read('THIRD_PARTY_NOTICES.md');

it('matches the packages of the current build', () => {
  const generated = execFileSync(process.execPath, [SCRIPT, '--print'], { encoding: 'utf8' });
  expect(notices, 'Run npm run update -- reference.').toBe(generated);
});

const DIRECT = ['ml-matrix', 'fast-check', 'minisearch', 'katex', 'preact', '@babel/parser'];
const INDIRECT = ['pure-rand', 'typed-function'];
const PREBUILT = ['mathjs'];

it.each([...DIRECT, ...INDIRECT, ...PREBUILT])('has the license text of %s', (name) => {
  const section = notices.split('\n### ').find((text) => text.split('\n')[0].includes(`\`${name}\``));
  expect(section).toMatch(/Permission is hereby granted|TERMS AND CONDITIONS/);
});
