/** Tests what the sentences at the top of the page count. */

import { expect, it } from 'vitest';
import type { CellRate, GridRow, GridTheorem } from '../../src/output/plots/cell.js';
import { conclusionsOf, type PlacedTheorem } from '../../src/web/app/survey/sortCells.js';

type Rate = Omit<Partial<CellRate>, 'bound'> & { bound?: number };

function row(name: string, { bound = 3, ...others }: Rate, changes: Partial<GridTheorem> = {}): GridRow {
  const rate = { ...others, points: [{ x: 1, measured: 1, bound }] };
  const theorem = { evidence: 'proved', rate, ...changes } as unknown as GridTheorem;
  return { key: name, name, group: '', cells: [[theorem], []], absences: [] };
}

const names = (cells: readonly PlacedTheorem[]): string[] => cells.map(({ method }) => method);

it('sorts the cells by their distance, and leaves out those that did not pass', () => {
  const { count, attained, loose } = conclusionsOf([
    row('near', { bound: 1.9 }),
    row('nearest', { bound: 1 }),
    row('ordinary', { bound: 2.1 }),
    row('near, but useless', { bound: 1.5, loose: 'no progress' }),
    row('far', { bound: 1e4, loose: 'far' }),
    row('failed', { bound: 0.1 }, { evidence: 'failed' }),
  ]);
  expect(count).toBe(5);
  expect(names(attained)).toEqual(['nearest', 'near']);
  expect(names(loose)).toEqual(['far', 'near, but useless']);
});

it('counts a gain only if it is proved', () => {
  const { provedGains, failing } = conclusionsOf([
    row('proved', {}, { improvesOn: 'GD' }),
    row('tested', {}, { improvesOn: 'GD', evidence: 'tested' }),
    row('cycles', { boundLabel: 'lower bound' }),
  ]);
  expect([names(provedGains), names(failing)]).toEqual([['proved'], ['cycles']]);
});
