/** Compares docs/reference/real-optimizers.md with a sample of the recordings. recordings.nightly.ts compares the whole page. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { optimizersPage } from '../../../scripts/results/optimizersPage.js';
import { examineRecording } from '../../../src/diagnostics/optimizers/examine.js';
import { recordings } from './recordings.js';

/** The nonempty lines after the summary, each with its section's title, and without the padding of tables. */
function findings(page: string): string[] {
  const sections = page.replace(/([ -])\1+/g, '$1').split('\n## ');
  return sections.slice(1).flatMap((section) => {
    const [title, ...lines] = section.split('\n').filter(Boolean);
    // One subheading lists all optimizers that differ from the paper in the same way.
    const split = lines.flatMap((line) => (line.startsWith('### ') ? line.match(/`[^`]+`/g)! : line));
    return split.map((line) => `${title}: ${line}`);
  });
}

const sample = recordings.filter((_, i) => i % 24 === 0);
const documented = findings(
  readFileSync(new URL('../../../docs/reference/real-optimizers.md', import.meta.url), 'utf8'),
);

it.each(sample)('docs/reference/real-optimizers.md describes $optimizer (npm run optimizers)', (recording) => {
  const found = findings(optimizersPage([recording], [examineRecording(recording)]));
  expect(found.join('\n')).toContain(recording.optimizer);
  expect(found.filter((line) => !documented.includes(line))).toEqual([]);
});
