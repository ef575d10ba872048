import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseFormula } from '../../src/language/check/formula.ts';
import { compile } from '../../src/language/ir/formula.ts';
import { functions } from '../../src/language/ir/functions.ts';
import { type Arithmetic, decimals } from '../../src/numerics/arithmetic.ts';
import { IntervalTooWide, intervals } from '../../src/numerics/intervals.ts';

const COARSE = intervals(12);
const REFERENCE = decimals(100);

const evaluate = <N>(text: string, A: Arithmetic<N>, x = 0, y = 0): N =>
  compile(parseFormula(text), A)({ x: A.of(x), y: A.of(y) });

/** Cancellation makes these operands wide, so an end that is rounded or chosen wrongly shows. */
const withRoundingError = (name: string) => `((${name}*sqrt(2) + 1e7) - 1e7)`;
const U = withRoundingError('x');
const V = withRoundingError('y');
const FORMULAS = [
  ...Object.entries(functions).map(([name, { arity }]) => (arity === 1 ? `${name}(${U})` : `${name}(${U}, ${V})`)),
  ...['+', '-', '*', '/', '^'].flatMap((operator) => [`${U} ${operator} ${V}`, `x ${operator} y`]),
  `${U}^4`,
  `${U}^(-3)`,
  'pi*x',
  'sqrt(x)',
  'exp(x)',
  'sin(1e6*x)',
];

it.each(FORMULAS)('encloses %s', async (text) => {
  const number = fc.integer({ min: 1, max: 2000 }).map((i) => (i - 700.5) / 1000);
  let enclosed = 0;
  for (const [x, y] of await fc.sample(fc.noBias(fc.tuple(number, number)), { seed: 1, numRuns: 40 })) {
    const { low, high } = evaluate(text, COARSE, x, y);
    if (low.isNaN()) continue;
    const value = evaluate(text, REFERENCE, x, y);
    expect(low.lte(value) && high.gte(value), `x = ${x}, y = ${y}`).toBe(true);
    enclosed++;
  }
  expect(enclosed).toBeGreaterThan(1);
});

it.each([
  '3*(7/3) = 7',
  'floor(3*(1/3)) = 1',
  'sqrt(1/9) = 1/3',
  'max(sqrt(2), sqrt(2)) > 1',
  '0^0.5 = 0',
  '1e-30 < 1e30',
])('decides %s', (text) => {
  expect(COARSE.toNumber(evaluate(text, COARSE))).toBe(1);
});

it.each(['sqrt(2)^2 = 2', 'exp(-1e20) = 0', '0.5^1e17 = 0', '1/sin(pi) > 0', 'sin(exp(1e4)) > 0', 'log(-1) < 0'])(
  'does not guess %s',
  (text) => {
    expect(() => evaluate(text, COARSE)).toThrow(IntervalTooWide);
  },
);
