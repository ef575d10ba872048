/** Executes the tables of the reference of the formula language. The header of a table selects its test. */
import { on } from 'boundlab';
import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../src/api/experiments/simulateTestCase.ts';
import { FormulaError } from '../../src/common/errors.ts';
import { theorem } from '../../src/model/reader/theorem.ts';
import { formulasIn, MORE_EXAMPLES, tableRows } from './pages.ts';

const rowsUnder = tableRows('docs/reference/formulas.md', MORE_EXAMPLES);

const lastValue = (spec: object): number =>
  simulateTestCase(theorem(spec as never), { tight: true }).rows.at(-1)!.claims[0]!.right;

/** Evaluates a formula with the vectors and the matrix of the page. */
function onData(formula: string, where?: Record<string, string>): number {
  const parameters = { n: '2..2', A: '[-9, 9]^(n x n)', u: '[-9, 9]^n', v: '[-9, 9]^n' };
  // biome-ignore format: a matrix on one line
  const examples = on({ A: [[1, 2], [3, 4]], u: [1, -2], v: [3, 4] });
  return lastValue({ parameters, where, claim: `-|u| <= ${formula}`, examples });
}

/** Evaluates a vector or a matrix with the shape of `like`. */
const entriesOf = (formula: string, like: unknown, indices: number[] = []): unknown =>
  Array.isArray(like)
    ? like.map((part, i) => entriesOf(formula, part, [...indices, i + 1]))
    : onData(`w[${indices}]`, { w: formula });

/** Evaluates a formula at the end of the run of the page. */
const onRun = (formula: string): number =>
  lastValue({
    where: { 'f(x)': '|x|^2/2', 'x*': '0' },
    method: 'x+ = x - eta*∇f(x)',
    parameters: { eta: '0.5', x0: '[-40, 40]' },
    claim: `-|x_1| <= ${formula}`,
    examples: on({ x0: [24, 32], T: 3 }),
  });

describe.each([
  { values: 'Formula', rejections: 'Rejected', evaluate: onData },
  { values: 'Formula on the run', rejections: 'Rejected on the run', evaluate: onRun },
])('$values', ({ values, rejections, evaluate }) => {
  it.each(rowsUnder(values))('evaluates %s to %s', (formulas, value) => {
    for (const formula of formulasIn(formulas))
      if (value.startsWith('[')) expect(entriesOf(formula, JSON.parse(value)), formula).toEqual(JSON.parse(value));
      else expect(evaluate(formula), formula).toBeCloseTo(Number(value), 10);
  });

  it.each(rowsUnder(rejections))('rejects %s, and accepts %s', (rejected, accepted) => {
    expect(() => evaluate(formulasIn(rejected)[0])).toThrow(FormulaError);
    for (const formula of formulasIn(accepted)) expect(evaluate(formula), formula).toBeTypeOf('number');
  });
});

it.each(rowsUnder('ASCII'))('reads %s like its other spellings', (...cells) => {
  const [ascii, ...others] = cells.flatMap(formulasIn).map(onRun);
  for (const value of others) expect(value).toBeCloseTo(ascii, 10);
});

it.each([...rowsUnder('Update rule'), ...rowsUnder('Rule')])('accepts the method %s', (methods) => {
  const assumes = ['finite-sum(n)', 'smooth(L)', 'proximable', 'minimizer'] as const;
  for (const method of formulasIn(methods))
    expect(() => theorem({ assumes, method, parameters: { eta: '1/L' }, claim: 'gap <= Delta' })).not.toThrow();
});
