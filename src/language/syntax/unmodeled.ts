/**
 * The objects of papers that no formula can state. A refusal names the object, and points to the part of the guide
 * that supplies it in code: a solver on the built-in problems, or a computation on a family of one's own.
 */

import { FormulaError } from '../../common/errors.ts';
import { factsAt, type Span } from './source.ts';

const GUIDE = 'docs/how-to/check-a-paper.md';

const AS_SOLVER = `${GUIDE}#a-method-in-code`;
const AS_COMPUTATION = `${GUIDE}#a-family-of-problems-in-code`;

export const UNMODELED = {
  'a stochastic differential equation': {
    advice: 'Simulate it with a small step in a computation. Its discrete method is another theorem.',
    reference: AS_COMPUTATION,
  },
  'an ℓp norm with a variable p': {
    advice: 'Fix p, as in |v|_3, assume norm-smooth(L) for any norm, or write the problems as a computation.',
    reference: AS_COMPUTATION,
  },
  'a second objective': {
    advice: 'Write the functions as components f_i, or as f and a convex term h, or write them as a computation.',
    reference: AS_COMPUTATION,
  },
  'the density of the noise': {
    advice: 'Assume symmetric-noise or unimodal-noise if that suffices, or draw such noise in a computation.',
    reference: AS_COMPUTATION,
  },
  'a stochastic Hessian': {
    advice: 'Draw its noise in a solver, which has hessianProduct and random, or in a computation.',
    reference: AS_SOLVER,
  },
  'this subproblem': {
    advice: 'An argmin can have the terms c*f(u), <g, u> and c*|u - x|^2. Solve any other in a solver.',
    reference: AS_SOLVER,
  },
} as const;

export type Unmodeled = keyof typeof UNMODELED;

export const unmodeledFacts = (object: Unmodeled) => ({
  problem: `formulas do not model ${object}`,
  ...UNMODELED[object],
});

/** @throws {@link FormulaError} always. */
export function failAsUnmodeled(span: Span, object: Unmodeled): never {
  throw new FormulaError({ ...factsAt(span, ''), ...unmodeledFacts(object) });
}
