/** All independent errors of a statement are reported together, and none that follows from another. */

import { expect, it } from 'vitest';
import { errorOf, formatError } from '../../../src/common/errors.ts';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';
import { formError } from '../../../src/web/session/form.ts';

const DESCENT = { method: 'x+ = x - eta*∇f(x)', assumes: ['convex', 'smooth(M)'], where: ['eta <= 1/M'] };
const refusalOf = (changes: TheoremJson) =>
  errorOf(() => theoremFromJson({ ...DESCENT, claim: 'gap <= D^2/(eta*k)', ...changes }))!;

it.each<[TheoremJson, string[]]>([
  [
    { assumes: ['very nice', 'smooth(M)'], where: ['eta <= 1/(M'], claim: 'gap <= Z/k' },
    ['eta <= 1/(M', 'very nice', 'gap <= Z/k'],
  ],
  [{ method: 'x+ = x -* eta', claim: 'gap <= (1' }, ['x+ = x -* eta', 'gap <= (1']],
  [{ where: ['eta <= 1/M', 'a, b'], claim: 'gap <= Z/k' }, ['a, b', 'gap <= Z/k']],
  [{ claim: undefined, claims: { a: { claim: 'gap <= Y' }, b: { claim: 'gap <= Z' } } }, ['gap <= Y', 'gap <= Z']],
  // Without these entries, M and R have no value.
  [{ assumes: ['smooth(M'], claim: 'gap <= M*D^2' }, ['smooth(M']],
  [{ where: ['eta <= 1/M', 'R = |x_0 - x*'], claim: 'gap <= M*R^2' }, ['R = |x_0 - x*']],
])('finds the errors of %j', (changes, sources) => {
  const error = refusalOf(changes);
  expect([error, ...error.otherErrors].map(({ source }) => source)).toEqual(sources);
});

it('shows them in the message, in the terminal and on the page, each with its correction', () => {
  const form = {
    method: DESCENT.method,
    assumes: 'convex\nsmooth(M)',
    where: 'eta <= 1/(M',
    claim: 'gap <= Dleta',
    quick: true,
  };
  const error = refusalOf({ where: [form.where], claim: form.claim });
  expect(error.message.split('\n')).toEqual([
    expect.stringContaining('1/(M'),
    expect.stringMatching(/"Dleta".*Try: .*Delta/),
  ]);
  expect(formatError(error).match(/: error: /g)).toHaveLength(2);
  expect(formError(error, form)).toMatchObject({ field: 'where', otherErrors: [{ field: 'claim' }] });
});
