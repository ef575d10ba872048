/**
 * Checks false claims in weak classes, and their repairs:
 * `npm run bench -- weak-classes [development | independent | thin] [wrong | right] [NAME...]`.
 */

import { check, theorem } from '../../src/index.ts';
import { table } from '../shared/table.ts';
import { selection } from './selection.ts';
import { THIN_REGION_PAIRS } from './thinRegionSet.ts';
import { INDEPENDENT_PAIRS } from './weakClassIndependentSet.ts';
import { statementOf } from './weakClassPair.ts';
import { DEVELOPMENT_PAIRS } from './weakClassSet.ts';

function resultOf(statement: object): string {
  const { verdict, claims } = check(theorem(statement as never));
  return claims[0].refutedBy ? `${verdict} by ${claims[0].refutedBy.stage}` : verdict;
}

const SETS = { development: DEVELOPMENT_PAIRS, independent: INDEPENDENT_PAIRS, thin: THIN_REGION_PAIRS };
const { sets, kinds, includes } = selection(process.argv.slice(2), SETS, ['wrong', 'right']);
const rows = sets.flatMap((set) =>
  SETS[set]
    .filter(({ name }) => includes(name))
    .map((pair) => {
      const row = [set, pair.name, ...kinds.map((kind) => resultOf(statementOf(pair, kind)))];
      console.error(row.join('  '));
      return row;
    }),
);
console.log(table(['set', 'claim', ...kinds], rows));
