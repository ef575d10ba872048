/** Runs each theorem of the survey as the README does: through `property`, with fast-check's defaults. */
import * as fc from 'fast-check';
import { it } from 'vitest';
import { listPositions } from '../../src/api/survey/rows.ts';
import { property } from '../../src/fast-check.ts';

it.each([...new Set(listPositions().map(({ id }) => id))])('%s holds as a property', async (id) => {
  await fc.assert(property(id));
});
