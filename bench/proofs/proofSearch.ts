/**
 * Times the proof search on new theorems, and runs it on their false variants:
 * `npm run bench -- proof-search [NAME...]`.
 */

import { WORK_PER_SECOND } from '../../src/common/work.ts';
import { proveClaim } from '../../src/engines/proofs/prove.ts';
import { theorem } from '../../src/model/reader/theorem.ts';
import { FALSE_VARIANTS, TRUE_THEOREMS } from '../../test/engines/proofs/search/proofCases.ts';

const names = process.argv.slice(2);
const times: number[] = [];
for (const [name, spec] of Object.entries({ ...TRUE_THEOREMS, ...FALSE_VARIANTS })) {
  if (names.length > 0 && !names.includes(name)) continue;
  const defined = theorem(spec);
  const isTrue = name in TRUE_THEOREMS;
  const before = process.cpuUsage();
  const { status, why = '' } = proveClaim(defined, defined.claims[0], {
    work: (isTrue ? 60 : 10) * WORK_PER_SECOND,
    partial: false,
  });
  const seconds = process.cpuUsage(before).user / 1e6;
  console.log(`${name.padEnd(30)} ${status.padEnd(10)} ${seconds.toFixed(1).padStart(5)} s  ${why}`);
  if (status === 'proved' && isTrue) times.push(seconds);
  if (status === 'proved' && !isTrue) process.exitCode = 1;
}
times.sort((a, b) => a - b);
console.log(
  `${times.length} proved; processor time ${times[times.length >> 1]?.toFixed(1)} s in the median, ${times.at(-1)?.toFixed(1)} s at most`,
);
