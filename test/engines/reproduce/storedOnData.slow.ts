/** Repeats the stored runs on Fashion-MNIST. */

import { it } from 'vitest';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.js';
import type { ModelName } from '../../../src/engines/reproduce/dataProblem.js';
import { isMovedToData, storedRates } from '../../../src/web/data/storedRates.js';
import { library } from '../../support/library.js';
import { byRun, oneIn } from '../../support/nightly.js';
import { expectStored } from '../../support/storedRates.js';

const all = storedRates.flatMap((rate) => (isMovedToData(rate, library) ? { id: rate.id, ...rate.data } : []));
/** A run of the network takes minutes. */
const logistic = all.filter(({ model }) => model === 'logistic');

it.each(byRun({ regular: oneIn(100, logistic, ({ id }) => id), nightly: all }))(
  'repeats $id with the model $model',
  { timeout: 600_000 },
  ({ id, name, model }) => expectStored(reproduceTheorem(id, { data: name, model: model as ModelName })),
);
