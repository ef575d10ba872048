/** Checks the theorem files that the pages show. */
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, writeText } from '../cli/boundlab.ts';
import { exampleFiles, worstCaseExamples } from './pages.ts';

// scripts/test/package.ts runs the Vitest file, and worstCases.slow.ts the files that only pose a worst case.
const posed = worstCaseExamples().map(({ name }) => name);
const all = exampleFiles('ts').filter(({ name }) => !name.endsWith('.test.ts') && !posed.includes(name));
const isQuestion = ({ text }: { text: string }): boolean => text.includes("<= ?'");

describe('the pages', () => {
  it('give each file its own name', () => {
    const names = exampleFiles('ts').map(({ name }) => name);
    expect(names).toEqual([...new Set(names)]);
  });

  it.each(all.filter(isQuestion))('show the answer to $name', async ({ name, text }) => {
    const folder = emptyFolder();
    const path = writeText(folder, name, text);
    const { stdout } = await boundlab(['ask', path, '--quiet', '--no-proof'], folder);
    const answers = exampleFiles('text').find((block) => block.name === name)!.text;
    expect(stdout.split(/\n */)).toEqual(expect.arrayContaining(answers.trim().split('\n')));
  });
});
