import { theorem } from 'boundlab';
import { describe, expect, it } from 'vitest';
import { formulaText } from '../../../src/language/print/formula.ts';
import { Typesetter } from '../../../src/model/simulation/text/claimLatex.ts';
import { check } from '../../support/checkByTests.ts';
import { library } from '../../support/library.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

const HEAVY_BALL = [
  'q = ∇f(x)',
  's = |q|^2',
  'm+ = m/2 + q',
  'x+ = x - m+/L',
  'z0 = x0',
  'z+ = z - q/L',
  't0 = 1',
  't+ = 2*t',
];
const saying = (claim: string, where = {}) =>
  theorem({ assumes: ['isotropic(L)', 'minimizer'], method: HEAVY_BALL, parameters: { T: '4' }, where, claim });
const verdictOf = (claim: string, where = {}): string => verdictWithoutSearch(saying(claim, where));

describe('a claim about the variables of a method', () => {
  it.each([
    '|q-|^2 = |∇f(x-)|^2 when k >= 1',
    's- = |∇f(x-)|^2 when k >= 1',
    '|m|^2 = L^2*|x - x-|^2',
    '<m+ - m/2, x0> = <q, x0> when k >= 1',
    'sum_{j<k} <q_j, x_j - x*> = sum_{j<k} <∇f(x_j), x_j - x*>',
    'sum_{j<k} (j + 1)*s_j = sum_{j<k} (j + 1)*|∇f(x_j)|^2',
    'sum_{j<k} |x_{j+1} - x_j|^2 = sum_{j<=k} |x_j - x_{j-1}|^2',
    '|z - z0|^2 = |sum_{j<k} q_j|^2/L^2',
    '|t-*x - t*x*|^2 = |t*(x/2 - x*)|^2 when k >= 1',
    'max_{j<=k} dist_j = max_{j<=k} |x_j - x*|',
  ])('%s', (claim) => expect(verdictOf(claim)).toBe('holds'));

  it('is refuted if an index is off by one', () => {
    expect(verdictOf('sum_{j<k} |q_j|^2 = sum_{j<k} |∇f(x_{j+1})|^2')).toBe('violated');
  });

  it('shifts definitions in time', () => {
    const where = { V: 'gap + L*|z - x*|^2' };
    expect(verdictOf('sum_{j<k} V_j = sum_{j<k} (f(x_j) - f* + L*|z_j - x*|^2)', where)).toBe('holds');
  });

  it.each([
    '|q|^2 = |∇f(x)|^2',
    's = |∇f(x)|^2',
    'sum_{j<=k} |q_j|^2 = sum_{j<=k} |∇f(x_j)|^2',
    'sum_{j<k} |x_j - x|^2 = sum_{j<k} (|x_j - x0|^2 - 2*<x_j - x0, x - x0>) + k*|x - x0|^2',
  ])('waits until all values in %s exist', (claim) => expect(verdictOf(claim)).toBe('holds'));
});

it('a mutant of a claim about x+ refers to the same iteration', () => {
  const { claims, mutants } = theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: '|x+ - x*| <= |x - x*|',
    mutants: { '0.9*dist': 'a tenth less', 'dist <= 0.9*D': 'a claim of its own' },
  });
  expect([claims[0].right, ...mutants.map(({ right }) => right!)].map((right) => formulaText(right))).toEqual([
    'dist_{k - 1}',
    '0.9*dist_{k - 1}',
    '0.9*D',
  ]);
});

it('a description of a vector does not make it a scalar', () => {
  const text = { assumes: ['smooth(L)', 'minimizer'], method: HEAVY_BALL, claim: '|z - x|^2 <= k^2*D^2' } as const;
  expect(formulaText(theorem({ ...text, symbols: { z: 'where plain steps lead' } }).claims[0].left)).toBe(
    '|z_k - x_k|^2',
  );
});

it('a non-integer index is rejected', () => {
  const method = ['i = 1..3', 'm = 1 + floor(3*p)', 'z_m+ = z_m - ∇f(z_m)/L', 'x+ = z_m+'];
  const said = theorem({
    assumes: ['smooth(L)', 'minimizer'],
    method,
    parameters: { p: '0.5' },
    claim: 'gap <= Delta',
  });
  expect(() => check('mine', said, library)).toThrow(/the subscript of z is/);
});

describe('a sequence', () => {
  it.each([
    ['S0 = 1, S+ = S + k', '1 + k*(k - 1)/2'],
    ['S_0 = 1; S_{k+1} = 2*S_k', '2^k'],
    ['S_T = 0, S = S+ + 2', '2*(T - k)'],
  ])('%s', (S, is) => expect(verdictOf(`S*dist = (${is})*dist`, { S })).toBe('holds'));

  it('cannot be recursive in both directions', () => {
    expect(() => saying('S <= 1', { S: 'S0 = 0, S = S + 1' })).toThrow(/this is not a sequence/);
    expect(() => saying('S <= 1', { S: 'S_T = 0, S = S + 1' })).toThrow(
      /can only use the next values.*replace "S" with "S\+"/,
    );
  });
});

it('the gap is printed with h where there is one', () => {
  const printed = (...assumes: ('composite' | 'minimizer')[]): string => {
    const said = theorem({ assumes: ['smooth(L)', ...assumes], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2' });
    return new Typesetter(said).claim(said.claims[0]);
  };
  expect(printed('minimizer')).toBe('f(x_k) - f^\\star \\le L D^{2}');
  expect(printed('composite')).toBe('f(x_k) + h(x_k) - f^\\star \\le L D^{2}');
});
