import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Arithmetic, float64 } from '../../src/numerics/arithmetic.ts';
import { Enclosures, UNDECIDED, VARIABLES } from '../../src/numerics/enclosures.ts';

const [s, t] = VARIABLES;

it('decides an inequality whose sides vanish together', () => {
  const A = new Enclosures([false, false]);
  const slack = (factor: number) => A.sub(A.mul(A.of(factor), A.add(s, t)), A.abs(A.add(A.add(s, s), t)));
  expect(A.signs(slack(2.01))[0]).toBe(0);
  expect(A.signs(slack(1.99))[0]).toBeLessThan(0);
});

it('keeps the sign of a difference that is multiplied by an unbounded exponential', () => {
  const A = new Enclosures([false, true]);
  const product = A.mul(A.exp(t), A.sub(A.of(2), s));
  expect(A.signs(A.sub(product, A.of(2.7)))[0]).toBeGreaterThan(0);
  expect(A.signs(A.sub(product, A.of(2.8)))[0]).toBeLessThan(0);
});

it('compares powers at 0 and at infinity', () => {
  const lowest = (isLarge: boolean) => {
    const A = new Enclosures([isLarge, false]);
    return A.signs(A.sub(A.mul(A.of(1.01), A.sqrt(s)), s))[0];
  };
  expect(lowest(false)).toBeGreaterThan(0);
  expect(lowest(true)).toBeLessThan(0);
});

it('does not call a function positive that vanishes at an end', () => {
  expect(() => new Enclosures([false, false]).compare(s, [])).toThrow();
  expect(new Enclosures([true, false]).compare(s, [])).toBe(1);
});

type Formula = number | 's' | 't' | readonly [string, Formula, Formula];

function evaluate<N>(A: Arithmetic<N>, formula: Formula, values: readonly N[]): N {
  if (typeof formula === 'number') return A.of(formula);
  if (typeof formula === 'string') return values[formula === 's' ? 0 : 1];
  const a = evaluate(A, formula[1], values);
  const b = evaluate(A, formula[2], values);
  if (formula[0] === 'root') return A.pow(A.abs(a), A.literal('0.3'));
  if (formula[0] === 'max') return A.extreme?.(1, a, b) ?? (Math.max(a as number, b as number) as N);
  return A[formula[0] as 'add'](a, b);
}

it('never claims a sign that a value contradicts', async () => {
  const { formula } = fc.letrec<{ formula: Formula }>((tie) => ({
    formula: fc.oneof(
      { maxDepth: 4, depthSize: 'large' },
      fc.constantFrom<Formula>('s', 't', 's', 't', 1, 0.3, -2, 7),
      fc.tuple(
        fc.constantFrom('add', 'sub', 'sub', 'mul', 'div', 'abs', 'exp', 'root', 'max'),
        tie('formula'),
        tie('formula'),
      ),
    ),
  }));
  const variable = fc.record({ isLarge: fc.boolean(), position: fc.integer({ min: 1, max: 64 }) });
  let decided = 0;
  const isConsistent = (drawn: Formula, variables: { isLarge: boolean; position: number }[]) => {
    const A = new Enclosures(variables.map(({ isLarge }) => isLarge));
    const point = variables.map(({ isLarge, position }) => (isLarge ? 64 / position : position / 64));
    const value = evaluate(float64, drawn, point);
    try {
      const [low, high] = A.signs(evaluate(A, drawn, VARIABLES));
      decided += Number(low >= 0 || high <= 0);
      return !(low >= 0 && value < -1e-9) && !(high <= 0 && value > 1e-9);
    } catch (error) {
      return error === UNDECIDED;
    }
  };
  await fc.assert(fc.property(formula, fc.tuple(variable, variable), isConsistent), { seed: 1, numRuns: 3000 });
  expect(decided).toBeGreaterThan(1000);
});
