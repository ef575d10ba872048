/**
 * Runs `boundlab check` on ordinary theorems of deep learning and on their false variants:
 * `npm run bench -- ordinary-proofs [development | independent | NAME...] [true | false] [CHECKOUT...]`.
 */

import { DEVELOPMENT_SET } from '../../test/engines/proofs/search/developmentSet.ts';
import { INDEPENDENT_SET } from '../../test/engines/proofs/search/independentSet.ts';
import { type Statement, variantOf } from '../../test/engines/proofs/search/ordinaryTheorem.ts';
import { readCheckouts, timedCommand } from '../shared/checkouts.ts';

const { checkouts, words } = readCheckouts(process.argv.slice(2));
const truths = ['true', 'false'].filter((truth) => words.includes(truth));
const names = words.filter((word) => !truths.includes(word));

function check(checkout: string, { method, assumes, where, claim }: Statement): { result: string; seconds: number } {
  const args = ['check', method, '--assume', ...assumes, '--where', ...where, '--claim', claim];
  const { stdout, seconds } = timedCommand(checkout, [...args, '--workers', '1', '--quiet']);
  return { result: stdout.match(/^[A-Z]+( [A-Z]+)*/)?.[0] ?? 'error', seconds };
}

/** Prints one row, and returns the outcome in this checkout. */
function report(name: string, statement: Statement): ReturnType<typeof check> {
  const outcomes = checkouts.map((checkout) => check(checkout, statement));
  const cells = outcomes.map(({ result, seconds }) => `${result.padEnd(13)}${seconds.toFixed(1).padStart(5)} s`);
  console.log(name.padEnd(38) + cells.join('    '));
  return outcomes[0];
}

for (const [set, theorems] of Object.entries({ development: DEVELOPMENT_SET, independent: INDEPENDENT_SET })) {
  const chosen = Object.entries(theorems).filter(
    ([name]) => names.length === 0 || names.includes(set) || names.includes(name),
  );
  if (chosen.length === 0) continue;
  if (truths.length === 0 || truths.includes('true')) {
    const proved = chosen.map(([name, theorem]) => report(name, theorem)).filter(({ result }) => result === 'PROVED');
    const times = proved.map(({ seconds }) => seconds).sort((a, b) => a - b);
    const median = (times[(times.length - 1) >> 1] + times[times.length >> 1]) / 2;
    console.log(`${set}: ${proved.length} of ${chosen.length} proved, in a median of ${median.toFixed(1)} processor s`);
  }
  if (truths.length === 0 || truths.includes('false')) {
    const results = chosen.map(([name, theorem]) => report(`${name}, variant`, variantOf(theorem)).result);
    const count = (wanted: string): number => results.filter((result) => result === wanted).length;
    console.log(`${set}: ${count('PROVED')} of ${chosen.length} variants proved, ${count('VIOLATED')} violated`);
    if (count('PROVED') > 0) process.exitCode = 1;
  }
}
