/**
 * `npm run rates [-- PATTERN...] [--data]`: measures the given rates, or repeats the stored ones, writes the results in scenarios/survey/results/rates.json,
 * and leaves the cells of the survey to `survey:store`. With --data it repeats the runs on Fashion-MNIST instead, which takes longer.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { matchingIds } from '../../src/api/catalog/patterns.js';
import { cellsOf } from '../../src/api/experiments/declaredDemos.js';
import type { DemoOptions } from '../../src/api/experiments/experimentOptions.js';
import { countRates, reproduceTheorem } from '../../src/api/experiments/reproduceTheorem.js';
import { library } from '../../src/api/handbook.js';
import { isMovedToData, type StoredRate, storedRates, toStoredRate } from '../../src/web/data/storedRates.js';

const ON_DATA = [
  'gd/nonconvex-min-gradient',
  'sgd/nonconvex-fixed-step',
  'momentum/unified-nonconvex',
  'adam/nonconvex-momentum',
];

const { values, positionals } = parseArgs({
  options: { data: { type: 'boolean', default: false } },
  allowPositionals: true,
});
const all = Object.keys(library.theorems);
const isStored = (id: string): boolean => storedRates.some((rate) => rate.id === id);
const ids = positionals.length > 0 ? positionals.flatMap((pattern) => matchingIds(pattern, all)) : all.filter(isStored);

function optionsFor(id: string): DemoOptions[] {
  if (!values.data)
    return Array.from({ length: countRates(library.theorems[id]) }, (_, demoIndex) => ({ demoIndex })).slice(
      cellsOf(id).length,
    );
  return ON_DATA.includes(id) ? (['logistic', 'mlp'] as const).map((model) => ({ data: 'fashion-mnist', model })) : [];
}

const fresh = ids.flatMap((id) =>
  optionsFor(id).map((options) => {
    const result = reproduceTheorem(id, options);
    console.log(`${id}: ${result.status}, exponent ${result.fitted?.toFixed(3)}`);
    if (result.reason !== undefined) process.exitCode = 1;
    return toStoredRate(result);
  }),
);
const isReplaced = (rate: StoredRate): boolean => ids.includes(rate.id) && isMovedToData(rate, library) === values.data;
const key = ({ id, demoIndex, data }: StoredRate): string => `${id} ${data?.model ?? ''} ${demoIndex}`;
const rates = [...storedRates.filter((rate) => all.includes(rate.id) && !isReplaced(rate)), ...fresh];
rates.sort((a, b) => (key(a) < key(b) ? -1 : 1));
writeFileSync(
  new URL('../../scenarios/survey/results/rates.json', import.meta.url),
  `[\n${rates.map((rate) => JSON.stringify(rate)).join(',\n')}\n]\n`,
);
