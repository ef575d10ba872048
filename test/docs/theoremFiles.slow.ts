/** Checks the theorem files that the pages show. */
import { describe, expect, it } from 'vitest';
import type { Verdict } from '../../src/engines/testing/verdict/verdict.ts';
import { boundlab, emptyFolder, jsonLines, writeText } from '../cli/boundlab.ts';
import { inReleaseSuite } from '../support/tiers.ts';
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

inReleaseSuite(() => {
  // scripts/test/package.ts runs the Vitest file, and worstCases.slow.ts the files that only pose a worst case.
  const posed = worstCaseExamples().map(({ name }) => name);
  const all = exampleFiles('ts').filter(({ name }) => !name.endsWith('.test.ts') && !posed.includes(name));
  const isQuestion = ({ text }: { text: string }): boolean => text.includes("<= ?'");
  const blocks = all.filter((block) => !isQuestion(block));

  describe('the pages', () => {
    it('show only theorems that hold, with every mutant killed', { timeout: 400_000 }, async () => {
      const folder = emptyFolder();
      const paths = blocks.map(({ name, text }) => writeText(folder, name, text));
      expect(paths.length).toBeGreaterThan(8);
      const ended = await boundlab(['check', ...paths, '--quick', '--json', '--quiet'], folder);
      const verdicts = jsonLines<Verdict>(ended).filter(({ schema }) => schema === 'boundlab/verdict@2');
      expect(verdicts.map(({ id }) => id).sort()).toEqual(blocks.map(({ name }) => name.replace('.ts', '')).sort());
      for (const { id, verdict, stages, stageReasons } of verdicts)
        expect({
          id,
          verdict,
          failed: Object.keys(stages).filter((stage) => /violated|inconclusive/.test(stages[stage as 'worstCase'])),
          why: stageReasons,
        }).toMatchObject({ verdict: 'holds', failed: [] });
      expect(ended).toMatchObject({ status: 0, stderr: '' });
    });
  });
});
