/** Executes the example in the header of forms.ts, where D^2 is <u_0, u_0>. */
import { expect, it } from 'vitest';
import { coordinate, polynomial } from '../../../../src/engines/proofs/checker/field.ts';
import type { Part, PolynomialForm } from '../../../../src/engines/proofs/search/forms.ts';
import { term } from '../../../../src/numerics/exact/polynomial.ts';
import { descentForms, letterOf } from '../workedExamples.ts';

const show = ({ keys, names }: Part, form: PolynomialForm) =>
  Object.fromEntries([...form].map(([key, p]) => [letterOf(keys[key].atom), names.text(polynomial(p))]));

it('gives the values of the worked example', () => {
  const { parts } = descentForms();
  expect(parts.map(({ kind }) => kind)).toEqual(['step', 'start', 'conclusion']);
  const [step, , conclusion] = parts;
  expect(step.keys.map(({ atom }) => letterOf(atom)).sort()).toEqual(['<g, g>', '<u, g>', '<u, u>', '<u_0, u_0>', 'F']);
  expect(step.variables.map((i) => step.names.text(coordinate(i)))).toEqual(['L', 'h']);
  expect(step.names.text(step.valueOf(step.scale))).toBe('L^2');
  expect(step.now.map((form) => show(step, form))).toEqual([{ '<u, u>': 'L^2' }, { '<u_0, u_0>': 'L^2' }]);
  expect(step.next.map((form) => show(step, form))).toEqual([
    { '<u, u>': 'L^2', '<u, g>': '-2*L*h', '<g, g>': 'h^2' },
    { '<u_0, u_0>': 'L^2' },
  ]);
  expect(step.inequalities.map(({ name, factor, form }) => [name, step.factorText(factor), show(step, form)])).toEqual([
    ['interpolation(x*, x_k)', '2*L', { F: '2*L', '<g, g>': '-1' }],
    ['interpolation(x_k, x*)', '2*L', { F: '-2*L', '<u, g>': '2*L', '<g, g>': '-1' }],
  ]);
  const goal = conclusion.inequalities.find(({ isGoal }) => isGoal)!;
  expect(show(conclusion, goal.form)).toEqual({ '<u_0, u_0>': '1', '<u, u>': '-1' });
});

it('moves a power with the exponent k into the keys', () => {
  const [{ keys, names }] = descentForms(['|x_k - x*|^2', 'h^k*D^2']).parts;
  const texts = keys.map(({ atom, monomial }) => [names.text(polynomial(term(monomial))), letterOf(atom)]);
  expect(texts).toContainEqual(['(h^k)', '<u_0, u_0>']);
});
