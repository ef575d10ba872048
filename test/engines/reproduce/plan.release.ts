/** The costly cases of plan.slow.ts. */
import { expect, it } from 'vitest';
import { method } from '../../../src/define.ts';
import { library } from '../../support/library.ts';
import { byTier } from '../../support/tiers.ts';
import { measureRate } from './measureRate.ts';

const ISOLATED = ['x_i+ = x_i - eta*∇f_i(x_i; ξ_i)', 'x+ = mean_i x_i+'];
const BROKEN: [string, string[]][] = [
  ['variance-reduction/spider', ['i ~ 1..n', 'x+ = x - eta*∇f_i(x)']],
  ['sharpness/sam-unnormalized-nonconvex', ['x+ = x - eta*∇f(x + rho*∇f(x)) if k < 60 else x']],
  [
    'distributed/scaffold-nonconvex',
    ['y_i = x', 'H times: ξ_i ~ D, y_i = y_i - eta*∇f_i(y_i; ξ_i)', 'x+ = mean_i y_i'],
  ],
  ['decentralized/d-psgd', ISOLATED],
  ['distributed/local-sgd-heterogeneous-nonconvex', ISOLATED],
];

it.each(byTier({ gate: BROKEN.slice(0, 3), robustness: BROKEN }))(
  'exceeds the bound of %s with a broken method',
  (id, steps) => {
    const broken = { ...library.theorems[id], checked: undefined, method: method({ title: 'Broken', steps }) };
    expect(measureRate(broken).status).toBe('bound exceeded');
  },
);

it('keeps the local steps, although the bound is smallest without them', () => {
  expect(measureRate('distributed/local-sgd-heterogeneous-nonconvex').constants.H).toBeGreaterThan(1);
});

it('shows the client drift of local SGD, which SGD does not have', () => {
  const { status, fitted, controls, caveat } = measureRate('distributed/local-sgd-heterogeneous-nonconvex');
  expect([status, fitted, caveat]).toEqual(['same rate', expect.closeTo(2, 1), undefined]);
  expect(controls[0].fitted).toBeCloseTo(1, 0);
});
