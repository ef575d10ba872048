/** Tests that a cell leads to what its user meant: a cell with a bound, the usual parameters, or a row by its name. */

import { expect, it } from 'vitest';
import { findCell, isCellName, nameCell } from '../../../src/api/experiments/cells.ts';
import { reproduceTheorem } from '../../../src/api/experiments/reproduceTheorem.ts';
import { listRates, selectRows, surveyRows } from '../../../src/api/survey/rows.ts';
import { Problem, run } from '../../../src/index.ts';

const features = Array.from({ length: 20 }, (_, i) => [1, 2, 3].map((j) => Math.sin(i * j * j + j) / j));
const labels = features.map((_, i) => i % 2);
const withRidge = (ridge: number) => Problem.fromData(features, labels, { loss: 'logistic', ridge });

const onData = (cell: string, ridge: number, set = {}) =>
  reproduceTheorem(cell, { on: withRidge(ridge), set: { T: 40, ...set }, runs: 2 });

it('names a cell that has a bound', () => {
  const { caveat } = onData('sgd-decaying:strongly-convex', 0.1);
  const [, neighbor] = /the cell (\S+) has a bound/.exec(caveat!)!;
  expect(onData(neighbor, 0.1).points.at(-1)!.bound).toBeGreaterThan(0);
});

it('names such a cell and the usual parameters if the cell cannot run', () => {
  expect(() => onData('adam:strongly-convex', 0)).toThrow(/the cell adam:non-convex has a bound.*run\('adam'/);
});

it('shows how to run the usual parameters, unless they are set or close', () => {
  expect(onData('adam:non-convex', 0).note).toMatch(/beta1 = 0\.9, beta2 = 0\.999.*run\('adam'/);
  expect(run('adam', { on: withRidge(0), steps: 2 }).setting.join()).toContain('beta1 = 0.9, beta2 = 0.999');
  expect(onData('adam:non-convex', 0, { beta1: 0.1 }).note).not.toContain('beta1 = 0.9');
  expect(onData('gd:pl', 0.1).note ?? '').not.toContain('usual');
});

it('selects each row and each cell by the printed name of the row', () => {
  for (const row of selectRows([])) expect(selectRows([surveyRows[row].name])).toEqual([row]);
  for (const cell of listRates()) {
    const printed = nameCell(cell).replace(cell.method, surveyRows[cell.method].name);
    expect(isCellName(printed) && nameCell(findCell(printed))).toBe(nameCell(cell));
  }
  expect(isCellName('for all i: x')).toBe(false);
});
