/** Repeats the stored runs on Fashion-MNIST. */
import { it } from 'vitest';
import { reproduce } from '../../src/api/reproduce.js';
import type { ModelName } from '../../src/reproduce/dataProblem.js';
import { storedRates } from '../../src/web/data/storedRates.js';
import { expectStored } from '../support/storedRates.js';

it.each(storedRates.flatMap(({ id, data }) => (data ? { id, ...data } : [])))(
  'repeats $id with the model $model',
  { timeout: 600_000 },
  ({ id, name, model }) => expectStored(reproduce(id, { data: name, model: model as ModelName })),
);
