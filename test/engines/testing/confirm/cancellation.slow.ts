/** Tests that a difference of two nearly equal values never refutes a true claim, for each built-in function. */
import { describe, expect, it } from 'vitest';
import type { ScalarFunction } from '../../../../src/language/ir/primitives.ts';
import { check } from '../../../support/checkByTests.ts';
import { library } from '../../../support/library.ts';
import { stated, type TestText } from '../../../support/stated.ts';
import { oneIn } from '../../../support/tiers.ts';

/** For u in (0, 1e-100), each formula exceeds u/10. */
const DIFFERENCES: Readonly<Record<ScalarFunction, string>> = {
  sqrt: 'sqrt(1 + 2*u) - sqrt(1 + u)',
  square: 'square(1 + 2*u) - square(1 + u)',
  abs: 'abs(1 + 2*u) - abs(1 + u)',
  sign: 'sign((1 + 2*u) - (1 + u))',
  min: 'min(1 + 2*u, 2) - min(1 + u, 2)',
  max: 'max(0, (1 + 2*u) - (1 + u))',
  exp: 'exp(2*u) - exp(u)',
  log: 'log(2 + 2*u) - log(2 + u)',
  log2: 'log2(2 + 2*u) - log2(2 + u)',
  sin: 'sin(1 + 2*u) - sin(1 + u)',
  cos: 'cos(sqrt(u)) - cos(2*sqrt(u))',
  acos: 'acos(u) - acos(2*u)',
  cosh: 'cosh(1 + 2*u) - cosh(1 + u)',
  tanh: 'tanh(2*u) - tanh(u)',
  acosh: 'acosh(2 + 2*u) - acosh(2 + u)',
  floor: 'floor(1 + u) - floor(1 - u)',
  ceil: 'ceil(1 + u) - ceil(1 - u)',
  mod: 'mod(1 + 2*u, 3) - mod(1 + u, 3)',
  nu2: 'nu2(2) - nu2(2 + u)',
  kl: 'kl(0.5 + 2*u, 0.25) - kl(0.5 + u, 0.25)',
};
const OF_OPERATORS = ['2^(2*u) - 2^u', '(1 + 2*u)^0.3 - (1 + u)^0.3', '1/(1 + u) - 1/(1 + 2*u)'];

const checkText = (text: TestText) => check('test/cancellation', stated(text).theorem, library);

describe.each([
  { arithmetic: 'interval', where: { u: 'exp(-s)' } },
  // A recurrence is not a closed formula.
  { arithmetic: 'stochastic', where: { a_0: 'exp(-s)', 'a_{j+1}': 'a_j/2', u: 'a_2' } },
])('$arithmetic arithmetic', ({ arithmetic, where }) => {
  const about = (claim: string) => ({ parameters: { s: '[600, 700]' }, where, claim }) as TestText;

  it.each(oneIn(2, [...Object.values(DIFFERENCES), ...OF_OPERATORS]))('does not refute %s >= u/10', (difference) => {
    expect(checkText(about(`${difference} >= u/10`)).verdict).not.toBe('violated');
  });

  it('confirms a real violation, and is named in the counterexample', () => {
    expect(checkText(about('sqrt(1 + u) <= s/650')).counterexample).toMatchObject({ arithmetic });
  });
});
