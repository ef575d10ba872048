/** Executes the example in the header of functionClass.ts. */
import { expect, it } from 'vitest';
import { curvatureBetween } from '../../../../src/engines/pep/classes/curvature.ts';
import { conditionsOf } from '../../../../src/engines/pep/classes/functionClass.ts';
import { Affine } from '../../../../src/engines/pep/gram/affine.ts';

const POINTS = [
  { name: 'star', x: [], g: [], f: new Affine() },
  { name: 'p', x: [1], g: [0, 1], f: Affine.value(0) },
];

function coefficients(form: Affine) {
  const products = form.entries().map(([i, j, weight]) => [`<${'xg'[i]}, ${'xg'[j]}>`, weight]);
  return { constant: form.constant, F: form.free.get(0) ?? 0, ...Object.fromEntries(products) };
}

const conditions = (bounded: boolean) =>
  [...conditionsOf(curvatureBetween(0, 1), POINTS, bounded, () => [])].map(({ name, form, is }) => [
    name,
    coefficients(form),
    is,
  ]);

it('gives the values of the worked example', () => {
  const upper = ['star, p', { constant: 0, F: 1, '<x, g>': -1, '<g, g>': 0.5 }, '<='];
  const lower = { constant: 0, F: -1, '<g, g>': 0.5 };
  expect(conditions(false)).toEqual([upper, ['p, star', lower, '<=']]);
  expect(conditions(true)).toEqual([
    ['bounded below, from star', { constant: 0, F: 0 }, '<='],
    upper,
    ['bounded below, from p', lower, '<='],
    ['p, star', lower, '<='],
  ]);
});
