/** A named export silently hides one of the same name in `export *`, which would change the constants of scenarios. */
import { expect, it } from 'vitest';
import * as exported from '../../src/functions.js';
import * as buildingBlocks from '../../src/model/problems/functions/index.generated.js';

it('exports every building block under its own name', () => {
  const hidden = Object.entries(buildingBlocks).filter(([name, value]) => Reflect.get(exported, name) !== value);
  expect(hidden.map(([name]) => name)).toEqual([]);
});
