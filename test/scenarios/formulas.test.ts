/** Tests that a report can print the function of every scenario. */
import { expect, it } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';

it('has a formula for every objective', () => {
  const lacking = Object.entries(scenarios).filter(([, { axis, formula }]) => axis === 'objective' && !formula);
  expect(lacking.map(([name]) => name)).toEqual([]);
});
