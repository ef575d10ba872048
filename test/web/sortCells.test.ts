/** Tests what the sentences at the top of the page count. */

import { expect, it } from 'vitest';
import type { CellRate, GridRow, GridTheorem } from '../../src/output/plots/cell.ts';
import { conclusionsOf, type PlacedTheorem, summarizeRow } from '../../src/web/app/survey/sortCells.ts';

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

it('does not take a counterexample on generalization for one on convergence', () => {
  const unstable = row('unstable', { boundLabel: 'lower bound' });
  const { failing } = conclusionsOf([{ ...unstable, cells: [[], [], [], [], unstable.cells[0]] }]);
  expect(failing).toEqual([]);
});

it('says what is guaranteed for a method and how close its runs come, class by class', () => {
  const cell = (order: string, rate: Rate, changes: Partial<GridTheorem> = {}) =>
    row('', rate, { order, ...changes }).cells[0];
  const cells = [
    cell('1/k', { bound: 30 }, { variant: 'variant: SAdam' }),
    cell('can fail', { boundLabel: 'lower bound' }, { variant: 'small β₂' }),
    cell('1/k', { bound: 0.1 }, { evidence: 'failed' }),
    cell('1/√T', { bound: 1e3, loose: 'far', vacuousInRun: true }),
  ];
  const [guarantee, runs] = summarizeRow({ ...row('Adam', {}), cells }).map((text) => text.replace(/<.*?>/g, ''));
  expect(guarantee.split('; ')).toEqual([
    'For strongly convex losses, the guarantee is 1/k (variant: SAdam)',
    'for convex losses, the method can fail (small β₂)',
    'for PL losses, the guarantee is 1/k (failed in this run)',
    'for non-convex losses, the guarantee is 1/√T.',
  ]);
  expect(runs).toBe(
    'In our runs, the bound for strongly convex losses ends 30 times above the curve and the one for non-convex losses is vacuous.',
  );
});
