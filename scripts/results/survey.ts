/**
 * `npm run survey:store [-- ROW...]`: runs the survey or some of its rows, and stores the results in theorems/_data/survey.json.
 * It then regenerates the tables and counts of the README and the reference. Flags such as --workers are passed on.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import type { ListEntry } from '../../src/api/catalog/listEntry.js';
import { countEvidence } from '../../src/api/list.js';
import { listSurvey, type SurveyEntry, surveyKey, surveyOutcome } from '../../src/api/survey.js';
import { storedCells, storedTable, toStoredCell } from '../../src/web/data/storedSurvey.js';
import { SURVEY_PAGES, withSurvey } from './surveyPages.js';

/** Returns the JSON lines of a command. If it does not pass, neither does this script. */
function boundlab<Line>(...args: string[]): Line[] {
  const { stdout, status } = spawnSync(process.execPath, ['dist/cli/main.js', ...args, '--json'], {
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status !== 0) process.exitCode = 1;
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

const edit = (file: string, change: (text: string) => string): void =>
  writeFileSync(file, change(readFileSync(file, 'utf8')));

const fresh = boundlab<SurveyEntry>('survey', ...process.argv.slice(2), '--seed', '1');
for (const entry of fresh)
  if (surveyOutcome(entry) !== 'holds') console.error(`${surveyKey(entry)}: ${surveyOutcome(entry)}`);
const cells = { ...storedCells, ...Object.fromEntries(fresh.map((entry) => [surveyKey(entry), toStoredCell(entry)])) };
const keys = [...new Set(listSurvey().map(surveyKey))].filter((key) => key in cells);
const lines = keys.map((key) => `"${key}": ${JSON.stringify(cells[key])}`);
writeFileSync('theorems/_data/survey.json', `{\n${lines.join(',\n')}\n}\n`);

for (const [file, format] of Object.entries(SURVEY_PAGES))
  edit(file, (page) => withSurvey(page, format(storedTable(cells))));

const counts = countEvidence(boundlab<ListEntry>('list')).map(({ count }) => count);
for (const file of ['README.md', 'docs/reference/handbook.md'])
  edit(file, (page) =>
    page
      .replace(/handbook of \d+ theorems/, `handbook of ${counts[0]} theorems`)
      .replace(/\d+ also have a PEP, and \d+/, `${counts[1]} also have a PEP, and ${counts.at(-1)}`),
  );
