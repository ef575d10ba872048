/** Repeats a stored run on Fashion-MNIST. The seed chooses which. */

import { it } from 'vitest';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.ts';
import type { ModelName } from '../../../src/engines/reproduce/problem/dataProblem.ts';
import { isMovedToData, storedRates } from '../../../src/web/data/storedRates.ts';
import { library } from '../../support/library.ts';
import { expectStored } from '../../support/storedRates.ts';
import { sample } from '../../support/tiers.ts';

const all = storedRates.flatMap((rate) => (isMovedToData(rate, library) ? { id: rate.id, ...rate.data } : []));

// A run of the network takes minutes.
it.each(sample(100, all, ({ id, model }) => `${id} ${model}`))(
  'repeats $id with the model $model',
  { timeout: 1_800_000 },
  ({ id, name, model }) => expectStored(reproduceTheorem(id, { data: name, model: model as ModelName })),
);
