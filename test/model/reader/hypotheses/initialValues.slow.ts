/** Tests that a default gives no initial value that a theorem mentions, in update rules and in systems. */

import { describe, expect, it } from 'vitest';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';

const TWO_RUNS = 'x_{k+1} = x_k - ∇f(x_k)/L; y_{k+1} = y_k - ∇f(y_k)/L';
const HEAVY_BALL = 'x_{k+1} = x_k - ∇f(x_k)/L + (x_k - x_{k-1})/2';
const COIN = '; q_k ~ bernoulli(1/2)';

function read(spec: Partial<TheoremJson>): string {
  const theorem = theoremFromJson({ assumes: ['smooth(L)'], claim: 'f(x_k) <= f(x_0)', ...spec });
  expect(roundTripChanges(theorem)).toEqual([]);
  return theorem.reading()[0];
}

describe.each([
  ['an update rule', ''],
  ['a system', COIN],
])('%s', (_, line) => {
  it.each<[string, string, Partial<TheoremJson>]>([
    ['y_0 = x_0', TWO_RUNS, { claim: '|x_k - y_k| <= |x_0 - y_0|' }],
    ['y_0 = x_0', TWO_RUNS, { claim: '|x_k - y_k| <= |x0 - y0|' }],
    ['y_0 = x_0', TWO_RUNS, { where: ['|x_0 - y_0| <= c'], claim: '|x_k - y_k| <= c' }],
    ['x_{-1} = x_0', HEAVY_BALL, { claim: 'f(x_k) <= f(x_{-1})' }],
  ])('needs the line %s in %s for %j', (start, method, spec) => {
    expect(() => read({ ...spec, method: method + line })).toThrow(`Try: add "${start}" to method`);
    expect(read({ ...spec, method: `${start}; ${method}${line}` })).not.toContain('by default');
  });

  it('lists each value before the start as a default', () => {
    const method = `${HEAVY_BALL.replace('k-1', 'k-2')}; k >= 0${line}`;
    expect(read({ method })).toContain('[by default: x_{-1} = x_0, x_{-2} = x_{-1}]');
    expect(() => read({ method, strict: true })).toThrow('does not say x_{-1} = x_0');
  });

  it.each([[['y_0 ∈ ℝ^d']], [['x_0, y_0 ∈ ℝ^d']], [['y_0, x_0 ∈ ℝ^d']]])(
    'starts a second run anywhere after %j',
    (where) => {
      for (const method of [TWO_RUNS, TWO_RUNS.split('; ').reverse().join('; ')]) {
        const reading = read({ method: method + line, where, claim: '|x_k - y_k| <= |x_0 - y_0|' });
        expect(reading).toMatch(/any y_0|y_0 in ℝ/);
        expect(reading).not.toContain('by default');
      }
    },
  );
});

it('rejects an equation between the initial value and a computed one', () => {
  const method = 'm_{-1} = m_0; m_k = m_{k-1}/2 + ∇f(x_k); x_{k+1} = x_k - m_k/L; k >= 0';
  expect(() => read({ method })).toThrow('this line gives no initial value');
});

it('starts a second run of a system anywhere if no name shows the iterate', () => {
  const method = `v_{k+1} = v_k - ∇f(v_k)/L; w_{k+1} = w_k - ∇f(w_k)/L${COIN}`;
  for (const name of ['v', 'w'])
    expect(read({ method, where: [`${name}_0 ∈ ℝ^d`], claim: '|v_k - w_k| <= 1' })).toContain(`${name}_0 in ℝ`);
});

/** Each `[a, b]` is a sum whose terms can be swapped. */
it.each([
  ['v_{k+1} = [v_k/2, -∇f(x_k)]; x_{k+1} = [x_k, v_{k+1}]', 'v needs an initial value'],
  ['v_{k+1} = [v_k, -∇f(x_k)]; x_{k+1} = [x_k, v_{k+1}]', 'v needs an initial value'],
  ['v_{k+1} = [v_k/2, -∇f([x_k, v_k/2])]; x_{k+1} = [x_k/2, v_{k+1}/2]', 'v needs an initial value'],
  ['m_{k+1} = [m_k/2, [x_k/9, ∇f(x_k)]]; x_{k+1} = [x_k, -m_{k+1}]', 'm needs an initial value'],
  ['m_{k+1} = [m_k/2, ([x_{k+1}, -x_k])]; x_{k+1} = [x_k, -∇f(x_k)]', 'm needs an initial value'],
  ['v_0 = 0; v_{k+1} = [v_k/2, -∇f([x_k, v_k])]; x_{k+1} = [x_k, v_{k+1}]', 'k = 0, 1, ...'],
  ['u_k ~ normal; x_{k+1} = [x_k, -∇f([x_k, u_k])]', 'k = 0, 1, ...'],
  ['x_{k+1} = [y_k, -∇f(y_k)]; y_{k+1} = [x_{k+1}, ([x_{k+1}, -x_k])/2]', '[by default: y_0 = x_0]'],
])('gives the system %s the same initial values in every order of its sums', (template, expected) => {
  const orders = (text: string): string[] => {
    const sum = /\[([^[\],]*), ([^[\],]*)\]/;
    if (!sum.test(text)) return [text.replaceAll('+ -', '- ')];
    return ['$1 + $2', '$2 + $1'].flatMap((order) => orders(text.replace(sum, order)));
  };
  const outcomeOf = (method: string): string => {
    try {
      return theoremFromJson({ method: method + COIN, assumes: ['smooth(L)'], claim: 'f(x_k) <= f(x_0)' }).reading()[0];
    } catch (error) {
      return String(error);
    }
  };
  for (const method of orders(template)) expect(outcomeOf(method), method).toContain(expected);
});
