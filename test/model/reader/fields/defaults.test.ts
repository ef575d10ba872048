/** Tests that each default is marked, documented, and switched off in a strict theorem. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readingToJson } from '../../../../src/api/theoremJson.ts';
import { DEFAULTS, type DefaultId, OF_CLASSES } from '../../../../src/model/reader/fields/defaults.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { readingLines } from '../../../../src/output/format/reading.ts';

const BASE = { method: 'x+ = x - ∇f(x)/L', assumes: ['smooth(L)'], claim: 'f(x) <= f(x_0)' };
const PROJECTED = 'x+ = proj(x - ∇f(x)/L)';
const FREE_STEP = 'x+ = x - eta*∇f(x)';
const IN_MEAN = 'E[f(x) - f(x_0)] <= 0';

const EXAMPLES: Record<DefaultId, [mark: string, changes: Partial<TheoremJson>]> = {
  iterate: ['x+ = mean_i x_i+', { method: 'x_i0 = x0; x_i+ = x_i - ∇f_i(x_i)/L' }],
  solution: ['minimizer', { claim: 'gap <= Delta' }],
  'feasible set': ['constrained', { method: PROJECTED }],
  'proximal term': ['composite', { method: 'x+ = prox(h/L, x - ∇f(x)/L)' }],
  sampling: ['finite-sum, uniform-sampling', { method: 'x_{k+1} = x_k - ∇f_{i_k}(x_k)/L', claim: IN_MEAN }],
  index: [
    'i_k ~ 1..n',
    {
      method: 'y_{k,0} = x_k; y_{k,j+1} = y_{k,j} - ∇f_{i_k}(y_{k,j})/L; x_{k+1} = y_{k,2}',
      assumes: ['finite-sum(n)', 'smooth(L)@each'],
      claim: 'f(x_k) <= f(x_0)',
    },
  ],
  components: [
    'finite-sum(n)',
    {
      method: 'y_{k,0} = x_k; y_{k,i} = y_{k,i-1} - ∇f_i(y_{k,i-1})/L, i = 1..n; x_{k+1} = y_{k,n}',
      claim: 'f(x_k) <= f(x_0)',
    },
  ],
  unbiased: [
    'unbiased',
    { method: 'x+ = x - ∇f(x, ξ)/L', assumes: ['smooth(L)', 'bounded-variance(s)'], claim: IN_MEAN },
  ],
  'bounded gradient': [
    'lipschitz(L)@set',
    { method: PROJECTED, assumes: ['constrained', 'strongly-convex(mu)', 'lipschitz(L)'] },
  ],
  sign: ['eta > 0', { method: FREE_STEP, where: ['eta <= 1/L'] }],
  range: ['L > 0', { assumes: ['|∇f(x) - ∇f(y)| <= L*|x - y|'] }],
  interior: [
    'the feasible set has an interior',
    {
      method: 'x+ = proj(x - ∇f(x))',
      assumes: ['constrained', '|f(x) - f(y)| <= G*|x - y|, ∀ x, y ∈ X'],
      where: ['G > 0'],
    },
  ],
  'asked step size': [
    'eta > 0, eta <= 1/L',
    { method: FREE_STEP, assumes: ['smooth(L)', 'minimizer'], claim: 'gap <= ?' },
  ],
  'standard symbol': ['smooth(L)', { assumes: ['convex'] }],
  'initial value': ['m_0 = 0', { method: 'm+ = m/2 + ∇f(x); x+ = x - m+/L' }],
  'first index': ['t >= 1', { method: 'x_{t+1} = x_t - ∇f(x_t)/(L*t)', claim: 'f(x_{t+1}) <= f(x_t)' }],
  horizon: ['T >= 1', { claim: 'f(x_T) <= f(x_0)' }],
};

const read = (spec: TheoremJson): readonly string[] => theoremFromJson(spec).reading();
const reference = readFileSync(new URL('../../../../docs/reference/notation.md', import.meta.url), 'utf8');

it.each(Object.entries(EXAMPLES))('marks, documents and switches off the default "%s"', (id, [mark, changes]) => {
  const rule = DEFAULTS[id as DefaultId];
  const reading = read({ ...BASE, ...changes });
  expect(reading.join('\n')).toContain(`[by default: ${mark}]`);
  expect(reference).toContain(rule);
  const readStrictly = () => read({ ...BASE, ...changes, strict: true });
  if (OF_CLASSES.includes(id as DefaultId)) expect(readStrictly()).toEqual(reading);
  else expect(readStrictly).toThrow(rule);
  const pasted = read(readingToJson(readingLines(reading).join('\n')));
  expect(pasted).toEqual(reading.map((line) => line.replace(` [by default: ${mark}]`, '')));
});

it('does not assume that online losses are convex', () => {
  const theorem = theoremFromJson({
    method: 'x_{t+1} = proj(x_t - ∇f_t(x_t))',
    assumes: ['lipschitz(G)'],
    claim: 'regret <= G',
  });
  expect(theorem.reading()[1]).toBe('assuming lipschitz-losses(G)');
  expect(theorem.statement.recognitions!.at(-1)).toMatchObject({ impliesClassOn: 'nothing', isClassTooSmall: true });
});

it.each([
  ['assuming smooth(L)\nwhere a = 1; a = 2', 'a is given twice'],
  ['assuming smooth(L), a in (0, 9] [by default: a > 0], a <= 1', 'nothing after the defaults'],
  ['for all a <= 1\nassuming smooth(L), a in (0, 9]', 'only the points of a lemma'],
  ['assuming smooth(L), a in (0, 9]\nwhere a = 1 (estimated)', 'a constant of a function'],
  ['assuming smooth(L), a in (0, 9]\nwith the horizon K even', 'a role and its symbol'],
  ['assuming smooth(L), a in (0, 1), a in (0, 2)', 'a is given twice'],
  ['assuming smooth(L), lipschitz(a) on the feasible set', 'the set X is not defined'],
])('rejects the reading %j', (hypotheses, problem) => {
  const claim = `${BASE.method}, for k = 0, 1, ...\n${hypotheses}\nf(x) <= a`;
  expect(() => read(readingToJson(claim))).toThrow(problem);
});

it('keeps the name of a center next to its workers', () => {
  const method = 'i = 1..2; x_i+ = x - eta*∇f(x_i); x+ = mean_i x_i+';
  expect(read({ ...BASE, method, where: ['eta > 0'], claim: 'gap <= Delta' })[0]).toContain('x_{i, 0} = x_0');
});
