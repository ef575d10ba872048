/** Measures the processor time of entire commands, including the start of the process. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { processorTime } from '../shared/processorTime.ts';
import { table } from '../shared/table.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** Another built checkout to compare with. */
const BEFORE = process.env.BOUNDLAB_BEFORE;
const TURNS = 9;

const OWN = `import { theorem } from 'boundlab';
import { gradientDescent } from 'boundlab/methods';

export default theorem({
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: gradientDescent,
  parameters: { h: '(0, 1]', eta: 'h/L' },
  claim: 'gap <= L*D^2 / (4*k*h + 2)',
});
`;

const LINES = [
  ['--version'],
  ['show', 'gd/pl-linear'],
  ['show', './own.ts'],
  ['worst-case', 'gd/convex-last-iterate-exact', '--steps', '2'],
  ['run', 'gd/pl-linear', '--steps', '5'],
  ['list'],
  ['list', 'heavy ball'],
  ['check', './own.ts', '--workers', '1', '--quiet'],
];

/** Alternates with the same commands of the other checkout, if there is one. */
export async function startBench(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'boundlab-start-'));
  writeFileSync(join(folder, 'own.ts'), OWN);
  const programs = [ROOT, ...(BEFORE ? [BEFORE] : [])].map((root) => join(root, 'dist', 'cli', 'main.js'));
  try {
    const node = least(() => processorTime(['-e', '0'], folder));
    const rows = LINES.map((line) => {
      const taken = programs.map((): number[] => []);
      for (let turn = 0; turn < TURNS; turn++)
        programs.forEach((program, i) => {
          taken[i].push(processorTime([program, ...line], folder));
        });
      return [`boundlab ${line.join(' ')}`, ...taken.map((all) => Math.min(...all).toFixed(2))];
    });
    const head = ['command', 'seconds', ...(BEFORE ? ['before'] : [])];
    return `Least processor time of ${TURNS} turns. Node alone: ${node.toFixed(2)} s\n\n${table(head, rows)}`;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const least = (measure: () => number): number => Math.min(...Array.from({ length: TURNS }, measure));
