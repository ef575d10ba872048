/** Tests that a declared name wins over a built-in one, and that results use the author's symbols. */

import { describe, expect, it } from 'vitest';
import { ask } from '../../../src/api/ask.ts';
import { check } from '../../../src/api/check.ts';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { worstCase } from '../../../src/api/worstCase.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { counterexampleLines } from '../../../src/output/format/counterexample.ts';
import { explainWorstCase } from '../../../src/output/format/worstCase.ts';

const assumes = ['convex', 'smooth(L)', 'minimizer'] as const;

describe('a parameter', () => {
  // Drori and Teboulle (2014), Theorem 3.1.
  const named = (name: string) =>
    theorem({
      assumes,
      method: `w_{t+1} = w_t - ${name}/L*∇f(w_t)`,
      parameters: { [name]: '(0, 1]' },
      claim: `f(w_t) - f* <= L*|w_0 - w*|^2/(4*t*${name} + 2)`,
    });
  const sides = (name: string) =>
    simulateTestCase(named(name), { set: { [name]: 0.5, T: 3 } }).rows.map(({ claims }) => claims[0]);

  it.each(['D', 'Delta', 'gap', 'dist', 'gap0', 'x', 'k', 'pi'])('can be called %s', (name) => {
    expect(sides(name)).toEqual(sides('a'));
    const { value, bound } = worstCase(named(name), { steps: 2, set: { [name]: 0.5 } });
    expect(value / bound).toBeCloseTo(1, 6);
  });

  it('that is called D is not the initial distance in an answer', () => {
    const query = theorem({ assumes, method: 'x+ = x - D/L*∇f(x)', parameters: { D: '1' }, claim: 'gap <= ?' });
    expect(ask(query, { proof: false })[0]).toMatchObject({ status: 'certified', bound: 'L*|x_0 - x*|^2/(4*k + 2)' });
  });
});

it('lets an assumption call its constant D', () => {
  const named = (name: string) =>
    theorem({
      assumes: ['convex', `smooth(${name})`, 'minimizer'],
      method: `x+ = x - ∇f(x)/${name}`,
      claim: `gap <= ${name}*|x0 - x*|^2/(4*k + 2)`,
    });
  const sides = (name: string) => simulateTestCase(named(name), { set: { T: 3 } }).rows.map(({ claims }) => claims[0]);
  expect(sides('D')).toEqual(sides('L'));
  expect(worstCase(named('D'), { steps: 1, set: { D: 3 } }).value).toBeCloseTo(3 / 6, 6);
});

describe('a theorem in w, t and N that counts from 1', () => {
  const wrong = theorem({
    assumes,
    notation: { first: 1, horizon: 'N' },
    method: 'w_{t+1} = w_t - ∇F(w_t)/L',
    claim: 'F(w_t) - F* <= L*|w_1 - w*|^2/(4*t + N) when t >= 2',
  });

  it('has its counterexample in these symbols', () => {
    const { counterexample } = check(wrong, { quick: true });
    const text = counterexampleLines('Counterexample', counterexample!).join('\n');
    expect(text).toContain(`at t = ${counterexample!.at.k + 1} `);
    expect(text).toMatch(/w_1 = .*N = /s);
    expect(text).not.toMatch(/x_0|\b[kT] = /);
  });

  it('has its worst case in these symbols', () => {
    const text = explainWorstCase(worstCase(wrong, { steps: 2, lowDimension: true }));
    expect(text).toContain('at t = 3');
    expect(text).toContain('w* = 0 and w_1 =');
  });
});
