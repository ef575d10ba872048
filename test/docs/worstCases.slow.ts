/** Compares the values in the guide to worst cases with what the program prints. */
import { describe, expect, it } from 'vitest';
import { boundlab, emptyFolder, writeText } from '../cli/boundlab.ts';
import { worstCaseExamples } from './pages.ts';

const blocks = worstCaseExamples();

describe('docs/how-to/worst-cases.md', () => {
  it('has examples', () => expect(blocks.length).toBeGreaterThan(3));

  it.each(blocks)('shows the output for $name', async ({ name, text, command, printed }) => {
    const folder = emptyFolder();
    writeText(folder, name, text);
    const { stdout } = await boundlab([...command.split(' '), '--quiet'], folder);
    // Only the digits that the page shows are compared.
    for (const line of printed.trimEnd().split('\n')) {
      const [, words, value] = /^(.*?)([\d.]+)$/.exec(line)!;
      const found = stdout.split('\n').find((line) => line.startsWith(words));
      expect(
        Math.abs(Number.parseFloat(found?.slice(words.length) ?? '') / Number(value) - 1),
        `${line}: ${found}`,
      ).toBeLessThan(1e-5);
    }
  });
});
