/**
 * Compares the verdicts of `check`, `property` and a solver:
 * `npm run bench -- agreement [development | independent] [false | true] [NAME...]`.
 */

import { property } from '../../src/fast-check.ts';
import { check, type Solver, type Theorem, theorem } from '../../src/index.ts';
import { runDetails } from '../../test/support/runDetails.ts';
import { table } from '../shared/table.ts';
import { INDEPENDENT_CLAIMS } from './agreementIndependentSet.ts';
import type { AgreementCase } from './agreementMethods.ts';
import { DEVELOPMENT_CLAIMS } from './agreementSet.ts';
import { selection } from './selection.ts';

const stated = ({ assumes, parameters, claim }: AgreementCase, method: string | Solver): Theorem =>
  theorem({ assumes, parameters, claim, method } as never);

async function verdictOfProperty(subject: Theorem): Promise<string> {
  const { errorInstance } = await runDetails(property(subject), { seed: 1 });
  return errorInstance instanceof Error ? errorInstance.message.split(':')[0] : 'holds';
}

const INTERFACES: Readonly<Record<string, (entry: AgreementCase) => string | Promise<string>>> = {
  check: (entry) => check(stated(entry, entry.rule)).verdict,
  property: (entry) => verdictOfProperty(stated(entry, entry.rule)),
  solver: (entry) => check(stated(entry, entry.solver)).verdict,
};

async function timed(verdictOf: () => string | Promise<string>): Promise<string> {
  const start = process.cpuUsage();
  const verdict = await verdictOf();
  const { user, system } = process.cpuUsage(start);
  return `${verdict} (${((user + system) / 1e6).toFixed(1)} s)`;
}

const SETS = { development: DEVELOPMENT_CLAIMS, independent: INDEPENDENT_CLAIMS };
const { sets, kinds, includes } = selection(process.argv.slice(2), SETS, ['false', 'true']);
const rows: string[][] = [];
for (const set of sets)
  for (const truth of kinds)
    for (const [id, entry] of Object.entries(SETS[set][truth]).filter(([id]) => includes(id))) {
      const row: string[] = [set, id, truth];
      for (const verdictOf of Object.values(INTERFACES)) row.push(await timed(() => verdictOf(entry)));
      console.error(row.join('  '));
      rows.push(row);
    }
console.log(table(['set', 'claim', 'truth', ...Object.keys(INTERFACES)], rows));
