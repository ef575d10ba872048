/** A symbol of a method can have any name: the statement is refused, or its reading changes only by that name. */

import { expect, it } from 'vitest';
import { expectNoFinding, FIELDS, readingOf, type Statement, show } from './statements.ts';

/** The symbol Q has another role in each method. */
const ROLES: Readonly<Record<string, readonly [method: string, where: string[], claim?: string]>> = {
  'step size': ['x+ = x - Q*∇f(x)', ['0 < Q <= 1/L']],
  damping: ['x_{k+1} = x_k - ∇f(x_k)/(Q*L)', ['Q >= 1']],
  'part of a step size': ['x+ = x - a*∇f(x)', ['a = 1/(Q*L)', 'Q > 0']],
  'fixed number': ['x+ = x - ∇f(x)/(Q*L)', ['Q = 3']],
  'arbitrary sequence': ['x_{k+1} = x_k - Q_k*∇f(x_k)', ['0 < Q_k <= 1/L']],
  'limit of its sequence': ['x_{k+1} = x_k - Q_k*∇f(x_k)', ['0 < Q_k <= Q', 'Q <= 1/L']],
  iterate: ['Q_{k+1} = Q_k - ∇f(Q_k)/L', [], 'f(Q_k) - f* <= L*|Q_1 - Q*|^2'],
  'iterate of dual averaging': ['s_0 = 0; s_{k+1} = s_k + ∇f(Q_k); Q_{k+1} = proj(-s_{k+1}/L)', [], 'f(Q_k) <= f(Q*)'],
  momentum: ['Q_0 = 0; Q_{k+1} = Q_k/2 + ∇f(x_k); x_{k+1} = x_k - Q_{k+1}/L', []],
  delay: ['x_{k+1} = x_k - ∇f(x_{k - Q})/L', ['Q ∈ ℕ']],
  'delay without a range': ['x_{k+1} = x_k - ∇f(x_{k - Q})/L', []],
  'largest delay': ['x_{k+1} = x_k - ∇f(x_{k - s_k})/L', ['s_k ∈ {0, ..., Q}', 'Q ∈ ℕ']],
  'limit of another sequence': ['x_{k+1} = x_k - a_k*∇f(x_k)', ['0 < a_k <= Q < 2/L']],
  period: ['x_{k+1} = x_k - ∇f(x_k)/(L*(1 + mod(k, Q)))', ['Q ∈ ℕ']],
  'inner length': ['y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = y_{k,Q}', ['Q ∈ ℕ']],
  'number of rounds': ['y = x; Q times: y = y - ∇f(y)/L; x+ = y', ['Q ∈ ℕ']],
  'number next to an expectation': [
    'x+ = x - ∇f(x)/(Q*L)',
    ['Q ∈ ℕ'],
    '\\mathbb{E}\\|x_k - x^*\\|^2 \\le \\mathbb{E}(f(x_0) - f^*)/ Q',
  ],
  'sequence next to an exponential': ['x+ = x - ∇f(x)/L', ['Q_k = f(x_k) - f*'], 'Q_k \\le e^{-k/2} Q_0'],
  'summation index': ['y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f(y_{k,j})/L; x_{k+1} = mean_{Q=1}^{3} y_{k,Q}', []],
};

const NAMES = 'kappa D Delta d T n m G g sigma xi p beta theta eta h e I C W K N R l E pi t A B'.split(' ');

/** Returns the parts of a reading in any order, without the braces around long indices. */
const partsOf = (reading: string): string =>
  reading
    .replace(/[{}]/g, '')
    .split(/[,;] |\n|assuming /)
    .sort()
    .join();

it.each(Object.entries(ROLES))('ignores the name of a symbol: %s', (_, [method, where, claim = 'f(x_k) <= f(x_0)']) => {
  const statement: Statement = {
    method: [method],
    assumes: ['strongly-convex(mu)', 'smooth(L)'],
    where,
    claim: [claim],
  };
  const original = readingOf(statement);
  expect(original).toBeDefined();
  expectNoFinding(NAMES, 15, (name) => {
    const fields = FIELDS.map((field) => [field, statement[field].map((line) => line.replaceAll('Q', name))]);
    const reading = readingOf(Object.fromEntries(fields));
    const isSame = !reading || partsOf(reading) === partsOf(original!.replaceAll('Q', name));
    return isSame ? [] : [`${show(Object.fromEntries(fields))} is read as ${reading}`];
  });
});
