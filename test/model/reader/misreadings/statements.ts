/** The statements that the searches for misreadings change, and how those searches draw their cases. */

import * as fc from 'fast-check';
import { expect } from 'vitest';
import { BoundlabError } from '../../../../src/common/errors.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { EXAMPLES } from '../../../../src/model/reader/fields/examples.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { drawOne } from '../../../../src/numerics/draws.ts';
import { formulasIn, read, tableRows } from '../../../docs/pages.ts';
import { byTier, SEED } from '../../../support/tiers.ts';

export const FIELDS = ['method', 'assumes', 'where', 'claim'] as const;
export type Field = (typeof FIELDS)[number];
export type Statement = Readonly<Record<Field, readonly string[]>>;

export const show = (statement: Statement): string => FIELDS.map((field) => statement[field].join(' && ')).join(' @@ ');

/** Returns undefined if the reader refuses a statement. Any other error is a failure. */
export function unlessRefused(define: () => Theorem): Theorem | undefined {
  try {
    return define();
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

/** Returns "Read as", with the defaults that it marks. */
export function readingOf({ method, assumes, where, claim: [claim] }: Statement): string | undefined {
  if (method.length === 0) return undefined;
  const theorem = unlessRefused(() => theoremFromJson({ method, assumes, where, claim }));
  return theorem?.reading().join('\n');
}

/**
 * Requires that nothing is found in the cases that fast-check draws. The robustness suite draws ten times as many.
 *
 * @param findings - Returns a description of each misreading in a case.
 */
export function expectNoFinding<T>(cases: readonly T[], draws: number, findings: (item: T) => string[]): void {
  const count = Math.min(cases.length, byTier({ gate: draws, robustness: 10 * draws }));
  const drawn = drawOne(fc.subarray([...cases], { minLength: count, maxLength: count }), SEED);
  expect(drawn.flatMap(findings)).toEqual([]);
}

/** Splits a method at the semicolons outside parentheses. */
export const linesOf = (method: string | readonly string[]): string[] =>
  [method].flat().flatMap((text) => text.split(/(?<!\\); (?![^()]*\))|\n/));

const NOISE = ['smooth(L)', 'unbiased', 'bounded-variance(sigma2)'];
const SUM = ['finite-sum(n)', 'smooth(L)@each'];
const RANGES = { eta: '0 < eta <= 1/L', H: 'H ∈ ℕ', tau: 'tau ∈ ℕ', b: 'b ∈ 1..n', p: '0 < p < 1', c: 'c > 0' };

/** Puts a plain theorem around a method. */
function around(method: string): Statement {
  const hasNoise = /ξ|ε/.test(method);
  return {
    method: linesOf(method),
    assumes: [
      ...(method.includes('f_') ? SUM : hasNoise ? NOISE.slice(0, 1) : ['strongly-convex(mu)', 'smooth(L)']),
      ...(hasNoise ? NOISE.slice(1) : []),
      ...(method.includes('W_') ? ['doubly-stochastic'] : []),
    ],
    where: Object.entries(RANGES).flatMap(([name, range]) => (new RegExp(`\\b${name}\\b`).test(method) ? range : [])),
    claim: [hasNoise || method.includes('~') ? 'E[f(x_T)] <= f(x_0)' : 'f(x_T) <= f(x_0)'],
  };
}

const METHODS = [
  ...tableRows('docs/reference/formulas.md')('Update rule').flatMap(([cell]) => formulasIn(cell)),
  ...tableRows('docs/reference/formulas.md')('To state').flatMap(([, cell]) => formulasIn(cell)),
  'ξ_k ~ D; y_k = x_k - eta*∇f(x_k; ξ_k); x_{k+1} = y_k - eta*∇f(y_k; ξ_k)',
  ...tableRows('docs/reference/formulas.md')('Noise').flatMap(([, cell]) => formulasIn(cell)),
  'i_k ~ 1..n; x_{k+1} = proj(x_k - eta*∇f_{i_k}(x_k))',

  'y_{i,k} = x_k - eta*∇f_i(x_k; ξ_{i,k}); x_{k+1} = mean_i y_{i,k}',
  'x_i+ = sum_j W_{i,j}*x_j - eta*∇f_i(x_i); x+ = mean_i x_i+',
  'm_0 = ∇f(x_0; ξ_0); m_k = p*m_{k-1} + ∇f(x_k; ξ_k); x_{k+1} = x_k - eta*m_k',
  'x+ = prox(eta*h, x - eta*∇f(x))',
];

const SCHEDULES = tableRows('docs/reference/notation.md')('Hypothesis').map(([cell]) => ({
  method: ['x_{t+1} = x_t - eta_t*∇f(x_t)'],
  assumes: ['smooth(L)'],
  where: formulasIn(cell),
  claim: ['f(x_t) <= f(x_0)'],
}));

const OF_AUTHORS = ['statements', 'constructs'].flatMap((name) => JSON.parse(read(`test/model/reader/${name}.json`)));

/** The accepted statements of the examples, the reference, and some books and papers. */
export const STATEMENTS: readonly Statement[] = [
  ...[...EXAMPLES, ...OF_AUTHORS]
    .filter(({ method, where = [] }) => method?.length && Array.isArray(where))
    .map(({ method, assumes = [], where = [], claim }) => ({
      method: linesOf(method),
      assumes,
      where,
      claim: [claim],
    })),
  ...METHODS.map(around),
  ...SCHEDULES,
].filter(readingOf);

const WORDS =
  /^(for|sum|mean|min|max|prod|sqrt|log|exp|abs|if|else|and|or|when|times|mod|proj|prox|argmin|any|in|inf|normal|sign|subset|bernoulli|permutation|E|P|ℕ|ℝ)$/;

/** Returns the symbols of some formulas, other than the commands of LaTeX. */
export const namesIn = (lines: readonly string[]): string[] =>
  [...new Set(lines.join(' ').match(/(?<![\\\p{L}])\p{L}[\p{L}\d]*/gu))].filter((name) => !WORDS.test(name));

export const counterIn = (reading: string): string => /(\w+) = \d, \d, \.\.\./.exec(reading)?.[1] ?? 'k';
