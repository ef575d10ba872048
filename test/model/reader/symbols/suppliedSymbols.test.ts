/** Tests that `where` restricts the symbols of the problem, and never declares others of the same name. */
import { expect, it } from 'vitest';
import { hasFreeSize } from '../../../../src/engines/reproduce/change/request.ts';
import { meetEquations } from '../../../../src/model/simulation/cases/meetEquations.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';
import { stated, type TestText } from '../../../support/stated.ts';

const define = (fields: TestText) =>
  stated({
    assumes: ['strongly-convex(mu)', 'smooth(L)', 'finite-sum'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'gap <= d*n*kappa*L*D^2 + Delta',
    ...fields,
  });

it.each(['D <= 1', 'D = 1', 'Delta > 0', 'kappa = 10', 'L = 10*mu', 'n = 200', 'n >= 2', 'd = 2', 'd <= n'])(
  'reads %s as a condition on the problem',
  (text) => {
    const { theorem } = define({ where: [text] });
    expect(theorem.parameters).toEqual({});
    expect(theorem.conditions).toHaveLength(1);
    expect(theorem.reading()[1]).toContain(text);
    expect(roundTripChanges(theorem)).toEqual([]);
  },
);

it('reads an entry of a record like one of a list, and says what the symbol means', () => {
  const reading = define({ where: { D: '1' } }).theorem.reading();
  expect(reading).toEqual(define({ where: ['D = 1'] }).theorem.reading());
  expect(reading.at(-1)).toBe('here D is the initial distance to the minimizer');
});

it.each(['d ∈ ℝ', 'd ∈ ℝ_+', 'd = 1/2', 'd = 0', 'd = 2*L', '0 < d < 1/2', 'D ∈ ℝ', 'gap = 2/L'])(
  'rejects %s, which reads like a declaration',
  (text) => {
    expect(() => define({ where: [text] })).toThrow('cannot be declared again');
  },
);

it.each<TestText>([
  { where: ['|x_0 - x*| <= D'] },
  { where: ['R = |x_0 - x*|', 'R <= D'] },
  { where: ['Delta = f(x_0) - f*', 'kappa = L/mu'] },
  { where: ['t_k = k/L'] },
  { parameters: { D: '(0, 1]' } },
])('lets %j name the symbol', (fields) => {
  expect(define(fields).theorem.reading().join()).not.toContain(' is the ');
});

it('rejects a parameter d if an assumption uses the dimension', () => {
  const assumes = ['smooth(L)', '|∇f(x)|^2 <= d*(f(x) - f*)'];
  const fields = { parameters: { d: '[1, 2]' }, claim: 'gap <= d*Delta' };
  expect(() => define(fields)).not.toThrow();
  expect(() => define({ ...fields, assumes })).toThrow('d is the dimension in the assumption');
});

it('moves an instance onto two equations', () => {
  const underTest = define({ assumes: ['convex', 'smooth(L)'], where: ['D = 1', 'L = 3'], claim: 'gap <= 2' });
  const objective = { scenario: 'convex/huber', instance: { L: 2, kink: 1, start: 3 } };
  expect(meetEquations(underTest, { objective }).objective!.instance).toEqual({ L: 3, kink: 1, start: 1 });
});

it('does not sweep a size of the training set that a hypothesis fixes', () => {
  const text = { assumes: ['smooth(L)@each', 'lipschitz(G)@each'], claim: 'E[genGap] <= G^2*k/(L*n)' };
  expect(hasFreeSize(define({ ...text, where: ['n >= 2'] }).theorem)).toBe(true);
  expect(hasFreeSize(define({ ...text, where: ['n = 200'] }).theorem)).toBe(false);
});

it.each(['i ~ 1..n; x+ = x - ∇f_i(x)/L', 'i_k ~ 1..n; x_{k+1} = x_k - 1/L*∇f_{i_k}(x_k)'])(
  'calls a constant unused if no formula has it, but not the number of terms in %s',
  (method) => {
    const assumes = ['strongly-convex(mu)', 'smooth(L)@each', 'finite-sum(n)'];
    const { theorem } = define({ assumes, method, claim: 'E[f(x_k) - f*] <= L*D^2' });
    expect(theorem.unused).toEqual(['the constant of strongly-convex(mu)']);
  },
);
