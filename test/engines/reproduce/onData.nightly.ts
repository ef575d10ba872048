/** Repeats the stored runs on Fashion-MNIST. */
import { it } from 'vitest';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.js';
import type { ModelName } from '../../../src/engines/reproduce/dataProblem.js';
import { isMovedToData, storedRates } from '../../../src/web/data/storedRates.js';
import { library } from '../../support/library.js';
import { expectStored } from '../../support/storedRates.js';

it.each(storedRates.flatMap((rate) => (isMovedToData(rate, library) ? { id: rate.id, ...rate.data } : [])))(
  'repeats $id with the model $model',
  { timeout: 600_000 },
  ({ id, name, model }) => expectStored(reproduceTheorem(id, { data: name, model: model as ModelName })),
);
