/**
 * Tests the errors that the docstrings of `boundlab/functions` promise. Most of these calls would otherwise give NaN in
 * a later run.
 */
import { expect, it } from 'vitest';
import { DefinitionError } from '../../src/common/errors.ts';
import {
  boxSet,
  diagonalQuadratic,
  integer,
  list,
  logSumExpObjective,
  maxOfAffineObjective,
  meanObjective,
  positive,
  quadraticForm,
  real,
  record,
  ridges,
  rotated,
  shifted,
  square,
  sumObjective,
} from '../../src/functions.ts';
import { rows } from '../../src/math.ts';
import { sample } from '../../src/model/problems/generators.ts';
import { stream } from '../../src/numerics/random.ts';

const line = diagonalQuadratic([1]);
const plane = diagonalQuadratic([1, 2]);
const ragged = [[1, 2], [3]];

it.each<[string, () => unknown]>([
  ['real: expected min <= max, got min = 2 and max = 1', () => real(2, 1)],
  ['positive: expected 0 < min <= max', () => positive(0, 1)],
  ['integer: expected integers with min <= max', () => integer(0.5, 3)],
  ['integer: expected integers with min <= max', () => integer(3, 1)],
  ['list: the length "n" has no range', () => sample(record({ x: list('n', real(0, 1)) }, { d: [1, 2] }), 1)],
  ['diagonalQuadratic, center: expected a list of length 2, got length 1', () => diagonalQuadratic([1, 2], [0])],
  ['quadraticForm, matrix', () => quadraticForm(rows('1 0'), [0, 0])],
  ['quadraticForm, center', () => quadraticForm(rows('1 0; 0 1'), [0])],
  ['quadraticForm, force', () => quadraticForm(rows('1 0; 0 1'), [0, 0], [1])],
  ['maxOfAffine, rows: expected at least one row', () => maxOfAffineObjective([])],
  ['maxOfAffine, offsets', () => maxOfAffineObjective(rows('1; -1'), [0])],
  ['logSumExp, rows', () => logSumExpObjective(ragged, 1)],
  ['ridges, rows', () => ridges(square, ragged)],
  ['ridges, offsets', () => ridges(square, rows('1 2'), [0, 0])],
  ['ridges, weights', () => ridges(square, rows('1 2'), [0], [1, 1])],
  ['shifted, center', () => shifted(plane, [0])],
  ['rotated, normal: expected a list of length 2', () => rotated(plane, [1])],
  ['rotated, normal: expected a nonzero vector', () => rotated(plane, [0, 0])],
  ['expected objectives of one dimension, got 1 and 2', () => meanObjective([line, plane])],
  ['expected objectives of one dimension, got none', () => sumObjective([])],
  ['sum, weights', () => sumObjective([line, line], [1])],
  ['boxSet, high', () => boxSet([0, 0], [1])],
])('reports "%s"', (message, call) => {
  expect(call).toThrow(DefinitionError);
  expect(call).toThrow(message);
});

it('perturbs the only value of a range to itself', () => {
  expect(positive(2, 2).perturb(2, stream('range'), 0.1)).toBe(2);
});
