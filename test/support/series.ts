/** Computes the page's plot data for a theorem of the handbook. */

import { seriesOf } from '../../src/api/experiments/seriesData.ts';
import { library } from '../../src/api/handbook.ts';

export const series = (id: string, query: Parameters<typeof seriesOf>[3] = {}) =>
  seriesOf(id, library.theorems[id], library, query);
