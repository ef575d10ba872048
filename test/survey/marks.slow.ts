/**
 * Tests that row, column and order are a true statement as printed.
 *
 * An unmarked cell is about the method of its row, on the whole class of its column, and with the noise of its row.
 * The mark of any other cell is derived here from its theorem.
 */

import { describe, expect, it } from 'vitest';
import { findClaim } from '../../src/api/experiments/declaredExperiments.js';
import { type GridCell, isMethodRow, listCells, listPositions, surveyRows } from '../../src/api/survey/rows.js';
import { freeSymbols } from '../../src/language/ir/formula.js';
import { wolfeBfgs } from '../../src/methods.js';
import type { MethodPosition, SurveySetting } from '../../src/model/definitions/surveyPosition.js';
import type { MethodRow } from '../../src/model/reader/surveyRow.js';
import { formatOverview } from '../../src/output/format/surveyRowText.js';
import { library } from '../support/library.js';
import { itInSuite, selectedRows } from '../support/selection.js';

/** Every column may assume a smooth loss, noise of bounded variance, and the usual network of workers. */
const STANDING = [
  ...['smooth', 'sublevel-smooth', 'minimizer', 'bounded-below', 'finite-sum', 'component-minima'],
  ...['unbiased', 'bounded-variance', 'variance-at-minimizer', 'uniform-sampling'],
  ...['doubly-stochastic', 'mixing', 'expected-mixing', 'dissimilarity'],
];

const CLASSES: Readonly<Record<SurveySetting, readonly string[]>> = {
  'strongly-convex': ['strongly-convex', 'convex', 'pl'],
  convex: ['convex'],
  pl: ['pl'],
  'non-convex': [],
  generalization: ['convex', 'lipschitz'],
  scaling: ['strongly-convex', 'convex', 'pl'],
};

/** A left side with any other symbol is about bounded losses, or about a weaker kind of stability. */
const GAPS = ['genGap', 'stability', 'argStability'];

type Place = Pick<GridCell, 'method' | 'setting' | 'theorem' | 'claim'>;

function readClaim({ theorem: id, claim: name }: Place) {
  const theorem = library.theorems[id];
  const claim = findClaim(id, name);
  const assumed = [...theorem.assumptions, ...claim.assumes].map(({ property }) => property);
  const isExact = claim.quantifier.kind === 'every-run';
  const isAnyNoise = assumed.includes('unbiased') || assumed.includes('online-losses');
  return { method: theorem.method, claim, assumed, noise: isAnyNoise ? 'yes' : isExact ? 'no' : 'sum' };
}

/** Lists how a claim says less than its row and its column. */
function listRestrictions(place: Place): string[] {
  const row = surveyRows[place.method] as MethodRow;
  const { method, claim, assumed, noise } = readClaim(place);
  // Only a step that reveals non-convexity triggers the restart of this method.
  const restarts = method === wolfeBfgs && !assumed.includes('convex') && !assumed.includes('strongly-convex');
  const isOwn = row.methods.some(({ title }) => title === method?.title) && !restarts;
  const ofMethod = isOwn ? [] : [method?.title ?? 'its own problem and iterates'];
  // A counterexample in a smaller class is one for the column.
  if (claim.is === '>=') return ofMethod;
  const ofClass = assumed.filter((property) => ![...STANDING, ...CLASSES[place.setting]].includes(property));
  if (place.setting === 'generalization')
    return [...ofMethod, ...ofClass, ...freeSymbols(claim.left).filter((symbol) => !GAPS.includes(symbol))];
  return [...ofMethod, ...ofClass, ...(noise === row.noise ? [] : [`noise: ${noise}`])];
}

describe.each(selectedRows.filter(isMethodRow))('the row %s', (row) => {
  const cells = listCells([row]);

  it('prints a mark in exactly the cells that are about a variant or a smaller class', () => {
    const printed = formatOverview([row], []).split('\n')[1].split('…').slice(1);
    for (const [i, cell] of cells.entries()) {
      const restrictions = listRestrictions(cell);
      const advice = restrictions.length > 0 ? `Set \`partial: true\` for ${restrictions}.` : 'Remove `partial`.';
      expect.soft(printed[i].includes('*'), `${cell.setting}: ${advice}`).toBe(restrictions.length > 0);
    }
  });

  it('names the restriction of each marked cell', () => {
    const unnamed = cells.filter(({ partial, variant }) => partial && !variant).map(({ setting }) => setting);
    expect(unnamed, `${unnamed}: Add a \`variant\`.`).toEqual([]);
  });

  it('marks each further claim about a variant or a smaller class', () => {
    for (const { id, partial, principal, ...place } of listPositions([row]) as MethodPosition[])
      if (!partial && !principal)
        expect.soft(listRestrictions({ ...place, theorem: id }), `${id}: Set \`partial: true\`.`).toEqual([]);
  });

  it('has a cell with the noise that it declares', () => {
    const noises = cells.map((cell) => readClaim(cell).noise);
    expect(noises, 'Correct `noise`.').toContain((surveyRows[row] as MethodRow).noise);
  });
});

// `check` refutes each of these three when it is read without a mark.
itInSuite.each([
  ['barzilai-borwein', 'strongly-convex', 'gd/barzilai-borwein-quadratic', 'its own problem and iterates'],
  [
    'heavy-ball',
    'strongly-convex',
    'momentum/nesterov-strongly-convex',
    'Nesterov accelerated gradient, momentum given',
  ],
  ['newton', 'convex', 'second-order/cubic-regularization-convex', "Newton's method, cubic regularization"],
] as const)('finds that %s, %s needs a mark for %s', (method, setting, theorem, restriction) => {
  expect(listRestrictions({ method, setting, theorem })).toContain(restriction);
});
