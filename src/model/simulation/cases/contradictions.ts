/** Recognizes assumptions that no function satisfies together. A theorem with them is vacuous. */

import { GRADIENT_LENGTHS, impliedProperties, type Library } from '../setup/registry.ts';

interface Contradiction {
  /** Each property of the first list excludes each of the second. */
  readonly between: readonly [readonly string[], readonly string[]];
  /** The properties that can reconcile them, such as a feasible set. */
  readonly unless?: readonly string[];
  readonly reason: string;
}

const UNBOUNDED_GRADIENT =
  'the gradient of a strongly convex function is unbounded. To bound it only along the run, remove that assumption, name the gradient in the method, as in "g_k = ∇f(x_k)" or "g_k = ∇f(x_k; ξ_k)", and add "G = max_{j<T} |g_j|" under where. With noise G is random, so write E[G^2] in the bound.';

const DIFFERENTIABLE = ['smooth', 'holder-smooth', 'generalized-smooth', 'hessian-lipschitz', 'quadratic'];

const CONTRADICTIONS: readonly Contradiction[] = [
  { between: [['strongly-convex'], ['lipschitz']], reason: UNBOUNDED_GRADIENT },
  { between: [['strongly-convex'], GRADIENT_LENGTHS], unless: ['constrained'], reason: UNBOUNDED_GRADIENT },
  {
    between: [['sharp'], DIFFERENTIABLE],
    unless: ['constrained', 'composite'],
    reason:
      'a sharp minimum is a kink, so the function is not differentiable there. Remove one of the two, or assume quadratic-growth(mu) in place of sharpness.',
  },
];

/** Returns why some of the facts exclude each other, as sentences, or undefined if no contradiction is known. */
export function findContradiction(library: Library, facts: readonly string[]): string | undefined {
  const implied = impliedProperties(library, facts);
  const hasAny = (properties: readonly string[]): boolean => properties.some((property) => implied.has(property));
  return CONTRADICTIONS.find(({ between, unless = [] }) => between.every(hasAny) && !hasAny(unless))?.reason;
}
