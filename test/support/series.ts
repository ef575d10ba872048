/** Computes the page's plot data for a theorem of the handbook. */
import { library } from '../../src/api/handbook.js';
import { seriesOf } from '../../src/api/seriesData.js';

export const series = (id: string, query?: Parameters<typeof seriesOf>[3]) =>
  seriesOf(id, library.theorems[id], library, query);
