/** Tests the reading of a symbol that has no index although its definition has the counter. */
import { expect, it } from 'vitest';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';

const CONSTANT = 'x_{k+1} = x_k - eta*∇f(x_k)';
const SEQUENCE = 'x_{k+1} = x_k - eta_k*∇f(x_k)';
const THETA = 'theta = 1/(k+1)';

const read = (method: string, where: string[], claim = 'f(x_k) - f* <= L*D^2'): string =>
  theoremFromJson({ assumes: ['smooth(L)'], method, where, claim })
    .reading()
    .join('\n');

it.each([
  ['theta', CONSTANT, ['eta = theta/L', THETA]],
  ['theta', SEQUENCE, ['eta_k = theta/L', THETA]],
  ['theta', CONSTANT, ['eta = c/L', 'c = theta/2', THETA]],
  ['theta', 'x_{k+1} = x_k - m_k/L', ['m_k = theta*m_{k-1} + ∇f(x_k)', THETA]],
  ['eta', CONSTANT, ['1/(k+1) = eta']],
  ['eta', CONSTANT, ['eta^2 = 1/(k+1)']],
  ['eta', SEQUENCE, ['eta = 1/(k+1)']],
])('refuses to guess whether %s is constant in %s with %j', (name, method, where) => {
  expect(() => read(method, where)).toThrow(`it is not clear whether ${name} changes between iterations`);
});

it('proposes a sequence and a constant', () => {
  expect(() => read(SEQUENCE, ['eta_k = theta/L', THETA])).toThrow(
    'Try: replace "theta" with "theta_k", for a sequence. Or: replace "k" with "T", for a constant.',
  );
});

it.each([
  [SEQUENCE, ['eta_k = theta/L', 'theta_k = 1/(k+1)'], 'eta_k = 1/(k + 1)/L'],
  [CONSTANT, ['eta = theta/L', 'theta = 1/(T+1)'], 'eta = 1/(T + 1)/L'],
  [CONSTANT, ['eta = 1/(k+1)'], 'eta = 1/(T + 1)'],
  [SEQUENCE, ['eta_k = eta', 'eta = 1/(k+1)'], 'eta = 1/(T + 1)'],
  ['x+ = x - eta*∇f(x)', ['eta = theta/L', THETA], 'eta_k = 1/(k + 1)/L'],
])('reads %s with %j', (method, where, definition) => {
  expect(read(method, where)).toContain(`where ${definition}`);
});

it('keeps the counter in a symbol that only the claim uses', () => {
  expect(read(CONSTANT, ['eta = 1/L', THETA], 'f(x_k) - f* <= theta')).toContain('theta_k = 1/(k + 1)');
});
