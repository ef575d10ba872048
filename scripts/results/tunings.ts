/** `npm run survey:tune [-- ROW...]`: tunes the ablation of each finding over its grid, and stores the best point. */
import { writeFileSync } from 'node:fs';
import { searchGrid, storedTuning } from '../../src/api/survey/findings.js';
import { listFindings, selectRows } from '../../src/api/survey/rows.js';

const selected = selectRows(process.argv.slice(2));
const lines: string[] = [];
for (const row of selectRows([]))
  for (const finding of listFindings(row).filter(({ retune }) => retune)) {
    const tuning = selected.includes(row) ? searchGrid(finding, 1) : storedTuning(finding);
    if (tuning) lines.push(`"${finding.theorem}": ${JSON.stringify(tuning)}`);
    if (selected.includes(row)) console.error(`${row}: the best ablation has ${JSON.stringify(tuning)}`);
  }
writeFileSync('scenarios/survey/results/tunings.json', `{\n${lines.join(',\n')}\n}\n`);
