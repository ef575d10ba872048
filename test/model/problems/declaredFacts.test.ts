/** Tests how the facts of an instance follow from the declaration of its scenario. */

import { expect, it, vi } from 'vitest';
import { mixingMatrix, record } from '../../../src/functions.ts';
import { network, scenario } from '../../../src/model/problems/scenario.ts';

const build = (satisfies: unknown, fields: object) =>
  scenario({
    title: 'Valley',
    satisfies: satisfies as string[],
    instance: record({}),
    build: () => ({ dim: 1, start: [1], ...fields }),
  }).build({});

it('takes each constant from its symbol or its numeral', () => {
  const satisfies = ['convex', 'smooth(L)', 'smooth(L)@each', 'finite-sum(2)', 'kl(0.5, g)'];
  expect(build(satisfies, { constants: { L: 3, g: 4 } }).facts).toEqual({
    convex: [],
    smooth: [3],
    'smooth@each': [3],
    'finite-sum': [2],
    kl: [0.5, 4],
  });
});

it('replaces the facts of an instance that another scenario extends', () => {
  const base = build(['convex', 'smooth(L)'], { constants: { L: 3 } });
  expect(build(['smooth(L)'], base).facts).toEqual({ smooth: [3] });
});

it('computes the facts of a network only on demand', () => {
  const weight = vi.fn(() => 0.25);
  const pair = network({
    title: 'Pair',
    satisfies: ['mixing(rho)'],
    instance: record({}),
    build: () => mixingMatrix(2, weight),
  }).build({});
  expect(weight).not.toHaveBeenCalled();
  expect(pair.facts).toEqual({ mixing: [expect.closeTo(0.5, 12)] });
});

it.each([
  [['smooth(L)'], {}, 'the constant L of smooth(L) has no value'],
  [['smooth(L)'], { constants: { L: [1] } }, 'the constant L of smooth(L) is [1]'],
  [['smooth(1)'], { constants: { mu: 1 } }, 'no assumption has the constant mu'],
  [['convex'], { facts: { convex: [] } }, 'unknown field "facts"'],
  ['convex smooth', {}, 'a list of assumptions'],
])('rejects %j with %j', (satisfies, fields, message) => {
  expect(() => build(satisfies, fields)).toThrow(message);
});
