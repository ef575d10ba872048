/**
 * Compares counted work with processor time: `npm run bench -- work`. It fails if a unit of work takes very unequal
 * times.
 */

import { WORK_PER_SECOND, workDone } from '../../src/common/work.ts';
import { check } from '../../src/index.ts';
import { theoremFromJson } from '../../src/model/reader/json.ts';
import { UNPROVED_THEOREMS } from '../../test/engines/testing/stages/unprovedTheorems.ts';
import { table } from '../shared/table.ts';

const MAX_SPREAD = 3;

const checks = Object.entries(UNPROVED_THEOREMS).map(([name, spec]) => {
  const before = { time: process.cpuUsage(), work: workDone() };
  const { verdict } = check(theoremFromJson(spec));
  const { user, system } = process.cpuUsage(before.time);
  const seconds = (user + system) / 1e6;
  const work = (workDone() - before.work) / WORK_PER_SECOND;
  console.error(`${name}: ${verdict}`);
  return { name, seconds, work, ratio: seconds / work };
});
const rows = checks.map(({ name, seconds, work, ratio }) => [name, ...[seconds, work, ratio].map((x) => x.toFixed(1))]);
const ratios = checks.map(({ ratio }) => ratio);
const spread = Math.max(...ratios) / Math.min(...ratios);
console.log(table(['theorem', 'processor seconds', 'nominal seconds', 'ratio'], rows));
console.log(`\nThe ratios differ by a factor ${spread.toFixed(1)}. The limit is ${MAX_SPREAD}.`);
if (spread > MAX_SPREAD) process.exitCode = 1;
