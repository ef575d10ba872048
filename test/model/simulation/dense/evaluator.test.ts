/** Executes the example in the header of evaluator.ts. */
import { expect, it } from 'vitest';
import type { Reference } from '../../../../src/language/ir/nodes.ts';
import { DenseCompiler, Evaluation } from '../../../../src/model/simulation/dense/evaluator.ts';
import type { DenseValue } from '../../../../src/numerics/denseValues.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { formulaChecker } from '../../../support/formulaChecker.ts';

it('gives the values of the worked example', () => {
  const check = formulaChecker({ a_0: '1', 'a_{t+1}': '(a_t + c/a_t)/2' });
  const data: Record<string, DenseValue> = { n: floatField.of(2), c: floatField.of(9), u: [1, 10].map(floatField.of) };
  const evaluation = new Evaluation(({ name }) => data[name]);
  const compiler = new DenseCompiler(floatField);
  const evaluate = (formula: string): DenseValue => compiler.compile(check(formula))(evaluation);

  expect(evaluate('sum_{j=1}^2 a_j*u_j')).toBe(39);
  const members = evaluation.membersOf((check('a_0') as Reference).variable);
  expect([0, 1, 2, 3].map((index) => members.get([index]))).toEqual([1, 5, 3.4, undefined]);
  expect(evaluate('c*u')).toEqual([9, 90]);
  expect(() => evaluate('u_3')).toThrow('the index 3 is not between 1 and 2');
  expect(evaluate('a_{20000}')).toBe(3);
});
