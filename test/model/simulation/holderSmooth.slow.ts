import { describe, expect, it } from 'vitest';
import { check, theorem } from '../../../src/index.ts';

const WRITTEN = '|∇f(x) - ∇f(y)| <= M*|x - y|^a';
const stated = (assumes, claim, where = []) =>
  theorem({ method: 'x+ = x - eta*∇f(x)', assumes, where: ['eta > 0', ...where], claim });
const quickly = (...statement) => check(stated(...statement), { quick: true });
const descent = (factor) => `f(x+) - f(x) + eta*|∇f(x)|^2 <= ${factor}*M*|x+ - x|^(1 + a)`;

describe('Hölder smoothness with a symbolic exponent', () => {
  it.each([WRITTEN, 'holder-smooth(M, a)'])('admits the descent lemma under %s', (assumption) => {
    const { verdict, stageReasons, unitWarning } = quickly([assumption], descent('1/(1 + a)'));
    expect([verdict, unitWarning]).toEqual(['holds', undefined]);
    expect(stageReasons.units).toBe('the unit of M depends on an exponent');
  });

  it('refutes the constant of smooth functions', () => {
    expect(quickly([WRITTEN], descent('1/2')).verdict).toBe('violated');
  });

  it('still refuses terms whose units differ', () => {
    expect(() => stated(['|∇f(x)| <= M*|x - x*|^a + f(x)'], 'gap >= 0')).toThrow('cannot infer the unit');
  });
});
