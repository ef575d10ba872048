/** Counts how many of the formulas that `ask` finds it also proves: `npm run bench -- asked-proofs [NAME...]`. */

import { ask } from '../../src/api/ask.ts';
import { theorem } from '../../src/model/reader/theorem.ts';
import { QUESTIONS_TO_PROVE } from '../../test/engines/inference/questionSets.ts';

const names = process.argv.slice(2);
for (const [name, spec] of Object.entries(QUESTIONS_TO_PROVE)) {
  if (names.length > 0 && !names.includes(name)) continue;
  const before = process.cpuUsage();
  const [{ status, bound = '', unproved = '' }] = ask(theorem(spec), { proof: true });
  const seconds = (process.cpuUsage(before).user / 1e6).toFixed(1);
  console.log(`${name.padEnd(22)} ${status.padEnd(10)} ${seconds.padStart(5)} s  ${bound}  ${unproved}`);
}
