import { describe, expect, it } from 'vitest';
import { ruleOf } from '../../../../src/model/definitions/parameterRules.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

describe('the range of a parameter', () => {
  it.each(['[2, 1]', '(1, 1]', '5..3', '(0, -1]'])('is refused where %s is empty', (text) => {
    expect(() => ruleOf(text, 'theorem mine')).toThrow(
      `theorem mine: expected a range with numbers in it, got "${text}"`,
    );
  });

  it.each(['[1, 1]', '(0, 2/L]', '3..3', '[D, D + 1)'])('may be %s', (text) => {
    expect(ruleOf(text, 'theorem mine').kind).toBe('range');
  });
});

describe('the horizons of a theorem', () => {
  const planned = (T: string | number) =>
    theorem({ method: 'x+ = x - eta*∇f(x)', parameters: { eta: '1', T }, claim: 'gap <= Delta' }).horizon;

  it.each([
    [40, [40, 40]],
    ['1..40', [1, 40]],
    ['1 .. 40', [1, 40]],
    ['[1, 200]', [1, 200]],
    ['(0, 200)', [1, 199]],
  ])('may be %j', (T, range) => {
    expect(planned(T)).toEqual(range);
  });

  it.each(['[1, L]', '5..3', '1.5'])('are refused as %j', (T) => {
    expect(() => planned(T)).toThrow("parameters.T: expected a number of steps or a range such as '1..40'");
  });

  it('are rejected as a list', () => {
    expect(() => planned([1, 200] as never)).toThrow(
      /parameters\.T: expected a range .*, got \[1,200\]\. .*'\[1, 200\]'/,
    );
  });
});

describe('a name before a parenthesis in a hypothesis', () => {
  const descent = { assumes: ['smooth(L)'], method: 'x+ = x - eta*∇f(x)', claim: 'f(x_k) <= f(x_0)' } as const;

  it.each(['phi(x) > 0', 'phi(x) + x = 1', 'phi(x) ∈ [0, 1]', '\\phi(2x) > 0'])('is undefined in %s', (hypothesis) => {
    const spec = { where: ['x > 0', hypothesis], claim: 'phi(2*x) = 2*phi(x)' };
    expect(() => theorem(spec)).toThrow('the function "phi" is not defined');
  });

  it('is undefined in a theorem about a method', () => {
    expect(() => theorem({ ...descent, where: ['0 < phi(eta) < 1'] })).toThrow('the function "phi" is not defined');
  });

  it.each([
    { where: ['a(1 + b) <= 1', 'a > 0', 'b > 0'], claim: 'a <= 1' },
    { where: ['a(1 - a) > 0'], claim: 'a <= 1' },
    { ...descent, where: ['0 < eta(L + 1) <= 1'] },
  ])('is a factor if it is also used as a number: $where', (spec) => {
    expect(() => theorem(spec)).not.toThrow();
  });
});
