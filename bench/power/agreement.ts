/**
 * Compares the verdicts of `check`, `property` and a solver:
 * `npm run bench -- agreement [development | independent] [false | true] [NAME...]`.
 */

import * as fc from 'fast-check';
import { property } from '../../src/fast-check.js';
import { check, type Solver, type Theorem, theorem } from '../../src/index.js';
import { table } from '../shared/table.js';
import { INDEPENDENT_CLAIMS } from './agreementIndependentSet.js';
import type { AgreementCase } from './agreementMethods.js';
import { DEVELOPMENT_CLAIMS } from './agreementSet.js';
import { selection } from './selection.js';

const stated = ({ assumes, parameters, claim }: AgreementCase, method: string | Solver): Theorem =>
  theorem({ assumes, parameters, claim, method } as never);

function verdictOfProperty(subject: Theorem): string {
  const { errorInstance } = fc.check(property(subject), { seed: 1 });
  return errorInstance instanceof Error ? errorInstance.message.split(':')[0] : 'holds';
}

const INTERFACES: Readonly<Record<string, (entry: AgreementCase) => string>> = {
  check: (entry) => check(stated(entry, entry.rule)).verdict,
  property: (entry) => verdictOfProperty(stated(entry, entry.rule)),
  solver: (entry) => check(stated(entry, entry.solver)).verdict,
};

function timed(verdictOf: () => string): string {
  const start = process.cpuUsage();
  const verdict = verdictOf();
  const { user, system } = process.cpuUsage(start);
  return `${verdict} (${((user + system) / 1e6).toFixed(1)} s)`;
}

const SETS = { development: DEVELOPMENT_CLAIMS, independent: INDEPENDENT_CLAIMS };
const { sets, kinds, includes } = selection(process.argv.slice(2), ['false', 'true']);
const rows = sets.flatMap((set) =>
  kinds.flatMap((truth) =>
    Object.entries(SETS[set][truth])
      .filter(([id]) => includes(id))
      .map(([id, entry]) => {
        const row = [set, id, truth, ...Object.values(INTERFACES).map((verdictOf) => timed(() => verdictOf(entry)))];
        console.error(row.join('  '));
        return row;
      }),
  ),
);
console.log(table(['set', 'claim', 'truth', ...Object.keys(INTERFACES)], rows));
