/** Tests that an error has suggestions that lead past it, and the nearest example. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeSuggestion } from '../../../src/common/edits.ts';
import { BoundlabError, FormulaError, formatError } from '../../../src/common/errors.ts';
import { fail, replacing, wholeSpan } from '../../../src/language/syntax/source.ts';
import type { Rules, TheoremSpec } from '../../../src/model/reader/fields/theoremSpec.ts';
import { applySuggestion, verifiedSuggestions } from '../../../src/model/reader/suggest.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';

type Spec = TheoremSpec<Rules>;

function thrownBy(action: () => unknown): BoundlabError | undefined {
  try {
    action();
    return undefined;
  } catch (error) {
    if (error instanceof BoundlabError) return error;
    throw error;
  }
}

const errorOf = (spec: Spec): BoundlabError | undefined => thrownBy(() => theorem(spec));

/** Statements that are refused: some in the notation of papers, and those of other tests that get a suggestion. */
const REFUSED: Spec[] = readFileSync(new URL('./refused.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

const descent = (fields: Partial<Spec>): Spec => ({
  assumes: ['convex', 'L-smooth'],
  method: 'x_{k+1} = x_k - ∇f(x_k)/L',
  claim: 'f(x_k) - f* <= L*D^2',
  ...fields,
});

const localSteps = (gradient: string): Partial<Spec> => ({
  assumes: ['finite-sum(n)', 'smooth(L)@each', 'unbiased'],
  method: ['y_{i,r,0} = x_r', `y_{i,r,j+1} = y_{i,r,j} - ${gradient}/L`, 'x_{r+1} = 1/n*sum_{i=1}^n y_{i,r,H}'],
  where: ['H ∈ ℕ'],
  claim: 'E[f(x_r)] >= f*',
});

describe('a refused statement', () => {
  it.each(REFUSED)('gets past its error with every suggestion: %j', (spec) => {
    const error = errorOf(spec);
    for (const suggestion of error?.suggestions ?? []) {
      const edited = applySuggestion(spec, suggestion);
      expect(edited).toBeDefined();
      expect(errorOf(edited!)?.problem).not.toBe(error?.problem);
    }
    if (error instanceof FormulaError) expect(error.message).toMatch(/See docs\/reference\/\S+$/);
  });

  it('names a symbol as it is written, although the reader renames it', () => {
    const error = errorOf(
      descent({ method: 'x_{k+1} = x_k - ∇f(x_{k - tau_k})/L', where: ['tau_k ∈ ℕ_0', '0 <= tau_k <= tau'] }),
    );
    expect(error?.problem).toBe('the symbol "tau" is not defined');
  });

  it('is not one that ties D to the initial distance', () => {
    expect(errorOf(descent({ where: ['D > 0', '|x_0 - x*| <= D'] }))).toBeUndefined();
  });

  it('often has a suggestion', () => {
    expect(REFUSED.filter((spec) => errorOf(spec)?.suggestions.length).length).toBeGreaterThan(80);
  });
});

describe('a suggestion', () => {
  it.each<[Partial<Spec>, string[]]>([
    [{ claim: 'gap < L*D^2' }, ['replace "<" with "<="']],
    [{ claim: 'gap <= L*D^2/2k' }, ['replace "2k" with "(2k)", if it is', 'replace "2k" with "2*k", if it is not']],
    [
      { claim: 'gap <= L*D^2*sum_{i<=5} i' },
      ['replace "sum_{i<=5}" with "sum_{i=0}^{5}"', 'replace "sum_{i<=5}" with "sum_{i=1}^{5}"'],
    ],
    [{ claim: 'gap <= LD^2' }, ['replace "LD" with "L*D"']],
    [{ claim: 'gap <= sqr(L) + sqr(D)' }, ['replace "sqr" with "sqrt" (2 times)']],
    [{ claims: { first: { claim: 'gap <= R' } }, claim: undefined }, []],
    [
      {
        assumes: ['convex', 'L-smooth', 'unbiased', 'bounded-variance(sigma2)'],
        method: 'x+ = x - g(x)/L',
        claim: 'E[gap] <= L*D^2 + sigma^2/L',
      },
      ['add "sigma = sqrt(sigma2)" to where, if sigma2 is its square'],
    ],
    [localSteps('∇f_i(y_{i,r,j}; ξ_i)'), ['replace "ξ_i" with "ξ_{i,r,j}", if it is drawn again in every step']],
    [
      localSteps('g_i(y_{i,r,j})'),
      [
        'replace "g_i(y_{i,r,j})" with "∇f_{i}(y_{i,r,j}; ξ_{i,r,j})", for the gradient of a component',
        'replace "g_i(y_{i,r,j})" with "∇f(y_{i,r,j}; ξ_{i,r,j})", for the gradient of the mean',
      ],
    ],
    [{ claim: '\\Pr(gap > 1) \\le 1/2' }, ['replace "\\Pr(gap > 1)" with "P[gap > 1]", for a probability']],
    [{ method: 'x_{k+1} = x_k - ∇f(x_k)/(L*k)' }, ['add "k >= 1" to method, if your source counts from 1']],
    [
      { method: 'x+ = proj(x - ∇f(x)/L)', where: ['x_0 ∈ ℝ^d'] },
      ['replace "x_0 ∈ ℝ^d" with "x_0 ∈ X", if the point is feasible'],
    ],
  ])('corrects %j', (fields, expected) => {
    expect(errorOf(descent(fields))?.suggestions.map(describeSuggestion)).toEqual(expected);
  });

  it('is shown although the statement has another error', () => {
    expect(errorOf(descent({ claim: 'gap <= LD^2 + R' }))?.suggestions).toHaveLength(1);
  });

  it.each([
    ['leads to the same error', 'gap <= R + 0'],
    ['has an error itself', 'gap <= ('],
  ])('is not shown if it %s', (_, text) => {
    const spec = descent({ claim: 'gap <= R' });
    const span = wholeSpan({ text: 'gap <= R', where: 'claim' });
    const error = thrownBy(() => fail(span, 'the symbol "R" is not defined', replacing(span, text)))!;
    expect(verifiedSuggestions(spec, error, theorem)).toEqual([]);
    expect(`${formatError(error)} ${error.message}`).not.toContain(text);
  });

  it('is in the report, in the message and in a copy of the error', () => {
    const error = errorOf(descent({ claim: 'gap <= LD^2' }))!;
    expect(error.message).toContain('Try: replace "LD" with "L*D".');
    expect(formatError(new BoundlabError(structuredClone({ ...error })))).toContain(
      '\n  try: replace "LD" with "L*D"\n',
    );
  });
});
