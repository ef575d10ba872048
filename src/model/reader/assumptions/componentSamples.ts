/** Requires a method on a finite sum to say which function each stochastic gradient estimates: f or a component f_i. */

import { sampledComponent } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { isQuery } from '../../../language/ir/traverse.ts';
import { fail, spanText } from '../../../language/syntax/source.ts';

/**
 * @param parts - All subexpressions of the method.
 * @param facts - The names of the assumed properties, and of those that follow from them.
 */
export function expectClearSamples(parts: readonly Expr[], facts: ReadonlySet<string>): void {
  const samples = parts.filter((part) => isQuery(part, 'sample'));
  const ofComponent = samples.find(sampledComponent);
  const ofObjective = samples.find((sample) => !sampledComponent(sample));
  if (ofComponent && ofObjective)
    fail(
      ofObjective.span,
      'a method cannot use stochastic gradients of both the objective and its components',
      `The assumptions on the noise are about ${spanText(ofComponent.span)}.`,
    );
  if (ofComponent && facts.has('uniform-sampling'))
    fail(
      ofComponent.span,
      'uniform-sampling is about the stochastic gradient of the objective, not that of a component',
      'Assume unbiased and bounded-variance(sigma^2), for example.',
    );
  const isSum = [...facts].some((fact) => fact === 'finite-sum' || fact.endsWith('@each'));
  const bare = samples.find(({ of, indexCount }) => !of && indexCount > 0);
  if (bare && isSum && !facts.has('uniform-sampling'))
    fail(
      bare.span,
      `it is not clear whether ${spanText(bare.span)} estimates the gradient of a component or that of their mean`,
      'Write ∇f_i(x; ξ_i) for component i, or ∇f(x; ξ_i) for the mean.',
    );
}
