/** Tests one theorem of each method of the survey as a property. survey.handbook.ts tests all of them. */
import { it } from 'vitest';
import { isMethodRow, selectRows } from '../src/api/surveyRows.js';
import { assertProperty, surveyTheorems } from './support/surveyProperties.js';

it.each(
  selectRows([])
    .filter(isMethodRow)
    .map((method) => surveyTheorems([method])[0]),
)('%s (%s)', (_, id) => assertProperty(id, 10));
