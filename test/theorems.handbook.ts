import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { RUNGS } from '../src/core/theorem.js';
import { unreadable } from '../theorems/index.generated.js';
import { judgedInThreads } from './judging.js';
import { library } from './library.js';
import { twoRuns } from './twoRuns.js';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const ids = [...Object.keys(library.theorems), ...Object.keys(unreadable)];
/** How many the short run judges, at most, that somebody works on. */
const MOST_CHANGED = 30;

/** Theorems whose files differ from the last commit but one; none where git can't tell. */
function changed(): string[] {
  const git = (...args: string[]): string => spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' }).stdout ?? '';
  const files =
    git('diff', '--name-only', 'HEAD~1', '--', 'theorems') +
    git('ls-files', '--others', '--exclude-standard', 'theorems');
  return [...files.matchAll(/^theorems\/(\S+\/\S+)\.ts$/gm)].map(([, id]) => id).filter((id) => ids.includes(id));
}

/** Every theorem is judged once: by the short run, or by the long one. */
export const JUDGED = twoRuns(ids, [...Object.keys(unreadable), ...changed().slice(0, MOST_CHANGED)]);

/** Milliseconds for a judgement that waits for its turn on a busy machine. */
const PATIENCE = 600_000;

/** What a check must say of each. */
export function expectJudged(theorems: readonly string[]): void {
  const judged = judgedInThreads(theorems);
  describe.each(theorems)('%s', { timeout: PATIENCE }, (id) => {
    it('is judged as expected, claim by claim', async () => {
      const verdict = await judged(id);
      for (const claim of verdict.claims)
        expect(claim, JSON.stringify(verdict.counterexample)).toMatchObject({ verdict: claim.expected });
    });

    it('passes every rung that applies, and says why where one does not', async () => {
      const { rungs, why } = await judged(id);
      for (const rung of RUNGS) {
        expect(['holds', 'not-applicable'], `${rung}: ${why[rung]}`).toContain(rungs[rung]);
        if (rungs[rung] === 'not-applicable') expect(why[rung], rung).toBeTruthy();
      }
    });

    it('has a mutant, and rejects each', async () => {
      const { mutants } = await judged(id);
      expect(mutants.length).toBeGreaterThan(0);
      for (const mutant of mutants) expect(mutant).toMatchObject({ verdict: 'violated' });
    });

    it('fails where an assumption is dropped', async () => {
      const { counterexamples } = await judged(id);
      for (const example of counterexamples) expect(example).toMatchObject({ verdict: 'violated' });
    });
  });
}
