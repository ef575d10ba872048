/**
 * Checks true and false bounds of the form O(...):
 * `npm run bench -- orders [development | independent] [right | wrong] [NAME...] [SEED...]`.
 */

import { check, theorem } from '../../src/index.ts';
import { table } from '../shared/table.ts';
import { DEVELOPMENT_ORDERS, INDEPENDENT_ORDERS, type OrderPair } from './orderSet.ts';
import { selection } from './selection.ts';

const SETS = { development: DEVELOPMENT_ORDERS, independent: INDEPENDENT_ORDERS };
const EXPECTED = { right: ['bounded'], wrong: ['grows', 'violated'] };

function statusOf({ assumes, method, where }: OrderPair, claim: string, seed: number): string {
  const { order, verdict } = check(theorem({ assumes, method, where, claim } as never), { seed });
  return order?.status ?? verdict;
}

const isSeed = (word: string): boolean => /^\d+$/.test(word);
const words = process.argv.slice(2);
const seeds = words.some(isSeed) ? words.filter(isSeed).map(Number) : [1];
const names = words.filter((word) => !isSeed(word));
const { sets, kinds, includes } = selection(names, SETS, ['right', 'wrong']);
for (const set of sets)
  for (const seed of seeds) {
    let asExpected = 0;
    const rows = SETS[set]
      .filter(({ name }) => includes(name))
      .map((pair) => {
        const statuses = kinds.map((kind) => statusOf(pair, pair[kind], seed));
        asExpected += kinds.filter((kind, i) => EXPECTED[kind].includes(statuses[i])).length;
        console.error([pair.name, ...statuses].join('  '));
        return [pair.name, ...statuses];
      });
    const summary = `${set} set, seed ${seed}: ${asExpected} of ${rows.length * kinds.length} as expected`;
    console.log(`${table(['claim', ...kinds], rows)}\n\n${summary}\n`);
  }
