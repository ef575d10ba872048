/**
 * Tests that a statement's reading depends neither on its names, nor on the order and the spelling of its hypotheses.
 */

import { expect, it } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../../support/roundTrip.ts';

const tex = String.raw;
const STEP = 'x_{k+1} = x_k - ∇f(x_k)/M';
const BASE = { method: STEP, assumes: ['convex', 'smooth(M)'], claim: '|∇f(x_k)|^2 <= Q' };

/** Each statement introduces the symbol Q in another way. */
const STATEMENTS: Readonly<Record<string, TheoremJson>> = {
  'named assumption': { ...BASE, assumes: ['smooth(M)', 'pl(Q)'] },
  'known formula': { ...BASE, assumes: ['smooth(M)', '|∇f(x)| <= Q'] },
  'other formula': { ...BASE, assumes: ['smooth(M)', '|∇f(x)|_inf <= Q'] },
  'formula under where': { ...BASE, where: ['<∇f(x), x - x*> >= Q*|x - x*|^2', 'M <= 2'] },
  'formula with two constants': { ...BASE, where: ['|∇f(x)|^2 <= Q^2 + B*(f(x) - f*)'] },
  noise: { ...BASE, method: 'x_{k+1} = x_k - g_k/M', where: ['E[|g_k - ∇f(x_k)|^4] <= Q^4'] },
  'initial distance': { ...BASE, where: ['|x_0 - x*| <= Q'] },
  interval: { ...BASE, where: ['1 <= Q <= 2', 'M <= 2'] },
  range: { ...BASE, parameters: { Q: '[1, 2]' } },
  definition: { ...BASE, where: ['Q = 2*M'] },
};

const BUILT_IN = ['L', 'mu', 'G', 'beta', 'theta', 'eta', 'kappa', 'sigma2', 'D', 'Delta', 'gap', 'd', 'n'];

const rename = <T>(value: T, name: string): T => JSON.parse(JSON.stringify(value).replaceAll('Q', name));

/** Returns the parts of the reading in alphabetical order. */
function read(spec: TheoremJson): string[] {
  const theorem = theoremFromJson(spec);
  expect(roundTripChanges(theorem), JSON.stringify(spec)).toEqual([]);
  return theorem
    .reading()
    .flatMap((line) => line.replace('assuming ', '').split(/, | \[by default: /))
    .sort();
}

function readOrReject(spec: TheoremJson): string[] | undefined {
  try {
    return read(spec);
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

it('reads a symbol with a built-in name like any other, or rejects it', () => {
  const results = Object.entries(STATEMENTS).flatMap(([kind, spec]) => {
    const original = read(spec);
    return BUILT_IN.map((name) => ({
      label: `${kind}: ${name}`,
      expected: rename(original, name).sort(),
      actual: readOrReject(rename(spec, name)),
    }));
  });
  const accepted = results.filter(({ actual }) => actual);
  const changed = accepted.filter(({ actual, expected }) => String(actual) !== String(expected));
  // In a formula about all points, d and n are the sizes of the problem. A limit under `where` restricts its symbols.
  expect(changed.map(({ label }) => label)).toEqual([
    ...['other formula', 'formula under where', 'noise'].flatMap((kind) => [`${kind}: d`, `${kind}: n`]),
    ...['mu', 'G', 'D', 'Delta', 'd'].map((name) => `interval: ${name}`),
  ]);
  expect(accepted.length).toBeGreaterThan(0.85 * results.length);
});

it.each(Object.entries(STATEMENTS))('ignores the order of the hypotheses: %s', (_, spec) => {
  const reversed = {
    ...spec,
    assumes: spec.assumes?.toReversed(),
    where: Object.values(spec.where ?? []).toReversed(),
  };
  expect(read(reversed)).toEqual(read(spec));
});

it.each([
  ['|∇f(x)|_inf <= G', tex`\|\nabla f(x)\|_\infty \le G`, 'G'],
  ['|∇f(x)| <= L', tex`\|\nabla f(x)\| \le L`, 'L'],
  ['mu*|x - x*|^2 <= <∇f(x), x - x*>', tex`\mu \|x - x^*\|^2 \le \langle \nabla f(x), x - x^* \rangle`, 'mu'],
  ['|∇f(x)|^2 <= G^2 + B*(f(x) - f*)', tex`\|\nabla f(x)\|^2 \le G^2 + B (f(x) - f^*)`, 'G'],
])('assumes the same for %s as for its LaTeX', (ascii, latex, constant) => {
  const assumptionsWith = (formula: string) =>
    theoremFromJson({ method: STEP, assumes: ['smooth(M)', 'minimizer', formula], claim: `gap <= ${constant}` })
      .assumptions;
  expect(assumptionsWith(latex)).toEqual(assumptionsWith(ascii));
  expect(assumptionsWith(latex)).toHaveLength(3);
});

it.each([[['|∇f(x_0)|^2 <= G^2 + G']], [['V = |∇f(x_0)|^2', 'V <= G^2 + G']]])(
  'adds no assumption for the letter in %j',
  (where) => {
    expect(readOrReject({ ...BASE, where, claim: '|∇f(x_k)| <= G' }) ?? []).not.toContain('lipschitz(G)');
  },
);

it('does not assume smoothness for a free step size if L is taken', () => {
  expect(read({ method: 'x+ = x - s*∇f(x)', assumes: ['pl(L)'], claim: 'gap <= Delta' })).not.toContain('smooth(L)');
});

it.each([
  ['gap', 2],
  ['gap_0', 2],
  ['gradSquared', 2],
  ['d', 2],
  ['M', 2],
  ['R_k', 1],
])('keeps the first link of a chain unless it only introduces a name: %s', (name, count) => {
  const theorem = theoremFromJson({ ...BASE, claim: `${name} = |∇f(x_k)|^2/(2*M) <= f(x_0) - f*` });
  expect(theorem.claims).toHaveLength(count);
});
