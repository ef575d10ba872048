/** Tests that `run` and `replay` accept every instance that satisfies the hypotheses, also outside the test ranges. */
import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../src/api/experiments/simulateTestCase.ts';
import { replay } from '../../src/api/replay.ts';
import { InstanceError } from '../../src/common/errors.ts';
import { theorem } from '../../src/model/reader/theorem.ts';

describe('a theorem about data', () => {
  const norms = theorem({
    title: 'Norms',
    parameters: { d: '1..inf', m: '1..inf', x: '(-inf, 100]^d' },
    testRanges: { d: '1..2', m: '1..3', x: '[-1, 1]^d' },
    when: '|x| > 0',
    claim: '|x|_1 <= m*sqrt(d)*|x|',
  });
  const instance = { m: 5, x: [-3, 3, 3, 3] };

  it('runs with lengths, integers and entries outside the test ranges', () => {
    expect(simulateTestCase(norms, { instance }).rows[0].claims[0]).toMatchObject({ left: 12, right: 60 });
  });

  it('replays such an instance', () => {
    expect(replay(norms, { instance }).verdict).toBe('holds');
  });

  it.each([
    ['an entry', { m: 1, x: [101] }],
    ['an integer', { m: 0, x: [1] }],
    ['a fraction', { m: 4.5, x: [1] }],
    ['a vector', { m: 5, x: [0, 0, 0] }],
  ])('rejects %s that violates the hypotheses', (_, invalid) => {
    expect(() => simulateTestCase(norms, { instance: invalid })).toThrow(InstanceError);
  });
});

describe('a theorem that defines its function', () => {
  const power = theorem({
    title: 'Descent',
    where: { 'f(x)': 'x^2/(2*p)', 'x*': '0' },
    method: 'x+ = x - ∇f(x)',
    parameters: { p: '2..inf', x0: '(-inf, inf)' },
    testRanges: { p: '2..3', x0: '[1, 2]' },
    claim: 'gap <= Delta',
  });
  const { scenario } = simulateTestCase(power, { steps: 1 });

  it('runs with an integer and an initial point outside the test ranges', () => {
    const { rows } = simulateTestCase(power, { scenario, instance: { p: 8, x0: -8 }, steps: 1 });
    expect(rows.map(({ measured }) => measured.gap)).toEqual([4, 49 / 16]);
  });

  it('rejects an integer that violates the hypotheses', () => {
    expect(() => simulateTestCase(power, { scenario, instance: { p: 1, x0: 1 }, steps: 1 })).toThrow(InstanceError);
  });
});
