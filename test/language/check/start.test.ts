/** Executes the examples in the headers of terms.ts, start.ts and positions.ts. */
import { expect, it } from 'vitest';
import { Start } from '../../../src/language/check/start.ts';
import { type Term, Terms } from '../../../src/language/check/terms.ts';
import { checkUpdateRule } from '../../../src/language/check/updateRule.ts';
import { parseExpression } from '../../../src/language/syntax/parser.ts';
import { parseRule } from '../../../src/language/syntax/statements.ts';

const rule = (text: string) => parseRule([{ text, where: 'method' }]);

it('sorts the terms before the first iteration', () => {
  const { statements } = rule('y_k = x_k - ∇f(x_k); m_k = m_{k-1}/2 + y_{k-1}; x_k = x_{k-1} - m_k; m_0 = 0');
  const { computed, missing } = new Terms(statements, [], 'k').termsBefore(1);
  const textOf = ({ sequence, index }: Term): string => `${sequence.name}_${index}`;
  expect(missing.map(textOf)).toEqual(['x_0']);
  expect(computed.map(textOf)).toEqual(['y_0']);
});

it.each([
  ['k >= 1', 'f(x_k)', 1, false],
  ['m_0 = ∇f(x_0)', 'f(x_1)', 0, false],
  ['m_1 = ∇f(x_1)', 'f(x_k)', 1, false],
  ['m_{-1} = 0', 'f(x_1)', 0, false],
  ['', 'f(x_1)', 1, false],
  ['m_0 = 0', 'f(x_k)', 1, true],
  ['', 'sum_{j=1}^{k} f(x_j)', 1, true],
  ['', 'f(x_k)', 0, true],
])('finds the first iteration with the line "%s" and a claim about %s', (line, text, iteration, isGuessed) => {
  const method = rule(`x_{k+1} = x_k - m_k; m_k = m_{k-1}/2 + ∇f(x_k); ${line}`).statements;
  const claims = [parseExpression({ text, where: 'claim' })];
  expect(new Start({ method, claims, counter: 'k' })).toMatchObject({ iteration, isGuessed });
});

it('finds the positions in a weighted mean', () => {
  const { variables } = checkUpdateRule(rule('m0 = ∇f(x0); y = c*z + (1 - c)*x; z+ = z - ∇f(y); x+ = y + m; m+ = m/2'));
  expect(variables.filter(({ isPosition }) => isPosition).map(({ name }) => name)).toEqual(['y', 'z', 'x']);
});

it.each([0, 1])('does not apply a rule before the initial value with the index %i', (first) => {
  const { statements } = rule(`a_${first} = 1/2; a_{k+1} = 1/(k + 3); x_{k+1} = x_k - a_{k-1}*∇f(x_k)`);
  const { computed, missing } = new Terms(statements, [], 'k').termsBefore(first);
  expect(computed).toEqual([]);
  expect(missing.map(({ sequence, index }) => [sequence.name, index])).toContainEqual(['a', first - 1]);
});
